// Makes elements. Text only ever becomes a text node, so nothing that a user or an agent wrote is markup.
/** @typedef {import('./types').Child} Child */

/**
 * @template {Element} T
 * @param {T} element
 * @param {Record<string, string | number>} attributes
 * @param {Child[]} children
 */
function filled(element, attributes, children) {
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, String(value)));
  children.forEach(child => child && element.append(child));
  return element;
}

/**
 * @param {string} kind a tag and its classes, as in `p.quiet`
 * @param {...Child} children
 */
export function html(kind, ...children) {
  const [tag, ...classes] = kind.split('.');
  return filled(document.createElement(tag), classes.length ? { class: classes.join(' ') } : {}, children);
}

/**
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {...Child} children
 */
export function svg(tag, attributes, ...children) {
  return filled(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);
}

/**
 * @param {string} kind as for {@link html}
 * @param {string} key names the button, so that it keeps the focus when its view is drawn again
 * @param {() => void} action
 * @param {...Child} children
 */
export function button(kind, key, action, ...children) {
  const made = html(kind, ...children);
  made.dataset.key = key;
  made.addEventListener('click', action);
  return made;
}

/**
 * @param {string} target
 * @param {string} text
 */
export function link(target, text) {
  return filled(document.createElement('a'), { href: target }, [text]);
}

/**
 * One row of a plot of times.
 * @param {string} label
 * @param {string} tone
 * @param {number[]} range in ms
 * @param {number} scale the ms of the whole width
 * @param {string} text
 */
export function bar(label, tone, [from, until], scale, text) {
  const filled = html(`i.${tone}`);
  filled.style.marginLeft = `${100 * from / scale}%`;
  filled.style.width = `${100 * (until - from) / scale}%`;
  return html('div.bar', html('span', label), html('div', filled), html('span', text));
}

/** @param {string} id */
export function byId(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/**
 * Replaces the content unless it is the same, and keeps the keyboard's place.
 * @param {HTMLElement} place
 * @param {Element} content
 */
export function show(place, content) {
  if (!content.isEqualNode(place.firstElementChild)) {
    const key = document.activeElement instanceof HTMLElement && document.activeElement.dataset.key;
    place.replaceChildren(content);
    const keyed = /** @type {NodeListOf<HTMLElement>} */ (place.querySelectorAll('[data-key]'));
    keyed.forEach(each => each.dataset.key === key && each.focus());
  }
}

/** @param {string} duration as the API writes it, such as `412ms` or `2min` */
export function millis(duration) {
  /** @type {Record<string, number>} */
  const units = { ms: 1, s: 1000, min: 60000, h: 3600000 };
  return parseFloat(duration) * (units[duration.replace(/[\d.]/g, '')] || 0);
}

/** @param {number} ms */
export function seconds(ms) {
  return `${(ms / 1000).toFixed(ms < 1000 ? 2 : ms < 20000 ? 1 : 0)} s`;
}

/** @param {string} time */
export function when(time) {
  return new Date(time).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'long' });
}

/** @param {number} time in ms */
export function clock(time) {
  return new Date(time).toLocaleTimeString(undefined, { timeStyle: 'long' });
}

/** @param {number} ms up to many days */
export function span(ms) {
  /** @type {[number, string][]} */
  const units = [[86400000, 'days'], [3600000, 'hours'], [60000, 'minutes']];
  const unit = units.find(([length]) => ms >= 2 * length);
  return unit ? `${Math.floor(ms / unit[0])} ${unit[1]}` : seconds(ms);
}

/**
 * Ends a clause of the daemon with a full stop. It may begin with a name, which must keep its case.
 * @param {string} clause
 */
export function sentence(clause) {
  return clause.replace(/^(it|its|the|this|a|an|no|node|link|lost|left|fenced)\b/, word => word[0].toUpperCase() + word.slice(1)).replace(/([^.])$/, '$1.');
}
