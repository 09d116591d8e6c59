// One cluster: what to do first, then what is wrong, then who is in it.

import { backupRow, replicaRow } from './backups.js';
import { byId, element, foreign, show } from './dom.js';
import { cell, firstStep, headline, isGroup, isPlanned, members, notices, past, plannedWork, problems, sign, todo } from './parts.js';

/** @typedef {import('./feed.js').Cluster} Cluster */
/** @typedef {import('./feed.js').Member} Member */

/** The states of galera::cluster. `born` and `stopped` are left out: the health says whether such a cluster is running now. */
const STATES = new Map([['unborn', 'new'], ['granted', 'bootstrap granted'], ['armed', 'bootstrapping'], ['born', ''], ['stopped', '']]);

/**
 * A section with nothing in it is not there.
 * @param {string} section
 * @param {string} list
 * @param {Element[]} items
 */
function showSection(section, list, items) {
  show(byId(list), ...items);
  byId(section).hidden = items.length === 0;
}

/** @param {Cluster} cluster */
export function showCluster(cluster) {
  show(byId('cluster-title'), foreign(cluster.cluster));
  show(byId('cluster-health'), ...headline(cluster));
  const state = STATES.get(cluster.state ?? '') ?? cluster.state;
  show(byId('cluster-sum'), members(cluster), ...(state ? [', ', foreign(state)] : []));
  show(byId('plan'), foreign(cluster.plan));
  show(byId('step'), ...firstStep(cluster));
  showSection('wrong', 'problems', problems(cluster));
  showSection('waiting', 'waits', todo(cluster));
  showSection('planned', 'planned-work', plannedWork(cluster));
  showSection('noticed', 'notices', notices(cluster));
  showSection('members-section', 'members', cluster.members.map((one) => row(one, cluster)));
  byId('members-section').classList.toggle('of-a-group', isGroup(cluster));
  showSection('replicas-section', 'replicas', (cluster.replicas ?? []).map(replicaRow));
  showSection('backups-section', 'backups', cluster.backups.map(backupRow));
  showSection('decided', 'decisions', cluster.decisions.map((one) => element('li', {},
    foreign([one.decision, one.member].filter(Boolean).join(' ')), ' by ', foreign(one.by ?? 'an unknown operator'))));
}

/**
 * @param {Member} member
 * @param {Cluster} cluster
 */
function row(member, cluster) {
  const several = cluster.members.some((one) => one.certname === member.certname && one.resource !== member.resource);
  return element('tr', { role: 'row', 'data-key': JSON.stringify([member.certname, member.resource]) },
    element('th', { role: 'rowheader', scope: 'row' }, element('div', {}, foreign(member.certname), several ? element('div', { class: 'quiet' }, foreign(member.resource)) : null)),
    cell('State', element('div', { class: 'signed' }, sign(member.health), foreign(member.state ?? member.health)), writer(member), planned(member)),
    cell('Role', ...role(member)),
    cell('Position', ...position(member), member.old_position ? element('span', { class: 'quiet' }, ' (old)') : null),
    cell('Replication', ...replication(member)),
    cell('Agent', ...agent(member)));
}

/** @param {Member} member */
function writer(member) {
  if (member.writer !== 'writer' && member.writer !== 'leaving') return null;
  return element('div', { class: 'quiet' }, member.writer === 'writer' ? 'writer' : 'writer, handing over');
}

/** @param {Member} member */
function planned(member) {
  return member.planned && member.planned !== member.state ? element('div', { class: 'quiet' }, 'planned: ', foreign(member.planned)) : null;
}

/** @param {Member} member */
function role(member) {
  const plan = member.plan?.split('::').pop();
  return [member.role === null ? 'none' : String(member.role), plan ? '\u00a0' : null, plan ? element('span', { class: 'quiet' }, foreign(plan)) : null];
}

/**
 * "UUID:SEQNO": the number is what one compares, of the UUID its beginning tells one history from another.
 * @param {Member} member
 */
function position(member) {
  const [, uuid, seqno] = /^(.*):(-?\d+)$/s.exec(member.position ?? '') ?? [];
  if (seqno === undefined) return [member.position === null ? element('span', { class: 'quiet' }, 'unknown') : foreign(member.position)];
  return [element('span', { title: member.position ?? '' }, element('span', { class: 'quiet' }, foreign(uuid.split('-')[0]), ':'), element('span', { class: 'number' }, seqno))];
}

/** @param {Member} member */
function replication(member) {
  if (!member.replication) return [element('span', { class: 'quiet' }, 'unknown')];
  const { lag_seconds: lag, recv_queue: received, send_queue: toSend, paused_percent: paused } = member.replication;
  return [element('span', { class: 'number' }, `lag ${lag} s, paused ${paused}%`),
    element('div', { class: 'quiet number' }, `queued: ${received} in, ${toSend} out`)];
}

/** @param {Member} member */
function agent(member) {
  const silent = member.health === 'unknown' || (isPlanned(member.health) && member.agent === null);
  const heard = member.watched && !silent ? null : past(member.heard_ms, 'ago');
  return [
    member.agent === null ? null : foreign(member.agent), ' ',
    heard ? element('span', { class: 'quiet' }, 'last seen ', heard) : null,
    member.run === null ? null : element('p', {}, 'a run is due'),
  ];
}
