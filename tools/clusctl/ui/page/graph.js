// The resources of a group as a picture. Each stands above those that it needs.
import {h} from './dom.js';
import {dot, toneOf, wordsOf} from './parts.js';
import {addressOf} from './state.js';

/** @typedef {{id: string, name: string, type: string, state: string, needs: string, dependencies: string}} Resource */
/**
 * A box, or without a resource the place where a line passes through a row.
 * @typedef {{resource?: Resource, above: Slot[], x: number, row: number}} Slot
 */
/** @typedef {{slots: Slot[], isOneOfSeveral: boolean, from: string, to: string}} Line */

const BOX_WIDTH = 156;
const BOX_HEIGHT = 62;
const GAP = 12;
const ROW_HEIGHT = BOX_HEIGHT + 36;
const LOOSE_IN_ROW = 4;

/**
 * Returns what a resource needs: one id of each inner list.
 * @param {Resource} resource
 */
function clausesOf({needs}) {
  return needs.split(/\band\b/i).map(clause => [...clause.matchAll(/\[([^\]]*)\]/g)].map(match => match[1]));
}

/**
 * Gives each resource a row below all that need it. Those that have nothing to do with others fill rows at the end.
 * @param {Resource[]} resources
 * @param {{from: string, to: string}[]} needs
 */
function rowsOf(resources, needs) {
  /** @type {Map<string, number>} */
  const rows = new Map();
  /** @type {(id: string) => number} */
  const rowOf = id => {
    if (!rows.has(id)) {
      rows.set(id, 0);  // ends a circle, which resources that were read at different moments may seem to make
      rows.set(id, Math.max(0, ...needs.filter(need => need.to === id).map(need => rowOf(need.from) + 1)));
    }
    return rows.get(id) || 0;
  };
  const firstFree = Math.max(-1, ...needs.map(need => rowOf(need.to))) + 1;
  resources.filter(({id}) => !rows.has(id))
      .forEach(({id}, index) => rows.set(id, firstFree + Math.floor(index / LOOSE_IN_ROW)));
  return rowOf;
}

/** @param {Slot} slot */
const widthOf = slot => (slot.resource ? BOX_WIDTH : 0) + GAP;

/** @param {Slot[]} row */
const widthOfRow = row => row.reduce((sum, slot) => sum + widthOf(slot), 0);

/**
 * Centres each row, and orders it by the places of what is above, so that few lines cross. Returns the width.
 * @param {Slot[][]} rows
 */
function arrange(rows) {
  const width = Math.max(...rows.map(widthOfRow));
  const pull = (/** @type {Slot} */ {above}) => above.reduce((sum, slot) => sum + slot.x, 0) / (above.length || 1);
  for (const row of rows) {
    let left = (width - widthOfRow(row)) / 2;
    for (const slot of row.sort((a, b) => pull(a) - pull(b))) {
      slot.x = left + widthOf(slot) / 2;
      left += widthOf(slot);
    }
  }
  return width;
}

/** @param {Resource[]} resources */
function layOut(resources) {
  const ids = new Set(resources.map(resource => resource.id));
  const needs = resources.flatMap(resource => clausesOf(resource).flatMap(clause =>
    clause.filter(to => ids.has(to)).map(to => ({from: resource.id, to, isOneOfSeveral: clause.length > 1}))));
  const rowOf = rowsOf(resources, needs);
  /** @type {Slot[][]} */
  const rows = Array.from({length: Math.max(...[...ids].map(rowOf)) + 1}, () => []);
  /** @type {Map<string, Slot>} lines to one resource share their way through a row */
  const slots = new Map();
  const slotOf = (/** @type {string} */ id, /** @type {number} */ row, /** @type {Resource=} */ resource) => {
    const slot = slots.get(`${id} ${row}`) || {resource, row, above: [], x: 0};
    if (!slots.has(`${id} ${row}`)) rows[row].push(slot);
    slots.set(`${id} ${row}`, slot);
    return slot;
  };
  const boxes = resources.map(resource => slotOf(resource.id, rowOf(resource.id), resource));
  /** @type {Line[]} */
  const lines = needs.map(need => {
    const passed = [slotOf(need.from, rowOf(need.from))];
    for (let row = rowOf(need.from) + 1; row <= rowOf(need.to); ++row) {
      slotOf(need.to, row).above.push(passed[passed.length - 1]);
      passed.push(slotOf(need.to, row));
    }
    return {...need, slots: passed};
  });
  return {boxes, lines, width: arrange(rows), height: (rows.length - 1) * ROW_HEIGHT + BOX_HEIGHT};
}

/** @param {Line} line */
function lineView({slots, isOneOfSeveral, from, to}) {
  let path = `M${slots[0].x} ${slots[0].row * ROW_HEIGHT + BOX_HEIGHT}`;
  slots.slice(1).forEach((slot, index) => {
    const top = slot.row * ROW_HEIGHT;
    const middle = top - (ROW_HEIGHT - BOX_HEIGHT) / 2 - 4;
    path += `C${slots[index].x} ${middle} ${slot.x} ${middle} ${slot.x} ${top - 9}`;
    path += slot.resource ? 'v8' : `V${top + BOX_HEIGHT}`;
  });
  const end = slots[slots.length - 1];
  return [
    h('path.line', {'d': path, 'class': isOneOfSeveral && 'either', 'data-from': from, 'data-to': to}),
    h('path.tip', {d: `M${end.x} ${end.row * ROW_HEIGHT - 1}l-3 -6h6z`}),
  ];
}

/** @param {Slot} slot */
function boxView({resource, x, row}) {
  if (!resource) return null;
  const {id, name, type, state, dependencies} = resource;
  return h('a.resource', {
    'key': id,
    'data-id': id,
    'href': addressOf({kind: 'resource', name}),
    'class': toneOf(state),
    'title': dependencies ? `${name} depends on ${dependencies}` : name,
    'style': `left:${x - BOX_WIDTH / 2}px;top:${row * ROW_HEIGHT}px;width:${BOX_WIDTH}px;height:${BOX_HEIGHT}px`,
  }, h('strong', {}, h('bdi', {}, name)), h('span.faint', {}, h('bdi', {}, type)),
  h('span', {}, dot(toneOf(state)), wordsOf(state)));
}

/** @param {Resource[]} resources at least one */
export function graphView(resources) {
  const {boxes, lines, width, height} = layOut(resources);
  boxes.sort((a, b) => a.row - b.row || a.x - b.x);  // the order of the Tab key
  const legend = 'Arrows point to dependencies.' +
    (lines.some(line => line.isOneOfSeveral) ? ' Dashed arrows are alternatives (OR).' : '');
  return h('figure', {},
      h('div.graph', {}, h('div', {style: `width:${width}px;height:${height}px`},
          h('svg', {width, height, 'aria-hidden': 'true'}, lines.flatMap(lineView)), boxes.map(boxView))),
      lines.length > 0 && h('figcaption.faint', {}, legend));
}
