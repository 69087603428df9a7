<script lang="ts">
  /** A plan as its learner sees it: what is due, the progress, and the file to hand in. */
  import { onMount } from 'svelte';
  import { type CoursePlan, tasksOf } from '../../../worker/for-plans.ts';
  import { navigate } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import { askToConfirm } from '../../ui/ask-to-confirm.ts';
  import Button from '../../ui/Button.svelte';
  import CatalogueIcon from '../catalogue/CatalogueIcon.svelte';
  import Feature from '../catalogue/Feature.svelte';
  import { linkTarget } from '../catalogue/state.svelte.ts';
  import { library } from '../packs/library.svelte.ts';
  import StorageWarning from '../progress/StorageWarning.svelte';
  import { addressOfPlan, followPlan } from './followed-plan.ts';
  import { formatDemand, formatTime, roundPoints } from './format.ts';
  import { messages } from './messages.ts';
  import { openPlanHandIn } from './open-hand-in.ts';
  import { PlanProgress } from './plan-progress.svelte.ts';
  import { planHistory } from './plan-history.ts';
  import PlanChanges from './PlanChanges.svelte';
  import PlanWeeks from './PlanWeeks.svelte';
  import { factsOf } from './task-facts.ts';

  /** A teacher's preview can only be read, and stores nothing. */
  let { plan, isPreview = false }: { plan: CoursePlan; isPreview?: boolean } = $props();

  /** The weeks below mark every overdue task. */
  const maxListedOverdue = 4;

  let main: HTMLElement;
  const progress = new PlanProgress(() => plan);
  const words = $derived(messages.current);
  const { next, overdue } = $derived(progress.schedule);
  const required = $derived(tasksOf(plan).filter(({ points }) => points > 0));
  const done = $derived(required.filter((task) => progress.stateOf(task) === 'done'));
  const maxPoints = $derived(required.reduce((sum, { points }) => sum + points, 0));
  const pack = $derived(library.packOfPlan(plan.id));
  const others = $derived(library.plans.filter(({ id }) => id !== plan.id));
  const unsent = $derived(progress.unsent.length);
  const handInNote = $derived.by(() => {
    const last = planHistory.lastHandInOf(plan.id);
    if (last === undefined) return unsent > 0 ? words.neverHandedIn : words.oneFile;
    return words.lastHandIn(formatTime(last.at), unsent);
  });

  onMount(() => {
    if (isPreview) return;
    followPlan(plan.id);
    main.focus({ preventScroll: true });
  });

  async function remove(): Promise<void> {
    const key = pack?.key;
    if (key === undefined || !(await askToConfirm(words.remove, words.removeAbout))) return;
    followPlan(others.at(-1)?.id);
    navigate('#lessons');
    await library.remove(key);
  }
</script>

<main tabindex="-1" aria-labelledby="plan-title" bind:this={main}>
  <div class="hero">
    <div class="columns top">
      <div>
        <h1 id="plan-title" lang={plan.language}>{plan.title}</h1>
        {#if progress.work && required.length > 0}
          <p class="number">
            {words.tasksDone(done.length, required.length)} ·
            {words.pointsOf(roundPoints(progress.pointsOf(required)), maxPoints)}
          </p>
        {/if}
      </div>
      <div class="hand-in">
        <Button
          variant={unsent > 0 ? 'strong' : 'outlined'}
          size="medium"
          icon="download"
          disabled={isPreview}
          aria-describedby="hand-in-note"
          onclick={() => openPlanHandIn(plan)}
        >
          {words.handIn}
        </Button>
        <p id="hand-in-note">{progress.work ? handInNote : ''}</p>
      </div>
    </div>
  </div>
  <div class="columns body">
    {#if !isPreview}<PlanChanges {plan} onread={() => main.focus({ preventScroll: true })} />{/if}
    {#if progress.work === undefined}<p role="status">{words.loading}</p>
    {:else}
      {#if next}
        {@const { title, about, minutes, href } = factsOf(next.task)}
        <Feature
          subject={{ title, about }}
          label={words.next}
          note={[next.week.title, formatDemand(next, progress.today), words.minutes(minutes)]
            .filter((part) => part)
            .join(' · ')}
        >
          {#snippet children(titleId)}
            {#if can.navigate && href !== undefined}
              <Button
                variant="strong"
                size="big"
                {href}
                target={linkTarget()}
                aria-describedby={titleId}
              >
                {progress.stateOf(next.task) === 'new' ? words.start : words.resume}
                <CatalogueIcon name="arrow" />
              </Button>
            {/if}
          {/snippet}
        </Feature>
      {:else if done.length > 0}<p class="finished">{words.allDone}</p>{/if}
      {#if !can.navigate}<p>{words.useMenu}</p>{/if}
      {#if overdue.length > 0}
        <section class="overdue" aria-label={words.overdue}>
          <b>{words.overdueCount(overdue.length)}</b>
          {#each overdue.slice(0, maxListedOverdue) as { task } (task.id)}
            {@const { title, href } = factsOf(task)}
            {#if can.navigate}<a {href} target={linkTarget()}>{title}</a>
            {:else}<span>{title}</span>{/if}
          {/each}
          {#if overdue.length > maxListedOverdue}
            <span>{words.more(overdue.length - maxListedOverdue)}</span>
          {/if}
        </section>
      {/if}
      {#if plan.about}<p class="about" lang={plan.language}>{plan.about}</p>{/if}
      <PlanWeeks {plan} {progress} />
      <div class="end">
        <p>{words.estimate} {words.revision(plan.revision)}</p>
        {#if can.keepResults}<StorageWarning hasButton />{/if}
        {#if can.navigate && others.length > 0}
          <p>
            {words.otherPlans}
            {#each others as { id, title } (id)}<a href={addressOfPlan(id)}>{title}</a>{/each}
          </p>
        {/if}
        <!-- A published plan would return with the next visit. -->
        {#if can.navigate && !isPreview && pack?.file === undefined}
          <Button variant="outlined" onclick={() => void remove()}>{words.remove}</Button>
        {/if}
      </div>
    {/if}
  </div>
</main>

<style>
  .columns {
    max-width: 920px;
  }
  .hero {
    padding-block: 16px;
  }
  .top {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 8px 24px;
  }
  h1 {
    font-size: 26px;
    overflow-wrap: anywhere;
  }
  .hand-in {
    display: grid;
    justify-items: end;
    max-width: 340px;
    font-size: var(--type);
    text-align: right;
  }
  .body {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 16px;
    padding-block: 16px 64px;
    overflow-wrap: anywhere;
  }
  .finished {
    color: var(--ready);
    font-weight: 600;
  }
  .overdue {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 16px;
    padding: 10px 20px;
    border: 1px solid color-mix(in srgb, var(--failed) 60%, var(--hairline));
    border-radius: 16px;
    font-size: 14px;
    line-height: 24px;
  }
  .overdue b {
    color: var(--failed);
  }
  a {
    color: var(--accent);
    text-underline-offset: 3px;
  }
  .about {
    white-space: pre-line;
  }
  .end {
    display: grid;
    justify-items: start;
    gap: 8px;
    color: var(--quiet);
    font-size: 14px;
  }
  .end a {
    margin-right: 12px;
  }
  @media (--phone) {
    .top {
      grid-template-columns: minmax(0, 1fr);
    }
    h1 {
      font-size: 21px;
    }
    .hand-in {
      grid-template-columns: auto minmax(0, 1fr);
      place-items: center start;
      gap: 12px;
      max-width: none;
      text-align: left;
    }
  }
</style>
