// Entries of the timeline, with commands in place of the inputs and states of galera::cluster. `puppet galera history` does the
// same in lib/puppet_x/galera/cli/history_entry.rb; spec/fixtures/timeline.yaml has the cases of both.

const COMMANDS = new Map([
  ['accepted_losses', 'bootstrap'], ['exclusions', 'exclude'], ['gone_machines', 'exclude --forget'], ['job_requests', 'job'],
  ['maintenance_requests', 'maintenance'], ['pause_requests', 'pause'], ['rebuild_requests', 'rebuild'], ['restart_requests', 'restart'],
  ['restore_cancellations', 'restore --cancel'], ['resume_requests', 'resume'], ['starts', 'start'], ['stop_requests', 'stop'],
]);
const STATES = new Map([
  ['unborn', 'The cluster has not been bootstrapped yet'],
  ['granted', 'A member may bootstrap the cluster'],
  ['armed', 'A member is bootstrapping the cluster'],
  ['born', 'The cluster has a Primary component'],
  ['stopped', 'The cluster has no Primary component'],
]);
const ORDER_ID = / (?:\d+\.\d+|[0-9a-f]{12})(?=,|(?: \w+)?\))/g;

/** @param {import('./feed.js').Event} event */
export function plainText(event) {
  const { topic, value = '', text, changes = 1 } = event;
  if (topic === 'command') return commandText(event);
  if (topic === 'run') return text.replace(ORDER_ID, '');
  const own = topic === 'health' && value === 'unknown' ? 'The health of the cluster is unknown' : topic === 'state' && STATES.get(value);
  return own ? own + (changes > 1 ? ` (${changes} changes since the previous entry)` : '') : text;
}

/**
 * The first answer to a job names its members, and the second repeats its summary.
 * @param {import('./feed.js').Event} event
 */
function commandText({ by, person, input = '', value, answers = [], summary, reason }) {
  const name = input.replace(/^galera::/, ''), command = [COMMANDS.get(name) ?? name, value].filter(Boolean).join(' ');
  const parts = summary ? [`${summary} (sent to ${answers[0]})`, ...answers.slice(2)] : [[command, ...answers.slice(0, 1)].join(': '), ...answers.slice(1)];
  return `${person ? `${person}@` : ''}${by} ran ${[...new Set([...parts, ...(reason ? [`reason: ${reason}`] : [])])].join('; ')}`;
}
