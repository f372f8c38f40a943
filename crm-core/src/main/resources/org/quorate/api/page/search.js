// Narrows a list to what the search field names.
import { byId, html } from './dom.js';

/** More rows would make a busy cluster's view slow to draw. */
const MOST = 50;

/**
 * Every word of the search must be in one of an item's texts.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => (string | undefined)[]} texts
 */
export function matching(items, texts) {
  const words = /** @type {HTMLInputElement} */ (byId('search')).value.toLowerCase().split(/\s+/).filter(Boolean);
  const found = words.length === 0 ? items : items.filter(item => {
    const text = texts(item).join(' ').toLowerCase();
    return words.every(word => text.includes(word));
  });
  return { shown: found.slice(0, MOST), count: found.length };
}

/**
 * @param {number} shown
 * @param {number} count
 */
export function more(shown, count) {
  return count === 0 ? html('p.card', 'Nothing matches the search.') : count > shown && html('p.quiet', `These are ${shown} of ${count}. Search to find the others.`);
}
