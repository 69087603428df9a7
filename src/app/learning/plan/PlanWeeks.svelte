<script lang="ts">
  /** A plan's weeks with their outcomes and tasks. Without `progress`, it is the teacher's preview. */
  import type { CoursePlan, PlanWeek } from '../../../worker/for-plans.ts';
  import { can } from '../../route/capabilities.ts';
  import { localDay } from '../daily/days.ts';
  import { formatDue, roundPoints } from './format.ts';
  import { messages } from './messages.ts';
  import type { PlanProgress } from './plan-progress.svelte.ts';
  import { factsOf } from './task-facts.ts';
  import TaskRow from './TaskRow.svelte';

  let { plan, progress }: { plan: CoursePlan; progress?: PlanProgress } = $props();

  const id = $props.id();
  const words = $derived(messages.current);
  const today = $derived(progress?.today ?? localDay());
  const schedule = $derived(progress?.schedule);
  const retired = $derived(plan.retired.filter((task) => progress?.work?.has(task.id)));
  // A learning platform history a task only if its own menu has opened it.
  const isLink = $derived(progress !== undefined && can.navigate);

  /** Numbers a week, unless the teacher has done so. */
  const headingOf = ({ title }: PlanWeek, place: number): string =>
    /\d/.test(title) ? title : `${place + 1}. ${title}`;

  function summaryOf({ tasks, due }: PlanWeek): string {
    const minutes = tasks.reduce((sum, task) => sum + factsOf(task).minutes, 0);
    const points = tasks.reduce((sum, task) => sum + task.points, 0);
    const earned = roundPoints(progress?.pointsOf(tasks) ?? 0);
    return [
      points > 0 && due && formatDue(due, today),
      minutes > 0 && words.minutes(minutes),
      points > 0 && (earned > 0 ? words.pointsOf(earned, points) : words.points(points)),
    ]
      .filter((part) => part)
      .join(' · ');
  }
</script>

<div class="weeks">
  {#each plan.weeks as week, place (week.id)}
    {@const outcomes = week.outcomes.filter((outcome) => outcome.trim() !== '')}
    <section class:current={week === schedule?.next?.week} aria-labelledby="{id}-{week.id}">
      <div class="heading">
        <h2 id="{id}-{week.id}" lang={plan.language}>
          {headingOf(week, place)}
        </h2>
        <p class="number">{summaryOf(week)}</p>
      </div>
      {#if outcomes.length > 0}
        <div class="outcomes">
          <p>{words.outcomes}</p>
          <ul lang={plan.language}>
            {#each outcomes as outcome, index (index)}<li>{outcome}</li>{/each}
          </ul>
        </div>
      {/if}
      <ol>
        {#each week.tasks as task (task.id)}
          <TaskRow
            {task}
            work={progress?.work?.get(task.id)}
            {isLink}
            isOverdue={schedule?.overdue.some((late) => late.task === task) === true}
          />
        {/each}
      </ol>
    </section>
  {:else}<p>{words.noWeeks}</p>{/each}
  {#if retired.length > 0}
    <section aria-labelledby="{id}-retired">
      <div class="heading">
        <h2 id="{id}-retired">{words.retired}</h2>
        <p>{words.retiredAbout}</p>
      </div>
      <ol>
        {#each retired as task (task.id)}
          <TaskRow {task} work={progress?.work?.get(task.id)} {isLink} isRetired />
        {/each}
      </ol>
    </section>
  {/if}
</div>

<style>
  .weeks {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 16px;
    font-size: var(--type-large);
  }
  section {
    padding: 14px 8px 8px;
    border: 1px solid var(--hairline);
    border-radius: 16px;
    background: var(--raised);
    overflow-wrap: anywhere;
  }
  .current {
    border-color: color-mix(in srgb, var(--accent) 55%, var(--hairline));
  }
  .heading,
  .outcomes {
    margin: 0 12px 8px;
  }
  .heading {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 16px;
  }
  h2 {
    margin: 0;
    font-size: 18px;
  }
  p,
  ul {
    margin: 0;
    color: var(--quiet);
    font-size: 14px;
  }
  ul {
    padding-left: 20px;
    color: var(--ink);
  }
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
</style>
