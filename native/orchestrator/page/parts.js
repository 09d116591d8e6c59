// What the list of clusters and the page of one cluster have in common.

import { element, foreign } from './dom.js';
import { time } from './time.js';

/** @typedef {import('./feed.js').Cluster} Cluster */
/** @typedef {import('./feed.js').Member} Member */

/** The worst first. */
const HEALTHS = ['failed', 'down', 'blocked', 'degraded', 'stopped', 'unknown', 'maintenance', 'healthy'];
/** What operators have asked for is no fault. */
const PLANNED = ['stopped', 'maintenance'];
/** @type {Record<string, string>} */
const SIGNS = { healthy: '✓', unknown: '?', degraded: '!', blocked: '■', stopped: '○', maintenance: '–', warning: '!' };
/** The severities that need attention, the worst first. */
const SEVERITIES = ['critical', 'warning'];

/** @param {string} health */
function rank(health) {
  const place = HEALTHS.indexOf(health);
  return place < 0 ? 0 : place;
}

/** @param {string} health */
export function isPlanned(health) {
  return PLANNED.includes(health);
}

/** @param {string} health */
function look(health) {
  return [...HEALTHS, ...SEVERITIES].includes(health) ? health : 'failed';
}

/** @param {string | null | undefined} severity */
function urgency(severity) {
  const place = SEVERITIES.indexOf(severity ?? '');
  return place < 0 ? SEVERITIES.length : place;
}

/** @param {Cluster} cluster */
function worstSeverity(cluster) {
  const all = [...cluster.problems, ...cluster.waits, ...cluster.notices];
  return SEVERITIES.find((severity) => all.some((one) => one.severity === severity));
}

/**
 * By its health, or by the health that is as urgent as its worst severity.
 * @param {Cluster} cluster
 */
function standing(cluster) {
  return Math.min(rank(cluster.health), rank(['blocked', 'unknown', 'healthy'][urgency(worstSeverity(cluster))]));
}

/** @param {Cluster[]} clusters */
export function worstFirst(clusters) {
  return [...clusters].sort((a, b) => standing(a) - standing(b) || a.cluster.localeCompare(b.cluster));
}

/**
 * The worst severity, unless the health says as much.
 * @param {Cluster} cluster
 */
export function alarm(cluster) {
  return standing(cluster) < rank(cluster.health) ? worstSeverity(cluster) : undefined;
}

/**
 * Beside an alarm, "healthy" is not green.
 * @param {Cluster} cluster
 */
export function headline(cluster) {
  const severity = alarm(cluster);
  return severity ? [badge(severity), ' ', element('span', { class: 'quiet' }, `(members: ${cluster.health})`)] : [badge(cluster.health)];
}

/**
 * A sign and its word: never a colour alone.
 * @param {string} health
 */
function badge(health) {
  return element('span', { class: `health ${look(health)}` }, element('span', { class: 'sign', 'aria-hidden': 'true' }, SIGNS[look(health)] ?? '✕'), health);
}

/**
 * Where a text beside it says the same, only a screen reader has the word.
 * @param {string} health
 */
export function sign(health) {
  return element('span', { class: `health ${look(health)}` },
    element('span', { class: 'sign', 'aria-hidden': 'true' }, SIGNS[look(health)] ?? '✕'), element('span', { class: 'unseen' }, `${health}: `));
}

/**
 * @param {number | null | undefined} since
 * @param {'for' | 'ago'} form
 */
export function past(since, form) {
  return typeof since === 'number' ? element('span', { class: 'quiet' }, time(since, form)) : null;
}

/**
 * @param {string} label which narrow screens show beside it
 * @param {(Node | string | null)[]} content
 */
export function cell(label, ...content) {
  return element('td', { role: 'cell', 'data-label': label }, element('div', {}, ...content));
}

/**
 * Critical notices stand among them, since they may be the worst of all.
 * @param {Cluster} cluster
 */
export function problems(cluster) {
  const causes = cluster.problems.filter((one) => !isPlanned(one.health) && !one.cause);
  const worst = causes.filter((one) => isCritical(one) || cluster.problems.some((other) => other.cause === one.code && isCritical(other)));
  return [...entries(worst, cluster), ...noticeItems(cluster.notices.filter(isCritical), cluster), ...entries(causes.filter((one) => !worst.includes(one)), cluster)];
}

/** @param {import('./feed.js').Check} entry */
function isCritical(entry) {
  return entry.severity === 'critical';
}

