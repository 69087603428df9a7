/** Exposes the director's methods to one page over a WebSocket, as JSON messages. */
import type { WebSocket } from 'ws';
import { isDirectorCall } from '../../worker/director-calls.ts';
import type { PageMessage, ServedMessage } from '../../worker/protocol.ts';
import { LiveDirector } from './live-director.ts';
import type { LivePlayback } from './live-playback.ts';
import { performance } from 'node:perf_hooks';
import type { DirectorEnvironment } from '../../worker/director-environment.ts';
import { descriptions } from '../descriptions.ts';

/** The director's environment in Node, with a single thread. */
const serverEnvironment: DirectorEnvironment = {
  now: () => performance.now(),
  every(ms, callback) {
    const timer = setInterval(callback, ms);
    return () => clearInterval(timer);
  },
  yieldToEvents: () => new Promise((resolve) => setImmediate(resolve)),
  cores: 1,
  descriptions,
};

/** The maximum number of updates that a page has not acknowledged yet. */
const maxUnacknowledged = 4;

/** Lessons have their own worlds, so a served world rejects lesson moves. */
const isRefused = (call: string): boolean =>
  ['prepare', 'move', 'restartStep', 'restoreStep'].includes(call);

/** Serves one page until its socket closes. */
export function servePage(socket: WebSocket, live: LivePlayback): void {
  let sent = 0;
  let heard = 0;
  const isReady = (): boolean => sent - heard < maxUnacknowledged;
  const director = new LiveDirector(live, serverEnvironment, isReady);
  const send = (message: ServedMessage): void => socket.send(JSON.stringify(message));
  socket.on('message', (data, isBinary) => {
    const message = isBinary ? undefined : messageOf(String(data));
    if (message === undefined) return socket.close(1007, 'JSON of the page is expected');
    if ('heard' in message) heard = message.heard;
    else void dispatchCall(director, message).then(send);
  });
  socket.on('close', () => director.close());
  socket.on('error', () => director.close());
  void director.subscribe((update, playback) => {
    // Apply backpressure when replaying the past: a slow page gets fewer updates.
    sent += 1;
    send({ update, playback, count: sent });
    return isReady() ? undefined : caughtUp(isReady, socket);
  });
}

/** Resolves when the page has acknowledged its updates, or has disconnected. */
function caughtUp(isReady: () => boolean, socket: WebSocket): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (!isReady() && socket.readyState === socket.OPEN) return;
      socket.off('message', check);
      socket.off('close', check);
      resolve();
    };
    socket.on('message', check);
    socket.on('close', check);
  });
}

type CallMessage = Extract<PageMessage, { call: unknown }>;

async function dispatchCall(director: LiveDirector, { id, call, with: given }: CallMessage) {
  try {
    const method = director[call] as (...words: readonly unknown[]) => Promise<unknown>;
    const value = await method.apply(director, [...given]);
    return value === undefined ? { id } : { id, value };
  } catch (problem) {
    return { id, failed: problem instanceof Error ? problem.message : String(problem) };
  }
}

/** Parses a message from a page. Returns undefined if it is invalid. */
function messageOf(text: string): PageMessage | undefined {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (typeof parsed !== 'object' || parsed === null) return undefined;
  const { id, call, with: given, heard } = parsed as Record<string, unknown>;
  if (typeof heard === 'number') return { heard };
  const isCall = typeof id === 'number' && typeof call === 'string' && Array.isArray(given);
  return isCall && isDirectorCall(call) && !isRefused(call) ? { id, call, with: given } : undefined;
}
