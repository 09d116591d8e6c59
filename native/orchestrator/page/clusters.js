// All clusters at a glance: those that need somebody first, with what is wrong and what to do.

import { byId, element, foreign, show } from './dom.js';
import { alarm, firstStep, headline, isPlanned, members, notices, plannedWork, problems, todo, worstFirst } from './parts.js';

/** @typedef {import('./feed.js').Cluster} Cluster */

/** @param {string} title */
export function link(title) {
  return `#${encodeURIComponent(title)}`;
}

/** @param {Cluster[]} clusters */
export function showClusters(clusters) {
  const order = worstFirst(clusters);
  const all = clusters.length === 1 ? '1 cluster' : `${clusters.length} clusters`;
  show(byId('sum'), clusters.length === 0 ? 'No cluster is declared yet.' : `${all}, ${summary(clusters)}`);
  show(byId('clusters'), ...order.map(card));
}

/** @param {Cluster[]} clusters */
function summary(clusters) {
  const healths = clusters.map((one) => one.health);
  const counts = {
    'not healthy': healths.filter((health) => health !== 'healthy' && !isPlanned(health)).length,
    'with warnings or critical notices': clusters.filter((one) => (one.health === 'healthy' || isPlanned(one.health)) && alarm(one)).length,
    stopped: healths.filter((health) => health === 'stopped').length,
    'with a member in maintenance': healths.filter((health) => health === 'maintenance').length,
  };
  return Object.entries(counts).filter(([, count]) => count > 0).map(([what, count]) => `${count} ${what}`).join(', ') || 'all healthy';
}

/** @param {Cluster} cluster */
function card(cluster) {
  const wrong = problems(cluster), next = todo(cluster), planned = plannedWork(cluster), known = notices(cluster);
  return element('li', { 'data-key': cluster.cluster, class: 'card' },
    element('div', { class: 'title' },
      element('h2', {}, element('a', { href: link(cluster.cluster) }, foreign(cluster.cluster))), ' ',
      ...headline(cluster), ' ', element('span', { class: 'quiet' }, members(cluster))),
    ...firstStep(cluster),
    wrong.length > 0 ? element('ul', { class: 'plain', 'aria-label': 'What is wrong' }, ...wrong) : null,
    next.length > 0 ? element('ul', { class: 'plain', 'aria-label': 'What to do' }, ...next) : null,
    planned.length > 0 ? element('ul', { class: 'plain', 'aria-label': 'Planned work' }, ...planned) : null,
    known.length > 0 ? element('ul', { class: 'plain', 'aria-label': 'Notices' }, ...known) : null);
}
