<script lang="ts">
  /** A lesson, one step at a time: what to do, a guess, the action, what came of it. */
  import type { Action } from '../actions.ts';
  import { settings } from '../settings.svelte.ts';
  import { words } from '../words/index.svelte.ts';
  import { world } from '../world.svelte.ts';
  import { actionAt } from './action-at.ts';
  import Below from './Below.svelte';
  import Blocks, { type Look } from './Blocks.svelte';
  import { broken } from './broken-words.ts';
  import Cost from './Cost.svelte';
  import Cue from './Cue.svelte';
  import End from './End.svelte';
  import { finish } from './finished.svelte.ts';
  import Goals from './Goals.svelte';
  import Hints from './Hints.svelte';
  import { lesson } from './lesson.svelte.ts';
  import Past from './Past.svelte';
  import { showCatalogue } from './place.svelte.ts';
  import Onward from './Onward.svelte';
  import Prediction from './Prediction.svelte';
  import Show from './Show.svelte';
  import { progress } from './progress.svelte.ts';
  import Quiz from './Quiz.svelte';
  import Required from './Required.svelte';
  import { show } from './show.svelte.ts';
  import Steps from './Steps.svelte';
  import Trouble from './Trouble.svelte';
  import { resetLesson, resetStep } from './resets.ts';
  import { said } from './words/index.ts';

  let { id, onact }: { id: string; onact: (action: Action) => void } = $props();

  $effect(() => void lesson.fetch(id));

  const step = $derived(lesson.step);
  const isSolved = $derived(lesson.isSolved);
  const cue = $derived(world.lesson?.cue);
  const quiz = $derived(world.lesson?.quiz);
  const look = $derived<Look>(
    isSolved ? 'over' : lesson.isAsking || lesson.isInPast ? 'waiting' : 'ready',
  );

  let body = $state<HTMLElement>();
  let outcome = $state<HTMLElement>();
  const stepId = $derived(world.lesson?.step);
  const bringIntoView = (part: Element | null | undefined): void =>
    part?.scrollIntoView({
      block: 'nearest',
      behavior: settings.isMotionReduced ? 'instant' : 'smooth',
    });

  $effect(() => {
    void stepId;
    body?.scrollTo({ top: 0, behavior: 'instant' });
  });
  $effect(() => bringIntoView(outcome));
  /** The guess is made: here is what it was about. */
  let wasAsking = false;
  $effect(() => {
    const { isAsking } = lesson;
    if (wasAsking && !isAsking) bringIntoView(body?.querySelector('.command, .fault'));
    wasAsking = isAsking;
  });

  $effect(() => {
    if (isSolved && stepId !== undefined) progress.reach(id, stepId);
  });
  /** It is known as mended though one closes the page now. */
  $effect(() => {
    if (lesson.isBroken && isSolved) finish(id);
  });

  function list(): void {
    showCatalogue(lesson.isBroken ? 'challenges' : 'lessons');
  }
</script>

