<script lang="ts">
  /** The lesson panel while a lesson or a challenge is open: its title, and the current step or the end. */
  import './lesson.css';
  import { untrack } from 'svelte';
  import type { Action } from '../../state/actions.ts';
  import { isNarrow } from '../../workspace/layout/breakpoints.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { challengeMessages } from '../challenges/messages.ts';
  import End from './End.svelte';
  import { markFinished } from '../progress/finished.svelte.ts';
  import HandInButton from '../progress/HandInButton.svelte';
  import { isReview } from '../../state/page-mode.ts';
  import { lesson } from './lesson.svelte.ts';
  import PanelPlace from './PanelPlace.svelte';
  import PastBanner from './PastBanner.svelte';
  import { showCatalogue } from './route.svelte.ts';
  import { progress } from '../progress/progress.svelte.ts';
  import Demonstration from './Demonstration.svelte';
  import Step from './Step.svelte';
  import StepProgress from './StepProgress.svelte';
  import { messages } from './messages.ts';

  let { id, onact }: { id: string; onact: (action: Action) => void } = $props();

  $effect(() => void lesson.fetch(id));

  const isLoaded = $derived(lesson.module?.lesson.id === id);
  const step = $derived(isLoaded ? lesson.step : undefined);
  const stepId = $derived(world.lesson?.step);
  const isSolved = $derived(isLoaded && world.lesson?.id === id && lesson.isSolved);
  const isLastSolved = $derived(isSolved && lesson.stepIndex === lesson.steps.length - 1);

  $effect(() => {
    if (isSolved && stepId !== undefined && !world.isOpening) {
      untrack(() => progress.markSolved(id, stepId));
    }
  });
  // A challenge has no Finish button. Going back in time leaves the end screen.
  $effect(() => {
    if (!isLastSolved) lesson.isAtEnd = false;
    else if (lesson.isChallenge) untrack(() => markFinished(id));
  });

  // The editor follows the step. On a phone it would hide the cluster, so there it waits for a tap.
  const file = $derived(step === undefined || lesson.isAtEnd ? undefined : lesson.file);
  $effect(() => {
    if (file === undefined) return undefined;
    void stepId;
    untrack(() =>
      onact({ id: 'lesson', text: file, editor: { path: file, staysHidden: isNarrow() } }),
    );
    return () => {
      if (!settings.isReaderFolded) onact({ id: 'lesson', text: '', editor: 'close' });
    };
  });
</script>

<header class="head">
  <PanelPlace
    back={lesson.isChallenge ? challengeMessages.current.title : messages.current.lessons}
    position={isLoaded && lesson.course
      ? messages.current.lessonOf(lesson.number, lesson.course.lessons.length)
      : undefined}
    onback={() => showCatalogue(lesson.isChallenge ? 'challenges' : 'lessons')}
  />
  <h2>{(isLoaded && lesson.words?.title) || '…'}</h2>
  {#if !lesson.isSandbox && !lesson.isChallenge}<StepProgress />{/if}
  {#if isLoaded && !lesson.isSandbox && !isReview()}<HandInButton />{/if}
</header>

{#if lesson.hasFailed}
  <div class="body">
    <p role="alert">{messages.current.fetchFailed}</p>
    <button class="big" onclick={() => void lesson.fetch(id)}>{messages.current.fetchAgain}</button>
  </div>
{:else if lesson.isAtEnd}<End {onact} />
{:else if isLoaded && step === undefined}
  <!-- Before the first step: it is being set up, or the timeline is before it. -->
  {#if lesson.isInPast}<PastBanner />{/if}
  <div class="body">
    <p>{lesson.words?.about}</p>
    {#if !lesson.isInPast}<p class="quiet" role="status">{messages.current.preparing}</p>{/if}
  </div>
{:else if step && world.lesson?.isShown}<Demonstration words={step} {onact} />
{:else if step}
  {#if lesson.isInPast && !lesson.isPreparing}<PastBanner />{/if}
  {#key `${id}/${stepId}`}<Step {step} {onact} />{/key}
{/if}

<style>
  .quiet {
    color: var(--quiet);
  }
</style>
