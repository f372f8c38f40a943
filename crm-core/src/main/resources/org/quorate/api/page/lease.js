// The margins of this node's lease, sampled while the page is open.
import { call } from './api.js';
import { news } from './asked.js';
import { clock, html, millis, svg } from './dom.js';

/** @typedef {import('./types').Margins} Margins */

const PERIOD_MS = 5000;
const KEPT_MS = 3600000;
const [WIDTH, HEIGHT, LEFT, TOP] = [480, 110, 56, 10];

/** @type {{ at: number, margins: Margins }[]} */
let samples = [];
let asked = -Infinity;

news.addEventListener('logout', () => { samples = []; });

/** Takes a sample if one is due. */
export async function sample() {
  if (performance.now() - asked >= PERIOD_MS) {
    asked = performance.now();
    /** @type {Margins | undefined} */
    const margins = await call('metrics').catch(() => undefined);
    samples = [...samples.filter(({ at }) => Date.now() - at < KEPT_MS), ...(margins ? [{ at: Date.now(), margins }] : [])];
  }
}

function chart() {
  const [first, last] = [samples[0].at, Math.max(samples[samples.length - 1].at, samples[0].at + 12 * PERIOD_MS)];
  const top = 100 * Math.ceil(Math.max(1, ...samples.map(({ margins }) => millis(margins.leaseLeft))) / 100);
  /** @param {number} ms */
  const y = ms => Math.round(TOP + HEIGHT * (1 - ms / top));
  const points = samples.map(({ at, margins }) => [Math.round(LEFT + (WIDTH - LEFT - 4) * (at - first) / (last - first)), y(millis(margins.leaseLeft))]);
  return svg('svg', { class: 'chart', viewBox: `0 0 ${WIDTH} ${TOP + HEIGHT + 24}`, role: 'img', 'aria-label': 'What was left of the lease' },
    ...[0, top / 2, top].flatMap(ms => [svg('line', { class: ms === 0 ? 'bad' : 'grid', x1: LEFT, x2: WIDTH, y1: y(ms), y2: y(ms) }),
      svg('text', { class: 'right', x: LEFT - 8, y: y(ms) + 4 }, `${ms} ms`)]),
    svg('polyline', { points: points.join(' ') }), ...points.slice(-1).map(([cx, cy]) => svg('circle', { cx, cy, r: 3 })),
    svg('text', { class: 'left', x: LEFT, y: y(0) + 18 }, clock(first)), svg('text', { class: 'right', x: WIDTH, y: y(0) + 18 }, clock(last)));
}

/** @param {string} node the one that answers */
export function lease(node) {
  const { margins } = samples[samples.length - 1] || { margins: undefined };
  return html('section.card', html('h2', `The lease of ${node}`),
    html('p.quiet', 'A node may run services while a majority renews its lease. The line shows the least that was left of it in the minute before. At zero the lease ends.'),
    margins && chart(), margins && html('dl',
      html('dt', 'Worst delay of a heartbeat'), html('dd', `${millis(margins.heartbeatLate)} ms in the last minute`),
      html('dt', 'Leases ended'), html('dd', `${margins.leasesEnded} since the daemon started`)));
}
