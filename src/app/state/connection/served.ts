/** The page's connection to a world in `kubarium serve`: the director's API over a WebSocket. */
import {
  type Director,
  type UpdateListener,
  type PageMessage,
  type ServedMessage,
  remoteDirector,
} from '../../../worker/protocol.ts';
import { i18n } from '../../locales/i18n.svelte.ts';

/** Called with false when the connection is lost, and with true when it is restored. */
export type ConnectionListener = (isConnected: boolean) => void;

/** Real ms before reconnecting. */
const reconnectMs = 2_000;

interface PendingCall {
  resolve(value: unknown): void;
  reject(problem: Error): void;
}

/** Connects. Calls made before the socket is open wait for it. */
export function connectServed(onConnection: ConnectionListener): Director {
  const waiting = new Map<number, PendingCall>();
  let listener: UpdateListener | undefined;
  let lastId = 0;
  let isLost = false;
  let socket = open();

  function open(): WebSocket {
    const address = new URL('live', location.href);
    address.protocol = address.protocol === 'https:' ? 'wss:' : 'ws:';
    const made = new WebSocket(address);
    made.addEventListener('open', () => {
      if (isLost) onConnection(true);
      isLost = false;
    });
    made.addEventListener('message', ({ data }) => onMessage(JSON.parse(String(data))));
    made.addEventListener('close', onClose);
    return made;
  }

  function onClose(): void {
    for (const { reject } of waiting.values()) reject(new Error(i18n.current.servedLost));
    waiting.clear();
    if (!isLost) onConnection(false);
    isLost = true;
    setTimeout(() => (socket = open()), reconnectMs);
  }

  function onMessage(message: ServedMessage): void {
    if ('update' in message) {
      listener?.(message.update, message.playback);
      return send({ heard: message.count });
    }
    const asked = waiting.get(message.id);
    waiting.delete(message.id);
    if (message.failed === undefined) asked?.resolve(message.value);
    else asked?.reject(new Error(message.failed));
  }

  function send(message: PageMessage): void {
    const text = JSON.stringify(message);
    if (socket.readyState === WebSocket.OPEN) socket.send(text);
    else socket.addEventListener('open', () => socket.send(text), { once: true });
  }

  function ask(call: Exclude<keyof Director, 'subscribe'>, args: readonly unknown[]) {
    lastId += 1;
    const id = lastId;
    return new Promise<unknown>((resolve, reject) => {
      waiting.set(id, { resolve, reject });
      send({ id, call, with: args });
    });
  }

  return {
    ...remoteDirector(ask),
    // The server sends all updates to every socket, so there is nothing to request.
    subscribe: async (onUpdate) => {
      listener = onUpdate;
    },
  };
}
