<script lang="ts">
  /** The scroll cue and the tips, in the empty end of the terminal's last row. */
  import { shell } from './console.svelte.ts';
  import { messages } from './messages.ts';
  import NamedLines from './NamedLines.svelte';
  import type { ScrollTarget } from './output.ts';
  import ScrollCue from './ScrollCue.svelte';
  import type { TerminalPosition } from './scrollback.ts';

  let { position, onjump }: { position: TerminalPosition; onjump: (target: ScrollTarget) => void } =
    $props();

  /** The widths that the cue needs alone, and with its shortcut and the tip, in row heights. */
  const CUE_WIDTH = 10;
  const TIPS_WIDTH = 23;

  /** True until a pointer is used, and again after an attempt to move the focus by key. */
  let usesKeyboard = $state(true);
  const { top, width, height } = $derived(position.free);
  const hasText = $derived(width >= CUE_WIDTH * height);
  const hasKey = $derived(usesKeyboard && width >= TIPS_WIDTH * height);

  /** Real ms after which a command that occupies the only terminal brings up the offer of another. */
  const BUSY_MS = 2_500;
  let isBusy = $state(false);
  $effect(() => {
    isBusy = false;
    if (shell.terminals.length > 1 || shell.active.feed.isAtPrompt) return;
    const timer = setTimeout(() => (isBusy = true), BUSY_MS);
    return () => clearTimeout(timer);
  });

  function noteKey({ key }: KeyboardEvent): void {
    if (key === 'F6' || (key === 'Tab' && shell.editor.line.text === '')) usesKeyboard = true;
  }
</script>

<svelte:window onkeydowncapture={noteKey} onpointerupcapture={() => (usesKeyboard = false)} />

<NamedLines {position} {onjump} />
<div class="tips" class:tight={!hasText} style:top="{top}px" style:height="{height}px">
  {#if isBusy && width >= (TIPS_WIDTH + CUE_WIDTH) * height}
    <button tabindex="-1" onclick={() => shell.openNew()}>
      <kbd>Alt+Shift+Enter</kbd>
      {messages.current.opensTerminal}
    </button>
  {/if}
  {#if hasKey}<p class="leave-tip" aria-hidden="true">
      <kbd>F6</kbd>
      {messages.current.leaves}
    </p>{/if}
  <ScrollCue {position} {hasText} {hasKey} {onjump} />
</div>

<style>
  .tips {
    position: absolute;
    right: 16px;
    display: flex;
    gap: var(--s4);
    pointer-events: none;
    z-index: 12;
  }
  /* Beside a full row, only the scrollbar's column is free of text. */
  .tight {
    right: 0;
  }
  p,
  button {
    display: none;
    align-items: center;
    gap: 0.4em;
    margin: 0;
    color: var(--quiet);
    font-size: 0.93em;
  }
  button:hover {
    color: var(--accent);
  }
  :global(.screen:not(.presenting *)) button {
    display: flex;
    pointer-events: auto;
  }
  :global(.screen:focus-within:not(.presenting *)) p {
    display: flex;
  }
  kbd {
    padding: 0 0.35em;
    border: 1px solid var(--rim);
    border-radius: 4px;
    line-height: 1.25;
  }
</style>
