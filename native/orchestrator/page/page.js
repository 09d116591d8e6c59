// The page: which cluster is shown, whether what is shown is still true, and what is said aloud.

import { showCluster } from './cluster.js';
import { showClusters } from './clusters.js';
import { byId, element, foreign, show } from './dom.js';
import { follow, Refusal } from './feed.js';
import { showAllActions, showNet } from './net.js';
import { followOrchestrators } from './orchestrators.js';
import { alarm, worstFirst } from './parts.js';
import { showOlderEvents, showTimeline } from './timeline.js';
import { setClock, time, writeTimes } from './time.js';

/** @typedef {import('./feed.js').Overview} Overview */

/** @type {Overview | null} */
let seen = null;
let heard = 0; // when the orchestrator last answered, by its own clock
let broken = false;

/** Which cluster is asked for: the only one, if there is no more. */
function wanted() {
  const name = location.hash.slice(1);
  if (name === '' && seen?.clusters.length === 1) return seen.clusters[0].cluster;
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

function write() {
  if (!seen) return;
  const title = wanted(), cluster = seen.clusters.find((one) => one.cluster === title);
  byId('overview').hidden = title !== '';
  byId('cluster').hidden = !cluster;
  byId('unknown').hidden = title === '' || cluster !== undefined;
  byId('home').hidden = title === '' || (seen.clusters.length === 1 && cluster !== undefined);
  if (title === '') showClusters(seen.clusters);
  else if (!cluster) show(byId('unknown-title'), 'There is no cluster ', foreign(title), ' here');
  else {
    showCluster(cluster);
    void showTimeline(cluster.cluster, cluster.revision);
    void showNet(cluster.cluster, cluster.revision);
  }
  const unwell = worstFirst(seen.clusters).map((one) => alarm(one) ?? one.health).filter((word) => word !== 'healthy');
  const name = title === '' ? 'Clusters' : title;
  document.title = (broken ? 'No connection: ' : unwell.length > 0 ? `${unwell[0]}: ` : '') + name;
}

// ------------------------------------------------------------------------------------------------ what is said aloud

/**
 * Only that the health of a cluster is another one: a screen reader reads all of it.
 * @param {Overview} now
 */
function say(now) {
  const before = new Map(seen?.clusters.map((one) => [one.cluster, one.health]));
  const changed = now.clusters.filter((one) => before.has(one.cluster) && before.get(one.cluster) !== one.health);
  if (changed.length > 0) show(byId('news'), changed.map((one) => `${one.cluster} is ${one.health === 'maintenance' ? 'in ' : ''}${one.health} now`).join(', '));
}

// ------------------------------------------------------------------------------------------------ the connection

/** @param {Overview} now */
function take(now) {
  setClock(now.now_ms);
  heard = now.now_ms;
  say(now);
  broken = false;
  seen = now;
  byId('loss').hidden = true;
  document.body.classList.remove('stale');
  show(byId('connection'), 'up to date');
  write();
}

/** @param {unknown} why */
function lose(why) {
  const first = !broken;
  broken = true;
  const refused = why instanceof Refusal;
  // A screen reader would read it again whenever the time that has passed is another one.
  const since = seen ? [' since ', time(heard, 'clock'), element('span', { 'aria-hidden': 'true' }, ', ', time(heard, 'for'))] : [];
  show(byId('loss'), element('strong', {}, refused ? 'The orchestrator returns an error' : 'No answer from the orchestrator', ...since),
    refused ? ': ' : '. ', refused ? foreign(`${why.message} `) : null, seen ? 'The data below is from that time.' : null);
  byId('loss').hidden = false;
  document.body.classList.add('stale');
  show(byId('connection'), refused ? 'refused' : 'no connection');
  if (first) write();
}

// ------------------------------------------------------------------------------------------------ what people do

/** @param {HTMLElement} button */
async function copy(button) {
  try {
    await navigator.clipboard.writeText(button.dataset.copy ?? '');
    show(byId('news'), 'Copied');
    button.textContent = 'Copied';
    setTimeout(() => { button.textContent = 'Copy'; }, 2000);
  } catch { // the browser does not let pages do that: it is selected, to be copied by hand
    const code = button.previousElementSibling;
    if (code) getSelection()?.selectAllChildren(code);
    show(byId('news'), 'Selected');
  }
}

document.addEventListener('click', (event) => {
  const button = event.target instanceof Element ? event.target.closest('button') : null;
  if (button?.dataset.copy) void copy(button);
  if (button?.id === 'more') showOlderEvents();
  if (button?.id === 'all-actions') showAllActions();
});

byId('net').addEventListener('toggle', write);

addEventListener('hashchange', () => {
  write();
  const heading = document.querySelector('main > :not([hidden]) h1');
  if (heading instanceof HTMLElement) heading.focus();
});

setInterval(writeTimes, 1000);
void followOrchestrators();
follow(take, lose).catch((why) => {
  byId('loss').hidden = false;
  show(byId('loss'), element('strong', {}, 'This page has stopped updating because of an error: '), foreign(String(why)));
  throw why;
});
