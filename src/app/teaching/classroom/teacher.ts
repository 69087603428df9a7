/** The teacher's requests, which carry the board's secret. */
import { currentRoute, setFragment } from '../../route/address.ts';
import { type Reply, request } from './request.ts';

const KEY = 'kubarium.board';
let secret = '';

/** Moves the secret from the address to local storage: the board may be on a projector. */
function readSecret(): string {
  const route = currentRoute();
  const given = route.is === 'board' ? route.secret : undefined;
  secret = given ?? secret;
  try {
    if (given !== undefined) {
      localStorage.setItem(KEY, given);
      setFragment('', false);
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
