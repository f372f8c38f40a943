// The nodes, their links, and the resources on each.
import { cleanUp, closing, maintain, maintainCluster, move, open, switchNode } from './actions.js';
import { call, trouble } from './api.js';
import { button, html, svg } from './dom.js';

/** @typedef {import('./types').Scene} Scene */
/** @typedef {import('./types').Status} Status */
/** @typedef {import('./types').Member} Member */
/** @typedef {import('./types').Resource} Resource */
/** @typedef {import('./types').Place} Place */

/** @param {Member} member */
function isUp(member) {
  return ['member', 'leaving'].includes(member.presence) && !member.silent;
}

/** @param {Member} member */
function condition(member) {
  if (!isUp(member)) {
    return { word: member.silent ? 'not heard' : member.presence, tone: ['left', 'restarting'].includes(member.presence) ? 'warn' : 'bad' };
  }
  if (member.lastKnown) {
    return { word: 'not known', tone: 'idle' };
  }
  const word = member.standby ? 'standby' : member.maintenance ? 'maintenance' : member.presence === 'member' ? 'online' : member.presence;
  return { word, tone: word === 'online' ? 'good' : 'warn' };
}

/**
 * @param {Resource} resource
 * @param {Place} [place]
 */
export function toneOf(resource, place) {
  if (!place) {
    return resource.pending ? 'warn' : (resource.targetRole || '').toLowerCase() === 'stopped' ? 'idle' : 'bad';
  }
  return place.failing ? 'bad' : place.lastKnown ? 'idle' : resource.maintenance || resource.managed === false ? 'warn' : 'good';
}

/**
 * The outermost group or clone, which moves as a whole.
 * @param {Status} status
 * @param {Resource} resource
 * @returns {string}
 */
function top(status, resource) {
  const outer = (status.resources || []).find(each => resource.in && (each.group || each.clone) === resource.in);
  return outer ? top(status, outer) : resource.primitive || resource.group || resource.clone || '';
}

/**
 * @param {Status} status
 * @param {Member} one
 * @param {Member} other
 */
function link(status, one, other) {
  const heard = [[one, other], [other, one]].filter(([from]) => isUp(from)).map(([from, to]) => {
    const voter = status.quorum.voters.find(each => each.node === from.node);
    return voter && voter.hears && voter.hears.includes(to.node);
  });
  if (isUp(one) !== isUp(other) || heard.includes(false)) {
    return { tone: 'bad', word: 'down' };
  }
  return heard.includes(true) && status.quorum.quorate ? { tone: 'good', word: 'up' } : { tone: 'idle', word: 'not known' };
}

/** @param {Status} status */
function links(status) {
  const members = status.nodes || [];
  const places = members.map((_, at) => {
    const angle = 2 * Math.PI * at / members.length + (members.length === 2 ? -Math.PI / 2 : 0);
    return [120 + 84 * Math.sin(angle), (members.length === 3 ? 128 : 110) - 84 * Math.cos(angle)].map(Math.round);
  });
  const lines = members.flatMap((one, first) => members.slice(0, first).map((other, second) => {
    const { tone, word } = link(status, one, other);
    const [[x1, y1], [x2, y2]] = [places[first], places[second]];
    return { text: `${other.node} to ${one.node}: ${word}`, line: svg('line', { class: tone, x1, y1, x2, y2 }) };
  }));
  return svg('svg', { class: 'links', viewBox: '0 0 240 220', role: 'img', 'aria-label': lines.map(each => each.text).join('; ') },
    ...lines.map(each => each.line), ...members.map((member, at) => svg('g', { class: condition(member).tone },
      svg('title', {}, member.node), svg('circle', { cx: places[at][0], cy: places[at][1], r: 24 }),
      svg('text', { x: places[at][0], y: places[at][1] + 4 }, member.node.length > 6 ? `…${member.node.slice(-5)}` : member.node))));
}

/**
 * Says why the resource is where it is, and offers what can be done to it.
 * @param {Scene} scene
 * @param {Resource} resource
 */