/** @param {Cluster} cluster */
export function plannedWork(cluster) {
  return entries(cluster.problems.filter((one) => isPlanned(one.health)), cluster);
}

/**
 * @param {import('./feed.js').Problem[]} list
 * @param {Cluster} cluster
 */
function entries(list, cluster) {
  const worst = [...list].sort((a, b) => urgency(a.severity) - urgency(b.severity) || rank(a.health) - rank(b.health));
  const groups = equalOnes(worst), shown = groups.map(([, [one]]) => one);
  return groups.map(([, same]) => {
    const [one] = same;
    return element('li', { 'data-key': JSON.stringify([one.member, one.text]), class: 'signed' },
      sign(isCritical(one) ? 'critical' : one.health), element('div', {}, ...subject(same), foreign(one.text), ...(one.detail ? ['; ', foreign(one.detail)] : []), ' ',
        same.length > 1 ? null : past(one.since_ms, 'for'), label(one), nextStep(ownAdvice(one, cluster)), consequences(one, shown, cluster)));
  });
}

/**
 * Groups the entries that differ only in their member.
 * @template {import('./feed.js').Notice & {detail?: string | null}} T
 * @param {T[]} list
 */
function equalOnes(list) {
  /** @type {Map<string, T[]>} */
  const groups = new Map();
  for (const one of list) {
    const key = JSON.stringify([one.code, one.text, one.detail, one.next]);
    groups.set(key, [...groups.get(key) ?? [], one]);
  }
  return [...groups];
}

/** @param {import('./feed.js').Notice[]} same */
function subject(same) {
  const who = same.flatMap((one) => one.member ?? []).sort();
  return who.length > 1 ? [...about(`${who.join(', ')}:`), 'each '] : about(same[0].member);
}

/** @param {import('./feed.js').Check} entry */
function label({ code, severity }) {
  return code ? element('span', { class: 'quiet' }, ' [', foreign(`${severity}: ${code}`), ']') : null;
}

/**
 * They stand without advice, below the last entry that has their cause's code.
 * @param {import('./feed.js').Check} cause
 * @param {import('./feed.js').Check[]} list
 * @param {Cluster} cluster
 */
function consequences(cause, list, cluster) {
  if (!cause.code || list.filter((one) => one.code === cause.code).pop() !== cause) return null;
  const items = [
    ...equalOnes(cluster.problems.filter((one) => one.cause === cause.code))
      .map(([, same]) => element('li', {}, ...subject(same), foreign([same[0].text, same[0].detail].filter(Boolean).join('; ')), label(same[0]))),
    ...cluster.waits.filter((one) => one.cause === cause.code).map((one) => element('li', {}, 'the cluster waits for ', foreign(one.for), label(one))),
  ];
  return items.length === 0 ? null : element('ul', { class: 'consequences quiet', 'aria-label': 'Consequences' }, ...items);
}

/** @param {Cluster} cluster */
export function notices(cluster) {
  return noticeItems(cluster.notices.filter((one) => !isCritical(one)), cluster);
}

/**
 * @param {import('./feed.js').Notice[]} list
 * @param {Cluster} cluster
 */
function noticeItems(list, cluster) {
  return equalOnes([...list].sort((a, b) => urgency(a.severity) - urgency(b.severity))).map(([key, same]) => {
    const [one] = same;
    const severity = SEVERITIES.find((name) => name === one.severity);
    return element('li', { 'data-key': key, class: severity ? 'signed' : '' }, severity ? sign(severity) : null,
      element('div', {}, ...subject(same), foreign(one.text), label(one), nextStep(ownAdvice(one, cluster))));
  });
}

/**
 * The one thing to do now, if there is any.
 * @param {Cluster} cluster
 */
export function firstStep({ step }) {
  if (!step) return [];
  const where = step.members.length > 0 ? [' (', foreign(step.members.join(', ')), ')'] : [];
  return [element('p', { class: 'now' }, element('strong', {}, 'Now'), ...where, ': ', ...withCommands(step.text))];
}

/**
 * Null if the first step has said it.
 * @param {import('./feed.js').Check & {next: string | null}} entry
 * @param {Cluster} cluster
 */
function ownAdvice({ code, next }, { step }) {
  return step && step.code === code && step.text === next ? null : next;
}

/** @param {string | null} next */
function nextStep(next) {
  return next ? element('span', { class: 'next' }, 'Next: ', ...withCommands(String(next))) : null;
}

/**
 * Before what is said of a member.
 * @param {string | null} member
 */
