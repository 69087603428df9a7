<script lang="ts">
  /** The top of the catalogue: the one next thing to do, the courses, and the paths. */
  import { onMount } from 'svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import { localDay } from '../daily/days.ts';
  import { drillsToDo } from '../daily/drills.ts';
  import { library } from '../packs/library.svelte.ts';
  import CourseCards from './CourseCards.svelte';
  import { contents, paths } from './entries.ts';
  import { isPlacementSet } from './learning-paths.ts';
  import { messages } from './messages.ts';
  import { nextStep } from './next-step.ts';
  import NextStepCard from './NextStepCard.svelte';
  import PathCards from './PathCards.svelte';
  import { currentSituation, loadSuggestedSteps } from './situation.svelte.ts';
  import { learner } from './state.svelte.ts';

  let { onjump }: { onjump: (id: string) => void } = $props();

  /** The card waits at most this long for exams and packs, so that it does not change while it is read. */
  const WAIT_MS = 1_000;
  const REFRESH_MS = 30_000;
  /** A learner who has finished this many lessons has found where to start. */
  const NEWCOMER_LESSONS = 3;

  const placements = paths.flatMap(({ exams }) => exams.filter(isPlacementSet));

  let isLoading = $state(true);

  const added = $derived(
    library.packs
      .filter(({ plan }) => plan === undefined)
      .flatMap(({ lessons }) => lessons.map(({ entry }) => entry))
      .filter(({ id, kind }) => kind !== 'demo' && kind !== 'sandbox' && !contents.byId.has(id)),
  );
  const hasDueDrills = $derived(drillsToDo(localDay()).drills.length > 0);
  const step = $derived(nextStep({ ...currentSituation(), added, hasDueDrills }));
  const isNewcomer = $derived(
    contents.path.filter(({ id }) => learner.isFinished(id)).length < NEWCOMER_LESSONS,
  );

  onMount(() => {
    const show = (): void => void (isLoading = false);
    void Promise.allSettled([loadSuggestedSteps(), library.load()]).then(show);
    const wait = setTimeout(show, WAIT_MS);
    const refresh = setInterval(() => void loadSuggestedSteps(), REFRESH_MS);
    return () => {
      clearTimeout(wait);
      clearInterval(refresh);
    };
  });
</script>

{#each library.plans.toReversed() as plan (plan.id)}
  <Lazy load={() => import('../plan/PlanCard.svelte')} {plan} />
{/each}
<div style:visibility={isLoading ? 'hidden' : undefined}><NextStepCard {step} /></div>
{#if hasDueDrills && step.is !== 'drills'}
  <p>{messages.current.dueToday} <a href="#review">{messages.current.dailyReview}</a></p>
{/if}
{#if isNewcomer && placements.length > 0}
  <p>
    {messages.current.experienced}
    {#each placements as { id, exam } (id)}
      <a href="#exam={id}">{messages.current.placementOf(exam)}</a>
    {/each}
  </p>
{/if}
<CourseCards {onjump} />
<PathCards />

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    margin-top: 12px;
    font-size: 14px;
    line-height: 24px;
  }
  a {
    color: inherit;
    text-underline-offset: 3px;
  }
  a:hover {
    color: var(--accent);
  }
</style>
