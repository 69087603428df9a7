<script lang="ts">
  /** The habits in one task, each with the learner's command and its cost. */
  import { habitKinds, type TaskScore } from '../../../worker/for-lessons.ts';
  import { reviewMessages } from './messages.ts';

  let { score }: { score: TaskScore } = $props();

  const words = $derived(reviewMessages.current);
</script>

{#each habitKinds as kind (kind)}
  {@const habit = score.habits?.find(({ is }) => is === kind)}
  {#if habit}
    <div class="habit">
      <b>{words.habits[kind].title}</b>
      <code>{habit.command}</code>
      <p>{words.habits[kind].advice}</p>
      <p class="cost">{words.habits[kind].cost(habit.points)}</p>
    </div>
  {/if}
{/each}

<style>
  .habit {
    display: grid;
    gap: 4px;
    margin-top: 4px;
    padding-left: 12px;
    border-left: 2px solid var(--warning);
  }
  b {
    font-weight: 620;
  }
  p {
    margin: 0;
  }
  .cost {
    color: var(--quiet);
  }
  code {
    padding: 6px 9px;
    border-radius: 6px;
    background: var(--screen);
    font-size: var(--type-small);
    overflow-wrap: anywhere;
  }
</style>
