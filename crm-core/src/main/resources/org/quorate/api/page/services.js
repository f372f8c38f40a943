// The first view: each service with its address, its place, what the loss of that place would do, and its record.
import { configured, oneLoss, served } from './asked.js';
import { button, html, when } from './dom.js';
import { matching, more } from './search.js';
import { explain } from './service.js';
import { realFailures, servicesOf } from './standing.js';
import { strip } from './strip.js';
import { fateOf } from './survive.js';

/** @typedef {import('./types').Scene} Scene */
/** @typedef {import('./types').Service} Service */
/** @typedef {import('./types').Status} Status */

const MOST_ACTIONS = 10;
/** The record grows in steps of this length, so that a quiet cluster's view is not drawn again and again. */
const STEP_MS = 60000;

/** @type {{ key: string, at: string }} */
let recorded = { key: '', at: '' };

/**
 * The addresses among the parameters of each primitive.
 * @param {Status} status
 */
function addresses(status) {
  const { reply } = configured(status.configurationVersion);
  return new Map(((reply && reply.configuration.resources) || []).filter(resource => !(resource.agent || '').startsWith('stonith:'))
    .map(resource => [resource.primitive, (resource.params || []).flatMap(({ values }) => [values.ip, values.ipv6addr].filter(Boolean))]));
}

/**
 * @param {Status} status
 * @param {Service} service
 */
function ifLost(status, service) {
  if (service.nodes.length === 0) {
    return html('div');
  }
  const { reply, trouble, isFresh } = status.quorum.quorate && status.settled ? oneLoss(status.index) : { reply: undefined, trouble: '', isFresh: false };
  const cases = reply && isFresh ? reply.cases.filter(({ lost }) => service.nodes.includes(lost[0])) : [];
  const fates = cases.flatMap(({ lost, services }) => services.filter(fate => fate.service === service.id).map(fate => ({ lost: lost[0], fate })));
  const worst = fates.find(({ fate }) => fate.why) || fates.find(({ fate }) => fate.after !== undefined);
  const label = html('span.label', `If ${worst ? worst.lost : service.nodes.length === 1 ? service.nodes[0] : 'one of them'} dies`);
  if (worst) {
    return html('div', label, fateOf(worst.fate, 'It'));
  }
  return html('div', label, fates.length === service.nodes.length ? html('p', 'It goes on serving.')
    : html('p.quiet', !status.quorum.quorate || trouble || isFresh ? 'Not known.' : 'This is being worked out…'));
}

/** @param {Service} service */
function place({ nodes, since, members, top }) {
  const replicas = [...new Set(members.flatMap(member => (member.running || []).filter(each => each.role === 'Unpromoted').map(each => each.node)))];
  const why = members.flatMap(member => member.blocked || member.pending || [])[0];
  return html('div', html('span.label', top.promotable ? 'Promoted on' : 'Runs on'), html('p', html('b', nodes.join(', ') || 'no node'),
    replicas.length > 0 && html('span.quiet', ` · copies on ${replicas.join(', ')}`)),
  html('p.quiet', why || (since && `since ${when(since)}`)));
}

/**
 * @param {Service} service
 * @param {string[]} found its addresses
 * @param {...import('./types').Child} details
 */
function row(service, found, ...details) {
  const { id, top, members, word, tone } = service;
  const parts = top.primitive ? top.agent : `${top.group ? 'group' : 'clone'} of ${members.map(member => member.primitive).join(', ')}`;
  const made = html(`li.service.${tone}`,
    html('div', html('div.row', button('button.name', `service ${id}`, () => explain(id), id), html('span.pill', word),
      members.some(member => realFailures(member).length > 0) && html('span.pill.warn', 'has failed')),
    found.length > 0 && html('p', html('code', found.join(', '))), html('p.quiet', parts)),
    place(service), ...details);
  made.dataset.service = id;
  return made;
}

/** @param {Status} status */
function underWay(status) {
  const pending = status.pending || [];
  return pending.length > 0 && html('section.card', html('h2', 'Under way'), html('table', ...pending.slice(0, MOST_ACTIONS).map(action =>
    html('tr', html('th', `${action.does} ${action.resource || action.target || ''} on ${action.node}`), html('td.quiet', action.why)))),
  pending.length > MOST_ACTIONS && html('p.quiet', `${pending.length - MOST_ACTIONS} more actions follow.`));
}

/**
 * The history, and the time up to which it is complete.
 * @param {Status} status
 */
function history(status) {
  const key = `${status.index} ${status.quorum.quorate}`;
  const { reply, isFresh } = served(key);
  if (isFresh && (recorded.key !== key || Date.parse(status.at) - Date.parse(recorded.at) > STEP_MS)) {
    recorded = { key, at: status.at };
  }
  return reply && recorded.at ? { events: reply.events, until: recorded.at } : undefined;
}

/** @param {Scene} scene */
export function services({ status }) {
  const known = addresses(status);
  const past = history(status);
  /** @param {Service} service */
  const addressesOf = service => service.members.flatMap(member => known.get(member.primitive) || []);
  /** @param {Service} service */
  const rank = service => (service.isHelper ? 4 : 0) + ['bad', 'warn', 'good', 'idle'].indexOf(service.tone);
  const all = servicesOf(status).sort((one, other) => rank(one) - rank(other));
  const { shown, count } = matching(all, service =>
    [service.id, service.word, ...service.nodes, ...addressesOf(service), ...service.members.flatMap(member => [member.primitive, member.agent])]);
  const [clients, helpers] = [false, true].map(isHelper => shown.filter(service => service.isHelper === isHelper));
  return html('div.stack', all.length === 0 && html('p.card', 'No service is configured yet.'),
    clients.length > 0 && html('ul.card.list', ...clients.map(service =>
      row(service, addressesOf(service), ifLost(status, service), past ? strip(service, past.events, past.until) : html('div')))),
    helpers.length > 0 && html('section', html('h3', 'Fence devices and checks'), html('ul.card.list', ...helpers.map(service => row(service, [])))),
    all.length > 0 && more(shown.length, count), underWay(status));
}
