/** The teacher's requests, which carry the board's secret. */
import { type Reply, request } from './request.ts';

const KEY = 'kubarium.board';
let secret = '';

/** Moves the secret from the address to local storage: the board may be on a projector. */
function readSecret(): string {
  const given = /^#secret=([\w-]+)/.exec(location.hash)?.[1];
  secret = given ?? secret;
  try {
    if (given !== undefined) {
      localStorage.setItem(KEY, given);
      history.replaceState(null, '', location.pathname + location.search);
    }
    return localStorage.getItem(KEY) ?? secret;
  } catch {
    return secret;
  }
}

export const askAsTeacher = <Value>(
  path: string,
  method: 'GET' | 'DELETE' = 'GET',
): Promise<Reply<Value>> => request<Value>(method, path, readSecret());
