<script lang="ts">
  /** Says what the teacher has changed since the revision that the learner last saw. */
  import type { CoursePlan } from '../../../worker/for-plans.ts';
  import Button from '../../ui/Button.svelte';
  import { localDay } from '../daily/days.ts';
  import { rewordingBetween } from '../packs/assignment-versions.ts';
  import { formatDay } from './format.ts';
  import { messages } from './messages.ts';
  import { changesBetween, type PlanChange } from './plan-changes.ts';
  import { planHistory } from './plan-history.ts';
  import { factsOf } from './task-facts.ts';

  let { plan, onread }: { plan: CoursePlan; onread: () => void } = $props();

  const words = $derived(messages.current);
  const seen = $derived(planHistory.seenRevisionOf(plan.id));

  $effect(() => {
    if (seen === undefined) planHistory.markSeen(plan);
  });

  const isReworded = (from: string, to: string): boolean =>
    rewordingBetween(from, to) !== undefined;

  function describe(change: PlanChange): string {
    const { changes } = words;
    if (change.is === 'due') {
      const { title, due } = change.week;
      return changes.due(title, due && formatDay(due, localDay()));
    }
    const { title } = factsOf(change.task);
    if (change.is === 'points') return changes.points(title, change.before, change.task.points);
    return 'week' in change
      ? changes[change.is](title, change.week.title)
      : changes[change.is](title);
  }

  function dismiss(): void {
    planHistory.markSeen(plan);
    onread();
  }
</script>

{#if seen !== undefined && seen.revision < plan.revision}
  <section aria-label={words.changed}>
    <div>
      <p><b>{words.changed}</b> {words.workIsKept}</p>
      <ul>
        {#each changesBetween(seen, plan, isReworded) as change, index (index)}<li>
            {describe(change)}
          </li>
        {:else}<li>{words.changes.texts}</li>{/each}
      </ul>
    </div>
    <Button variant="outlined" onclick={dismiss}>{words.dismiss}</Button>
  </section>
{/if}

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: 12px;
    padding: 12px 20px;
    border: 1px solid var(--warning);
    border-radius: 16px;
    font-size: 14px;
    overflow-wrap: anywhere;
  }
  ul {
    margin: 4px 0 0;
    padding-left: 20px;
  }
</style>
