// Keeps the replies that take the daemon a while, so that a view is drawn at once and again when they come.
import { call, token, trouble } from './api.js';
import { KINDS } from './availability.js';

/** A busy cluster changes all the time, and some questions read its whole history. */
const REST_MS = 1000;
const REST_PER_WORK = 9;

/** Sends `change` when there is a reason to draw again. */
export const news = new EventTarget();

/**
 * The reply is `isFresh` if it was asked for with that key.
 * @template T
 * @param {string} path
 * @returns {(key: unknown) => { reply?: T, trouble?: string, isFresh: boolean }}
 */
function question(path) {
  /** @type {{ key?: unknown, reply?: T, trouble?: string }} */
  let known = {};
  let isBusy = false;
  news.addEventListener('logout', () => { known = {}; });
  /** @param {unknown} key */
  const ask = async key => {
    const began = performance.now();
    isBusy = true;
    const asker = token();
    const answer = await call(path).then(reply => ({ key, reply }), error => ({ trouble: trouble(error) }));
    known = asker === token() ? answer : {};
    news.dispatchEvent(new Event('change'));
    await new Promise(resolve => setTimeout(resolve, Math.max(REST_MS, REST_PER_WORK * (performance.now() - began))));
    isBusy = false;
    news.dispatchEvent(new Event('change'));
  };
  return key => {
    if (known.key !== key && !isBusy) {
      ask(key);
    }
    return { ...known, isFresh: known.key === key };
  };
}

/** @type {import('./types').Question<{ configuration: import('./types').Configuration }>} */
export const configured = question('cib?masked=1');
/** @type {import('./types').Question<{ changes: import('./types').Change[] }>} */
export const committed = question('history/changes');
/** @type {import('./types').Question<{ incidents: import('./types').Incident[] }>} */
export const happened = question('history/incidents');
/** @type {import('./types').Question<{ events: import('./types').Event[] }>} */
export const served = question(`history/events?${KINDS.map(kind => `kind=${kind}`).join('&')}`);
/** @type {import('./types').Question<import('./types').Survival>} */
export const oneLoss = question('survive?losses=1');
/** @type {import('./types').Question<import('./types').Survival>} */
export const twoLosses = question('survive');
/** @type {import('./types').Question<import('./types').Witness>} */
export const witnessed = question('cluster/witness');
/** @type {import('./types').Question<import('./types').Sketch>} */
export const sketched = question('graph');
