// The calls of the server; routes.hpp lists them.

/** The server has answered, and says no. */
export class Refusal extends Error {
  /**
   * @param {{error: string, hint?: string}} message
   * @param {number} status
   */
  constructor(message, status) {
    super(message.error);
    this.hint = message.hint || '';
    this.status = status;
  }
}

/** @param {string} secret is kept for this tab and this port alone */
export function keepSecret(secret) {
  sessionStorage.setItem('secret', secret);
}

/**
 * @param {string} name
 * @param {object} body
 * @param {AbortSignal} [signal]
 */
async function post(name, body, signal) {
  const headers = {'Authorization': `Bearer ${encodeURIComponent(sessionStorage.getItem('secret') || '')}`};
  const answer = await fetch(`/api/${name}`, {method: 'POST', headers, body: JSON.stringify(body), signal});
  if (!answer.ok) throw new Refusal(await answer.json(), answer.status);
  return answer;
}

/**
 * @param {string} name
 * @param {object} body
 * @returns {Promise<any>}
 */
export async function call(name, body) {
  return (await post(name, body)).json();
}

/**
 * Makes a call whose answer comes in lines, and returns at its end.
 * @param {string} name
 * @param {object} body
 * @param {(message: any) => void} receive
 * @param {AbortSignal} [signal]
 */
export async function stream(name, body, receive, signal) {
  const answer = await post(name, body, signal);
  const reader = /** @type {ReadableStream} */ (answer.body).pipeThrough(new TextDecoderStream()).getReader();
  let begun = '';
  for (let part = await reader.read(); !part.done && !(signal && signal.aborted); part = await reader.read()) {
    const lines = part.value.split('\n');
    lines[0] = begun + lines[0];
    begun = lines.pop() || '';
    for (const message of lines.filter(Boolean).map(line => JSON.parse(line))) {
      if (signal && signal.aborted) return;
      if (message.error) throw new Refusal(message, answer.status);
      receive(message);
    }
  }
}

/**
 * Returns the text and the hint for whatever a call has thrown.
 * @param {unknown} error
 * @returns {[string, string]}
 */
export function explain(error) {
  if (error instanceof Refusal) return [error.message, error.hint];
  return ['clusctl ui is not responding.', 'If it has stopped, restart it and open the URL that it prints.'];
}
