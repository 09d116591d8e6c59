// All clusters at a glance: those that need somebody first, with what is wrong and what to do.

import { byId, element, foreign, show } from './dom.js';
import { badge, members, notices, problems, rank, todo } from './parts.js';

/** @typedef {import('./feed.js').Cluster} Cluster */

/** @param {string} title */
export function link(title) {
  return `#${encodeURIComponent(title)}`;
}

/** @param {Cluster[]} clusters */
export function showClusters(clusters) {
  const order = [...clusters].sort((a, b) => rank(a.health) - rank(b.health) || a.cluster.localeCompare(b.cluster));
  const unwell = clusters.filter((one) => one.health !== 'healthy').length;
  const all = clusters.length === 1 ? '1 cluster' : `${clusters.length} clusters`;
  show(byId('sum'), clusters.length === 0 ? 'No cluster is declared yet.' : `${all}, ${unwell === 0 ? 'all healthy' : `${unwell} not healthy`}`);
  show(byId('clusters'), ...order.map(card));
}

/** @param {Cluster} cluster */
function card(cluster) {
  const wrong = problems(cluster), next = todo(cluster), known = notices(cluster);
  return element('li', { 'data-key': cluster.cluster, class: 'card' },
    element('div', { class: 'title' },
      element('h2', {}, element('a', { href: link(cluster.cluster) }, foreign(cluster.cluster))), ' ',
      badge(cluster.health), ' ', element('span', { class: 'quiet' }, members(cluster))),
    wrong.length > 0 ? element('ul', { class: 'plain', 'aria-label': 'What is wrong' }, ...wrong) : null,
    next.length > 0 ? element('ul', { class: 'plain', 'aria-label': 'What to do' }, ...next) : null,
    known.length > 0 ? element('ul', { class: 'plain', 'aria-label': 'Notices' }, ...known) : null);
}