export function about(member) {
  return member === null ? [] : [element('strong', {}, foreign(member)), ' '];
}

/**
 * What somebody can do: agent runs that are due, and what the plan waits for.
 * @param {Cluster} cluster
 */
export function todo(cluster) {
  const waits = cluster.waits.filter((one) => !one.cause);
  return [...runs(cluster), ...waits.map((one) => element('li', { 'data-key': JSON.stringify([one.for, one.next]) },
    one.next && ownAdvice(one, cluster) ? element('p', {}, ...withCommands(one.next)) : null,
    element('p', {}, 'Waiting for ', foreign(one.for), ' ', past(one.since_ms, 'for')),
    one.risk && one.risk !== 'none' ? element('p', {}, 'At risk: ', foreign(one.risk)) : null,
    consequences(one, waits, cluster)))];
}

/**
 * By reason. Where a watcher begins a run by itself, its agent soon runs.
 * @param {Cluster} cluster
 */
function runs(cluster) {
  const explained = [...cluster.problems.filter((one) => one.cause).map((one) => one.member), ...cluster.step?.members ?? []];
  const due = cluster.members.filter((one) => one.run !== null && one.agent !== 'running' && !explained.includes(one.certname));
  return [...new Set(due.map((one) => one.run ?? ''))].map((reason) => {
    const those = due.filter((one) => one.run === reason), off = those.filter((one) => one.agent === 'disabled');
    return element('li', { 'data-key': JSON.stringify(['run', reason]) },
      off.length > 0 ? element('p', {}, ...withCommands("'puppet agent --enable' on "), ...names(off), ', where the agent is disabled') : null,
      element('p', {}, ...withCommands("run 'puppet agent -t' on "), ...names(those), ': ', foreign(reason)));
  });
}

/** @param {Member[]} members */
function names(members) {
  return members.flatMap((one, place) => [place === 0 ? null : ', ', foreign(one.certname)]);
}

/**
 * In a text, commands stand in single quotes, as settings do ('ensure => absent'). Commands can be copied, unless they have
 * characters that one does not see: a line end would make a shell run them at once.
 * @param {string} text
 */
function withCommands(text) {
  return text.split(/'([^']+)'/).map((part, place) => {
    if (place % 2 === 0) return foreign(part);
    const code = element('code', {}, part);
    if (!/^\S+ (?!=>)/.test(part) || /[\p{C}\p{Zl}\p{Zp}]/u.test(part)) return code;
    return element('span', { class: 'command' }, code, element('button', { type: 'button', 'data-copy': part, 'aria-label': `Copy: ${part}` }, 'Copy'));
  });
}

/** @param {Cluster} cluster */
export function members(cluster) {
  return [count(cluster), cluster.paused && 'paused', cluster.accepted?.length && `${cluster.accepted.length} accepted`].filter(Boolean).join(', ');
}

/** @param {Cluster} cluster */
export function isGroup(cluster) {
  return cluster.plan === 'galera::rolling::group';
}

/**
 * A node of a rolling group has a row for each of its services.
 * @param {Cluster} cluster
 */
function countNodes(cluster) {
  const rows = cluster.members.filter((one) => one.state !== 'excluded');
  const nodes = (/** @type {Member[]} */ some) => new Set(some.map((one) => one.certname)).size;
  const all = nodes(rows), ill = nodes(rows.filter((one) => one.health !== 'healthy')), waiting = nodes(rows.filter((one) => one.turn === 'waits'));
  const total = all === 1 ? '1 node' : `${all} nodes`;
  return `${ill > 0 ? `${all - ill} of ${total} healthy` : total}${waiting > 0 ? `, ${waiting} waiting for a turn` : ''}`;
}

/** @param {Cluster} cluster */
function count(cluster) {
  if (isGroup(cluster)) return countNodes(cluster);
  const unproven = cluster.problems.filter((one) => one.health === 'unknown').map((one) => one.member);
  const serving = cluster.members.filter((one) => one.health === 'healthy');
  const healthy = serving.filter((one) => !unproven.includes(one.certname)).length;
  const all = cluster.size ?? cluster.members.length;
  const away = cluster.members.filter((one) => one.health === 'maintenance').length;
  if (healthy === all || cluster.health === 'stopped') return `${all} members`;
  return `${healthy} of ${all} members ${healthy < serving.length ? 'known to be ' : ''}healthy${away > 0 ? `, ${away} in maintenance` : ''}`;
}
