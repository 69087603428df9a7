<script lang="ts">
  /** The step's goals, which are ticked off as the cluster changes. */
  import type { GoalView, StepWords } from '../../../worker/protocol.ts';
  import { world } from '../../state/world.svelte.ts';
  import Goal from './Goal.svelte';
  import { lesson } from './lesson.svelte.ts';
  import { messages } from './messages.ts';

  let { words }: { words: Pick<StepWords, 'goals' | 'fails'> } = $props();

  /** Whether the learner has acted in this step. Before that, unmet goals need no explanation. */
  const hasActed = $derived.by(() => {
    void world.version;
    const from = lesson.begunAt;
    const isAction = (kind: string): boolean => kind === 'input' || kind === 'fault';
    return world.model.ticks.some(
      ({ at, kind }) => at >= from && at <= world.now && isAction(kind),
    );
  });

  /** The first two unmet goals are explained. Wrong answers and failed goals always are. */
  const next = $derived(lesson.goals.filter(({ why }) => why && why.is !== 'waiting').slice(0, 2));
  const isExplained = (goal: GoalView): boolean =>
    next.includes(goal) || goal.why?.is === 'wrong' || goal.brokenAt !== undefined;
</script>

<h3>
  {messages.current.goals}
  {#if lesson.goals.length > 1}
    <span class="number" aria-hidden="true">
      {lesson.goals.filter(({ isMet }) => isMet).length}/{lesson.goals.length}
    </span>
  {/if}
</h3>
<ul class="goals" aria-live="polite" aria-relevant="text additions">
  {#each lesson.goals as goal (goal.id)}<Goal
      {goal}
      {words}
      isExplained={hasActed && isExplained(goal)}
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
