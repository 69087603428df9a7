<script lang="ts">
  /** The lesson panel while a drill is open: its task, the result of a check, and the way on. */
  import { onMount, untrack } from 'svelte';
  import { taskStep } from '../../../worker/for-lessons.ts';
  import { addressOfLesson } from '../../route/address.ts';
  import { lifecycle, holdWhileScrubbing } from '../../state/lifecycle.svelte.ts';
  import { shell } from '../../workspace/console/console.svelte.ts';
  import GoalList from '../practice/GoalList.svelte';
  import { isNarrow } from '../../ui/breakpoints.ts';
  import Blocks from '../lesson/text/Blocks.svelte';
  import { demonstration } from '../lesson/actions/demonstration.svelte.ts';
  import DemonstrationPanel from '../lesson/actions/DemonstrationPanel.svelte';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import NextButton from '../lesson/NextButton.svelte';
  import PanelPlace from '../lesson/PanelPlace.svelte';
  import PastBanner from '../lesson/PastBanner.svelte';
  import { reveal } from '../lesson/text/reveal.ts';
  import ScrollingText from '../lesson/text/ScrollingText.svelte';
  import { showCatalogue } from '../../state/navigation.svelte.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { courses } from '../library/lessons.ts';
  import { world } from '../../state/world.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import AskForDiagnosis from '../diagnosis/AskForDiagnosis.svelte';
  import DiagnosisNote from '../diagnosis/DiagnosisNote.svelte';
  import Button from '../../ui/Button.svelte';
  import { OpenDrill } from './drill.svelte.ts';
  import { openAttempts } from './drills.ts';
  import { dailyMessages } from './messages.ts';
  import { reviews } from './reviews.svelte.ts';
  import { openNext } from './round.ts';
  import { help } from '../diagnosis/help.svelte.ts';

  let { id, onact }: { id: string; onact: (action: Action) => void } = $props();

  const HOME = '/home/learner/';

  const drill = new OpenDrill(untrack(() => id));
  let scroller = $state<ScrollingText>();

  const words = $derived(dailyMessages.current);
  const task = $derived(lesson.forSession(drill.task));
  const { score, attempt, isReady, isRight, isChecking, problem } = $derived(drill);
  const texts = $derived(task?.module.words[i18n.lessonLanguage]);
  const step = $derived(texts?.steps[taskStep]);
  const attempts = $derived(reviews.round?.attempts ?? []);
  const taught = $derived(
    courses.flatMap(({ lessons }) => lessons).find((each) => each.id === task?.lessonId),
  );
  /** Whether the drill has its outcome. After Show me, the learner may still try it. */
  const isOver = $derived(isRight || attempt?.outcome !== undefined);
  const nextText = $derived(openAttempts().length > 0 ? words.next : words.finish);
  const canAct = $derived(isReady && !isChecking && !lifecycle.isInPast);
  const status = $derived.by(() => {
    if (problem !== undefined) return words[problem];
    if (isChecking) return words.checking;
    if (isRight) return words.right;
    if (!isReady) return lifecycle.isInPast ? '' : words.preparing;
    return score === undefined ? '' : words.notYet;
  });

  onMount(() => void drill.load());
  const hasStarted = $derived.by(holdWhileScrubbing(() => isReady));
  $effect(() => {
    if (hasStarted) untrack(focusConsole);
  });

  $effect(() => {
    if (help.revealedCount > 0) untrack(() => drill.record('hinted'));
  });

  // The editor starts with the drill's file, once the learner opens it.
  $effect(() => {
    const file = task?.module.lesson.setup.files?.find(({ path }) => path.startsWith(HOME));
    if (file === undefined || !hasStarted) return undefined;
    const path = file.path.slice(HOME.length);
    untrack(() => onact({ id: 'lesson', text: path, editor: { path, staysHidden: true } }));
    return () => onact({ id: 'lesson', text: '', editor: 'close' });
  });

  /** On a phone, the keyboard would cover the task. */
  function focusConsole(): void {
    if (!isNarrow()) shell.view?.focus();
  }

  function check(): void {
    if (canAct) void drill.check();
  }

  function show(): void {
    drill.record('shown');
    drill.score = undefined;
    void demonstration.start(onact);
  }

  function skip(): void {
    drill.record('skipped');
    openNext();
  }

  function revealResult(element: HTMLElement): void {
    if (score !== undefined || problem !== undefined) reveal(element);
  }
