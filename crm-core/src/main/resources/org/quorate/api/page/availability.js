// How long a service has served on each day, from the events of the history. Time without proof is neither served nor down.

/** @typedef {import('./types').Event} Event */
/** @typedef {import('./types').Day} Day */
/** @typedef {'served' | 'down' | 'unknown'} Condition */
/** @typedef {{ at: number, id: string, condition: Condition }} Turn */
/** @typedef {{ began: number, common: Turn[], own: Map<string, Turn[]> }} Past */

/** The kinds of event that {@link past} reads. Gaps come unasked. */
export const KINDS = ['up', 'down', 'deleted', 'node', 'node-lost', 'quorum-lost', 'quorum-held'];
/** In place of a resource's id: whether the node that keeps the history could see the cluster, and a gap in that history. */
const SIGHT = ' sight';
const GAP = ' gap';

/**
 * Sorts the events by what they are about.
 * @param {Event[]} events
 * @param {(duration: string) => number} millis
 * @returns {Past}
 */
export function past(events, millis) {
  const sorted = events.map(event => ({ event, at: Date.parse(event.at) })).sort((one, other) => one.at - other.at);
  const unnoticed = new Map(events.filter(event => event.kind === 'node-lost').map(event => [event.index, millis(event.unnoticed || '0ms')]));
  /** @type {Past} */
  const found = { began: sorted.length > 0 ? sorted[0].at : Infinity, common: [], own: new Map() };
  sorted.forEach(({ event, at }, place) => {
    const id = (event.resources || [''])[0];
    if (event.kind === 'gap') {
      found.common.push({ at: Date.parse(event.since || event.at), id: GAP, condition: 'unknown' }, { at, id: GAP, condition: 'unknown' });
    } else if (event.kind === 'quorum-lost') {
      found.common.push({ at, id: SIGHT, condition: 'unknown' });
    } else if (event.kind === 'quorum-held') {
      // A daemon that dies records nothing, so it may have been off since the event before.
      found.common.push({ at: sorted[Math.max(0, place - 1)].at, id: SIGHT, condition: 'unknown' }, { at, id: SIGHT, condition: 'served' });
    } else if (['up', 'down', 'deleted'].includes(event.kind)) {
      const turns = found.own.get(id) || [];
      turns.push(event.kind === 'down' ? { at: at - (unnoticed.get(event.index) || 0), id, condition: 'down' }
        : { at, id, condition: event.kind === 'up' ? 'served' : 'unknown' });
      found.own.set(id, turns);
    }
  });
  return found;
}

/**
 * @param {Past} known
 * @param {{ id: string, servesSince?: number }} member
 * @returns {Turn[]}
 */
function turnsOf(known, { id, servesSince }) {
  const own = known.own.get(id) || [];
  if (servesSince === undefined) {
    return own;
  }
  // The status is proof too, for one whose start is not in the history.
  const at = [...own, ...known.common.filter(turn => turn.id === GAP)].reduce((last, turn) => Math.max(last, turn.at), known.began);
  const last = own[own.length - 1];
  return last && last.at === at && last.condition === 'served' ? own : [...own, { at: Math.max(at, servesSince), id, condition: 'served' }];
}

/**
 * A service serves while all its members do.
 * @param {Past} known
 * @param {{ id: string, servesSince?: number }[]} members
 * @param {number[]} bounds where each day begins, and where the last one ends, in ms
 * @returns {Day[]}
 */
export function days(known, members, bounds) {
  const found = bounds.slice(1).map((until, at) => ({ from: bounds[at], until, served: 0, down: 0 }));
  /** @type {Map<string, Condition>} */
  const now = new Map();
  const turns = [...known.common, ...members.flatMap(member => turnsOf(known, member))].sort((one, other) => one.at - other.at);
  turns.forEach((turn, place) => {
    if (turn.id === GAP) {
      members.forEach(({ id }) => now.delete(id));
    }
    now.set(turn.id, turn.condition);
    const until = place + 1 < turns.length ? turns[place + 1].at : Infinity;
    const isDown = members.some(({ id }) => now.get(id) === 'down');
    if (isDown || (now.get(SIGHT) !== 'unknown' && members.every(({ id }) => now.get(id) === 'served'))) {
      found.forEach(day => { day[isDown ? 'down' : 'served'] += Math.max(0, Math.min(until, day.until) - Math.max(turn.at, day.from)); });
    }
  });
  return found;
}

/**
 * Rounded down, so that only a service without any outage has 100.
 * @param {number} served
 * @param {number} down
 */
export function percent(served, down) {
  return down === 0 ? '100' : (Math.floor(100000 * served / (served + down)) / 1000).toFixed(3);
}
