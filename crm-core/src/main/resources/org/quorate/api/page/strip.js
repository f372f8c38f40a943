// A service's availability over 30 days, as one cell for each day.
import { days, past, percent } from './availability.js';
import { html, millis, span } from './dom.js';
import { servesClients, serving } from './standing.js';

/** @typedef {import('./types').Day} Day */

const DAYS = 30;
/** A day with a longer outage is red, and one with a shorter is amber. */
const LONG_MS = 60000;

/** @type {WeakMap<import('./types').Event[], ReturnType<typeof past>>} */
const sorted = new WeakMap();

/** @param {Day} day */
function cell({ from, served, down }) {
  const made = html(served + down === 0 ? 'i.idle' : down === 0 ? 'i.good' : down < LONG_MS ? 'i.warn' : 'i.bad');
  made.title = `${new Date(from).toLocaleDateString(undefined, { dateStyle: 'medium' })}: ${
    served + down === 0 ? 'no record' : `served for ${span(served)}${down > 0 ? `, and did not for ${span(down)}` : ''}`}`;
  return made;
}

/**
 * @param {import('./types').Service} service
 * @param {import('./types').Event[]} events
 * @param {string} until the time up to which the events are complete
 */
export function strip(service, events, until) {
  const known = sorted.get(events) || past(events, millis);
  sorted.set(events, known);
  const end = new Date(until);
  const bounds = Array.from({ length: DAYS }, (_, at) => new Date(end.getFullYear(), end.getMonth(), end.getDate() + 1 + at - DAYS).getTime());
  const members = service.members.filter(servesClients).map(member => {
    const since = serving(member).flatMap(place => !place.failing && !place.lastKnown && place.since ? [Date.parse(place.since)] : []);
    return { id: member.primitive || '', servesSince: since.length > 0 ? Math.min(...since) : undefined };
  });
  const all = days(known, members, [...bounds, end.getTime()]);
  const served = all.reduce((sum, day) => sum + day.served, 0);
  const down = all.reduce((sum, day) => sum + day.down, 0);
  return html('div.record', html('div.strip', ...all.map(cell)),
    html('span.quiet', served + down === 0 ? 'No record yet' : `Served ${percent(served, down)} % of ${span(served + down)} on record`));
}
