<script lang="ts">
  /** Says what to try with a starting point's application. */
  import {
    manifestOf,
    type StartingPoint,
    suggestedCommands,
  } from '../../../lib/starting-points.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import Command from '../lesson/actions/Command.svelte';
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';

  let { start, onact }: { start: StartingPoint; onact: (action: Action) => void } = $props();

  const path = $derived(manifestOf(start));
</script>

<p>{messages.current[start].suggestion}</p>
{#each suggestedCommands[start] as command (command)}
  <Command {command} look="ready" {onact} />
{/each}
<Button variant="underlined" onclick={() => onact({ id: 'try', text: path, editor: { path } })}>
  {messages.current.openManifest(path)}
</Button>
