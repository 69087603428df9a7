/**
 * The console: which of its terminals are visible, and which one gets a key or a clicked command.
 * Which terminals exist is part of the world.
 */
import { tick } from 'svelte';
import { i18n } from '../../locales/i18n.svelte.ts';
import { Listeners } from '../../state/listeners.ts';
import { heldInputs } from '../../state/sessions/held-inputs.svelte.ts';
import { settings } from '../../state/settings.svelte.ts';
import { stall } from '../../state/stall-recovery.ts';
import { world } from '../../state/world.svelte.ts';
import { notify } from '../../ui/notices.svelte.ts';
import type { LineEditor } from './line-editor.ts';
import { promptBlocker } from './prompt-blocker.ts';
import {
  ConsoleTerminal,
  type ConsoleView,
  type RunOptions,
  type SharedState,
} from './terminal.svelte.ts';

const isAvailable = ({ isIdle, feed }: ConsoleTerminal): boolean =>
  isIdle && !feed.place.isOtherShell;

class Console implements SharedState {
  /** Called when the user sends a paste that was too large for the console to the editor. */
  readonly pastesForEditor = new Listeners<string>();
  typed = $state.raw<ReadonlySet<string>>(new Set());
  beforeLine: SharedState['beforeLine'];
  /** Whether the console is wide enough for two terminals. */
  hasRoom = $state(false);
  /** Every terminal that can be opened. */
  readonly all: readonly ConsoleTerminal[] = world.feeds.map(
    (feed) => new ConsoleTerminal(feed, this),
  );
  /** The terminals' numbers. The first open one is active, and the second is beside it. */
  order = $state.raw<readonly number[]>(this.all.map(({ number }) => number));
  readonly terminals = $derived(this.all.filter(({ isOpen }) => isOpen));
  readonly #ranked = $derived(
    this.order.map((number) => this.terminal(number)).filter(({ isOpen }) => isOpen),
  );
  /** The terminal that gets the keys. */
  readonly active: ConsoleTerminal = $derived(this.#ranked[0] ?? this.terminal(1));
  readonly shown: readonly ConsoleTerminal[] = $derived(
    this.terminals.filter((each) => this.#ranked.indexOf(each) < (this.isSplit ? 2 : 1)),
  );

  constructor() {
    stall.restarts.add(() => this.dropSent());
  }

  terminal(number: number): ConsoleTerminal {
    return (this.all[number - 1] ?? this.all[0]) as ConsoleTerminal;
  }

  get isSplit(): boolean {
    return this.hasRoom && settings.isConsoleSplit;
  }

  get editor(): LineEditor {
    return this.active.editor;
  }

  get view(): ConsoleView | undefined {
    return this.active.view;
  }

  /** Whether terminal 1, which runs a lesson's commands, would take one now. */
  get isIdle(): boolean {
    return this.terminal(1).isIdle;
  }

  /** An idle terminal with the user's own shell, or else one that can be opened. */
  get spare(): ConsoleTerminal | undefined {
    return this.terminals.find(isAvailable) ?? this.all.find(({ isOpen }) => !isOpen);
  }

  /** The clicked commands that wait in any terminal. */
  get waiting(): ConsoleTerminal['waiting'] {
    return this.all.flatMap(({ waiting }) => waiting);
  }

  handleInput(data: string): void {
    this.active.handleInput(data);
  }

  /** From now on, a terminal that has the focus takes all keys. */
  endBorrowedFocus(): void {
    for (const each of this.all) each.hasBorrowedFocus = false;
  }

  cancelWaiting(): void {
    for (const each of this.all) each.cancelWaiting();
  }

  dropSent(): void {
    heldInputs.drop();
    for (const each of this.all) each.dropSent();
  }

  /** Opens a terminal if needed, and makes it the active one. A running command stays beside it. */
  select(terminal: ConsoleTerminal): void {
    const others = this.shown.filter((each) => each !== terminal);
    const beside = others.find(({ feed }) => !feed.isAtPrompt) ?? this.active;
    terminal.open(this.editor.history);
    this.order = [...new Set([terminal.number, beside.number, ...this.order])];
  }

  /** Selects a terminal, and gives it the focus once it is visible. */
  focus(terminal: ConsoleTerminal): void {
    this.select(terminal);
    this.endBorrowedFocus();
    void tick().then(() => this.active.focus());
  }

  /** Opens the terminal with the lowest free number, or says that there is none. */
  openNew(): void {
    const free = this.all.find(({ isOpen }) => !isOpen);
    if (free) this.focus(free);
    else notify(i18n.current.terminalLimit(this.all.length), 'bad');
  }

  close(terminal: ConsoleTerminal): void {
    if (terminal.number === 1) return notify(i18n.current.firstTerminalStays, 'bad');
    this.order = [...this.order.filter((each) => each !== terminal.number), terminal.number];
    void terminal.hangUp();
  }

  /** Focuses the next terminal, or the first after the last. */
  focusNext(): void {
    this.focus(
      this.terminals.find(({ number }) => number > this.active.number) ?? this.terminal(1),
    );
  }

  /** Switches between one visible terminal and two. A single terminal gets a second. */
  toggleSplit(): void {
    if (!this.hasRoom) return notify(i18n.current.noRoomToSplit, 'bad');
    settings.isConsoleSplit = this.shown.length === 1;
    if (this.terminals.length === 1) this.openNew();
  }

  /**
   * Runs a clicked command: see `ConsoleTerminal.run`. Without a number it goes to a visible
   * terminal, an idle one if possible. An extra terminal that is named appears beside the active one.
   */
  run(
    command: string,
    { terminal, ...options }: RunOptions & { readonly terminal?: number | undefined } = {},
  ): Promise<string | undefined> {
    const { active, shown } = this;
    const chosen = terminal
      ? this.terminal(terminal)
      : ([active, ...shown].find(isAvailable) ?? active);
    // The prompt of ssh or of a container stays until the user leaves it.
    const isStuck =
      !terminal && options.runsIn === undefined && promptBlocker(chosen.feed) === 'shell';
    const target = (isStuck && this.spare) || chosen;
    if (target !== chosen) notify(i18n.current.runsInTerminal(target.number), 'good');
    const isExtra = (terminal ?? 1) > 1 && !options.isDraft;
    const isBeside = isExtra && this.hasRoom;
    if (isExtra && !isBeside) notify(i18n.current.runsInTerminal(target.number), 'good');
    this.select(target);
    if (isBeside) {
      settings.isConsoleSplit = true;
      this.order = [...new Set([active === target ? 1 : active.number, ...this.order])];
    }
    if (options.takesFocus !== false && (isBeside || target !== active))
      void tick().then(() => this.active.focus());
    return target.run(command, isBeside ? { ...options, takesFocus: false } : options);
  }
}

export const shell = new Console();
