<script lang="ts">
  /** The panel of an exam's task outside a running exam: to look at an attempt, or to practise. */
  import { untrack } from 'svelte';
  import {
    type Exam,
    type ExamFile,
    parseTaskName,
    type Task,
    type TaskName,
    type TaskScore,
    taskStep,
    withEarlierValues,
    upTo,
  } from '../../../worker/for-lessons.ts';
  import type { SessionFile } from '../../../worker/protocol.ts';
  import AskForDiagnosis from '../../learning/diagnosis/AskForDiagnosis.svelte';
  import DiagnosisNote from '../../learning/diagnosis/DiagnosisNote.svelte';
  import Blocks from '../../learning/lesson/text/Blocks.svelte';
  import Command from '../../learning/lesson/actions/Command.svelte';
  import { demonstration } from '../../learning/lesson/actions/demonstration.svelte.ts';
  import PanelPlace from '../../learning/lesson/PanelPlace.svelte';
  import PastBanner from '../../learning/lesson/PastBanner.svelte';
  import ScrollingText from '../../learning/lesson/text/ScrollingText.svelte';
  import { messages } from '../../learning/lesson/messages.ts';
  import { judgeTask } from '../../learning/practice/judge.ts';
  import { examEntries, loadExam, loadTask } from '../../learning/practice/library.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { showNotice } from '../../ui/notices.svelte.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { world } from '../../state/world.svelte.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import DocLinks from '../sitting/DocLinks.svelte';
  import { shownScores } from '../sitting/result-summary.ts';
  import GoalList from '../../learning/practice/GoalList.svelte';
  import LessonLink from '../../learning/practice/LessonLink.svelte';
  import { reviewMessages } from './messages.ts';
  import MomentCard from './MomentCard.svelte';
  import SolutionSteps from './SolutionSteps.svelte';
  import TaskHabits from './TaskHabits.svelte';
  import { visit } from './visit.svelte.ts';
  import { releaseOfWorld } from '../../../lib/kubernetes/world-name.ts';
  import Button from '../../ui/Button.svelte';
  import SessionReview from '../../learning/review/SessionReview.svelte';

  let { id, onact }: { id: string; onact: (action: Action) => void } = $props();

  const name = $derived(parseTaskName(id) as TaskName);
  let exam = $state.raw<Exam | undefined>();
  let written = $state.raw<Task | undefined>();
  const release = $derived(world.playback.world && releaseOfWorld(world.playback.world));
  const task = $derived(
    written && withEarlierValues(written, written.module.lesson.world, release),
  );
  // The task is open, so it has been loaded.
  $effect(() => void loadTask(id).then((loaded) => (written = loaded)));
  /** Undefined if the task is practised without an attempt at its exam. */
  let result = $state.raw<ExamFile | undefined>();
  $effect(() => void findExam(name));

  async function findExam(asked: TaskName): Promise<void> {
    result = await visit.findResult(asked);
    // Without a result, a task belongs to no practice set.
    const hasList = result || !examEntries.find((entry) => entry.id === asked.set)?.draw;
    exam = hasList
      ? await loadExam(asked.set, asked.seed, result).catch(() => undefined)
      : undefined;
  }

  const words = $derived(reviewMessages.current);
  const index = $derived(exam?.tasks.findIndex((each) => each.id === name.id) ?? -1);
  const texts = $derived(task?.module.words[i18n.lessonLanguage]);
  const step = $derived(texts?.steps[taskStep]);
  const hasBegun = $derived(world.lesson?.id === id && world.lesson.step !== undefined);
  const isReady = $derived(hasBegun && lifecycle.isSettled);
  const isShown = $derived(world.lesson?.isShown === true);
  const file = $derived(visit.fileOf(name));
  const score = $derived(file && shownScores(file)[name.id]);
  const missed = $derived(score?.goals.find((goal) => goal.id === visit.goal));

  let checked = $state.raw<
    { score: TaskScore; session: SessionFile } | { failure: string } | undefined
  >();
  let isChecking = $state(false);
  /** Counts the changes of session, after which a running check is out of date. */
  let generation = 0;

  function forgetCheck(): void {
    generation += 1;
    checked = undefined;
    isChecking = false;
  }
  $effect(() => {
    void visit.last;
    untrack(forgetCheck);
  });

  async function check(): Promise<void> {
    if (task === undefined || isChecking) return;
    forgetCheck();
    const own = generation;
    isChecking = true;
    const outcome = await (async () => {
      const whole = await world.director?.export();
      // In the past, Check scores the cluster that is shown.
      const session = whole?.at === undefined ? whole : upTo(whole, whole.at);
      return session && { score: await judgeTask(task, session), session };
    })().catch((problem: unknown) => ({
      failure: problem instanceof Error ? problem.message : String(problem),
    }));
    if (own !== generation) return;
    [checked, isChecking, visit.goal] = [outcome, false, undefined];
  }

  async function restart(): Promise<void> {
    forgetCheck();
    visit.goal = undefined;
    await world.restartStep();
    showNotice({ text: words.restarted, kind: 'good', closesOnInput: true });
  }

  const showSolution = (): void => void demonstration.start(onact);

  $effect(() => {
    if (visit.solutionOf !== id || !isReady) return;
    visit.solutionOf = undefined;
    untrack(showSolution);
  });

  const reveal = (element: HTMLElement): void => element.scrollIntoView({ block: 'start' });
