/** The teacher's requests, which carry the board's secret. Only open tabs of the board keep it. */
import { currentRoute, setFragment } from '../../route/address.ts';
import { type Reply, request } from './request.ts';

const KEY = 'kubarium.board';
/** Real ms to wait for another tab's answer. */
const answerMs = 1_500;
let secret = '';

// A link that opens in a new tab gets no session storage. That tab asks with an empty message.
let otherTabs: BroadcastChannel | undefined;

function connectTabs(): BroadcastChannel {
  const channel = new BroadcastChannel(KEY);
  channel.addEventListener('message', ({ data }) => {
    if (data === '' && secret !== '') channel.postMessage(secret);
    else if (secret === '' && typeof data === 'string' && data !== '') keep(data);
  });
  return channel;
}

function keep(given: string): void {
  secret = given;
  try {
    sessionStorage.setItem(KEY, given);
    // Releases up to 1.2.0 left it there.
    localStorage.removeItem(KEY);
  } catch {
    // Without storage, a reload needs the printed address again.
  }
}

function storedSecret(): string {
  try {
    return sessionStorage.getItem(KEY) ?? localStorage.getItem(KEY) ?? '';
  } catch {
    return '';
  }
}

/** Takes the secret out of the address, since the board may be on a projector. */
async function readSecret(): Promise<string> {
  const channel = (otherTabs ??= connectTabs());
  const route = currentRoute();
  const given = route.is === 'board' ? route.secret : undefined;
  if (given !== undefined) setFragment('', false);
  keep(given ?? (secret || storedSecret()));
  if (secret === '')
    await new Promise((resolve) => {
      channel.addEventListener('message', resolve, { once: true });
      setTimeout(resolve, answerMs);
      channel.postMessage('');
    });
  return secret;
}

export const askAsTeacher = async <Value>(
  path: string,
  method: 'GET' | 'DELETE' = 'GET',
): Promise<Reply<Value>> => await request<Value>(method, path, await readSecret());
