// Describes elements as data, and changes the document to match. Strings only ever become text nodes or values of
// attributes. Elements that stay keep their focus, their scroll position and a click that is under way.

/** @typedef {{tag: string, props: Record<string, any>, children: Child[]}} View */
/** @typedef {View | string | number | false | null | undefined} Child */

const SVG_TAGS = new Set(['svg', 'path']);

/** @type {WeakMap<Node, View>} */
const shown = new WeakMap();

/**
 * @param {string} selector a tag with its classes, such as "span.name"
 * @param {Record<string, any>} props attributes, handlers such as onclick, and a "key" for an item of a list
 * @param {...(Child | Child[])} children
 * @returns {View}
 */
export function h(selector, props = {}, ...children) {
  const [tag, ...classes] = selector.split('.');
  const names = [...classes, props.class].filter(Boolean).join(' ');
  return {tag, props: {...props, class: names || undefined}, children: children.flat()};
}

/**
 * @param {HTMLElement | SVGElement} element
 * @param {string} name
 * @param {any} value
 */
function setProp(element, name, value) {
  if (name.startsWith('on') || name === 'value') Object.assign(element, {[name]: value});
  else if (name === 'style') element.style.cssText = value || '';
  else if (value === undefined || value === false) element.removeAttribute(name);
  else if (name !== 'key') element.setAttribute(name, value === true ? '' : value);
}

/**
 * @param {HTMLElement | SVGElement} element
 * @param {View} view
 */
function update(element, view) {
  const {props: before} = shown.get(element) || {props: /** @type {Record<string, any>} */ ({})};
  shown.set(element, view);
  patch(element, view.children);  // first, so that a <select> has the option for its value
  for (const name of Object.keys({...before, ...view.props})) {
    if (before[name] !== view.props[name]) setProp(element, name, view.props[name]);
  }
}

/** @type {WeakMap<Node, string>} */
const identities = new WeakMap();

/**
 * Makes the children of an element those that are described.
 * @param {Element} parent
 * @param {Child[]} children
 */
export function patch(parent, children) {
  /** @type {Map<string | undefined, View | string>} */
  const wanted = new Map();
  children.forEach((child, index) => {
    if (child === false || child === null || child === undefined || child === '') return;
    if (typeof child !== 'object') wanted.set(`text ${index}`, String(child));
    else wanted.set(child.props.key === undefined ? `${child.tag} ${index}` : `${child.tag}:${child.props.key}`, child);
  });
  const kept = new Map();
  for (const node of [...parent.childNodes]) {
    if (wanted.has(identities.get(node))) kept.set(identities.get(node), node);
    else node.remove();
  }
  let next = parent.firstChild;
  for (const [identity, child] of wanted) {
    const node = kept.get(identity) || create(child);
    identities.set(node, String(identity));
    if (typeof child !== 'string') update(node, child);
    else if (node.data !== child) node.data = child;
    if (node === next) next = node.nextSibling;
    else parent.insertBefore(node, next);
  }
}

/** @param {View | string} child */
function create(child) {
  if (typeof child === 'string') return document.createTextNode(child);
  if (SVG_TAGS.has(child.tag)) return document.createElementNS('http://www.w3.org/2000/svg', child.tag);
  return document.createElement(child.tag);
}

/**
 * Returns the text that a view shows.
 * @param {Child} child
 * @returns {string}
 */
export function textOf(child) {
  if (child && typeof child === 'object') return child.children.map(textOf).join('');
  return child || child === 0 ? String(child) : '';
}

/** @param {string} id */
export const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));
