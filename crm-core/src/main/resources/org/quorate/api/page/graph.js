// The resources and their constraints, as the daemon has laid them out, coloured by the status.
import { call } from './api.js';
import { html, svg } from './dom.js';
import { toneOf } from './overview.js';

const LINE = 16;
const MARGIN = 4;

/** @type {{ version: number, sketch: import('./types').Sketch } | undefined} */
let known;

/** @param {import('./types').Scene} scene */
export async function constraints({ status }) {
  const { sketch } = known && known.version === status.configurationVersion ? known
    : remember(status.configurationVersion, await call('graph'));
  const [width, height] = sketch.size.map(length => length + 2 * MARGIN);
  const boxes = sketch.boxes.map(({ label, dashed, corner: [x, y], size }) => {
    const lines = label.split('\n');
    const resource = (status.resources || []).find(each => each.primitive === lines[0]);
    return svg('g', { class: dashed || !resource ? 'idle dashed' : toneOf(resource, (resource.running || [])[0]) },
      svg('rect', { x, y, width: size[0], height: size[1], rx: 8 }),
      ...lines.map((text, at) => svg('text', { x: x + size[0] / 2, y: y + LINE * (at + 1) }, text)));
  });
  return html('section.card', html('h2', 'Resources and constraints'),
    html('p.quiet', 'Solid boxes are resources. Dashed ones are groups, clones and constraints.'),
    html('div.scroll', svg('svg', { class: 'graph', width: width * 1.2, viewBox: `${-MARGIN} ${-MARGIN} ${width} ${height}` },
      svg('marker', { id: 'tip', viewBox: '0 0 8 8', refX: 8, refY: 4, markerWidth: 8, markerHeight: 8, orient: 'auto' }, svg('path', { d: 'M0 0 8 4 0 8z' })),
      ...sketch.edges.map(points => svg('polyline', { points: points.join(' ') })), ...boxes)));
}

/**
 * @param {number} version
 * @param {import('./types').Sketch} sketch
 */
function remember(version, sketch) {
  known = { version, sketch };
  return known;
}
