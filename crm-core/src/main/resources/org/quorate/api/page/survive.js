// What each loss would do, as crm survive tells it.
import { html, millis, seconds } from './dom.js';
import { cached } from './past.js';

/** @typedef {import('./types').Survival} Survival */

/** @type {(key: number) => Promise<Survival>} */
const survival = cached('survive');

/** @param {import('./types').Fate} fate */
function range({ after = '0ms', sooner = '0ms', later = '0ms' }) {
  return `${seconds(Math.max(0, millis(after) - millis(sooner)))} to ${seconds(millis(after) + millis(later))}`;
}

/** @param {import('./types').Fate} fate */
function words(fate) {
  if (fate.nodes.length === 0) {
    return html('p.bad', `${fate.service} stays down: ${fate.why}`);
  }
  return fate.after !== undefined && html('p.warn',
    `${fate.service} serves on ${fate.nodes.join(', ')} after ${range(fate)}${fate.fencingUnknown ? ' and the fencing' : ''}`);
}

/**
 * @param {string} title
 * @param {Survival['cases']} cases
 */
function table(title, cases) {
  return cases.length > 0 && html('section.card', html('h2', title), html('table', ...cases.map(({ lost, services }) => {
    const hit = services.map(words).filter(Boolean);
    return html('tr', html('th', lost.join(' and ')), html('td', ...hit, hit.length === 0 && html('span.quiet', 'No service is interrupted')));
  })));
}

/** @param {import('./types').Scene} scene */
export async function survive({ status }) {
  if (status.quorum.quorate && !status.settled) {
    return html('p.card', 'Waiting until the cluster has settled.');
  }
  const { cases, omitted } = await survival(status.quorum.quorate ? status.index : -1);
  return html('div.stack', table('If one is lost', cases.filter(each => each.lost.length === 1)),
    table('If two are lost', cases.filter(each => each.lost.length === 2)),
    omitted > 0 && html('p.quiet', `${omitted} more cases would take too long.`));
}
