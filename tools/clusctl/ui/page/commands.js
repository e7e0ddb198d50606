// Runs commands of clusctl, and tells when one fails.
import {call, explain} from './api.js';
import {byId, h, patch} from './dom.js';
import {button, problemView} from './parts.js';
import {clusterName, state} from './state.js';

/** @typedef {Record<string, string[]>} Options */

const FAULTS = new Set(['node down', 'quorum cut', 'resource fail']);

/**
 * Throws the failure.
 * @param {string} cluster the one that was shown with the button or the form; the page may show another by now
 * @param {string} command such as "group move"
 * @param {string[]} words
 * @param {Options} [options]
 */
export function run(cluster, command, words, options = {}) {
  return call('run', {cluster, command, words, options});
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
