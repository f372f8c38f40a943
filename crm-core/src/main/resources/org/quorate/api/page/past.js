// The incidents, and the changes of the configuration.
import { undo } from './actions.js';
import { call, trouble } from './api.js';
import { committed, happened } from './asked.js';
import { open, refused } from './dialog.js';
import { bar, button, html, millis, seconds, sentence, when } from './dom.js';
import { current } from './scene.js';

/** @typedef {import('./types').Incident} Incident */
/** @typedef {import('./types').Change} Change */
/** @typedef {import('./types').Scene} Scene */

const MOST = 50;

/** @param {string} [why] */
function unread(why) {
  return html(why ? 'p.card.bad' : 'p.card', why || 'The history is being read…');
}

/** @param {Incident} incident */
function outcome(incident) {
  if (incident.outages.some(outage => outage.end === 'not-yet')) {
    return { tone: 'bad', word: 'still down' };
  }
  if (incident.outages.some(outage => outage.end === 'unknown')) {
    return { tone: 'idle', word: 'end not known' };
  }
  return incident.outages.length > 0 ? { tone: 'warn', word: `${seconds(millis(incident.outage))} without service` } : { tone: 'good', word: 'no outage' };
}

/** @param {Incident} incident */
function bars(incident) {
  const shown = incident.outages.filter(outage => outage.end === 'recovered').slice(0, 6);
  const first = Math.min(...shown.map(outage => Date.parse(outage.from)));
  const span = Math.max(1, ...shown.map(outage => Date.parse(outage.from) - first + millis(outage.length)));
  return shown.map(outage => {
    const [from, length] = [Date.parse(outage.from) - first, millis(outage.length)];
    return html('div.quiet', bar(outage.resource, 'bad', [from, from + length], span, seconds(length)));
  });
}

/** @param {number} number */
async function openIncident(number) {
  try {
    /** @type {{ incidents: Incident[] }} */
    const { incidents: [incident] } = await call(`history/incidents?number=${number}`);
    const events = (incident.timeline || []).filter(event => event.kind !== 'transition');
    open(`Incident ${number}: ${outcome(incident).word}`, html('p.quiet', when(incident.cause.at)), html('h3', 'What happened'),
      html('ol.steps', ...events.map(event => html(event.kind === 'failure' ? 'li.bad' : 'li',
        html('span.quiet', `+${seconds(Math.max(0, Date.parse(event.at) - Date.parse(incident.cause.at)))}`),
        html('span', (event.kind === 'planned' ? 'decided: ' : '') + event.text)))),
      html('h3', 'What to change'), html('ul', ...(incident.advice || []).map(text => html('li', sentence(text)))));
  } catch (error) {
    refused(`Incident ${number}`, error);
  }
}

/** @param {Scene} scene */
export function incidents({ status }) {
  const { reply, trouble: why } = happened(status.index);
  if (!reply) {
    return unread(why);
  }
  const newest = reply.incidents.slice(-MOST).reverse();
  return newest.length === 0 ? html('p.card', 'No incident is recorded.') : html('ol.timeline.stack', ...newest.map(incident => {
    const { tone, word } = outcome(incident);
    return html(`li.${tone === 'bad' ? 'warn' : tone}`, html('section.card',
      html('div.row', html('b', incident.cause.text), incident.cause.drill && html('span.pill.idle', 'drill'), html(`span.pill.end.${tone}`, word)),
      html('p.quiet', when(incident.cause.at), incident.cause.unnoticed && ` · noticed after ${seconds(millis(incident.cause.unnoticed))}, and then:`), ...bars(incident),
      html('div.buttons', button('button', `incident ${incident.number}`, () => openIncident(incident.number), 'What happened'))));
  }));
}

/** @param {Change} change */
export async function openChange(change) {
  /** @type {{ diff: string[] }} */
  const { diff } = await call(`history/diff?number=${change.version}`).catch(error => ({ diff: [trouble(error)] }));
  open(`Change ${change.version}`, html('p.quiet', change.message),
    html('pre', ...diff.map(line => html(line.startsWith('+') ? 'span.good' : line.startsWith('-') ? 'span.bad' : 'span.idle', line))),
    current().mayOperate && html('div.buttons', button('button', 'undo', () => undo(change.version), 'Undo')));
}

/** @param {Scene} scene */
export function changes({ status, mayOperate }) {
  const { reply, trouble: why } = committed(status.configurationVersion);
  if (!reply) {
    return unread(why);
  }
  const newest = reply.changes.slice(0, MOST);
  return newest.length === 0 ? html('p.card', 'Nothing has been committed yet.') : html('ol.timeline.stack', ...newest.map(change =>
    html('li.idle', html('section.card.row',
      html('div', html('b', change.message.slice(0, 200) || '(no message)'),
        html('p.quiet', `${change.version} · ${when(change.at)} · ${change.user} on ${change.node}`)),
      change.content && button('button.end', `change ${change.version}`, () => openChange(change), mayOperate ? 'Diff and undo' : 'Diff')))));
}
