// Logs in, follows the status, and says when what is shown is no longer live.
import { call, keepToken, Refusal, token, trouble } from './api.js';
import { news } from './asked.js';
import { configuration } from './configuration.js';
import { close } from './dialog.js';
import { byId, html, millis, seconds, sentence, show, when } from './dom.js';
import { elsewhere } from './elsewhere.js';
import { constraints } from './graph.js';
import { sample } from './lease.js';
import { nodes } from './nodes.js';
import { changes, incidents } from './past.js';
import { keep } from './scene.js';
import { services } from './services.js';
import { survive } from './survive.js';

/** @typedef {import('./types').Status} Status */
/** @typedef {import('./types').Outlook} Outlook */
/** @typedef {import('./types').Scene} Scene */

const UNAUTHORIZED = 401;
/** The daemon answers after 2 s even if nothing has changed. */
const SILENCE_MS = 4000;
const RETRY_MS = 1000;
/** A busy cluster changes hundreds of times a second. */
const REST_MS = 50;

/** @type {Record<string, (scene: Scene) => Element>} */
const VIEWS = { services, nodes, configuration, constraints, incidents, changes, survive };

/** @type {Status | undefined} */
let status;
/** @type {Outlook | undefined} */
let outlook;
/** Counts the logins. A loop of an earlier one ends. */
let login = 0;

function verdict() {
  if (!status) {
    return;
  }
  const level = !status.quorum.quorate ? 'critical' : outlook ? outlook.level : 'unknown';
  const title = !status.quorum.quorate ? 'No quorum' : { ok: 'Healthy', degraded: 'Degraded', unknown: 'No verdict yet' }[level] || 'Critical';
  const last = outlook && outlook.lastFailover;
  const repeated = (outlook && (outlook.oneMoreLoss || '').startsWith('The loss') && outlook.exposed) || [];
  document.title = `${title} · ${status.cluster}`;
  byId('verdict').className = { ok: 'good', degraded: 'warn', unknown: 'warn' }[level] || 'bad';
  show(byId('verdict'), html('div', html('h2', title),
    !status.quorum.quorate && html('p', `${status.node} reaches no majority. Nothing can be decided or changed, and other nodes are shown as last known. `, ...elsewhere(status)),
    outlook && status.quorum.quorate && html('p', outlook.problems.filter(text => !repeated.includes(text)).slice(0, 5).map(sentence).join(' ')),
    outlook && html('p', (outlook.oneMoreLoss || '').replace(/[;,] see: .*/, '.').replace(/^For what.*/, '')),
    ...(status.unsafe || []).map(text => html('p.bad', `Unsafe: ${text}`)),
    last && html('p.quiet', `Last failover ${when(last.at)}: ${last.cause}; ${last.partial ? 'at least ' : ''}${seconds(millis(last.outage))} without service.`)));
}

function draw() {
  if (!status || !outlook) {
    return;
  }
  const name = Object.keys(VIEWS).find(each => `#${each}` === location.hash) || 'services';
  const tab = name === 'constraints' ? '#configuration' : `#${name}`;
  document.querySelectorAll('nav a').forEach(link =>
    link.getAttribute('href') === tab ? link.setAttribute('aria-current', 'page') : link.removeAttribute('aria-current'));
  byId('search').hidden = !['services', 'configuration'].includes(name);
  const { quorate } = status.quorum;
  const scene = { status, mayOperate: quorate && outlook.right !== 'read', mayDrill: quorate && outlook.right === 'admin' };
  keep(scene);
  show(byId('view'), VIEWS[name](scene));
}

/** @param {Status} next */
async function take(next) {
  const isNew = !status || status.revision !== next.revision || status.settled !== next.settled;
  status = next;
  byId('stale').hidden = true;
  byId('name').textContent = next.cluster;
  draw();
  if (isNew || !outlook) {
    takeOutlook(await call('outlook', undefined, SILENCE_MS));
  }
}

/** @param {Outlook} next */
function takeOutlook(next) {
  outlook = next;
  byId('who').textContent = `${next.user.replace('token:', '')} (${next.right}) on ${status && status.node}`;
  byId('login').hidden = true;
  byId('cluster').hidden = false;
  verdict();
  draw();
}

/** @param {string} why */
function logOut(why) {
  login++;
  keepToken('');
  status = outlook = undefined;
  news.dispatchEvent(new Event('logout'));
  close();
  byId('view').replaceChildren();
  byId('cluster').hidden = true;
  byId('login').hidden = false;
  byId('refused').textContent = why;
  byId('token').focus();
}

async function follow() {
  const mine = ++login;
  let heard = new Date().toISOString();
  while (mine === login) {
    let rest = REST_MS;
    try {
      const isLive = status && byId('stale').hidden;
      /** @type {Status} */
      const next = await call(status && isLive ? `status?since=${status.revision}&limit=2s` : 'status', undefined, SILENCE_MS);
      if (mine === login) {
        sample();
        await take(next);
        heard = new Date().toISOString();
      }
    } catch (error) {
      if (mine === login && (!outlook || (error instanceof Refusal && error.status === UNAUTHORIZED))) {
        logOut(trouble(error));
      }
      show(byId('stale'), html('p', `Not live. ${trouble(error)} This is how it was at ${when(heard)}. `, ...(status ? elsewhere(status) : [])));
      byId('stale').hidden = false;
      rest = RETRY_MS;
    }
    await new Promise(resolve => setTimeout(resolve, rest));
  }
}

/** An address may bring the token. It is taken out at once, so that no bookmark has it. */
function takeAddress() {
  if (location.hash.startsWith('#token=')) {
    keepToken(location.hash.slice('#token='.length));
    history.replaceState(null, '', location.pathname);
    follow();
  } else {
    draw();
  }
}

byId('login').addEventListener('submit', event => {
  event.preventDefault();
  const input = /** @type {HTMLInputElement} */ (byId('token'));
  keepToken(input.value);
  input.value = '';
  byId('refused').textContent = '';
  follow();
});
byId('logout').addEventListener('click', () => logOut(''));
byId('search').addEventListener('input', draw);
news.addEventListener('change', draw);
addEventListener('hashchange', takeAddress);
takeAddress();
if (!token()) {
  logOut('');
} else if (login === 0) {
  follow();
}
