<script lang="ts">
  /** Covers a terminal that runs an editor, and passes the focus there and back. */
  import { tick } from 'svelte';
  import { on } from 'svelte/events';
  import { typeAheadOf } from '../editor/type-ahead.ts';
  import { shell } from './console.svelte.ts';
  import { messages } from './messages.ts';
  import type { ConsoleTerminal } from './terminal.svelte.ts';

  let { terminal }: { terminal: ConsoleTerminal } = $props();

  function passFocus(cover: HTMLElement): () => void {
    const own = terminal;
    const stop = on(cover.parentElement ?? cover, 'focusin', ({ target }) => {
      if (target !== cover) setTimeout(() => typeAheadOf(own.feed.terminal).editor?.focus());
    });
    return () => {
      stop();
      void tick().then(() => own === shell.active && own.focus());
    };
  }
</script>

<button class="editor-cover" {@attach passFocus} onclick={() => shell.focus(terminal)}>
  {messages.current.editorHasTerminal}
</button>

<style>
  .editor-cover {
    position: absolute;
    inset: 0;
    z-index: 1;
    width: 100%;
    padding: 0 var(--s2);
    outline-offset: -3px;
    background: var(--screen);
    color: var(--quiet);
    text-align: center;
  }
</style>
