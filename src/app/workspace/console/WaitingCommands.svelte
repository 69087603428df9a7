<script lang="ts">
  /**
   * Lists the clicked commands that wait for the prompt, with the reason and a button to fix it.
   */
  import { messages } from '../../learning/lesson/messages.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { shell } from './console.svelte.ts';
  import { clearPromptBlocker, promptBlocker } from './prompt-blocker.ts';

  let outputCount = $state(0);
  $effect(() => world.onTerminal(() => queueMicrotask(() => (outputCount += 1))));

  const why = $derived((void outputCount, promptBlocker()));
  const [reason, remedy] = $derived(
    {
      editor: [messages.current.waitsForEditor],
      paused: [messages.current.waitsForClock, i18n.current.play],
      shell: [messages.current.waitsForExit, messages.current.typeExit],
      unfinished: [messages.current.waitsForQuote, 'Ctrl+C'],
      running: [messages.current.waitsForCommand, 'Ctrl+C'],
    }[why],
  );
</script>

<div class="queue" role="status">
  <div>
    <p><b>{messages.current.waitingCommands(shell.waiting.length)}</b> {reason}</p>
    <ol>
      {#each shell.waiting.slice(0, 3) as job (job)}<li><code>{job.command}</code></li>{/each}
    </ol>
  </div>
  {#if remedy}<button class="button way" onclick={() => void clearPromptBlocker()}>
      {remedy}
    </button>{/if}
  <button class="button" onclick={() => shell.cancelWaiting()}>{i18n.current.cancel}</button>
</div>

<style>
  .queue {
    display: flex;
    flex: none;
    align-items: start;
    gap: 4px;
    padding: 6px 8px 6px 11px;
    border-left: 3px solid var(--warning);
    background: color-mix(in srgb, var(--warning) 10%, var(--paper));
  }
  .queue > div {
    flex: 1;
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
  .way {
    border: 1px solid var(--rim);
    color: var(--ink);
  }
</style>
