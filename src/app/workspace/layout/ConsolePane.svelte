<script lang="ts">
  /** The console, as a terminal or as plain text. Its buttons are beside it, so they cost no row. */
  import { onMount, type Snippet, tick, untrack } from 'svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { heldInputs } from '../../state/sessions/held-inputs.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import TerminalPane from '../console/TerminalPane.svelte';
  import { shell } from '../console/console.svelte.ts';
  import TerminalGrid from '../console/TerminalGrid.svelte';
  import { isNarrow } from '../../ui/breakpoints.ts';
  import { takesText } from './shortcuts.ts';
  import { consoleRowsFor, wrappedRowsFor } from '../console/console-rows.ts';
  import { FEW_ROWS } from './pane-sizes.ts';
  import { panes } from './panes.svelte.ts';
  import { shows } from './controls.ts';
  import { keyboard } from './keyboard.svelte.ts';

  let {
    onopen,
    ontype,
    children,
  }: {
    onopen: (address: string) => void;
    /** Called when the input field gets the focus. */
    ontype?: () => void;
    /** Further buttons. */
    children?: Snippet;
  } = $props();

  /** The width in pixels from which two terminals fit side by side. */
  const SPLIT_WIDTH = 800;
  /** The width in pixels of a character below a phone's task, with its share of the padding. */
  const SMALL_CELL = 8;

  let plainButton = $state<HTMLElement>();
  let width = $state(0);
  $effect(() => {
    if (width > 0) shell.hasRoom = width >= SPLIT_WIDTH && !isNarrow();
  });
  // The focus of a terminal that closes or is hidden goes to the active one.
  $effect.pre(() => {
    void [shell.active, shell.terminals];
    const here = document.activeElement;
    if (!here?.closest('#pane-console') || (isNarrow() && !takesText(here))) return;
    void tick().then(() => here.closest('#pane-console .active') ?? shell.active.focus());
  });

  // Typing, scrolling and long output take the console's room back from the chart.
  const claim = (): void => panes.claimConsole();
  onMount(() => {
    const { feed } = shell.terminal(1);
    return feed.subscribe(({ text }, isWhole) => {
      if (!isWhole && text.includes('\n') && consoleRowsFor(feed.transcript) > FEW_ROWS) claim();
    });
  });

  // Below a phone's task, the console shows only the last output of this step.
  let output = $state.raw<{ readonly step: string; readonly rows: number }>();
  $effect(() => {
    if (!isNarrow()) return undefined;
    const { feed } = shell.active;
    return untrack(() =>
      feed.subscribe(({ text }, isWhole) => {
        if (isWhole || !text.includes('\n') || !lifecycle.hasStarted) return;
        output = { step: panes.step, rows: wrappedRowsFor(feed.transcript, width / SMALL_CELL) };
      }),
    );
  });
  const rows = $derived(
    output?.step === panes.step ? Math.min(output.rows, panes.layout.stack?.rows ?? 0) : 0,
  );
</script>

<section
  class="console-pane"
  class:no-output={rows === 0}
  class:typed-in={keyboard.typingIn === 'console'}
  style:--rows={rows}
  aria-label={i18n.current.console}
  bind:clientWidth={width}
>
  <div class="tools">
    {@render children?.()}
    {#if shows('terminals') || shell.terminals.length > 1}
      <Button
        icon="terminal"
        aria-label={i18n.current.newTerminal}
        aria-keyshortcuts="Alt+Shift+Enter"
        title="{i18n.current.newTerminal} (Alt+Shift+Enter)"
        onclick={() => shell.openNew()}
      />
    {/if}
    <Button
      icon="text"
      bind:element={plainButton}
      aria-pressed={settings.isPlainConsole}
      aria-label={i18n.current.plainText}
      title={i18n.current.plainTextHint}
      onclick={() => (settings.isPlainConsole = !settings.isPlainConsole)}
    />
  </div>
  <div
    id="pane-console"
    oninputcapture={claim}
    onpastecapture={claim}
    onwheelcapture={claim}
    onkeyupcapture={({ key }) => key.length === 1 && claim()}
    onfocusin={({ target }) => takesText(target as Element) && ontype?.()}
  >
    {#if !settings.isPlainConsole}<p class="unseen" id="console-keys">
        {i18n.current.consoleKeys}
      </p>{/if}
    <TerminalGrid>
      {#snippet children(terminal)}
        <TerminalPane {terminal} {onopen} onleave={() => plainButton?.focus()} />
      {/snippet}
    </TerminalGrid>
    <div aria-live="polite">
      {#if ((lifecycle.isResuming || lifecycle.isSettingUp) && heldInputs.inputs.length > 0) || heldInputs.dropped.length > 0}
        <Lazy load={() => import('../console/HeldCommands.svelte')} />
      {/if}
    </div>
  </div>
</section>

<style>
  .console-pane {
    display: grid;
    grid-template: 'text tools' minmax(0, 1fr) / minmax(0, 1fr) 34px;
    height: 100%;
    background: var(--screen);
  }
  #pane-console {
    grid-area: text;
    position: relative;
  }
  .tools {
    grid-area: tools;
    display: flex;
    flex-direction: column;
    align-items: center;
    padding-top: 6px;
  }
  /* The chart moves the console's upper edge, so the buttons keep to the lower one. */
  :global(.tall.charted [data-area='console']) .tools {
    justify-content: end;
    padding-block: 0 6px;
  }
  .tools > :global(.button) {
    padding: 0;
  }
  :global(.stacked) .console-pane {
    grid-template: 'text' auto / minmax(0, 1fr);
    border-top: 1px solid var(--rim);
  }
  :global(.stacked) .tools {
    grid-area: text;
    z-index: 2;
    place-self: end;
    padding: 5px 4px;
  }
  /* The maximised console has the other buttons. */
  :global(.stacked) .tools > :global(:not(.maximise)) {
    display: none;
  }
</style>
