/**
 * The channel between the presenter's window and audience windows. The presenter's window runs the
 * world and forwards its updates; audience windows only show them. They meet on a named
 * BroadcastChannel, so each can be closed, reloaded or opened by hand, and there can be several
 * projectors.
 */
import type {
  AddressDiagnosis,
  LessonPane,
  RootCause,
  UpdateMessage,
} from '../../../worker/protocol.ts';
import type { OpenDiagram } from '../../workspace/diagrams/shown.svelte.ts';
import type { OpenCloseUp } from '../../workspace/picture/shown.svelte.ts';
import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
import type { ChartState } from '../../workspace/traffic/chart-state.svelte.ts';
import type { MirroredPart } from './mirror.ts';
import type { Theme } from '../../state/settings.svelte.ts';
import type { RemoteCommand } from './remote.ts';
import type { Language } from '../../../lib/languages.ts';
import type { Referent } from '../../state/referent.ts';

/** The state of the presenter's page that is not part of the session. */
export interface PresenterState {
  /** The terminals' numbers, starting with the active one. */
  readonly terminalOrder: readonly number[];
  readonly isConsoleSplit: boolean;
  readonly language: Language;
  readonly theme: Theme;
  readonly isBlack: boolean;
  readonly isAtEnd: boolean;
  /** How many of the console's last commands the class should see. */
  readonly commands: number;
  /** The thing that the presenter points at. */
  readonly pointed: Referent | undefined;
  readonly view: LessonPane | 'close-up';
  readonly closeUp: OpenCloseUp | undefined;
  /** The number that the close-up's replay has reached. */
  readonly playing: number | undefined;
  readonly isBrowserBeside: boolean;
  readonly chart: ChartState;
  /** The failed request whose path the views draw. */
  readonly request: VisitorRequest | undefined;
  readonly parts: readonly MirroredPart[];
  readonly diagram: OpenDiagram | undefined;
  /** The causes that the application view marks. */
  readonly causes: readonly RootCause[];
  /** The rows of each terminal's pager. */
  readonly pagers: readonly (readonly string[] | undefined)[];
  /** The line being typed. */
  readonly line: { readonly text: string; readonly cursor: number };
  /** The browser's "Why?". */
  readonly failure: AddressDiagnosis | undefined;
  readonly addresses?: AddressDiagnosis['suggestions'];
}

export type ToAudience =
  /** An update. `to` addresses a full update to the one window that requested it. */
  | { readonly report: UpdateMessage; readonly to?: string }
  | { readonly seen: PresenterState }
  | { readonly styles: readonly string[] }
  /**
   * The presenter's window has (re)started and asks the audience windows to announce themselves.
   */
  | { readonly who: true };

export type ToPresenter =
  | { readonly hello: string }
  | { readonly bye: string }
  /** A remote's key, which goes to whichever window was clicked last. */
  | { readonly press: RemoteCommand };

export const channelOf = (name: string): BroadcastChannel =>
  new BroadcastChannel(`kubarium/class/${name}`);

/** Returns a unique name. */
export const newName = (): string =>
  Date.now().toString(36) + Math.random().toString(36).slice(2, 8);
