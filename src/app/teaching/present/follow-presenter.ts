/**
 * The audience's end of the channel: a read-only director that receives the presenter's updates.
 */
import { type Director, type UpdateListener, remoteDirector } from '../../../worker/protocol.ts';
import { pageOptions } from '../../route/page-options.ts';
import {
  channelOf,
  newName,
  type PresenterState,
  type ToAudience,
  type ToPresenter,
} from './channel.ts';
import { adoptStyles } from './mirror.ts';
import type { RemoteCommand } from './remote.ts';

const windowId = newName();
let channel: BroadcastChannel | undefined;

let seen: PresenterState | undefined;
let stateListener: (seen: PresenterState) => void = () => undefined;

/** Subscribes to the state of the presenter's page, starting with the current one. */
export function onPresenterState(listener: (seen: PresenterState) => void): void {
  stateListener = listener;
  if (seen !== undefined) stateListener(seen);
}

export function followPresenter(): Director {
  const name = pageOptions.audience ?? '';
  const line = channelOf(name);
  channel = line;
  return {
    ...remoteDirector(async () => undefined),
    subscribe: (listener) => listen(line, listener),
  };
}

/** Resolves when the first full update arrives. Earlier partial updates are ignored. */
function listen(line: BroadcastChannel, listener: UpdateListener): Promise<void> {
  return new Promise((resolve) => {
    let isWhole = false;
    line.addEventListener('message', ({ data }) => {
      const message = data as ToAudience;
      if ('who' in message) {
        isWhole = false;
        post({ hello: windowId });
      } else if ('seen' in message) {
        ({ seen } = message);
        stateListener(seen);
      } else if ('styles' in message) adoptStyles(message.styles);
      else {
        if (message.to !== undefined && message.to !== windowId) return;
        isWhole ||= message.to === windowId || message.report.update.reset;
        if (!isWhole) return;
        listener(message.report.update, message.report.playback);
        resolve();
      }
    });
    addEventListener('pagehide', () => post({ bye: windowId }));
    // The page was restored from the back/forward cache.
    addEventListener('pageshow', ({ persisted }) => persisted && post({ hello: windowId }));
    post({ hello: windowId });
  });
}

const post = (message: ToPresenter): void => channel?.postMessage(message);

export const forwardPress = (press: RemoteCommand): void => post({ press });
