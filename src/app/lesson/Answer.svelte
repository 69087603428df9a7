<script lang="ts">
  /** A goal that asks for something: it is typed here, or clicked on the stage. */
  import { onMount } from 'svelte';
  import type { GoalView } from '../../worker/protocol.ts';
  import { world } from '../state/world.svelte.ts';
  import { lesson } from './lesson.svelte.ts';
  import { reveal } from './reveal.ts';
  import { toldObject } from './told-object.ts';
  import { messages } from './words/index.ts';

  let { goal, labelledby }: { goal: GoalView; labelledby: string } = $props();

  /** Simulated ms: what is asked later than this has waited for something, and would not be noticed. */
  const LATE_MS = 1_000;

  let text = $state('');
  let place = $state<HTMLElement>();
  onMount(() => {
    if (world.now < lesson.begunAt + LATE_MS) return;
    reveal(place);
  });
  const isWaiting = $derived(!lesson.isInPast && world.lesson?.isShown !== true);

  function tell(event: SubmitEvent): void {
    event.preventDefault();
    if (text.trim() !== '') void world.move({ do: 'tell', goal: goal.id, answer: text.trim() });
  }

  /** What is chosen on the stage is the answer: it opens nothing. */
  $effect(() => {
    const { selected } = world;
    if (goal.asks !== 'object' || selected === undefined || !isWaiting) return;
    const answer = toldObject(selected, world.model);
    if (answer === undefined) return;
    world.selected = undefined;
    void world.move({ do: 'tell', goal: goal.id, answer });
  });
</script>

{#if goal.asks === 'object'}
  <span class="pick" bind:this={place}>{messages.current.pick}</span>
{:else}
  <form onsubmit={tell} bind:this={place}>
    <input
      bind:value={text}
      aria-labelledby={labelledby}
      inputmode={goal.asks === 'number' ? 'decimal' : 'text'}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      disabled={!isWaiting}
    />
    <button class="button strong" disabled={!isWaiting}>{messages.current.answer}</button>
  </form>
{/if}

<style>
  form {
    display: flex;
    gap: 6px;
    margin-top: 6px;
  }
  input {
    flex: 1;
    min-width: 0;
    height: 32px;
    padding: 0 10px;
    border: 1px solid var(--rim);
    border-radius: 8px;
    background: var(--screen);
    color: var(--ink);
    font: 14px var(--mono);
  }
  .button {
    height: 32px;
  }
  .pick {
    display: block;
    color: var(--accent);
    font-size: 14px;
  }
</style>
