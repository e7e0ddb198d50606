// The lists of groups, networks and faults.
import {runner} from './commands.js';
import {h} from './dom.js';
import {addFault, createGroup} from './forms.js';
import {asChoices, badge, button, counted, isSelected, link, panel, select, withValue, wordsOf} from './parts.js';
import {addressOf, changed, labelOf, state} from './state.js';

/** @typedef {import('./state.js').Picture} Picture */

const GROUPS_ON_PAGE = 50;
const GROUP_STATES = ['Online', 'PartialOnline', 'Pending', 'Offline', 'Failed'];

/** @param {Partial<typeof state.filter>} change */
function filterGroups(change) {
  Object.assign(state.filter, {page: 0}, change);
  changed();
}

/**
 * @param {Picture} picture
 * @param {import('./state.js').Group} [first] the first group that was found, which Enter opens
 */
function filters({nodes}, first) {
  const {filter} = state;
  const openFirst = (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'Enter' && first) location.assign(addressOf({kind: 'group', name: first.name}));
  };
  return h('div.filters', {},
      h('input', {
        'id': 'find', 'type': 'search', 'placeholder': 'Find a group', 'aria-label': 'Find a group',
        'aria-keyshortcuts': '/', 'value': filter.text, 'oninput': withValue(text => filterGroups({text})),
        'onkeydown': openFirst,
      }),
      select({'aria-label': 'Owner', 'value': filter.owner, 'onchange': withValue(owner => filterGroups({owner}))},
          [['', 'Any node'], ...asChoices(nodes.map(node => node.name))]),
      select({'aria-label': 'State', 'value': filter.state, 'onchange': withValue(name => filterGroups({state: name}))},
          [['', 'Any state'], ...GROUP_STATES.map(name => /** @type {[string, string]} */ ([name, wordsOf(name)]))]));
}

/** @param {import('./state.js').Group} group */
function groupRow(group) {
  return h('tr', {key: group.id, class: isSelected('group', group.name) && 'selected'},
      h('td', {}, link('group', group.name)),
      h('td', {}, badge(group.state)),
      h('td', {title: group.owner}, h('bdi', {}, group.owner)));
}

/** @param {Picture} picture */
export function groupsPanel(picture) {
  const {filter} = state;
  if (!picture.nodes.some(node => node.name === filter.owner)) filter.owner = '';
  const text = filter.text.trim().toLowerCase();
  const hasText = (/** @type {import('./state.js').Group} */ group) =>
    [labelOf(group.name), group.owner || '', wordsOf(group.state)].some(each => each.toLowerCase().includes(text));
  const found = state.groups.filter(group => (!filter.owner || group.owner === filter.owner) &&
    (!filter.state || group.state === filter.state) && (!text || hasText(group)));
  const pages = Math.max(1, Math.ceil(found.length / GROUPS_ON_PAGE));
  const page = Math.min(filter.page, pages - 1);
  const first = page * GROUPS_ON_PAGE;
  const listed = found.slice(first, first + GROUPS_ON_PAGE);
  const tools = [h('span.count', {}, state.groups.length.toLocaleString('en')), button('New group', createGroup)];
  return panel('groups', 'Groups', tools, filters(picture, listed[0]),
      h('div.scroll', {key: page},
          h('table', {},
              h('thead', {}, h('tr', {}, ['Name', 'State', 'Owner'].map(title => h('th', {scope: 'col'}, title)))),
              h('tbody', {}, listed.map(groupRow))),
          found.length === 0 && h('p.empty', {}, 'No group matches.')),
      pages > 1 && h('footer.pager', {},
          h('span.faint', {}, `${first + 1}–${first + listed.length} of ${found.length.toLocaleString('en')}`),
          button('Previous', page > 0 && (() => filterGroups({page: page - 1}))),
          button('Next', page < pages - 1 && (() => filterGroups({page: page + 1})))));
}

/** @param {Picture} picture */
export function networksPanel({networks}) {
  return panel('networks', 'Networks', [h('span.count', {}, networks.length)],
      h('ul.rows.scroll', {}, networks.map(network =>
        h('li', {key: network.id, class: isSelected('network', network.name) && 'selected'},
            link('network', network.name), badge(network.state)))));
}

/** @param {Picture} picture */
export function faultsPanel({faults, cluster}) {
  const tools = [
    h('span.count', {}, faults.length),
    faults.length > 1 && button('Clear all', runner('fault clear', [], {'--all': []})),
    button('Add fault', () => addFault(cluster ? {} : {'subject': '--call', '--call': 'create'}), {class: 'fault'}),
  ];
  return panel('faults', 'Faults', tools,
      h('ul.rows.scroll', {}, faults.map(({number, description, hits}) => h('li', {key: number},
          h('span', {}, `Fault ${number}: `, h('bdi', {}, description),
              h('span.faint', {}, ` · ${counted(hits, 'hit')}`)),
          button('Clear', runner('fault clear', [String(number)]), {'aria-label': `Clear fault ${number}`})))),
      faults.length === 0 && h('p.empty', {}, 'No active faults.'));
}
