<script lang="ts">
  /** Says what to try with a starting point's application. */
  import {
    manifestOf,
    type StartingPoint,
    suggestedCommands,
  } from '../../../lib/starting-points.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import Command from '../lesson/Command.svelte';
  import { messages } from './messages.ts';

  let { start, onact }: { start: StartingPoint; onact: (action: Action) => void } = $props();

  const path = $derived(manifestOf(start));
</script>

<p>{messages.current[start].suggestion}</p>
{#each suggestedCommands[start] as command (command)}
  <Command {command} look="ready" {onact} />
{/each}
<button onclick={() => onact({ id: 'try', text: path, editor: { path } })}>
  {messages.current.openManifest(path)}
</button>

<style>
  button {
    min-height: 24px;
    color: var(--accent);
    font-size: var(--type);
    text-align: left;
    text-decoration: underline;
  }
</style>
