// The configuration in words, each object with its last change.
import { committed, configured } from './asked.js';
import { button, html, link, when } from './dom.js';
import { openChange } from './past.js';
import { matching, more } from './search.js';

/** @typedef {import('./types').Definition} Definition */
/** @typedef {import('./types').Constraint} Constraint */
/** @typedef {{ id: string, kind: string, says: string, facts: string[][] }} Entry */

/** @type {Record<string, string>} */
const COMPARISONS = { eq: 'is', ne: 'is not', lt: 'is below', gt: 'is above', lte: 'is at most', gte: 'is at least' };

/**
 * Any other part of the configuration, so that nothing is hidden.
 * @param {unknown} value
 * @returns {string}
 */
function plain(value) {
  return Array.isArray(value) ? value.map(plain).join('; ')
    : value instanceof Object ? Object.entries(value).map(([name, inner]) => `${name} ${plain(inner)}`).join(', ') : String(value);
}

/**
 * @param {import('./types').Expression} expression
 * @returns {string}
 */
function condition(expression) {
  const { defined, notDefined, compare, is = '', value, and, or } = expression;
  return defined ? `${defined} is defined` : notDefined ? `${notDefined} is not defined` : compare ? `${compare} ${COMPARISONS[is]} ${value}`
    : and || or ? (and || or || []).map(part => part.and || part.or ? `(${condition(part)})` : condition(part)).join(and ? ' and ' : ' or ') : plain(expression);
}

/** @param {import('./types').Values[]} [sets] */
function pairs(sets = []) {
  return sets.flatMap(({ values, rules = [] }) => Object.entries(values || {}).map(([name, value]) =>
    [name, value + rules.map(rule => ` if ${condition(rule.expression)}`).join(' or')]));
}

/**
 * @param {object} object
 * @param {string[]} told the fields that are shown in other words
 */
function rest(object, told) {
  return Object.entries(object).filter(([name]) => !told.includes(name)).map(([name, value]) => [name, plain(value)]);
}

/**
 * @param {Definition} definition
 * @returns {Entry}
 */
function resource(definition) {
  const [kind, id] = Object.entries(definition)[0];
  const { agent, members, member, params, meta, ops = [] } = definition;
  return {
    id: String(id), kind, says: agent ? `The agent ${agent} runs it.` : members ? `${members.join(', ')} run on one node, and start in this order.` : member ? `${member} runs on several nodes.` : '',
    facts: [...pairs(params), ...pairs(meta), ...ops.map(({ op, attributes, ...others }) => [op, plain({ ...attributes, ...others })]),
      ...rest(definition, [kind, 'agent', 'members', 'member', 'params', 'meta', 'ops'])],
  };
}

/**
 * @param {string} score
 * @param {string} how
 */
function wish(score, how) {
  const [verb, isMust] = [score.startsWith('-') ? 'not run' : 'run', score.includes('INF')];
  return `${isMust ? 'must' : 'should'} ${verb} ${how}${isMust ? '' : ` (score ${score})`}`;
}

/** @param {{ resource: string, role?: string }} side */
function side({ resource: id, role = 'Started' }) {
  return role === 'Started' ? id : `the ${role.toLowerCase()} ${id}`;
}

/**
 * @param {Constraint} constraint
 * @returns {Entry}
 */
function constraintOf(constraint) {
  const [kind, id] = Object.entries(constraint)[0];
  const { resource: placed, node, score = '0', rules, dependent, primary, first, then } = constraint;
  /** @type {(says: string, ...told: string[]) => Entry} */
  const entry = (says, ...told) => ({ id: String(id), kind, says, facts: rest(constraint, [kind, ...told]) });
  if (kind === 'location' && placed && node) {
    return entry(`${placed} ${score.startsWith('-') ? wish(score, `on ${node}`) : `prefers ${node} (score ${score})`}.`, 'resource', 'node', 'score');
  }
  if (kind === 'location' && placed && rules) {
    return entry(rules.map(rule => `${placed} gets the score ${rule.scoreAttribute ? `in ${rule.scoreAttribute}` : rule.score || '0'} where ${condition(rule.expression)}.`).join(' '), 'resource', 'rules');
  }
  if (dependent && primary) {
    return entry(`${side(dependent)} ${wish(score, `where ${side(primary)} runs`)}.`, 'dependent', 'primary', 'score');
  }
  return first && then ? entry(`The ${first.action} of ${first.resource} comes before the ${then.action} of ${then.resource}.`, 'first', 'then') : entry('');
}

/**
 * The ids are those by which a change names what it has touched.
 * @param {import('./types').Configuration} configuration
 * @returns {Entry[]}
 */
function entries({ resources = [], constraints = [], nodes = [], properties, rscDefaults, opDefaults, fencing = [], extras = {} }) {
  return [...resources.map(resource), ...constraints.map(constraintOf), ...[
    ...nodes.map(({ node, attributes, utilization }) => ({ id: node, kind: 'node', says: '', facts: [...pairs(attributes && [attributes]), ...pairs(utilization)] })),
    { id: 'property', kind: 'cluster', says: 'The options of the cluster.', facts: pairs(properties) },
    { id: 'rsc_defaults', kind: 'cluster', says: 'The defaults of all resources.', facts: pairs(rscDefaults) },
    { id: 'op_defaults', kind: 'cluster', says: 'The defaults of all operations.', facts: pairs(opDefaults) },
    { id: 'fencing_topology', kind: 'cluster', says: 'The order in which fence devices are tried.', facts: fencing.map(level => ['level', plain(level)]) },
    ...(extras.elements || []).map(({ element, ...inner }) => ({ id: element, kind: 'cluster', says: '', facts: rest(inner, []) })),
  ].filter(entry => entry.facts.length > 0)];
}

/** @param {import('./types').Scene} scene */
export function configuration({ status }) {
  const { reply, trouble } = configured(status.configurationVersion);
  const { reply: history, isFresh } = committed(status.configurationVersion);
  if (!reply) {
    return html(trouble ? 'p.card.bad' : 'p.card', trouble || 'The configuration is being read…');
  }
  const { shown, count } = matching(entries(reply.configuration), entry => [entry.id, entry.kind, entry.says, ...entry.facts.flat()]);
  return html('div.stack', html('p.quiet', `This is version ${status.configurationVersion}. `, link('#constraints', 'See the resources and constraints as a graph.')),
    shown.length > 0 && html('ul.card.list', ...shown.map(({ id, kind, says, facts }) => {
      const change = history && isFresh && history.changes.find(each => (each.objects || []).includes(id));
      return html('li.object', html('div', html('div.row', html('b', id), html('span.pill.idle', kind)), html('p', says)),
        html('dl', ...facts.flatMap(([name, value]) => [html('dt', name), html('dd', value)])),
        html('div.quiet', change ? html('p', `Changed by ${change.user.replace('token:', '')} on ${change.node}, ${when(change.at)}. `,
          change.content && button('button.link', `change of ${id}`, () => openChange(change), 'Show')) : isFresh && 'This node has no record of its last change.'));
    })), more(shown.length, count));
}
