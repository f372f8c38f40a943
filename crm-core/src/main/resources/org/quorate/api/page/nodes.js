// The nodes, their links, the witness, and this node's lease.
import { maintainCluster, switchNode } from './actions.js';
import { witnessed } from './asked.js';
import { button, html, millis, seconds, sentence, svg, when } from './dom.js';
import { lease } from './lease.js';
import { servicesOf } from './standing.js';

/** @typedef {import('./types').Scene} Scene */
/** @typedef {import('./types').Status} Status */
/** @typedef {import('./types').Member} Member */

const MOST_SERVICES = 8;
/** @type {Record<string, string[]>} */
const PASSAGES = { passes: ['good', 'up'], fails: ['bad', 'down'], unknown: ['idle', 'not known'] };

/** @param {Member} member */
function isUp(member) {
  return ['member', 'leaving'].includes(member.presence) && !member.silent;
}

/** @param {Member} member */
export function condition(member) {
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

/** @param {Status} status */
function ownLinks(status) {
  /** @type {(node: string, passage: string) => Element} */
  const state = (node, passage) => {
    // A link is called failed only after some seconds, and never for a node that is away.
    const isHeard = (status.nodes || []).some(member => member.node === node && isUp(member) && !member.lastKnown);
    const [tone, word] = PASSAGES[passage === 'passes' && !isHeard ? 'unknown' : passage];
    return html('td', html(`span.pill.${tone}`, word));
  };
  return status.links && html('table', html('tr.quiet', html('th', `From ${status.node} to`), html('th', 'Heartbeats'), html('th', 'Log')),
    ...status.links.map(({ node, to, heartbeats, log }) =>
      html('tr', html('th', node, html('span.quiet', ` ${to.replace(/:\d+$/, '')}`)), state(node, heartbeats), state(node, log))));
}

/** @param {Status} status */
function witness(status) {
  const { reply, isFresh } = witnessed(status.revision);
  const isKnown = isFresh && status.quorum.quorate;
  return reply && reply.nodes && html('section.card', html('h2', 'Witness'), html('p.quiet', `The nodes fence each other through ${reply.place}.`),
    html('table', ...reply.nodes.map(({ node, online, submitted, trouble, fencedAfter }) => html('tr', html('th', node),
      html('td', html(`span.pill.${!isKnown ? 'idle' : submitted && online && !trouble ? 'good' : 'warn'}`,
        !isKnown ? 'not known' : !online ? 'offline' : !submitted ? 'not guarded' : trouble ? 'degraded' : 'guarded')),
      html('td', trouble ? sentence(trouble) : fencedAfter && `It is fenced after ${seconds(millis(fencedAfter))} of silence.`)))));
}

/**
 * @param {Scene} scene
 * @param {Member} member
 * @param {import('./types').Service[]} services
 */
function card({ status, mayOperate }, member, services) {
  const { word, tone } = condition(member);
  const here = services.filter(({ members }) => members.some(({ running = [] }) => running.some(place => place.node === member.node))).map(({ id }) => id);
  const others = here.length > MOST_SERVICES ? ` and ${here.length - MOST_SERVICES} more` : '';
  /** @param {'standby' | 'maintenance'} name @param {string} label */
  const offer = (name, label) => button('button', `${name} ${member.node}`, () => switchNode(member, name), member[name] ? `End ${name}` : label);
  const made = html('section.card.node',
    html('div.row', html('h2', member.node), html(`span.pill.end.${tone}`, word)),
    html('div', html('p.quiet', member.since && !member.silent && `${isUp(member) ? 'A member' : sentence(member.presence).slice(0, -1)} since ${when(member.since)}`),
      html('p.quiet', member.version && `Version ${member.version}`),
      status.dc === member.node && status.quorum.quorate && html('p', 'It is the DC, which decides where services run.'),
      member.kind === 'arbiter' ? html('p', 'It is an arbiter, which only votes.')
        : here.length > 0 ? html('p', member.lastKnown || !isUp(member) ? 'It last ran ' : 'It runs ', html('b', here.slice(0, MOST_SERVICES).join(', ')), `${others}.`)
          : isUp(member) && html('p', 'It runs no service.')),
    mayOperate && member.kind === 'node' && html('div.buttons', offer('standby', 'Standby'), offer('maintenance', 'Maintenance')));
  made.dataset.node = member.node;
  return made;
}

/** @param {Scene} scene */
export function nodes(scene) {
  const { status, mayOperate } = scene;
  const members = status.nodes || [];
  const services = servicesOf(status);
  return html('div.stack', html('div.nodes', ...members.map(member => card(scene, member, services))),
    html('div.halves',
      html('section.card', html('div.row', html('h2', 'Links'), html('span.quiet.end', status.quorum.quorate && `${members.filter(isUp).length} of ${members.length} nodes`)),
        links(status), ownLinks(status), ...(status.notes || []).map(note => html('p.quiet', sentence(note)))),
      html('div.stack', lease(status.node), witness(status),
        mayOperate && html('section.card', html('h2', 'Maintenance'), html('p.quiet', 'In maintenance the cluster starts, stops and moves nothing, so you can work on the services by hand.'),
          html('div.buttons', button('button', 'cluster', () => maintainCluster(!status.maintenance), status.maintenance ? 'End cluster maintenance' : 'Cluster maintenance'))))));
}