async function explain({ status, mayOperate }, resource) {
  const id = resource.primitive || '';
  const whole = top(status, resource);
  const here = (resource.running || []).filter(place => place.role !== 'Unpromoted').map(place => place.node);
  const others = (status.nodes || []).filter(each => condition(each).word === 'online' && each.kind === 'node' && !here.includes(each.node));
  /** @type {{ says: string[] }} */
  const why = await call(`why?resource=${encodeURIComponent(id)}`).catch(error => ({ says: [trouble(error)] }));
  open(id, html('p.quiet', resource.agent), html('h3', 'Why'), html('ul', ...why.says.map(line => html('li', line))),
    resource.failed && html('h3', 'Failures'),
    html('ul', ...(resource.failed || []).map(failure =>
      html('li.bad', `${failure.operation.replace(/_\d+$/, '')} on ${failure.node}, ${failure.count} times. ${failure.why || ''}`))),
    html('div.buttons', closing(), ...(!mayOperate ? [] : [
      ...others.map(member => button('button', `move ${member.node}`, () => move(whole, member.node), `Move to ${member.node}`)),
      button('button', 'cleanup', () => cleanUp(id), 'Clean up'),
      button('button', 'maintain', () => maintain(whole, !resource.maintenance), resource.maintenance ? 'End maintenance' : 'Maintenance')])));
}

/**
 * The buttons of a view that is not drawn again act on the newest status.
 * @type {Scene}
 */
let newest;

/**
 * @param {Resource} resource
 * @param {Place} [place]
 */
function line(resource, place) {
  const word = !place ? 'stopped' : place.failing ? 'failed' : place.lastKnown ? 'last known' : resource.maintenance ? 'maintenance'
    : resource.managed === false ? 'unmanaged' : place.role.toLowerCase();
  const detail = resource.pending || (resource.blocked || [])[0] || (resource.in ? `in ${resource.in}` : (resource.agent || '').replace(/.*:/, ''));
  const current = () => (newest.status.resources || []).find(each => each.primitive === resource.primitive) || resource;
  return html('li', button(`button.resource.${toneOf(resource, place)}`, `resource ${resource.primitive}`, () => explain(newest, current()),
    html('span.dot'), html('div', html('b', resource.primitive), html('span.quiet', detail)),
    resource.failed && html('span.pill.warn', 'has failed'), html('span.pill', word)));
}

/**
 * @param {Scene} scene
 * @param {Member} member
 */
function card({ status, mayOperate }, member) {
  const { word, tone } = condition(member);
  const lines = (status.resources || []).flatMap(resource =>
    (resource.running || []).filter(place => place.node === member.node).map(place => line(resource, place)));
  /** @param {'standby' | 'maintenance'} name @param {string} label */
  const offer = (name, label) => button('button', `${name} ${member.node}`, () => switchNode(member, name), member[name] ? `End ${name}` : label);
  const made = html('section.card.node',
    html('div.row', html('h2', member.node), status.dc === member.node && status.quorum.quorate && html('span.quiet', 'decides'), html(`span.pill.end.${tone}`, word)),
    html('ul', ...lines, lines.length === 0 && html('li.quiet', member.kind === 'arbiter' ? 'An arbiter: it only votes.' : 'Runs nothing.')),
    mayOperate && member.kind === 'node' && html('div.buttons', offer('standby', 'Standby'), offer('maintenance', 'Maintenance')));
  made.dataset.node = member.node;
  return made;
}

/** @param {Scene} scene */
export async function overview(scene) {
  newest = scene;
  const { status, mayOperate } = scene;
  const members = status.nodes || [];
  const stopped = (status.resources || []).filter(resource => resource.primitive && !resource.running);
  const pending = (status.pending || []).slice(0, 10);
  return html('div.overview',
    html('section.card', html('div.row', html('h2', 'Links'), html('span.quiet.end', status.quorum.quorate && `${members.filter(isUp).length} of ${members.length} nodes`)),
      links(status), ...(status.notes || []).map(note => html('p.quiet', note)),
      mayOperate && html('div.buttons', button('button', 'cluster', () => maintainCluster(!status.maintenance),
        status.maintenance ? 'End cluster maintenance' : 'Cluster maintenance'))),
    html('div.stack', html('div.nodes', ...members.map(member => card(scene, member))),
      stopped.length > 0 && html('section.card.node', html('h2', 'Not running'), html('ul', ...stopped.map(resource => line(resource)))),
      pending.length > 0 && html('section.card', html('h2', 'Under way'), html('ul', ...pending.map(action =>
        html('li', `${action.does} ${action.resource || action.target || ''} on ${action.node} `, html('span.quiet', action.why)))))));
}
