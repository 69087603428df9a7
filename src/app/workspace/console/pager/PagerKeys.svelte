<script lang="ts">
  /** The pager's main keys as buttons, at the end of its status line. */
  import type { TerminalPosition } from '../scrollback.ts';
  import type { ConsoleTerminal } from '../terminal.svelte.ts';
  import { messages } from './messages.ts';

  let { terminal, position }: { terminal: ConsoleTerminal; position: TerminalPosition } = $props();

  const { top, height } = $derived(position.free);
  const words = $derived(messages.current);
  const keys = $derived([
    { key: ' ', text: words.next, isOptional: false },
    { key: 'b', text: words.previous, isOptional: false },
    { key: '/', text: words.search, isOptional: true },
    { key: 'h', text: words.helpTitle, isOptional: true },
  ]);

  function press(key: string): void {
    terminal.focus();
    terminal.handleInput(key);
  }

  function quit(): void {
    terminal.focus();
    terminal.view?.paging?.quit();
  }
</script>

<div class="pager-keys" style:top="{top}px" style:height="{height}px">
  {#each keys as { key, text, isOptional } (key)}
    <button type="button" class:optional={isOptional} aria-label={text} onclick={() => press(key)}>
      <kbd>{key.trim() || words.space}</kbd><span class="optional">{text}</span>
    </button>
  {/each}
  <button type="button" class="quit" aria-label={words.quit} onclick={quit}>
    <kbd>q</kbd>{words.quit}
  </button>
</div>

<style>
  .pager-keys {
    position: absolute;
    inset-inline: 0 16px;
    z-index: 12;
    display: flex;
    justify-content: flex-end;
    gap: 4px;
    container-type: inline-size;
    pointer-events: none;
  }
  button {
    display: flex;
    align-items: center;
    gap: 0.45em;
    padding: 0 0.65em;
    border: 1px solid var(--rim);
    border-radius: 1.2em;
    background: var(--raised);
    color: var(--ink);
    font: 0.93em / 1 var(--sans);
    white-space: nowrap;
    pointer-events: auto;
  }
  .quit,
  button:hover {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
  }
  kbd {
    font: inherit;
    font-weight: 700;
  }
  @container (max-width: 46em) {
    .optional {
      display: none;
    }
  }
</style>
