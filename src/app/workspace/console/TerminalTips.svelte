<script lang="ts">
  /** The scroll cue and the keyboard's tip, in the empty end of the terminal's last row. */
  import { shell } from './console.svelte.ts';
  import { messages } from './messages.ts';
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

  function noteKey({ key }: KeyboardEvent): void {
    if (key === 'F6' || (key === 'Tab' && shell.editor.line.text === '')) usesKeyboard = true;
  }
</script>

<svelte:window onkeydowncapture={noteKey} onpointerupcapture={() => (usesKeyboard = false)} />

<div class="tips" class:tight={!hasText} style:top="{top}px" style:height="{height}px">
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
  p {
    display: none;
    align-items: center;
    gap: 0.4em;
    margin: 0;
    color: var(--quiet);
    font-size: 0.93em;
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
