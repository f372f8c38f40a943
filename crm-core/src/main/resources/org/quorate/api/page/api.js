// Calls the API. The token is in no cookie, so a request that another site causes does not carry it.
const KEY = 'quorate-token';
const USUAL_LIMIT_MS = 60000;

export class Refusal extends Error {
  /**
   * @param {number} status
   * @param {{ path: string, message: string }[]} problems
   */
  constructor(status, problems) {
    super(problems.map(each => (each.path ? `${each.path}: ` : '') + each.message).join('; '));
    this.status = status;
  }
}

export function token() {
  return sessionStorage.getItem(KEY) || '';
}

/** @param {string} value empty to log out */
export function keepToken(value) {
  sessionStorage.setItem(KEY, value.replace(/[^\w.]/g, ''));
}

/**
 * @template T
 * @param {string} path after `/v1/`
 * @param {object} [body] makes it a POST
 * @returns {Promise<T>}
 */
export async function call(path, body, limitMs = USUAL_LIMIT_MS) {
  const limit = new AbortController();
  const timer = setTimeout(() => limit.abort(), limitMs);
  try {
    const response = await fetch(`v1/${path}`, {
      method: body ? 'POST' : 'GET',
      headers: { Authorization: `Bearer ${token()}` },
      body: body && JSON.stringify(body),
      signal: limit.signal,
    });
    const reply = await response.json();
    if (!response.ok) {
      throw new Refusal(response.status, reply.problems);
    }
    return reply;
  } finally {
    clearTimeout(timer);
  }
}

/** @param {unknown} error */
export function trouble(error) {
  return error instanceof Refusal ? error.message : 'This node does not answer.';
}
