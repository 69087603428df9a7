/**
 * The line between the presenter's window and the class's. The presenter's has the world, and passes on
 * what it is told of it; the class's only shows that. They find each other by a name on a BroadcastChannel:
 * so either can be closed, loaded anew or opened by hand, and there can be a second projector.
 */
import type { UpdateMessage } from '../../worker/protocol.ts';
import type { Theme } from '../state/settings.svelte.ts';
import type { Language } from '../words/index.svelte.ts';
import type { Press } from './remote.ts';

/** What of the presenter's page is no part of history. */
export interface Seen {
  readonly language: Language;
  readonly theme: Theme;
  readonly isBlack: boolean;
  readonly isAtEnd: boolean;
  /** What the presenter points at. */
  readonly hovered: string | undefined;
  /** What is being typed. */
  readonly line: { readonly text: string; readonly cursor: number };
}

export type ToClass =
  /** The world, or what is new of it; `to` one window, when that has asked for all of it. */
  | { readonly report: UpdateMessage; readonly to?: string }
  | { readonly seen: Seen }
  /** The presenter's window is here (again): who is there? */
  | { readonly who: true };

export type ToPresenter =
  | { readonly hello: string }
  | { readonly bye: string }
  /** A remote sends to the window that was clicked last. */
  | { readonly press: Press };

export const channelOf = (name: string): BroadcastChannel =>
  new BroadcastChannel(`kubarium/class/${name}`);

/** A name that nothing else has. */
export const newName = (): string =>
  Date.now().toString(36) + Math.random().toString(36).slice(2, 8);
