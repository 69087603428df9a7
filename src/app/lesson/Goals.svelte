<script lang="ts">
  /** What is to come true; ticks come off while the cluster moves. */
  import type { GoalView, StepWords } from '../../worker/protocol.ts';
  import { world } from '../state/world.svelte.ts';
  import Goal from './Goal.svelte';
  import { lesson } from './lesson.svelte.ts';
  import { messages } from './words/index.ts';

  let { words }: { words: Pick<StepWords, 'goals' | 'fails'> } = $props();

  /** What is missing at the beginning is the task: it needs no reason. */
  const hasBegun = $derived.by(() => {
    void world.version;
    const from = lesson.begunAt;
    const isAction = (kind: string): boolean => kind === 'input' || kind === 'fault';
    return world.model.ticks.some(
      ({ at, kind }) => at >= from && at <= world.now && isAction(kind),
    );
  });

  /** Two reasons at a time are enough to act on. A wrong answer and a broken goal always have theirs. */
  const next = $derived(lesson.goals.filter(({ why }) => why && why.is !== 'waiting').slice(0, 2));
  const isExplained = (goal: GoalView): boolean =>
    next.includes(goal) || goal.why?.is === 'wrong' || goal.brokenAt !== undefined;
</script>

<h3>
  {messages.current.goals}
  {#if lesson.goals.length > 1}
    <span class="number" aria-hidden="true"
      >{lesson.goals.filter(({ isMet }) => isMet).length}/{lesson.goals.length}</span
    >
  {/if}
</h3>
<ul class="goals" aria-live="polite" aria-relevant="text additions">
  {#each lesson.goals as goal (goal.id)}<Goal
      {goal}
      {words}
      isExplained={hasBegun && isExplained(goal)}
    />{/each}
</ul>

<style>
  h3 {
    display: flex;
    justify-content: space-between;
  }
  .number {
    font-weight: 400;
  }
  ul {
    display: grid;
    gap: 6px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
</style>
