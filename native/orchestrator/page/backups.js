// The backups of one cluster, and the replicas that follow them. Errors and overdue backups are among its notices.

import { element, foreign } from './dom.js';
import { cell, past } from './parts.js';
import { span, time } from './time.js';

/** @typedef {import('./feed.js').Backup} Backup */

/** @type {[string, number][]} */
const SIZES = [['TB', 1e12], ['GB', 1e9], ['MB', 1e6], ['kB', 1e3]];

/** @param {Backup} backup */
export function backupRow(backup) {
  return element('tr', { role: 'row', 'data-key': backup.name },
    element('th', { role: 'rowheader', scope: 'row' }, element('div', {}, foreign(backup.name), backup.count === null ? null : quiet(`${backup.count} kept`))),
    cell('Newest', ...stored(backup.newest, backup)),
    cell('Verified', stored(backup.verified, backup)[0]),
    cell('Archived', ...archived(backup)),
    cell('Rehearsed', ...rehearsed(backup)),
    cell('Running', ...running(backup)));
}

/** @param {import('./feed.js').Replica} replica */
export function replicaRow(replica) {
  return element('tr', { role: 'row', 'data-key': replica.name },
    element('th', { role: 'rowheader', scope: 'row' }, foreign(replica.name)),
    cell('State', foreign(replica.state)),
    cell('Lag', replica.lag_seconds === null ? quiet('unknown') : span(replica.lag_seconds * 1000)),
    cell('Can take over', replica.ready ? 'yes' : 'no'));
}

/** @param {(Node | string | null)[]} content */
function quiet(...content) {
  return element('div', { class: 'quiet' }, ...content);
}

/**
 * @param {import('./feed.js').StoredBackup | null} one
 * @param {Backup} backup
 */
function stored(one, backup) {
  if (!one) return [quiet(backup.count === null ? 'unknown' : 'none')];
  return [time(one.time_ms, 'ago'), quiet(foreign(one.id ?? ''), one.bytes === null ? null : `, ${size(one.bytes)}`)];
}

/** @param {number} bytes */
function size(bytes) {
  const found = SIZES.find(([, factor]) => bytes >= factor);
  return found ? `${(bytes / found[1]).toFixed(1)}\u00a0${found[0]}` : `${bytes}\u00a0B`;
}

/** @param {Backup} backup */
function archived({ restorable, oldest, archive }) {
  const lost = archive?.lost_files ? element('div', {}, element('strong', {}, `lost files: ${archive.lost_files}`)) : null;
  if (!restorable) return [quiet(oldest ? 'only the backups' : 'nothing'), lost];
  return [...fromTo(restorable), archive?.has_gap ? element('strong', {}, ', then a gap') : null, lost];
}

/** @param {{from_ms: number | null, until_ms: number | null}} times */
function fromTo({ from_ms, until_ms }) {
  return from_ms && until_ms ? ['from ', time(from_ms, 'ago'), ' to ', time(until_ms, 'ago')] : [];
}

/** @param {Backup} backup */
function rehearsed({ rehearsal }) {
  if (!rehearsal?.last) return [quiet(rehearsal?.every_seconds ? 'not yet' : 'off')];
  const { last, passed } = rehearsal;
  const failed = last.problem === null ? null : element('div', {}, element('strong', {}, 'failed ', time(last.time_ms, 'ago')));
  if (!passed) return [failed];
  const took = passed.seconds === null ? null : `, restored in ${span(passed.seconds * 1000)}`;
  return [failed, 'passed ', time(passed.time_ms, 'ago'), took, quiet(...fromTo(passed))];
}

/** @param {Backup} backup */
function running(backup) {
  const all = [...backup.running.map((one) => work(one, null)), ...(backup.rehearsal?.running ?? []).map((one) => work(one, 'rehearsal on '))];
  return all.length === 0 ? [quiet('no')] : all;
}

/**
 * @param {import('./feed.js').Work} one
 * @param {string | null} prefix
 */
function work(one, prefix) {
  return element('div', {}, prefix, foreign(one.member), ' ', past(one.since_ms, 'for'), quiet(foreign(one.progress ?? '')));
}