</script>

{#snippet explanation()}
  <Blocks blocks={step?.done ?? []} {onact} />
  {#if task}<p><LessonLink id={task.lessonId} label={words.lesson} /></p>{/if}
{/snippet}

<header class="head">
  <h2>{texts?.title ?? '…'}</h2>
  <PanelPlace
    back={result ? words.review : words.exam}
    position={exam && index >= 0 ? words.taskOf(index + 1, exam.tasks.length) : undefined}
    onback={() => visit.leave(name, result)}
  />
</header>

{#if lifecycle.isInPast && (missed === undefined || isShown)}<PastBanner />{/if}
{#key isShown}
  <ScrollingText>
    {#if task && isShown}
      <h3>{words.showing}</h3>
      <SolutionSteps />
      {#if !demonstration.isRunning}
        <h3 {@attach reveal}>{words.explanation}</h3>
        {@render explanation()}
      {/if}
    {:else if task}
      {#if score && missed}<MomentCard {task} {score} goal={missed} />{/if}
      {#if !hasBegun && !lifecycle.isInPast}
        <p class="quiet" role="status">{messages.current.preparing}</p>
      {/if}
      {#if task.host !== undefined}
        <h3>{words.workOn}</h3>
        <Command
          command="ssh {task.host}"
          look={hasBegun && world.isAtPrompt ? 'ready' : 'over'}
          {onact}
        />
      {/if}
      <Blocks blocks={step?.task ?? []} {onact} />
      <DocLinks {task} />
      <div role="status">
        {#if checked && 'failure' in checked}
          <p class="warning" {@attach reveal}>{words.failure(checked.failure)}</p>
        {:else if checked}
          <p class="checked" {@attach reveal}>
            {words.checked(checked.score.points, task.points, formatClock(checked.session.until))}
          </p>
        {/if}
      </div>
      {#if checked && 'score' in checked}
        <GoalList {task} score={checked.score} />
        <SessionReview {task} session={checked.session} />
        <TaskHabits score={checked.score} />
        <details>
          <summary>{words.explanation}</summary>
          <div>{@render explanation()}</div>
        </details>
      {/if}
      {#if hasBegun}<DiagnosisNote /><AskForDiagnosis />{/if}
      {#if result}<p class="quiet">{words.noEffect}</p>{/if}
    {/if}
  </ScrollingText>
{/key}
<div class="foot">
  {#if isShown}
    {#if (task?.solutions.length ?? 0) > 1}
      <Button disabled={!isReady} onclick={showSolution}>{messages.current.showAnother}</Button>
    {/if}
    <Button variant="strong" onclick={() => void demonstration.end()}>{words.endSolution}</Button>
  {:else}
    <Button disabled={!isReady} onclick={() => void restart()}>{words.restart}</Button>
    <Button disabled={!isReady} onclick={showSolution}>{words.solution}</Button>
    <Button
      variant="strong"
      disabled={!isReady}
      aria-busy={isChecking}
      onclick={() => void check()}
    >
      {isChecking ? words.checking : words.check}
    </Button>
  {/if}
</div>

<style>
  [role='status']:empty {
    position: absolute;
  }
  .quiet {
    color: var(--quiet);
    font-size: var(--type);
  }
  .warning {
    color: var(--warning);
  }
  .checked {
    padding-top: 10px;
    border-top: 1px solid var(--hairline);
    font-weight: 640;
  }
  summary {
    padding: 3px 0;
    font-weight: 600;
    cursor: pointer;
  }
  details > div {
    display: grid;
    gap: 8px;
  }
  .foot > :global(.strong) {
    min-width: 96px;
    height: 32px;
    margin-left: auto;
  }
</style>
