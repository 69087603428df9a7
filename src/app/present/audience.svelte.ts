/** The presenter's end of the line to the class's windows. */
import type { UpdateMessage } from '../../worker/protocol.ts';
import { shell } from '../console/console.svelte.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { viewSnapshotOf } from '../session/view-snapshot.ts';
import { settings } from '../state/settings.svelte.ts';
import { words } from '../words/index.svelte.ts';
import { world } from '../state/world.svelte.ts';
import { demo } from './demo.svelte.ts';
import { channelOf, newName, type Seen, type ToClass, type ToPresenter } from './line.ts';
import type { Press } from './remote.ts';

/** The name of this tab's line: after a reload its windows find it again. */
const KEY = 'kubarium.class';
/** Real ms between two looks at what is being typed: the console tells nobody of each letter. */
const LOOKS_EVERY_MS = 50;

class Audience {
  /** Windows that show this world. */
  windows = $state.raw<ReadonlySet<string>>(new Set());
  /** The browser did not let a window open. */
  isBlocked = $state(false);
  /** What a remote's key does that was heard by another window. */
  onpress: (press: Press) => void = () => undefined;
  #channel: BroadcastChannel | undefined;
  #name = '';
  #line = $state.raw<Seen['line']>({ text: '', cursor: 0 });

  /** The page that shows this world to a class. */
  get address(): string {
    const asked = new URLSearchParams({
      audience: this.#name,
      lang: settings.language,
      theme: settings.theme,
    });
    return `${location.pathname}?${asked.toString()}`;
  }

  /** Looks for windows that were open before this page was loaded anew. */
  resume(): void {
    if (read() !== undefined) this.#start();
  }

  open(): void {
    this.#start();
    // As large as a projector's picture: dragged there, it need only be filled.
    const made = window.open(this.address, '_blank', 'popup,width=1280,height=720');
    this.isBlocked = made === null;
    made?.focus();
  }

  #start(): void {
    if (this.#channel !== undefined) return;
    this.#name = read() ?? newName();
    keep(this.#name);
    const channel = channelOf(this.#name);
    this.#channel = channel;
    channel.addEventListener('message', ({ data }) => this.#hear(data as ToPresenter));
    setInterval(() => {
      const { text, cursor } = shell.editor.line;
      if (text !== this.#line.text || cursor !== this.#line.cursor) this.#line = { text, cursor };
    }, LOOKS_EVERY_MS);
    // It lasts as long as the page: the class goes on looking when the notes are folded away.
    $effect.root(() => {
      $effect(() => this.#tell({ seen: this.#seen }));
    });
    this.#tell({ who: true });
  }

  get #seen(): Seen {
    const { isBlack } = demo;
    const { isAtEnd } = lesson;
    const { hovered } = world;
    return {
      ...{ language: words.language, theme: settings.theme },
      ...{ isBlack, isAtEnd, hovered, line: this.#line },
    };
  }

  #tell(message: ToClass): void {
    if (this.windows.size > 0 || 'who' in message) this.#channel?.postMessage(message);
  }

  #hear(message: ToPresenter): void {
    if ('press' in message) return this.onpress(message.press);
    const { windows } = this;
    if ('bye' in message) {
      this.windows = new Set([...windows].filter((each) => each !== message.bye));
      if (this.windows.size === 0) world.mirror = undefined;
      return;
    }
    this.windows = new Set([...windows, message.hello]);
    world.mirror = (report) => this.#tell({ report });
    this.isBlocked = false;
    this.#tell({ report: wholeWorld(), to: message.hello });
    this.#tell({ seen: this.#seen });
  }
}

/** All that this page knows of the world, for one that knows nothing yet. */
function wholeWorld(): UpdateMessage {
  const { model, playback, terminal, transcript, isAtPrompt } = world;
  const text = { terminal, text: transcript, isAtPrompt };
  const { update } = viewSnapshotOf(model, playback, text, world.lesson);
  const { flights, cards } = model;
  return { update: { ...update, flights, cards: [...cards.values()] }, playback };
}

function read(): string | undefined {
  try {
    return sessionStorage.getItem(KEY) ?? undefined;
  } catch {
    return undefined;
  }
}

function keep(name: string): void {
  try {
    sessionStorage.setItem(KEY, name);
  } catch {
    // Then a reload of this page needs a new window.
  }
}

export const audience = new Audience();
