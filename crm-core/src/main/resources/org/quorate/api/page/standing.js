// Reads the status as services: the outermost groups, clones and resources, each with one word for how it is.

/** @typedef {import('./types').Status} Status */
/** @typedef {import('./types').Resource} Resource */
/** @typedef {import('./types').Service} Service */

/** The agents whose resources serve no client. */
const HELPER = /^stonith:|:(Check|ping|pingd|ethmonitor|MysqlPosition)$/;

/** The exit codes by which a monitor says that its resource runs, but needs attention. */
const DEGRADED = [190, 191];

/**
 * The failures of a resource without its degraded results, which are among its warnings too.
 * @param {Resource} resource
 */
export function realFailures(resource) {
  return (resource.failed || []).filter(({ exit = 0 }) => !DEGRADED.includes(exit));
}

/** @param {Resource} resource */
export function idOf(resource) {
  return resource.primitive || resource.group || resource.clone || '';
}

/**
 * A replica that is not promoted serves no client.
 * @param {Resource} resource
 */
export function serving(resource) {
  return (resource.running || []).filter(place => place.role !== 'Unpromoted');
}

/** @param {Resource} resource */
export function isTurnedOff(resource) {
  return (resource.targetRole || '').toLowerCase() === 'stopped';
}

/**
 * The worst of these primitives decides.
 * @param {Resource[]} members
 */
export function standing(members) {
  const places = members.flatMap(member => member.running || []);
  const away = members.filter(member => serving(member).length === 0);
  if (places.some(place => place.failing || place.stopFailed)) {
    return { word: 'failed', tone: 'bad' };
  }
  if (away.some(member => member.blocked)) {
    return { word: 'blocked', tone: 'bad' };
  }
  if (members.some(member => member.pending)) {
    return { word: 'changing', tone: 'warn' };
  }
  if (away.length > 0) {
    return !away.some(isTurnedOff) ? { word: 'down', tone: 'bad' } : { word: places.length > 0 ? 'partly stopped' : 'stopped', tone: 'idle' };
  }
  if (members.some(member => serving(member).every(place => place.lastKnown))) {
    return { word: 'not known', tone: 'bad' };
  }
  if (members.some(member => member.maintenance || member.managed === false)) {
    return { word: members.some(member => member.maintenance) ? 'maintenance' : 'unmanaged', tone: 'warn' };
  }
  return members.some(member => member.warnings) ? { word: 'degraded', tone: 'warn' } : { word: 'running', tone: 'good' };
}

/**
 * @param {Status} status
 * @returns {Service[]}
 */
export function servicesOf(status) {
  const all = new Map((status.resources || []).map(resource => [idOf(resource), resource]));
  /** @type {(resource?: Resource) => Resource[]} */
  const primitives = resource => !resource ? [] : resource.primitive ? [resource]
    : (resource.members || [resource.member || '']).flatMap(id => primitives(all.get(id)));
  return [...all.values()].filter(resource => !resource.in).map(top => {
    const members = primitives(top);
    const places = members.flatMap(serving);
    const times = members.flatMap(member => serving(member).flatMap(place => place.since || []).sort().slice(0, 1));
    return {
      id: idOf(top), top, members, ...standing(members), nodes: [...new Set(places.map(place => place.node))], since: times.sort().pop(),
      isHelper: members.every(member => HELPER.test(member.agent || '')),
    };
  }).filter(service => service.members.length > 0);
}

/** @param {Resource} resource */
export function servesClients(resource) {
  return !HELPER.test(resource.agent || '');
}
