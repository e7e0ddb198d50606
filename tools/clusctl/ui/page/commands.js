// Runs commands of clusctl, and tells how each one has ended.
import {Refusal, call, explain} from './api.js';
import {dismissNotices, notify} from './notices.js';
import {clusterName, state, withLabels} from './state.js';

/** @typedef {Record<string, string[]>} Options */
/**
 * @typedef {object} Goal what a command goes on to reach after it has returned, as changes.hpp describes it
 * @property {'node' | 'group' | 'resource'} kind
 * @property {string} name
 * @property {'online' | 'offline' | 'drained' | 'failed back' | 'moved'} state
 * @property {string} [from]
 * @property {string} [to]
 */

const FAULTS = new Set(['node down', 'quorum cut', 'resource fail']);
const POLL_MS = 200;

/** A browser has few connections. Clicks on a button that a fault delays would take them all. */
const running = new Set();

/** @type {Map<string, Goal>} the latest goal of each object, which ends the wait for an earlier one */
const goals = new Map();

/**
 * @param {string} cluster
 * @param {string} command
 * @param {string[]} words
 */
function titleOf(cluster, command, words) {
  return `"${withLabels([command, ...words].join(' '))}"${cluster === clusterName() ? '' : ` in ${cluster}`}`;
}

/**
 * @param {string} action identifies the notice
 * @param {string} title
 * @param {unknown} error
 */
export function notifyOfFailure(action, title, error) {
  const [text, hint] = explain(error);
  const wasSent = !(error instanceof Refusal && error.status === 0);
  const message = withLabels(wasSent ? `${title} failed: ${text}` : text);
  notify(action, {tone: 'bad', message: [message, hint], isOutage: !(error instanceof Refusal)});
}

/**
 * Returns the warnings once the goal is reached, or null if a later command has another goal. Throws the failure.
 * Polls, because a request that waits would hold a connection.
 * @param {string} cluster
 * @param {Goal} goal
 * @returns {Promise<string[] | null>}
 */
async function reach(cluster, goal) {
  const object = JSON.stringify([cluster, goal.kind, goal.name]);
  goals.set(object, goal);
  while (goals.get(object) === goal) {
    const {pending, warnings = []} = await call('outcome', {cluster, ...goal});
    if (!pending) return warnings;
    await new Promise(resolve => setTimeout(resolve, POLL_MS));
  }
  return null;
}

/**
 * Returns when the cluster has accepted the command, or throws its refusal. A notice later tells how it has ended.
 * @param {string} cluster the one that was shown with the button or the form; the page may show another by now
 * @param {string} command such as "group move"
 * @param {string[]} words
 * @param {Options} [options]
 * @param {Goal} [goal]
 */
export async function run(cluster, command, words, options = {}, goal = undefined) {
  const request = {cluster, command, words, options};
  const action = JSON.stringify(request);
  if (running.has(action)) {
    const error = `${titleOf(cluster, command, words)} is still running.`;
    throw new Refusal({error, hint: 'A fault may delay it.'}, 0);
  }
  running.add(action);
  dismissNotices((_, each) => each === action);
  const accepted = await call('run', request).finally(() => running.delete(action));
  (goal ? reach(cluster, {...goal}) : Promise.resolve([])).then(later => {
    const title = titleOf(cluster, command, words);
    const warnings = withLabels([...accepted.warnings || [], ...later || []].join(' '));
    if (warnings) notify(action, {tone: 'warn', message: [`${title}: ${warnings}`, '']});
    else if (later) notify(action, {tone: 'good', message: [`${title} succeeded.`, '']});
  }, error => notifyOfFailure(action, titleOf(cluster, command, words), error));
}

/**
 * Returns what a button does to run a command.
 * @param {string} command
 * @param {string[]} [words]
 * @param {Options} [options]
 * @param {Goal} [goal]
 */
export function runner(command, words = [], options = {}, goal = undefined) {
  const cluster = clusterName();
  return async () => {
    const isReal = state.picture && state.picture.cluster && state.picture.cluster.real;
    const question = `This cluster is real, so real services will stop. Run ${titleOf(cluster, command, words)}?`;
    if (isReal && FAULTS.has(command) && !confirm(question)) return;
    try {
      await run(cluster, command, words, options, goal);
    } catch (error) {
      notifyOfFailure(JSON.stringify({cluster, command, words, options}), titleOf(cluster, command, words), error);
    }
  };
}
