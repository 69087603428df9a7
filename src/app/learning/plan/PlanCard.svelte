<script lang="ts">
  /** The catalogue's card of a plan, with what is due next. */
  import type { CoursePlan } from '../../../worker/for-plans.ts';
  import Button from '../../ui/Button.svelte';
  import CatalogueIcon from '../catalogue/CatalogueIcon.svelte';
  import Feature from '../catalogue/Feature.svelte';
  import { addressOfPlan } from './followed-plan.ts';
  import { formatDemand } from './format.ts';
  import { messages } from './messages.ts';
  import { PlanProgress } from './plan-progress.svelte.ts';
  import { factsOf } from './task-facts.ts';

  let { plan }: { plan: CoursePlan } = $props();

  const progress = new PlanProgress(() => plan);
  const words = $derived(messages.current);
  const { next, overdue } = $derived(progress.schedule);
  const about = $derived.by(() => {
    if (progress.work === undefined) return words.loading;
    if (next === undefined) return words.allDone;
    const due = formatDemand(next, progress.today);
    return [words.nextIs(factsOf(next.task).title), due].filter((part) => part).join(' · ');
  });
</script>

<div>
  <Feature
    subject={{ title: plan.title, about }}
    label={words.yourPlan}
    note={progress.work && overdue.length > 0 ? words.overdueCount(overdue.length) : undefined}
  >
    {#snippet children(titleId)}
      <Button variant="strong" size="big" href={addressOfPlan(plan.id)} aria-describedby={titleId}>
        {words.openPlan}<CatalogueIcon name="arrow" />
      </Button>
    {/snippet}
  </Feature>
</div>

<style>
  div {
    margin-bottom: 12px;
    overflow-wrap: anywhere;
  }
</style>
