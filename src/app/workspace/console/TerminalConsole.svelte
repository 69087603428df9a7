<script lang="ts">
  /** The console as a terminal. It is loaded right after the first render. */
  import { onMount, untrack } from 'svelte';
  import { afterFirstDownload } from '../../ui/download-order.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { can } from '../../route/capabilities.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { isSelecting } from '../../ui/focus.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { shell } from './console.svelte.ts';
  import type { ConsoleTerminal } from './terminal.svelte.ts';
  import type { Screen } from './screen.ts';
  import type { TerminalPosition } from './scrollback.ts';

  let {
    terminal,
    onleave,
    onopen,
  }: { terminal: ConsoleTerminal; onleave: () => void; onopen: (address: string) => void } =
    $props();

  let host: HTMLElement;
  let screen: Screen | undefined;
  let position = $state.raw<TerminalPosition>();
  let isReady = $state(false);

  onMount(() => {
    let stop = (): void => undefined;
    let isGone = false;
    const load = () =>
      Promise.all([import('./screen.ts'), import('./pager/connect.ts'), import('./speech.ts')]);
    void afterFirstDownload(load).then(([{ createScreen }, { connectPaging }, speech]) => {
      if (!isGone) stop = open(createScreen, connectPaging, speech);
    });
    return () => {
      isGone = true;
      stop();
    };
  });

  function open(
    createScreen: typeof import('./screen.ts').createScreen,
    connectPaging: typeof import('./pager/connect.ts').connectPaging,
    speech: typeof import('./speech.ts'),
  ): () => void {
    const made = createScreen(host, {
      // Keys that follow a switch at once arrive here before the focus has moved.
      data: speech.handleInputAloud,
      isPageKey: (event) => terminal.isPageKey(event),
      leave: onleave,
      resized: () => terminal.view?.paging?.update(),
      open: onopen,
      currentPrompt: () => terminal.prompt,
      scrolled: (now) => (position = now),
    });
    screen = made;
    made.fit();
    const paging = connectPaging(terminal, made);
    terminal.view = {
      paging,
      redraw: () => {
        const { editor, sent } = terminal;
        const before = sent.map((line) => `${line}\n`).join('');
        made.showLine(editor.line, before + (editor.searchPrompt ?? ''));
      },
      clear: () => made.clear(),
      note: (text) => {
        const { line } = terminal.editor;
        const prompt = terminal.feed.transcript.slice(
          terminal.feed.transcript.lastIndexOf('\n') + 1,
        );
        made.showLine({ text: '', cursor: 0 }, '');
        made.write(`${line.text}\n${text}\n${prompt}`, false);
      },
      focus: () => made.focus(),
      get columns() {
        return made.columns;
      },
    };
    const unsubscribe = terminal.feed.subscribe((text, isWhole) =>
      paging.takeOutput(text, isWhole),
    );
    const stopAnnouncing = speech.announceOutput(terminal);
    const observer = new ResizeObserver(() => made.fit());
    observer.observe(host);
    isReady = true;
    const isFocusFree = document.activeElement === document.body && !isSelecting();
    // When embedded, focusing would scroll the surrounding page.
    if (isFocusFree && terminal === shell.active && can.takeFocus) made.focus();
    return () => {
      paging.quit();
      unsubscribe();
      stopAnnouncing();
      observer.disconnect();
      made.dispose();
      terminal.view = undefined;
    };
  }

  $effect(() => {
    void settings.theme;
    screen?.restyle();
  });
  // Kubarium's notes are translated as they are written.
  $effect(() => {
    void i18n.language;
    untrack(() => terminal.view?.paging?.rewrite(terminal.feed.transcript));
  });
  $effect(() => {
    if (isReady) screen?.setScrubbing(lifecycle.isScrubbing);
  });
  // An audience window gets the rows from the presenter.
  $effect(() => {
    if (isReady && !can.interact) screen?.showPage(terminal.pagerRows);
  });
</script>

<div class="screen" data-ready={isReady}>
  <div class="host" bind:this={host}></div>
  {#if position && terminal.pagerRows && can.interact}
    <Lazy load={() => import('./pager/PagerKeys.svelte')} {terminal} {position} />
  {:else if position && can.interact}
    <Lazy
      load={() => import('./TerminalTips.svelte')}
      {position}
      onjump={(target) => screen?.scrollTo(target)}
    />
  {/if}
</div>

<style>
  .screen {
    position: absolute;
    inset: 4px 2px 0 12px;
    overflow: hidden;
    font-variant-ligatures: none;
    /* xterm measures a run of each character, in which the browser would narrow Chinese punctuation. */
    text-spacing-trim: space-all;
    /* For screen readers xterm measures each line that it writes. This limits the layout work. */
    contain: strict;
  }
  .host,
  .screen :global(.xterm) {
    height: 100%;
  }
  /* The hidden field's own caret would cost two frames a second. */
  .screen :global(textarea) {
    caret-animation: manual;
  }
  /* Text that an input method is composing. */
  .screen :global(.composition-view) {
    padding-bottom: 1px;
    border-bottom: 1px solid var(--accent);
    background: var(--screen);
    color: var(--ink);
  }
  .host:global([data-unseen-cursor] .xterm-cursor) {
    box-shadow: none !important;
  }
  .screen :global(.xterm-viewport) {
    background: transparent !important;
  }
</style>
