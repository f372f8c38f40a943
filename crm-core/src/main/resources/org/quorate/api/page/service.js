// One service in a dialog: its parts, why it is where it is, and what can be done to it.
import { cleanUp, maintain, move, restart, switchService } from './actions.js';
import { call, trouble } from './api.js';
import { configured } from './asked.js';
import { open } from './dialog.js';
import { button, html, sentence, when } from './dom.js';
import { drill } from './drill.js';
import { condition } from './nodes.js';
import { current } from './scene.js';
import { isTurnedOff, realFailures, servicesOf, standing } from './standing.js';

/** @typedef {import('./types').Resource} Resource */
/** @typedef {import('./types').Service} Service */
/** @typedef {import('./types').Why} Why */

/**
 * @param {Resource} member
 * @param {import('./types').Definition[]} definitions
 */
function part(member, definitions) {
  const { word, tone } = standing([member]);
  const parameters = definitions.filter(each => each.primitive === member.primitive).flatMap(each => each.params || []).flatMap(set => Object.entries(set.values));
  return html('li.part', html('div.row', html('b', member.primitive), html('span.quiet', member.agent), html(`span.pill.end.${tone}`, word)),
    html('dl', ...parameters.flatMap(([name, value]) => [html('dt', name), html('dd', value)])),
    ...(member.warnings || []).map(warning => html('p.warn', `On ${warning.node}: ${warning.why}`)),
    ...realFailures(member).map(({ operation, node, count, why, at }) => html('p.bad',
      `Its ${operation.replace(/_\d+$/, '')} has failed on ${node}${count > 1 && count < 1e6 ? ` ${count} times` : ''}${at ? `, last at ${when(at)}` : ''}. ${sentence(why || '')}`)));
}

/** @param {Why} why */
function reasons(why) {
  return [...why.blocked.map(text => html('p.bad', sentence(text))), ...why.why.map(text => html('p', sentence(text))),
    why.nodes.length > 0 && html('table', html('tr.quiet', html('th', 'Node'), html('th', 'Score'), html('th', 'Because')), ...why.nodes.map(({ node, score, parts }) =>
      html('tr', html('th', node), html('td', score), html('td', ...parts.map(each => html('p', sentence(each.why))), parts.length === 0 && html('span.quiet', 'No rule speaks for or against it.')))))];
}

/**
 * @param {Service} service
 * @param {import('./types').Definition[]} definitions
 */
function offers({ id, members, nodes, top }, definitions) {
  const { status, mayDrill } = current();
  const runs = members.some(member => member.running);
  const isInMaintenance = members.some(member => member.maintenance);
  const others = (status.nodes || []).filter(each => condition(each).word === 'online' && each.kind === 'node' && !nodes.includes(each.node));
  const inner = [top.member, ...members.map(member => member.primitive)];
  const withOwnRole = definitions.filter(each => (each.meta || []).some(set => 'target-role' in set.values))
    .map(each => each.primitive || each.group || '').filter(each => each !== id && inner.includes(each));
  return html('div.buttons',
    members.some(isTurnedOff) && button('button.primary', 'start', () => switchService(id, 'Start', withOwnRole), 'Start'),
    ...(runs ? others : []).map(({ node }) => button('button', `move ${node}`, () => move(id, node), `Move to ${node}`)),
    runs && button('button', 'restart', () => restart(id), 'Restart'),
    !members.every(isTurnedOff) && button('button', 'stop', () => switchService(id, 'Stop', withOwnRole), 'Stop'),
    button('button', 'cleanup', () => cleanUp(id), 'Clean up'),
    button('button', 'maintain', () => maintain(id, !isInMaintenance), isInMaintenance ? 'End maintenance' : 'Maintenance'),
    runs && mayDrill && button('button', 'drill', () => drill('service', id), 'Drill'));
}

/** @param {string} id of an outermost resource */
export async function explain(id) {
  /** @type {Why} */
  const why = !current().status.quorum.quorate ? { why: [], blocked: ['this node has no quorum and decides nothing; ask a node that has it'], nodes: [] }
    : await call(`why?resource=${encodeURIComponent(id)}`).catch(error => ({ why: [], blocked: [trouble(error)], nodes: [] }));
  const { status, mayOperate } = current();
  const { reply } = configured(status.configurationVersion);
  const definitions = (reply && reply.configuration.resources) || [];
  servicesOf(status).filter(service => service.id === id).forEach(service =>
    open(id, html('p.quiet', service.nodes.length > 0 ? `It runs on ${service.nodes.join(', ')}${service.since ? ` since ${when(service.since)}` : ''}.` : 'It runs on no node.'),
      mayOperate && offers(service, definitions),
      html('h3', 'Parts'), html('ul', ...service.members.map(member => part(member, definitions))),
      html('h3', service.nodes.length > 0 ? 'Why there' : 'Why not'), ...reasons(why)));
}
