<script lang="ts">
  /** The missed goal for which the cluster was rewound. */
  import type { GoalScore, Task, TaskScore } from '../../../worker/for-lessons.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import GoalList from '../../learning/practice/GoalList.svelte';
  import { reviewMessages } from './messages.ts';
  import MomentText from './MomentText.svelte';

  let { task, score, goal }: { task: Task; score: TaskScore; goal: GoalScore } = $props();

  const words = $derived(reviewMessages.current);
  const { moment } = $derived(goal);
</script>

<div class="moment">
  <GoalList {task} {score} only={goal.id} />
  {#if moment}<MomentText {moment} />{/if}
  {#if moment?.line}
    {@const { at } = moment.line}
    <Button variant="outlined" onclick={() => world.seek(at - 1)}>{words.beforeLine}</Button>
  {/if}
  <p class="quiet">{moment?.is === 'end' ? words.atEnd : ''} {words.tryFromHere}</p>
</div>

<style>
  .moment {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding: 10px 12px;
    border: 1px dashed var(--rim);
    border-radius: 10px;
    font-size: 14px;
  }
  .moment > :global(.button) {
    justify-self: start;
  }
  .quiet {
    color: var(--quiet);
    font-size: var(--type);
  }
</style>
