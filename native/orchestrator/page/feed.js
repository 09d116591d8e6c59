// The state of all clusters, as soon as it changes: each call is held by the orchestrator until there is news.

const HELD = 10_000; // at most, in milliseconds; so a connection that has died without a word is noticed soon after
const PATIENCE = 5_000; // beyond that
const BETWEEN = 300; // two answers, when a lot happens
const RARELY = 15_000; // when nobody looks, since a held call takes one of the few connections that browsers allow; or when refused

/**
 * @typedef {{code?: string, severity?: string, cause?: string | null}} Check
 * @typedef {Check & {member: string | null, health: string, text: string, detail: string | null, next: string | null,
 *            since_ms: number | null}} Problem
 * @typedef {Check & {member: string | null, text: string, next: string | null}} Notice
 * @typedef {{recv_queue: number, send_queue: number, lag_seconds: number, paused_percent: number}} Replication
 * @typedef {Check & {for: string, risk: string | null, next: string | null, since_ms: number | null}} Wait
 * @typedef {{certname: string, resource: string, role: number | null, plan: string | null, state: string | null, health: string,
 *            position: string | null, heard_ms: number | null, watched: boolean, agent: string | null, run: string | null,
 *            old_position: boolean, replication: Replication | null, planned: string | null,
 *            writer?: string | null, turn?: string}} Member
 * @typedef {{id: string | null, time_ms: number, bytes: number | null}} StoredBackup
 * @typedef {{member: string, since_ms: number | null, progress: string | null}} Work
 * @typedef {{time_ms: number, from_ms: number | null, until_ms: number | null, seconds: number | null, problem: string | null}} Rehearsed
 * @typedef {{every_seconds: number | null, last: Rehearsed | null, passed: Rehearsed | null, running: Work[]}} Rehearsal
 * @typedef {{name: string, count: number | null, oldest: StoredBackup | null, newest: StoredBackup | null,
 *            verified: StoredBackup | null, archive: {has_gap: boolean, lost_files?: number} | null,
 *            restorable: {from_ms: number, until_ms: number} | null, rehearsal?: Rehearsal | null, running: Work[]}} Backup
 * @typedef {{name: string, state: string, lag_seconds: number | null, ready: boolean}} Replica
 * @typedef {{decision: string, member: string | null, by: string | null}} Decision
 * @typedef {{cluster: string, plan: string, revision: number, health: string, state: string | null, size: number | null,
 *            problems: Problem[], notices: Notice[], waits: Wait[], members: Member[], backups: Backup[], replicas?: Replica[],
 *            decisions: Decision[], paused?: boolean, accepted?: Notice[],
 *            step?: {code: string, members: string[], text: string} | null}} Cluster
 * @typedef {{revision: number, now_ms: number, clusters: Cluster[]}} Overview
 * @typedef {{id: number, at_ms: number, member: string | null, text: string, topic?: string, value?: string, changes?: number,
 *            by?: string, input?: string, answers?: string[], person?: string, reason?: string, summary?: string}} Event
 */

/** What the orchestrator answered instead of what was asked. */
export class Refusal extends Error {}

/**
 * @param {string} path relative to the page
 * @param {number} patience
 */
export async function ask(path, patience) {
  return (await call(path, patience)).said;
}

/**
 * @param {string} path
 * @param {number} patience
 */
async function call(path, patience) {
  const control = new AbortController();
  const timer = setTimeout(() => control.abort(), patience);
  try {
    const answer = await fetch(path, { cache: 'no-store', signal: control.signal });
    const said = await answer.json().catch(() => null);
    if (answer.ok && said) return { said, version: answer.headers.get('Plan-Version') };
    const { message = `HTTP status ${answer.status} (the response is not from the orchestrator)`, help } = said?.error ?? {};
    throw new Refusal(help ? `${message}. ${help}` : `${message}.`);
  } finally {
    clearTimeout(timer);
  }
}

/** @param {number} milliseconds */
function pause(milliseconds) {
  return new Promise((resolve) => {
    const done = () => {
      document.removeEventListener('visibilitychange', done);
      clearTimeout(timer);
      resolve(null);
    };
    const timer = setTimeout(done, milliseconds);
    document.addEventListener('visibilitychange', done);
  });
}

/**
 * Never ends.
 * @param {(seen: Overview) => void} news also when nothing changed: it is true now
 * @param {(why: unknown) => void} lost each time that a call fails; the first is forgiven, since a restart takes a moment
 */
export async function follow(news, lost) {
  let revision = -1, failures = 0, refused = false;
  /** @type {string | null} */
  let version = null;
  for (;;) {
    const held = revision >= 0 && failures === 0 && !document.hidden;
    const path = `plan/v1/overview${held ? `?since=${revision}&wait_ms=${HELD}` : ''}`;
    const answer = await call(path, (held ? HELD : 0) + PATIENCE).catch((why) => {
      failures += 1;
      refused = why instanceof Refusal;
      if (failures > 1 || refused || why.name === 'AbortError') lost(why);
    });
    if (answer) {
      if (version !== null && answer.version !== version) location.reload(); // an upgraded orchestrator has another page
      version = answer.version;
      failures = 0;
      refused = false;
      revision = answer.said.revision;
      news(answer.said);
    }
    await pause(document.hidden || refused ? RARELY : failures > 0 ? Math.min(1000 * failures, 5000) : BETWEEN);
  }
}
