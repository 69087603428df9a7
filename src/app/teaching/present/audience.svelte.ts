/** The presenter's end of the channel to the audience windows. */
import type { UpdateMessage } from '../../../worker/protocol.ts';
import { suggestedAddresses } from '../../workspace/browser/suggested-addresses.svelte.ts';
import { shownFailure } from '../../learning/diagnosis/shown-failure.svelte.ts';
import { linkTo } from '../../route/address.ts';
import { keepPlaying } from '../../state/auto-pause.ts';
import { selection } from '../../state/selection.svelte.ts';
import { shell } from '../../workspace/console/console.svelte.ts';
import { shownDiagram } from '../../workspace/diagrams/shown.svelte.ts';
import { panes } from '../../workspace/layout/panes.svelte.ts';
import { shownPicture } from '../../workspace/picture/shown.svelte.ts';
import { help } from '../../learning/diagnosis/help.svelte.ts';
import { lesson } from '../../learning/lesson/lesson.svelte.ts';
import { wholeUpdateOf } from '../../session/view-snapshot.ts';
import { settings } from '../../state/settings.svelte.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { demo } from './demo.svelte.ts';
import { shownRequest } from '../../learning/failed-request/shown-request.svelte.ts';
import { navigation } from '../../state/navigation.svelte.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { chartState, isChartFolded } from '../../workspace/traffic/chart-state.svelte.ts';
import { messages } from './messages.ts';
import { captureParts, captureStyles, type MirroredPart } from './mirror.ts';
import './private-note.css';
import {
  channelOf,
  newName,
  type PresenterState,
  type ToAudience,
  type ToPresenter,
} from './channel.ts';
import type { RemoteCommand } from './remote.ts';

/** The storage key for this tab's channel name, so that its windows reconnect after a reload. */
const KEY = 'kubarium.class';
/** Real ms between two polls of the typed line, since the console has no change event. */
const POLL_MS = 50;
/** Real ms between two copies of the mirrored parts. */
const MIRROR_MS = 120;

class Audience {
  /** The ids of the connected audience windows. */
  windows = $state.raw<ReadonlySet<string>>(new Set());
  /** Whether the browser blocked the pop-up. */
  isBlocked = $state(false);
  /** Handles a remote's key that was pressed in an audience window. */
  onpress: (press: RemoteCommand) => void = () => undefined;
  #channel: BroadcastChannel | undefined;
  #name = '';
  #line = $state.raw<PresenterState['line']>({ text: '', cursor: 0 });
  #parts = $state.raw<readonly MirroredPart[]>([]);
  #styles: readonly string[] = [];
  #pointed: Element | undefined;

  /** The address of an audience window for this page. */
  get address(): string {
    const asked = new URLSearchParams({
      audience: this.#name,
      lang: settings.language,
      theme: settings.theme,
    });
    return linkTo(`?${asked.toString()}`);
  }

  /** Reconnects to windows that were open before this page was reloaded. */
  resume(): void {
    if (readChannelName() !== undefined) this.#start();
  }

  open(): void {
    this.#start();
    // The size of a typical projector.
    const made = window.open(this.address, '_blank', 'popup,width=1280,height=720');
    this.isBlocked = made === null;
    made?.focus();
    const { isOpen, openAbout } = messages.current;
    if (made !== null) notify(`${isOpen} ${openAbout}`, 'good');
  }

  #start(): void {
    if (this.#channel !== undefined) return;
    this.#name = readChannelName() ?? newName();
    saveChannelName(this.#name);
    const channel = channelOf(this.#name);
    this.#channel = channel;
    channel.addEventListener('message', ({ data }) => this.#onMessage(data as ToPresenter));
    setInterval(() => {
      const { text, cursor } = shell.editor.line;
      if (text !== this.#line.text || cursor !== this.#line.cursor) this.#line = { text, cursor };
    }, POLL_MS);
    setInterval(() => this.#mirror(), MIRROR_MS);
    addEventListener(
      'pointermove',
      ({ target }) => {
        if (target instanceof Element && target.closest('[data-mirror]')) this.#pointed = target;
      },
      true,
    );
    addEventListener('keydown', () => (this.#pointed = undefined), true);
    // A root effect, so that the audience is still updated when the presenter's panel is hidden.
    $effect.root(() => {
      $effect(() => this.#markPrivateParts());
      $effect(() => this.#post({ seen: this.#state }));
      $effect(() => (this.windows.size > 0 ? keepPlaying('always') : undefined));
    });
    world.updates.add((report) => this.#post({ report }));
    this.#post({ who: true });
  }

  #mirror(): void {
    if (this.windows.size === 0) return;
    const parts = captureParts(this.#pointed);
    const styles = parts.length > 0 ? captureStyles() : this.#styles;
    if (styles.join() !== this.#styles.join()) this.#post({ styles });
    this.#styles = styles;
    if (JSON.stringify(parts) !== JSON.stringify(this.#parts)) this.#parts = parts;
  }

  /** Tells the presenter what the audience does not see. */
  #markPrivateParts(): void {
    const root = document.documentElement;
    if (!root.toggleAttribute('data-has-audience', this.windows.size > 0)) return;
    const words = messages.current;
    root.style.setProperty('--private-note', JSON.stringify(words.notShown));
    if (navigation.page !== undefined) notify(words.pageNotShown, 'good');
  }

  get #state(): PresenterState {
    const { isBlack } = demo;
    const { isAtEnd } = lesson;
    const { pointed } = selection;
    // The list of events is mirrored over the nodes.
    const view = panes.main === 'events' ? 'nodes' : panes.main;
    return {
      ...{ language: i18n.language, theme: settings.theme },
      ...{
        isBlack,
        isAtEnd,
        commands: lesson.isDemo ? demo.commands : 1,
        pointed,
        causes: help.causes,
        line: this.#line,
        pagers: shell.all.map(({ pagerRows }) => pagerRows),
        parts: this.#parts,
        chart: { ...chartState, isFolded: isChartFolded() },
        request: shownRequest.current,
        terminalOrder: shell.order,
        isConsoleSplit: settings.isConsoleSplit,
        view: shownDiagram.enlarged ? 'diagram' : view,
        diagram: shownDiagram.enlarged ?? shownDiagram.current,
        closeUp: shownPicture.closeUp,
        playing: shownPicture.playing,
        isBrowserBeside: panes.browserWidth > 0,
        failure: shownFailure.current,
        addresses: suggestedAddresses.current,
      },
    };
  }

  #post(message: ToAudience): void {
    if (this.windows.size > 0 || 'who' in message) this.#channel?.postMessage(message);
  }

  #onMessage(message: ToPresenter): void {
    if ('press' in message) return this.onpress(message.press);
    const { windows } = this;
    if ('bye' in message) {
      this.windows = new Set([...windows].filter((each) => each !== message.bye));
      return;
    }
    this.windows = new Set([...windows, message.hello]);
    this.isBlocked = false;
    this.#styles = [];
    this.#post({ report: fullUpdate(), to: message.hello });
    this.#post({ seen: this.#state });
  }
}

/** Returns the whole state as one update, for a window that has just connected. */
function fullUpdate(): UpdateMessage {
  return { update: wholeUpdateOf(world), playback: world.playback };
}

function readChannelName(): string | undefined {
  try {
    return sessionStorage.getItem(KEY) ?? undefined;
  } catch {
    return undefined;
  }
}

function saveChannelName(name: string): void {
  try {
    sessionStorage.setItem(KEY, name);
  } catch {
    // Without storage, reloading this page needs a new audience window.
  }
}

export const audience = new Audience();
