// Everything that changes the cluster. Each first shows its plan, and makes the calls that the shell makes.
import { call } from './api.js';
import { close, confirmation, open, refused } from './dialog.js';
import { html, millis, seconds } from './dom.js';

/** @typedef {import('./types').Plan} Plan */
/** @typedef {import('./types').Member} Member */

/** @param {Plan} plan */
function told(plan) {
  const effects = [...plan.effects || [], ...plan.starts || []];
  const longest = Math.max(0, ...effects.map(effect => millis(effect.interruption || '0ms')));
  const down = effects.filter(effect => effect.noticed && !effect.interruption).map(effect => effect.resource);
  return [html('h3', 'Plan'),
    html('ul', ...effects.map(effect => html('li', html('b', effect.resource), ': ',
      effect.steps.map(step => `${step.does} on ${step.node}`).join(', ')))),
    effects.length === 0 && html('p', plan.unforeseen ? `None can be made: ${plan.unforeseen}.` : 'Nothing is started or stopped.'),
    html('h3', 'Expected outage'),
    down.length > 0 ? html('p.bad', `${down.join(', ')} will stay down.`)
      : html('p', plan.unforeseen ? 'Not known.' : effects.some(effect => effect.noticed) ? `About ${seconds(longest)}.` : 'None.')];
}

/**
 * @param {string} title
 * @param {object} question the body for `/v1/plan`
 * @param {[string, object][]} calls
 */
async function propose(title, question, calls) {
  const perform = async () => {
    open(title, html('p.quiet', 'Working…'));
    try {
      for (const [path, body] of calls) {
        await call(path, { ...body, client: 'page' });
      }
      close();
    } catch (error) {
      refused(title, error);
    }
  };
  try {
    open(title, ...told(await call('plan', question)), confirmation('Do it', perform));
  } catch (error) {
    refused(title, error);
  }
}

/**
 * @param {string} title
 * @param {object} edit
 * @param {[string, object][]} [more] further calls
 */
function proposeEdit(title, edit, more = []) {
  propose(title, { edits: [edit] }, [['edit', { edits: [edit], message: title }], ...more]);
}

/**
 * @param {Member} member
 * @param {'standby' | 'maintenance'} name
 */
export function switchNode(member, name) {
  const node = member.node;
  if (member[name]) {
    proposeEdit(`End the ${name} of ${node}`, { edit: 'unset-node-attribute', node, name },
      (member.transient || {})[name] ? [['node/attributes', { node, values: { [name]: '' } }]] : []);
  } else {
    proposeEdit(`Put ${node} into ${name}`, { edit: 'set-node-attribute', node, name, value: name === 'standby' ? 'on' : 'true' });
  }
}

/** @param {boolean} isOn */
export function maintainCluster(isOn) {
  proposeEdit(isOn ? 'Put the cluster into maintenance' : 'End the maintenance of the cluster',
    { edit: 'set-values', section: 'properties', values: { values: { 'maintenance-mode': String(isOn) } } });
}

/**
 * @param {string} resource
 * @param {boolean} isOn
 */
export function maintain(resource, isOn) {
  proposeEdit(isOn ? `Put ${resource} into maintenance` : `End the maintenance of ${resource}`,
    { edit: 'set-meta', resource, name: 'maintenance', value: String(isOn) });
}

/**
 * @param {string} resource
 * @param {string} to
 */
export function move(resource, to) {
  propose(`Move ${resource} to ${to}`, { move: resource, to }, [['resource/move', { resource, to }]]);
}

/**
 * @param {string} resource
 * @param {'Start' | 'Stop'} verb
 * @param {string[]} members those with a target role of their own, which would override that of the resource
 */
export function switchService(resource, verb, members) {
  const edits = [{ edit: 'set-meta', resource, name: 'target-role', value: verb === 'Start' ? 'Started' : 'Stopped' },
    ...members.map(member => ({ edit: 'unset-meta', resource: member, name: 'target-role' }))];
  propose(`${verb} ${resource}`, { edits }, [['edit', { edits, message: `${verb} ${resource}` }]]);
}

/** @param {string} resource */
export function restart(resource) {
  propose(`Restart ${resource}`, { restart: resource }, [['resource/restart', { resource }]]);
}

/** @param {string} resource */
export function cleanUp(resource) {
  propose(`Clean up ${resource}`, { cleanup: resource }, [['resource/forget', { what: 'cleanup', resources: [resource] }]]);
}

/** @param {number} version */
export function undo(version) {
  propose(`Undo change ${version}`, { undo: version }, [['undo', { version }]]);
}
