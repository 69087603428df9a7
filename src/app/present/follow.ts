/** The class's end of the line: a director that is told of the presenter's world, and changes nothing. */
import { type Director, type UpdateListener, remoteDirector } from '../../worker/protocol.ts';
import { channelOf, newName, type Seen, type ToClass, type ToPresenter } from './line.ts';
import type { Press } from './remote.ts';

const own = newName();
let channel: BroadcastChannel | undefined;

let seen: Seen | undefined;
let sees: (seen: Seen) => void = () => undefined;

/** Told what the presenter's page looks like, now and whenever that changes. */
export function onSeen(listener: (seen: Seen) => void): void {
  sees = listener;
  if (seen !== undefined) sees(seen);
}

export function followPresenter(): Director {
  const name = new URLSearchParams(location.search).get('audience') ?? '';
  const line = channelOf(name);
  channel = line;
  return {
    ...remoteDirector(async () => undefined),
    subscribe: (listener) => listen(line, listener),
  };
}

/** Kept when the whole world has come; what was told before that is part of it. */
function listen(line: BroadcastChannel, listener: UpdateListener): Promise<void> {
  return new Promise((resolve) => {
    let isWhole = false;
    line.addEventListener('message', ({ data }) => {
      const message = data as ToClass;
      if ('who' in message) {
        isWhole = false;
        tell({ hello: own });
      } else if ('seen' in message) {
        ({ seen } = message);
        sees(seen);
      } else {
        if (message.to !== undefined && message.to !== own) return;
        isWhole ||= message.to === own || message.report.update.reset;
        if (!isWhole) return;
        listener(message.report.update, message.report.playback);
        resolve();
      }
    });
    addEventListener('pagehide', () => tell({ bye: own }));
    // Back out of the browser's memory, as it was left.
    addEventListener('pageshow', ({ persisted }) => persisted && tell({ hello: own }));
    tell({ hello: own });
  });
}

const tell = (message: ToPresenter): void => channel?.postMessage(message);

export const pass = (press: Press): void => tell({ press });
