<script lang="ts">
  /**
   * The console as plain text with an ordinary input field, for screen readers and touch screens.
   */
  import { onMount, tick, untrack } from 'svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { isInputMethodKey } from '../layout/shortcuts.ts';
  import '../editor/type-ahead.ts';
  import './close-guard.ts';
  import { splitAtAddresses, TOKEN } from './addresses.ts';
  import { type ConsoleTerminal, PASTE_MAX } from './terminal.svelte.ts';
  import { pointInOutput } from '../pointing/point-in-text.ts';
  import { messages } from './messages.ts';
  import Button from '../../ui/Button.svelte';
  import {
    lastLines,
    markTableRows,
    outputStart,
    type ScrollPosition,
    type ScrollTarget,
    scrollTargetOf,
    withoutEscapes,
  } from './output.ts';
  import ScrollCue from './ScrollCue.svelte';
  import { openImageCard } from '../image-card/image-card.svelte.ts';
  import { type LinkedLine, parseCardAddress, splitAtLinks } from './note-links.ts';
  import { withLinkedNotes } from './notes.ts';
  import { announceOutput } from './speech.ts';

  let { terminal, onopen }: { terminal: ConsoleTerminal; onopen: (address: string) => void } =
    $props();

  let log: HTMLElement;
  let field: HTMLInputElement;
  let value = $state(untrack(() => terminal.editor.line.text));
  let lines = $state.raw<readonly ({ id: number } & LinkedLine)[]>([]);
  let position = $state.raw<ScrollPosition>({ above: 0, isAtEnd: true });
  const isTableRow = $derived(markTableRows(lines.map(({ text }) => text)));
  /** The index of the first line of the last command's output. */
  const start = $derived(
    outputStart((index) => lines[index]?.text ?? '', lines.length - 1, terminal.prompt),
  );

  /** The last line, if it is only a prompt: output without a final line break would precede the user's name. */
  const prompt = $derived.by(() => {
    const { text = '' } = lines.at(-1) ?? {};
    return /^(learner|root)@[\w.-]+:\S+[$#] $/.test(text) ? text : undefined;
  });

  /** The number of lines kept, and the limit for a last output that is longer. */
  const LINES_KEPT = 600;
  const LINES_MAX = 5_000;
  /** The number of lines while the timeline is dragged. */
  const LINES_SCRUBBED = 60;
  /** The keys that an on-screen keyboard lacks: caption, description and what a terminal sends. */
  const TOUCH_KEYS = [
    ['Tab', 'complete', '\t'],
    ['↑', 'older', '\x1b[A'],
    ['↓', 'newer', '\x1b[B'],
    ['Ctrl+C', 'interrupt', '\x03'],
  ] as const;

  /** The text of a pager that is still reading, as from `kubectl logs -f`. It prints only at the end. */
  let streamed = '';

  /** Whether only the last lines are shown. */
  let isCut = false;
  $effect(() => {
    if (!lifecycle.isScrubbing && isCut) untrack(() => read(terminal.feed.transcript));
  });

  // Kubarium's notes are translated as they are read.
  $effect(() => {
    void i18n.language;
    untrack(() => read(terminal.feed.transcript));
  });

  function read(transcript: string): void {
    isCut = lifecycle.isScrubbing;
    const output = withLinkedNotes(isCut ? lastLines(transcript, LINES_SCRUBBED) : transcript);
    // Lines that were sent are shown before the shell echoes them.
    const all = withoutEscapes(output + streamed + terminal.sent.join('\n')).split('\n');
    const command = outputStart((index) => all[index] ?? '', all.length - 1, terminal.prompt) - 1;
    const first = Math.max(0, all.length - LINES_MAX, Math.min(command, all.length - LINES_KEPT));
    lines = all.slice(first).map((text, index) => ({ id: first + index, ...splitAtLinks(text) }));
    void tick().then(follow);
  }

  const topOf = (index: number): number =>
    (log.children[index] as HTMLElement | undefined)?.offsetTop ?? 0;

  let measuredHeight = 0;

  function measure(): void {
    if (!log?.clientHeight) return;
    const { scrollTop, scrollHeight, clientHeight } = log;
    const row = parseFloat(getComputedStyle(log).lineHeight);
    measuredHeight = clientHeight;
    position = {
      above: Math.max(0, Math.round((scrollTop - topOf(start)) / row)),
      isAtEnd: scrollHeight - scrollTop - clientHeight < row / 2,
    };
  }

  /** Keeps the end in view, unless the user has scrolled up. */
  function follow(): void {
    if (position.isAtEnd) log?.scrollTo({ top: log.scrollHeight });
    measure();
  }

  /** A frame's scroll event comes before its resize observers, so a new height is not the user's scrolling. */
  function onScroll(): void {
    if (log.clientHeight === measuredHeight) measure();
    else follow();
  }

  function jump(target: ScrollTarget): void {
    position = { ...position, isAtEnd: target === 'prompt' };
    log.scrollTo({ top: target === 'start' ? topOf(start - 1) : log.scrollHeight, left: 0 });
    measure();
  }

  function jumpByKey(event: KeyboardEvent): void {
    const target = scrollTargetOf(event);
    if (target === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    jump(target);
  }

  onMount(() => {
    terminal.view = {
      redraw: () => {
        value = terminal.editor.line.text;
        if (terminal.sent.length === 0) return;
        jump('prompt');
        read(terminal.feed.transcript);
      },
      clear: () => {
        lines = lines.slice(-1);
        void tick().then(follow);
      },
      note: (text) => {
        const id = (lines.at(-1)?.id ?? 0) + 0.5;
        lines = [...lines, { id, text, links: [] }];
        void tick().then(follow);
      },
      focus: () => field.focus(),
      get columns() {
        // A character is 0.6 em wide, and the padding takes about four.
        return Math.floor(log.clientWidth / (0.6 * parseFloat(getComputedStyle(log).fontSize))) - 4;
      },
    };
    let later: ReturnType<typeof setTimeout> | undefined;
    const unsubscribe = terminal.feed.subscribe(({ parts = [], isAtPrompt }, isWhole) => {
      for (const part of parts) {
        if (part.is === 'pager-text') streamed += part.text;
        if (part.is === 'pager-end') streamed = '';
      }
      if (isWhole || isAtPrompt) streamed = '';
      if (isWhole) position = { above: 0, isAtEnd: true };
      if (lifecycle.isScrubbing) return read(terminal.feed.transcript);
      later ??= setTimeout(() => {
        later = undefined;
        read(terminal.feed.transcript);
      }, 60);
    });
    const observer = new ResizeObserver(follow);
    observer.observe(log);
    return () => {
      observer.disconnect();
      unsubscribe();
      clearTimeout(later);
      terminal.view = undefined;
    };
  });

  onMount(() => announceOutput(terminal));

  function press(event: KeyboardEvent): void {
    if (isInputMethodKey(event)) return;
    const keys: Record<string, string> = { Enter: '\r', ArrowUp: '\x1b[A', ArrowDown: '\x1b[B' };
    const isTab = event.key === 'Tab' && !event.shiftKey && value.trim() !== '' && event.ctrlKey;
    if (event.ctrlKey && event.altKey) keys['w'] = '\x17';
    if (event.ctrlKey && !hasSelection()) keys['c'] = '\x03';
    if (event.ctrlKey && value === '') keys['d'] = '\x04';
    if (event.ctrlKey && value === '' && !terminal.feed.isAtPrompt) keys['z'] = '\x1a';
    if (event.altKey && !event.ctrlKey) keys['.'] = keys['≥'] = '\x1b.';
    const data = isTab ? '\t' : keys[event.key];
    if (data === undefined) return;
    event.preventDefault();
    sendKey(data);
  }

  function sendKey(data: string): void {
    jump('prompt');
    terminal.editor.set(value, field.selectionStart ?? value.length);
    terminal.handleInput(data);
    value = terminal.editor.line.text;
  }

  const hasSelection = (): boolean => field.selectionStart !== field.selectionEnd;

  function paste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text') ?? '';
    if (text.length <= PASTE_MAX && !text.includes('\n')) return;
    event.preventDefault();
    terminal.editor.set(value);
    if (text.length > PASTE_MAX) terminal.refusePaste(text);
    else terminal.handleInput(text);
    value = terminal.editor.line.text;
  }
</script>

<div class="plain" class:at-prompt={prompt !== undefined} onkeydowncapture={jumpByKey}>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="log"
    role="log"
    aria-live="off"
    aria-label={i18n.current.consoleLog}
    tabindex="0"
    bind:this={log}
    onscroll={onScroll}
    {@attach pointInOutput}
  >
    {#each lines as line, number (line.id)}<div class:row={isTableRow[number]}>
        {#each splitAtAddresses(line.text || '\u00a0') as text, index (index)}{#if index % 2 === 1}<button
              class="address"
              onclick={() => onopen(text)}
            >
              {text}
            </button>{:else}{text}{/if}{/each}{#each line.text.match(TOKEN) ?? [] as token, index (index)}<Lazy
            load={() => import('../browser/CopyToken.svelte')}
            {token}
          />{/each}{#each line.links as { address, label }, index (index)}{@const card =
            parseCardAddress(address)}{#if card}<button
              class="address"
              onclick={() => openImageCard(...card)}
            >
              {label}
            </button>{:else}<a class="address" href={address} target="_blank" rel="noopener">
              {label}
            </a>{/if}{/each}
      </div>{/each}
  </div>
  <form
    onsubmit={(event) => {
      event.preventDefault();
      terminal.editor.set(value);
      terminal.handleInput('\r');
    }}
  >
    <span class="sign" aria-hidden="true">$</span>
    <input
      bind:this={field}
      bind:value
      aria-label={i18n.current.commandLine}
      placeholder={prompt?.slice(0, -2)}
      autocomplete="off"
      autocapitalize="off"
      autocorrect="off"
      spellcheck="false"
      enterkeyhint="send"
      oninput={() => terminal.editor.set(value, field.selectionStart ?? value.length)}
      onkeydown={press}
      onpaste={paste}
    />
    <Button type="submit">{i18n.current.run}</Button>
  </form>
  <div class="keys">
    {#each TOUCH_KEYS as [caption, description, data] (data)}
      <!-- Pressing one leaves the focus, and so the on-screen keyboard, as it is. -->
      <Button
        class="key {description}"
        aria-label={messages.current[description]}
        onmousedown={(event) => event.preventDefault()}
        onclick={() => sendKey(data)}
      >
        {caption}
      </Button>
    {/each}
    <ScrollCue {position} onjump={jump} />
  </div>
</div>

<style>
  .plain {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template: 'log log' minmax(0, 1fr) 'form keys' auto / minmax(0, 1fr) auto;
    font: 1em / 1.385 var(--mono);
    font-variant-ligatures: none;
  }
  .log {
    grid-area: log;
    position: relative;
    overflow: auto;
    padding: 4px 4px 4px 12px;
    border-bottom: 1px solid var(--hairline);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    user-select: text;
  }
  .row {
    white-space: pre;
  }
  .keys {
    grid-area: keys;
    display: flex;
    align-items: center;
    gap: var(--s1);
  }
  .keys > :global(.scroll-cue) {
    min-height: 26px;
    margin: 0 var(--s1) 0 auto;
  }
  .keys > :global(.key) {
    display: none;
    flex: none;
    min-width: 36px;
    height: 32px;
    padding: 0 6px;
    border: 1px solid var(--hairline);
    background: var(--raised);
    color: var(--ink);
    font-family: var(--sans);
    touch-action: manipulation;
  }
  @media (any-pointer: coarse), (--phone) {
    .keys > :global(.key) {
      display: inline-flex;
    }
  }
  @media (--phone) {
    .plain {
      grid-template: 'log' minmax(0, 1fr) 'keys' auto 'form' auto / minmax(0, 1fr);
    }
    .keys {
      padding: 4px 0 0 8px;
    }
  }
  .address {
    color: inherit;
    text-align: left;
    text-decoration: underline;
    text-underline-offset: 3px;
    user-select: text;
  }
  form {
    display: flex;
    align-items: center;
    gap: var(--s2);
    grid-area: form;
    padding: 3px 4px 3px 12px;
  }
  .sign {
    color: var(--accent);
  }
  input {
    flex: 1;
    min-width: 0;
    height: 32px;
    padding: 0 6px;
    outline-offset: -2px;
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--raised);
    font: inherit;
    /* Phones zoom in on a focused field with a smaller font. */
    font-size: 16px;
  }
  @media (--above-phone) {
    input {
      font-size: 13px;
    }
  }
  input::placeholder {
    color: transparent;
  }
  /* Below a phone's task, it is as low as possible: the prompt moves into the field, and the keys wait for the focus. */
  :global(.stacked) .plain {
    position: relative;
    grid-template: 'log' auto 'keys' auto 'form' auto / minmax(0, 1fr);
  }
  :global(.stacked) .log {
    height: calc(var(--rows) * 1.385em);
    margin-top: 3px;
    padding-block: 0;
    border: 0;
    font-size: 12px;
  }
  :global(.stacked) form {
    gap: var(--s1);
    padding-right: 34px;
  }
  :global(.stacked) input::placeholder {
    color: var(--quiet);
    font-size: 12px;
  }
  :global(.stacked.page .no-output) .at-prompt :global(:is(.log, .scroll-cue)),
  :global(.stacked) .at-prompt .log > :last-child,
  :global(.stacked .console-pane:not(.typed-in)) .keys > :global(.key) {
    display: none;
  }
  :global(.stacked .no-output) .log {
    --rows: 2;
  }
  :global(.stacked .console-pane:not(.typed-in)) .keys {
    grid-area: log;
    z-index: 1;
    place-self: start end;
    padding: 0;
  }
  /* A running command can be interrupted without the keyboard. */
  :global(.stacked .console-pane) .plain:not(.at-prompt) .keys > :global(.interrupt) {
    display: inline-flex;
  }
</style>
