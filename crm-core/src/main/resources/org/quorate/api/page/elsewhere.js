// Links to the pages of the other nodes.
import { token } from './api.js';
import { link } from './dom.js';

/**
 * A page that was opened by its node's name links to names, because a certificate may have no address.
 * @param {import('./types').Status} status
 * @param {import('./types').Link} way
 */
function pageOf(status, way) {
  const [name, ...domain] = location.hostname.split('.');
  const host = name === status.node ? [way.node, ...domain].join('.') : way.to.replace(/:\d+$/, '');
  return `https://${host}${location.port && `:${location.port}`}/`;
}

/**
 * An arbiter may be trusted less, so it never gets the token.
 * @param {import('./types').Status} status
 */
export function elsewhere(status) {
  const ways = (status.nodes || []).filter(member => member.kind === 'node')
    .flatMap(member => (status.links || []).filter(way => way.node === member.node).slice(0, 1));
  return ways.flatMap((way, at) => {
    const made = link(pageOf(status, way), way.node);
    // The token is added only now, so that a copied link does not have it.
    made.addEventListener('click', event => {
      event.preventDefault();
      location.assign(`${made.href}#token=${token()}`);
    });
    return [at === 0 ? 'Open the page of ' : ' or ', made, at === ways.length - 1 && '.'];
  });
}
