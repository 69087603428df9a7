<script lang="ts">
  /**
   * Lists the clicked commands that wait for the prompt, with the reason and a button to fix it.
   */
  import { messages } from './messages.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { shell } from './console.svelte.ts';
  import type { ConsoleTerminal } from './terminal.svelte.ts';
  import { clearPromptBlocker, promptBlocker } from './prompt-blocker.ts';

  let { terminal }: { terminal: ConsoleTerminal } = $props();

  let outputCount = $state(0);
  $effect(() => world.onAnyTerminal(() => queueMicrotask(() => (outputCount += 1))));

  const why = $derived((void outputCount, promptBlocker(terminal.feed)));
  const [reason, remedy] = $derived(
    {
      editor: [messages.current.waitsForEditor],
      paused: [messages.current.waitsForClock, i18n.current.play],
      shell: [messages.current.waitsForExit, messages.current.typeExit],
      unfinished: [messages.current.waitsForQuote, 'Ctrl+C'],
      running: [messages.current.waitsForCommand, 'Ctrl+C'],
    }[why],
  );
  const other = $derived((void outputCount, shell.spare));

  function runIn(target: ConsoleTerminal): void {
    shell.select(target);
    terminal.moveWaitingTo(target);
  }
</script>

<div class="queue" role="status">
  <div>
    <p><b>{messages.current.waitingCommands(terminal.waiting.length)}</b> {reason}</p>
    <ol>
      {#each terminal.waiting.slice(0, 3) as job (job)}<li><code>{job.command}</code></li>{/each}
    </ol>
  </div>
  {#if other && why !== 'paused'}
    <Button variant="outlined" onclick={() => runIn(other)}>
      {other.isOpen ? messages.current.runIn(other.number) : messages.current.runInNew}
    </Button>
  {/if}
  {#if remedy}<Button variant="outlined" onclick={() => void clearPromptBlocker(terminal.feed)}>
      {remedy}
    </Button>{/if}
  <Button onclick={() => terminal.cancelWaiting()}>{i18n.current.cancel}</Button>
</div>

<style>
  .queue {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: start;
    gap: 4px;
    padding: 6px 8px 6px 11px;
    border-left: 3px solid var(--warning);
    background: color-mix(in srgb, var(--warning) 10%, var(--paper));
  }
  .queue > div {
    flex: 1 1 20em;
    min-width: 0;
  }
  p,
  ol {
    margin: 0;
    padding: 0;
  }
  b {
    font-weight: 620;
  }
  li {
    color: var(--quiet);
    list-style: none;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
