<script lang="ts">
  /** The button at the end of a plan's task, which leads to the next one. */
  import { type CoursePlan, isWorkOfTask } from '../../../worker/for-plans.ts';
  import { can } from '../../route/capabilities.ts';
  import Button from '../../ui/Button.svelte';
  import { addressOfPlan } from './followed-plan.ts';
  import { messages } from './messages.ts';
  import { PlanProgress } from './plan-progress.svelte.ts';
  import { taskAfter } from './schedule.ts';
  import { factsOf } from './task-facts.ts';

  let { plan, lesson }: { plan: CoursePlan; lesson: string } = $props();

  const progress = new PlanProgress(() => plan);
  const words = $derived(messages.current);
  const next = $derived(
    taskAfter(plan, (task) => isWorkOfTask(task, { lesson }), progress.stateOf),
  );
  const facts = $derived(next && factsOf(next.task));
</script>

<div class="next-task">
  {#if !can.navigate}<p>{words.useMenu}</p>
  {:else if progress.work && facts?.href !== undefined}
    <Button variant="strong" size="big" href={facts.href}>
      <small>
        {words.nextInPlan} · {words.minutes(
          facts.minutes,
        )}{#if next?.task.points === 0}{' · '}{words.optional}{/if}
      </small>
      <b>{facts.title}</b>
    </Button>
  {:else if progress.work}
    <Button variant="strong" size="big" href={addressOfPlan(plan.id)}>
      <b>{words.backToPlan}</b>
    </Button>
  {/if}
</div>

<style>
  .next-task {
    display: grid;
    width: 100%;
    min-width: 0;
  }
  .next-task > :global(.button) {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 10px;
    padding: 8px 16px 10px;
    line-height: 1.35;
    text-align: left;
  }
  .next-task > :global(.button::after) {
    content: '→' / '';
    grid-area: 1 / 2 / 3;
    font-size: 20px;
  }
  p {
    margin: 0;
  }
  small {
    font-size: var(--type-small);
    font-weight: 500;
  }
  b {
    font-weight: 640;
  }
</style>