<header class="head">
  <button class="course" title={said.now.lessons} onclick={list}>
    <span class:title={lesson.course !== undefined}
      >{lesson.isBroken
        ? broken.now.broken
        : (lesson.course?.title[words.language] ?? said.now.lessons)}</span
    >
    {#if lesson.module && lesson.course}
      {@const { length } = lesson.course.lessons}
      <span class="number">{said.now.lessonOf(lesson.number, length)}</span>
      <span class="number short" aria-hidden="true">{lesson.number}/{length}</span>
    {/if}
  </button>
  <h2>{lesson.words?.title ?? '…'}</h2>
  {#if !lesson.isSandbox}<Steps />{/if}
</header>

{#if lesson.hasFailed}
  <div class="body">
    <p role="alert">{said.now.fetchFailed}</p>
    <button class="big" onclick={() => void lesson.fetch(id)}>{said.now.fetchAgain}</button>
  </div>
{:else if lesson.isAtEnd}<End {onact} />
{:else if lesson.words && step === undefined}
  <!-- Before the first step: it is still to come, or one has gone back as far as that. -->
  {#if lesson.isInPast}<Past />{/if}
  <div class="body">
    <p>{lesson.words.about}</p>
    {#if !lesson.isInPast}<p class="quiet" role="status">{said.now.preparing}</p>{/if}
  </div>
{:else if step && world.lesson?.isShown}<Show words={step} {onact} />
{:else if step}
  {#if lesson.isInPast}<Past />{/if}
  <!-- What is read only is scrolled with the keyboard, too. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="body" tabindex="0" bind:this={body}>
    {#key stepId}
      {#if lesson.at === 0}<Required />{/if}
      <Blocks blocks={step.task.slice(0, actionAt(step.task))} {onact} {look} />
      {#if step.predict}<Prediction question={step.predict} />{/if}
      <Blocks blocks={step.task.slice(actionAt(step.task))} {onact} {look} />
      {#if world.lesson?.troubleAt}<Trouble />{/if}
      {#if lesson.goals.length > 0}<Goals words={step} />{/if}
      {#if !isSolved}<Hints words={step.hints} {onact} />{/if}
    {/key}
    {#if cue && !lesson.isInPast}
      {#key cue.id}<Cue {cue} words={step.cues} {onact} />{/key}
    {/if}
    {#if isSolved && !lesson.isForeseeing}
      <div class="outcome" aria-live="polite" bind:this={outcome}>
        <h3>{lesson.isBroken ? broken.now.cause : said.now.whatHappened}</h3>
        <Blocks blocks={step.done} {onact} />
        <Cost words={step} />
      </div>
      {#if quiz && step.quiz}{#key quiz.id}<Quiz {quiz} words={step.quiz} />{/key}{/if}
    {/if}
  </div>
  <Below />
  <div class="foot">
    {#if isSolved && !lesson.isInPast && !lesson.isForeseeing}
      <Onward
        text={lesson.isBroken
          ? broken.now.more
          : lesson.at + 1 < lesson.steps.length
            ? said.now.next
            : said.now.finish}
        onclick={() => lesson.goOn()}
      />
    {:else if lesson.isSandbox}
      <button class="button" onclick={() => void resetLesson()}>{said.now.sandboxAnew}</button>
    {:else if !isSolved}
      {#if lesson.hasMoreHints}
        <button class="button" onclick={() => lesson.askForHint()}
          >{lesson.hints.length === 0 ? said.now.hint : said.now.nextHint}</button
        >
      {:else}
        <button class="button" onclick={() => void show.begin(onact)}>{said.now.showMe}</button>
      {/if}
      <span class="space"></span>
      <button class="button" disabled={lesson.isInPast} onclick={() => void resetStep()}
        >{said.now.again}</button
      >
    {/if}
  </div>
{/if}

<style>
  .course {
    display: block;
    text-align: left;
  }
  .course:hover {
    color: var(--ink);
    text-decoration: underline;
  }
  .title::after {
    content: ' ·';
  }
  .short {
    display: none;
  }
  @media (max-width: 1199px) {
    .title {
      display: none;
    }
  }
  @media (max-width: 640px), (max-width: 1000px) and (max-height: 500px) {
    .course {
      min-width: 24px;
      line-height: 24px;
    }
    .short {
      display: inline;
    }
    .number:not(.short) {
      display: none;
    }
  }
  .quiet {
    color: var(--quiet);
  }
  .outcome {
    display: grid;
    gap: 12px;
    padding: 14px;
    border-radius: 12px;
    background: color-mix(in srgb, var(--ready) 11%, transparent);
    animation: come 360ms var(--ease);
  }
  .outcome h3 {
    margin: 0 0 -6px;
    color: var(--ready);
  }
  .space {
    flex: 1;
  }
  @keyframes come {
    from {
      opacity: 0;
      transform: translateY(8px);
    }
  }
</style>
