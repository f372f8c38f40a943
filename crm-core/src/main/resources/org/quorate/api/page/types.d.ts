// The parts of the API's replies that the page reads; see docs/api.md.
export interface Place { node: string; role: string; failing?: boolean; lastKnown?: boolean }
export interface Failure { node: string; operation: string; count: number; why?: string }
export interface Resource {
  primitive?: string; group?: string; clone?: string; agent?: string; in?: string; targetRole?: string;
  managed?: boolean; maintenance?: boolean; pending?: string;
  running?: Place[]; failed?: Failure[]; blocked?: string[];
}
export interface Member {
  node: string; kind: string; presence: string; standby?: boolean; maintenance?: boolean; silent?: boolean;
  lastKnown?: boolean; transient?: Record<string, string>;
}
export interface Voter { node: string; self?: boolean; hears?: string[] }
export interface Status {
  revision: number; index: number; cluster: string; node: string; dc?: string; settled: boolean;
  configurationVersion: number; maintenance?: boolean; unsafe?: string[]; notes?: string[];
  quorum: { quorate: boolean; voters: Voter[] };
  nodes?: Member[]; resources?: Resource[];
  pending?: { does: string; resource?: string; target?: string; node: string; why?: string }[];
}
export interface Outlook {
  user: string; right: string; level: string; problems: string[]; oneMoreLoss?: string;
  lastFailover?: { incident: number; at: string; cause: string; outage: string };
}
export interface Plan {
  unforeseen?: string;
  effects?: { resource: string; steps: { does: string; node: string }[]; noticed: boolean; interruption?: string }[];
}
export interface Sketch {
  size: number[]; edges: number[][][];
  boxes: { label: string; dashed: boolean; corner: number[]; size: number[] }[];
}
export interface Event { unnoticed?: string; at: string; kind: string; text: string }
export interface Incident {
  number: number; cause: Event; outage: string; timeline?: Event[]; advice?: string[];
  outages: { resource: string; from: string; length: string; end: string }[];
}
export interface Change { version: number; at: string; user: string; node: string; message: string; content?: boolean }
export interface Fate { service: string; nodes: string[]; after?: string; sooner?: string; later?: string; fencingUnknown?: boolean; why?: string }
export interface Survival { cases: { lost: string[]; services: Fate[] }[]; omitted: number }
/** What a view may use. */
export interface Scene { status: Status; mayOperate: boolean }
export type Child = Node | string | false | undefined;
