// A drill: its plan, and then the outage that the history has recorded beside the forecast.
import { call } from './api.js';
import { confirmation, open, refused, shows } from './dialog.js';
import { bar, html, millis, seconds, sentence, show } from './dom.js';

/** @typedef {import('./types').Drill} Drill */
/** @typedef {import('./types').Incident} Incident */

const LOOK_MS = 1000;
const LONGEST_MS = 300000;

/** @param {Drill['services'][0]} fate */
function forecast({ outage, sooner = '0ms', later = '0ms' }) {
  return { least: Math.max(0, millis(outage) - millis(sooner)), most: millis(outage) + millis(later) };
}

/** @param {Drill} plan */
function interrupted(plan) {
  return plan.services.filter(fate => millis(fate.outage) > 0);
}

/**
 * @param {Drill} plan
 * @param {Incident} incident
 */
function plot(plan, incident) {
  const ranges = interrupted(plan).map(fate => ({ service: fate.service, ...forecast(fate) }));
  const outage = millis(incident.outage);
  const scale = Math.max(1, outage, ...ranges.map(range => range.most));
  return html('div', html('h3', 'Time without service'), bar('recorded', 'bad', [0, outage], scale, seconds(outage)),
    ...ranges.map(({ service, least, most }) => bar(`forecast for ${service}`, 'idle', [least, most], scale, `${seconds(least)} to ${seconds(most)}`)),
    html('p.quiet', 'This is the time in the history of the cluster. The command crm drill can also measure what a client sees.'));
}

/**
 * @param {string} title
 * @param {object} question
 * @param {Drill} plan
 */
async function play(title, question, plan) {
  const result = html('div', html('p.quiet', 'The drill is under way. It ends by itself, also if you close this.'));
  open(title, result);
  await call('drill', { ...question, index: plan.index, client: 'page' });
  for (const end = performance.now() + LONGEST_MS; shows(result) && performance.now() < end;) {
    await new Promise(resolve => setTimeout(resolve, LOOK_MS));
    /** @type {{ incidents: Incident[] }} */
    const { incidents } = await call('history/incidents');
    const incident = incidents.find(each => each.cause.drill && each.number > plan.index);
    /** @type {import('./types').Status} */
    const { settled } = await call('status');
    if (incident && settled && incident.outages.every(outage => outage.end !== 'not-yet')) {
      show(result, incident.outages.some(outage => outage.end === 'unknown') ? html('p.warn', 'The history of this node has a gap. Ask another node.') : plot(plan, incident));
      return;
    }
  }
  show(result, html('p.bad', `The cluster has not recovered within ${seconds(LONGEST_MS)}. See the services and the incidents.`));
}

/**
 * @param {'service' | 'silence'} mishap
 * @param {string} target
 */
export async function drill(mishap, target) {
  const title = mishap === 'service' ? `Drill: kill ${target}` : `Drill: silence ${target}`;
  try {
    /** @type {Drill} */
    const plan = await call('drill', { mishap, target });
    open(title, html('p', `A drill causes a real failure. ${sentence(plan.does)}`), plan.fenced && html('p.bad', `${plan.node} will be fenced.`),
      html('h3', 'Expected outage'), interrupted(plan).length === 0 && html('p', 'None.'),
      ...interrupted(plan).map(fate => html('p', `${fate.service} is away for ${seconds(forecast(fate).least)} to ${seconds(forecast(fate).most)}${
        fate.fencingUnknown ? ' and the fencing' : ''}, and then serves on ${fate.nodes.join(', ')}.`)),
      confirmation('Begin the drill', () => play(title, { mishap, target }, plan).catch(error => refused(title, error))));
  } catch (error) {
    refused(title, error);
  }
}
