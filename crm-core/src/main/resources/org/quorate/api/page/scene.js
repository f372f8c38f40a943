// The newest status, for the buttons of a view that has not been drawn again since.

/** @type {import('./types').Scene} */
let newest;

/** @param {import('./types').Scene} scene */
export function keep(scene) {
  newest = scene;
}

export function current() {
  return newest;
}