</script>

<header class="head">
  <h2>{texts?.title ?? '…'}</h2>
  <PanelPlace
    back={words.title}
    position={attempt && words.drillOf(attempts.indexOf(attempt) + 1, attempts.length)}
    onback={() => showCatalogue('review')}
  />
</header>

{#if step && isReady && world.lesson?.isShown}<DemonstrationPanel words={step} {onact} />
{:else}
  {#if lifecycle.isInPast}<PastBanner />{/if}
  <ScrollingText bind:this={scroller}>
    {#if task?.host}<p>{words.host} <code>ssh {task.host}</code></p>{/if}
    <Blocks blocks={step?.task ?? []} {onact} />
    {#if task && !attempt}<p class="quiet">{words.notCounted}</p>{/if}
    {#if reviews.isUnsaved}<p class="quiet warning" role="alert">{words.unsaved}</p>{/if}
    <div class="result" class:stale={isChecking} {@attach revealResult}>
      <p class="status" class:right={isRight} class:verdict={status === words.notYet} role="status">
        {status}
      </p>
      {#if task && score}
        <GoalList {task} {score} hasPoints={false} />
        {#if !isRight}<p class="quiet">{words.notYetHelp}</p>{/if}
      {/if}
      {#if step && isOver}
        <h3>{words.explanation}</h3>
        <Blocks blocks={step.done} {onact} />
      {/if}
      {#if taught && (isOver || score)}
        <p>
          {words.lesson}
          <a href={addressOfLesson(taught.id)}>{taught.title[i18n.lessonLanguage]}</a>
        </p>
      {/if}
    </div>
    {#if isReady && !isRight}<DiagnosisNote /><AskForDiagnosis />{/if}
  </ScrollingText>
  <div class="foot drill">
    {#if isRight}<NextButton {scroller} text={nextText} onclick={openNext} />
    {:else}
      <div class="others">
        <Button disabled={!canAct} onclick={show}>{words.showMe}</Button>
        <Button disabled={!canAct} onclick={() => void drill.startOver()}>{words.startOver}</Button>
        <Button class="skip" disabled={isChecking} onclick={skip}>
          {isOver ? nextText : words.skip}
        </Button>
      </div>
      <div class="main">
        {#if problem === 'loadFailed'}
          <Button variant="strong" size="big" onclick={() => void drill.load()}>
            {words.loadAgain}
          </Button>
        {:else}<NextButton
            text={score ? words.checkAgain : words.check}
            isWaiting={!canAct}
            onclick={check}
          />{/if}
      </div>
    {/if}
  </div>
{/if}

<style>
  .result {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
  .stale > :global(ul) {
    display: none;
  }
  .result a {
    color: var(--accent);
  }
  .quiet,
  .status {
    color: var(--quiet);
    font-size: 14px;
  }
  .warning {
    color: var(--warning);
  }
  .right,
  .verdict {
    --tint: var(--warning);
    padding: 6px 12px;
    border-radius: 10px;
    background: color-mix(in srgb, var(--tint) 16%, transparent);
    color: var(--ink);
    font-size: 16px;
    font-weight: 680;
  }
  .right {
    --tint: var(--ready);
  }
  .foot {
    flex-wrap: wrap;
  }
  .others {
    display: flex;
    flex: 1 1 auto;
  }
  .others > :global(.skip) {
    margin-left: auto;
  }
  .main {
    flex: 1 1 100px;
  }
  :global(.page.tall) .main {
    flex-basis: 100%;
  }
</style>
