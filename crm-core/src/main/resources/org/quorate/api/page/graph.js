// The resources and their constraints, as the daemon has laid them out, coloured by the status.
import { sketched } from './asked.js';
import { html, svg } from './dom.js';
import { standing } from './standing.js';

const LINE = 16;
const MARGIN = 4;

/** @param {import('./types').Scene} scene */
export function constraints({ status }) {
  const { reply: sketch, trouble } = sketched(status.configurationVersion);
  if (!sketch) {
    return html(trouble ? 'p.card.bad' : 'p.card', trouble || 'The graph is being laid out…');
  }
  const [width, height] = sketch.size.map(length => length + 2 * MARGIN);
  const boxes = sketch.boxes.map(({ label, dashed, corner: [x, y], size }) => {
    const lines = label.split('\n');
    const resource = (status.resources || []).find(each => each.primitive === lines[0]);
    return svg('g', { class: dashed || !resource ? 'idle dashed' : standing([resource]).tone },
      svg('rect', { x, y, width: size[0], height: size[1], rx: 8 }),
      ...lines.map((text, at) => svg('text', { x: x + size[0] / 2, y: y + LINE * (at + 1) }, text)));
  });
  return html('section.card', html('h2', 'Resources and constraints'),
    html('p.quiet', 'Solid boxes are resources. Dashed ones are groups, clones and constraints.'),
    html('div.scroll', svg('svg', { class: 'graph', width: width * 1.2, viewBox: `${-MARGIN} ${-MARGIN} ${width} ${height}` },
      svg('marker', { id: 'tip', viewBox: '0 0 8 8', refX: 8, refY: 4, markerWidth: 8, markerHeight: 8, orient: 'auto' }, svg('path', { d: 'M0 0 8 4 0 8z' })),
      ...sketch.edges.map(points => svg('polyline', { points: points.join(' ') })), ...boxes)));
}
