// The parts of the API's replies that the page reads; see docs/reference/api.md.
export interface Place { node: string; role: string; since?: string; failing?: boolean; stopFailed?: boolean; lastKnown?: boolean }
export interface Failure { node: string; operation: string; count: number; exit?: number; why?: string; at?: string }
export interface Resource {
  primitive?: string; group?: string; clone?: string; agent?: string; in?: string; targetRole?: string;
  managed?: boolean; maintenance?: boolean; pending?: string; members?: string[]; member?: string; promotable?: boolean;
  running?: Place[]; failed?: Failure[]; blocked?: string[]; warnings?: { node: string; why: string }[];
}
export interface Member {
  node: string; kind: string; presence: string; standby?: boolean; maintenance?: boolean; silent?: boolean;
  since?: string; version?: string; lastKnown?: boolean; transient?: Record<string, string>;
}
export interface Voter { node: string; self?: boolean; hears?: string[] }
export interface Link { node: string; to: string; heartbeats: string; log: string }
export interface Status {
  at: string; revision: number; index: number; cluster: string; node: string; dc?: string; settled: boolean;
  configurationVersion: number; maintenance?: boolean; unsafe?: string[]; notes?: string[];
  quorum: { quorate: boolean; voters: Voter[] };
  nodes?: Member[]; resources?: Resource[]; links?: Link[];
  pending?: { does: string; resource?: string; target?: string; node: string; why?: string }[];
}
export interface Outlook {
  user: string; right: string; level: string; problems: string[]; oneMoreLoss?: string; exposed?: string[];
  lastFailover?: { incident: number; at: string; cause: string; outage: string; partial?: boolean };
}
export interface Effect { resource: string; steps: { does: string; node: string }[]; noticed: boolean; interruption?: string }
export interface Plan { unforeseen?: string; effects?: Effect[]; starts?: Effect[] }
export interface Why { why: string[]; blocked: string[]; nodes: { node: string; score: string; parts: { why: string }[] }[] }
export interface Margins { leaseLeft: string; heartbeatLate: string; leasesEnded: number }
export interface Witness {
  place?: string; nodes?: { node: string; online: boolean; submitted: boolean; trouble?: string; fencedAfter?: string }[];
}
export interface Expression {
  defined?: string; notDefined?: string; compare?: string; is?: string; value?: string; and?: Expression[]; or?: Expression[];
}
export interface Rule { score?: string; scoreAttribute?: string; expression: Expression }
export interface Values { values: Record<string, string>; rules?: Rule[] }
export interface Definition {
  primitive?: string; group?: string; agent?: string; members?: string[]; member?: string; params?: Values[]; meta?: Values[];
  ops?: { op: string; attributes?: Record<string, string> }[];
}
export interface Constraint {
  resource?: string; node?: string; score?: string; rules?: Rule[];
  dependent?: { resource: string; role?: string }; primary?: { resource: string; role?: string };
  first?: { resource: string; action: string }; then?: { resource: string; action: string };
}
export interface Configuration {
  nodes?: { node: string; attributes?: Values; utilization?: Values[] }[]; resources?: Definition[]; constraints?: Constraint[];
  properties?: Values[]; rscDefaults?: Values[]; opDefaults?: Values[]; fencing?: object[]; extras?: { elements?: { element: string }[] };
}
export interface Sketch {
  size: number[]; edges: number[][][];
  boxes: { label: string; dashed: boolean; corner: number[]; size: number[] }[];
}
export interface Event {
  index: number; at: string; kind: string; text: string; resources?: string[]; unnoticed?: string; since?: string; drill?: string;
}
export interface Incident {
  number: number; cause: Event; outage: string; timeline?: Event[]; advice?: string[];
  outages: { resource: string; from: string; length: string; end: string }[];
}
export interface Change { version: number; at: string; user: string; node: string; message: string; objects?: string[]; content?: boolean }
export interface Fate { service: string; nodes: string[]; after?: string; sooner?: string; later?: string; fencingUnknown?: boolean; why?: string }
export interface Survival { cases: { lost: string[]; services: Fate[] }[]; omitted: number }
export interface Drill { index: number; node: string; does: string; fenced: boolean; services: (Fate & { outage: string })[] }
/** An outermost resource, with its primitives. */
export interface Service {
  id: string; top: Resource; members: Resource[]; word: string; tone: string; nodes: string[]; since?: string; isHelper: boolean;
}
/** The times are in ms. */
export interface Day { from: number; until: number; served: number; down: number }
export type Question<T> = (key: unknown) => { reply?: T; trouble?: string; isFresh: boolean };
/** What a view may use. */
export interface Scene { status: Status; mayOperate: boolean; mayDrill: boolean }
export type Child = Node | string | false | undefined;
