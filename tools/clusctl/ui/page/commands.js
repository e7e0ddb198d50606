// Runs commands of clusctl, and tells when one fails.
import {Refusal, call, explain} from './api.js';
import {byId, h, patch} from './dom.js';
import {button, problemView} from './parts.js';
import {clusterName, state} from './state.js';

/** @typedef {Record<string, string[]>} Options */

const FAULTS = new Set(['node down', 'quorum cut', 'resource fail']);

/** A browser has few connections. Clicks on a button that a fault delays would take them all. */
const running = new Set();

/**
 * Throws the failure.
 * @param {string} cluster the one that was shown with the button or the form; the page may show another by now
 * @param {string} command such as "group move"
 * @param {string[]} words
 * @param {Options} [options]
 */
export async function run(cluster, command, words, options = {}) {
  const request = {cluster, command, words, options};
  const key = JSON.stringify(request);
  if (running.has(key)) {
    const error = `"${[command, ...words].join(' ')}" is still running.`;
    throw new Refusal({error, hint: 'A fault may delay it.'}, 0);
  }
  running.add(key);
  await call('run', request).finally(() => running.delete(key));
}

export function dismissNotice() {
  patch(byId('notices'), []);
}

/**
 * Returns what a button does to run a command.
 * @param {string} command
 * @param {string[]} [words]
 * @param {Options} [options]
 */
export function runner(command, words = [], options = {}) {
  const cluster = clusterName();
  return async () => {
    const isReal = state.picture && state.picture.cluster && state.picture.cluster.real;
    const question = `This cluster is real, so real services will stop. Run "${[command, ...words].join(' ')}"?`;
    if (isReal && FAULTS.has(command) && !confirm(question)) return;
    dismissNotice();
    try {
      await run(cluster, command, words, options);
    } catch (error) {
      patch(byId('notices'), [h('div.notice', {}, problemView(explain(error)), button('Close', dismissNotice))]);
    }
  };
}
