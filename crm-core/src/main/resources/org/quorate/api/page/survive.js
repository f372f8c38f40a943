// What each loss would do, as crm survive tells it.
import { twoLosses } from './asked.js';
import { button, html, millis, seconds } from './dom.js';
import { drill } from './drill.js';

/** @typedef {import('./types').Survival} Survival */
/** @typedef {import('./types').Fate} Fate */

const MOST_SERVICES = 10;

/** @param {Fate} fate */
function range({ after = '0ms', sooner = '0ms', later = '0ms' }) {
  return `${seconds(Math.max(0, millis(after) - millis(sooner)))} to ${seconds(millis(after) + millis(later))}`;
}

/**
 * @param {Fate} fate of a service that is interrupted, or worse
 * @param {string} subject
 */
export function fateOf(fate, subject) {
  if (fate.why) {
    return html('p.bad', fate.nodes.length === 0 ? `${subject} stays down: ${fate.why}.` : `${subject} runs on ${fate.nodes.join(' and ')}: ${fate.why}.`);
  }
  return html('p', `${subject} serves on ${fate.nodes.join(', ')} after ${range(fate)}${fate.fencingUnknown ? ' and the fencing' : ''}.`);
}

/**
 * @param {string} title
 * @param {Survival['cases']} cases
 * @param {string[]} drillable the nodes whose loss can be tried
 */
function table(title, cases, drillable) {
  return cases.length > 0 && html('section.card', html('h2', title), html('table.cases', ...cases.map(({ lost, services }) => {
    const hit = [...services.filter(fate => fate.why), ...services.filter(fate => !fate.why && fate.after !== undefined)];
    return html('tr', html('th', lost.join(' and ')),
      html('td', ...hit.slice(0, MOST_SERVICES).map(fate => fateOf(fate, fate.service)), hit.length === 0 && html('span.quiet', 'No service is interrupted.'),
        hit.length > MOST_SERVICES && html('p.quiet', `${hit.length - MOST_SERVICES} more services are hit.`)),
      html('td', drillable.includes(lost[0]) && button('button', `drill ${lost[0]}`, () => drill('silence', lost[0]), 'Drill')));
  })));
}

/** @param {import('./types').Scene} scene */
export function survive({ status, mayDrill }) {
  if (status.quorum.quorate && !status.settled) {
    return html('p.card', 'This is worked out when the cluster has settled.');
  }
  const { reply, trouble, isFresh } = twoLosses(status.quorum.quorate ? status.index : -1);
  if (!reply || !isFresh) {
    return html(trouble ? 'p.card.bad' : 'p.card', trouble || 'This is being worked out…');
  }
  return html('div.stack', table('If one is lost', reply.cases.filter(each => each.lost.length === 1), mayDrill ? (status.nodes || []).map(each => each.node) : []),
    table('If two are lost', reply.cases.filter(each => each.lost.length === 2), []),
    reply.omitted > 0 && html('p.quiet', `${reply.omitted} more cases would take too long.`));
}
