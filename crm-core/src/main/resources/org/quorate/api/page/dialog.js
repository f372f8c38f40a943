// The page's one dialog.
import { trouble } from './api.js';
import { button, byId, html } from './dom.js';

function dialog() {
  return /** @type {HTMLDialogElement} */ (byId('dialog'));
}

export function close() {
  dialog().close();
}

/**
 * Opens the dialog, or replaces its content. The focus is on the button that closes it.
 * @param {string} title
 * @param {...import('./types').Child} content
 */
export function open(title, ...content) {
  const heading = html('h2', title);
  const closing = button('button.close.end', 'close', close, '×');
  heading.id = 'question';
  closing.setAttribute('aria-label', 'Close');
  dialog().replaceChildren(html('div', html('div.row', heading, closing), ...content));
  if (!dialog().open) {
    dialog().showModal();
  }
  closing.focus();
}

/**
 * Whether the dialog is open, and still has this element.
 * @param {Element} element
 */
export function shows(element) {
  return dialog().open && dialog().contains(element);
}

/**
 * @param {string} title
 * @param {unknown} error
 */
export function refused(title, error) {
  open(title, html('p.bad', trouble(error)));
}

/**
 * @param {string} label
 * @param {() => void} action
 */
export function confirmation(label, action) {
  return html('div.buttons', button('button', 'cancel', close, 'Cancel'), button('button.primary', 'confirm', action, label));
}
