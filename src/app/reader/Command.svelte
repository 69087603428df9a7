<script lang="ts">
  /** A command that types itself into the console, to be seen; by hand it counts as well. */
  import type { Action } from '../actions.ts';
  import './action.css';
  import type { Look } from './Blocks.svelte';
  import CommandText from './CommandText.svelte';
  import { lesson } from './lesson.svelte.ts';
  import { said } from './words/index.ts';

  let { command, look, onact }: { command: string; look: Look; onact: (action: Action) => void } =
    $props();

  const ONLY_LOOKS = /^kubectl (get|describe|logs|top)\b/;

  const filled = $derived(lesson.filled(command));
  /** What only looks can be run again when the step is solved: the cluster may have been faster. */
  const isOver = $derived(look === 'over' && !ONLY_LOOKS.test(command));
  const isOff = $derived(
    look === 'waiting' || isOver || lesson.isInPast || lesson.isMissing(command),
  );
  let isTyped = $state(false);

  function type(): void {
    isTyped = true;
    onact({ id: 'lesson', text: filled, command: filled });
  }
</script>

<button class="command action" class:typed={isTyped} disabled={isOff} onclick={type}>
  <CommandText {command} />
  {#if !isOver}
    <span class="do">{isTyped ? said.now.typeAgain : said.now.typeIt}</span>
  {/if}
</button>
