<script lang="ts">
  /** One step: its task, prediction and questions, the pinned goals, the outcome, and the quiz. */
  import { tick, untrack } from 'svelte';
  import { isLastTask } from '../../../worker/for-lessons.ts';
  import type { QuizView, StepWords } from '../../../worker/protocol.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { isNarrow } from '../../ui/breakpoints.ts';
  import { shell } from '../../workspace/console/console.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Blocks, { type ButtonState } from './text/Blocks.svelte';
  import { challengeMessages } from '../challenges/messages.ts';
  import AskForDiagnosis from '../diagnosis/AskForDiagnosis.svelte';
  import Cue from './Cue.svelte';
  import Goals from './goals/Goals.svelte';
  import Guess from './questions/Guess.svelte';
  import LessonCommands from './LessonCommands.svelte';
  import Hints from './Hints.svelte';
  import { lesson } from './lesson.svelte.ts';
  import NewSteps from '../progress/NewSteps.svelte';
  import NextButton from './NextButton.svelte';
  import OpenFile from './actions/OpenFile.svelte';
  import Outcome from './questions/Outcome.svelte';
  import Note from './text/Note.svelte';
  import Prediction from './questions/Prediction.svelte';
  import Quiz from './questions/Quiz.svelte';
  import Prerequisite from './Prerequisite.svelte';
  import { restartLesson } from '../progress/resets.ts';
  import { reveal } from './text/reveal.ts';
  import LessonFault from './LessonFault.svelte';
  import ScrollingText from './text/ScrollingText.svelte';
  import { canTakeFocus, isFocusLost, offerFocus } from './focus.ts';
  import { messages } from './messages.ts';
  import { restore } from '../restore/restore.svelte.ts';
  import RestoreNotes from '../restore/RestoreNotes.svelte';
  import VersionNote from '../restore/VersionNote.svelte';
  import { askToConfirm } from '../../ui/ask-to-confirm.ts';
  import Button from '../../ui/Button.svelte';
  import DiagnosisNote from '../diagnosis/DiagnosisNote.svelte';
  import StuckButton from '../help/StuckButton.svelte';
  import { announcer } from '../../ui/announcer.ts';
  import { readOnce, spokenText } from '../../ui/read-aloud.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { editorState } from '../../workspace/editor/editor-state.svelte.ts';
  import { keyboard } from '../../workspace/layout/keyboard.svelte.ts';
  import { panes } from '../../workspace/layout/panes.svelte.ts';

  let { step, onact }: { step: StepWords; onact: (action: Action) => void } = $props();

  const cue = $derived(lesson.view?.cue);
  const quiz = $derived(step.quiz && lesson.view?.quiz);
  const isSolved = $derived(lesson.isSolved);
  const isAsking = $derived(lesson.isAsking);
  const look = $derived<ButtonState>(
    isSolved ? 'over' : isAsking || lifecycle.isInPast ? 'waiting' : 'ready',
  );

  /** A phone has no room for the prediction inside the text. There it has the goals' place. */
  const isGuessPinned = $derived(isAsking && isNarrow());
  /** The number of the task's blocks before its first button. The prediction follows them. */
  const introLength = $derived.by(() => {
    const at = step.task.findIndex(
      (each) => 'command' in each || 'visit' in each || 'fault' in each,
    );
    return at < 0 ? step.task.length : at;
  });

  // A question stays on screen with its feedback until Next is pressed.
  const questions = $derived(lesson.view?.questions ?? []);
  const firstOpen = $derived(questions.filter((_, at) => areOver(at + 1)).length);
  const areOver = (count: number): boolean => questions.slice(0, count).every(isOver);
  /** A graded question has only one answer. */
  const isOver = ({ isRight, tries }: QuizView): boolean =>
    lesson.isGraded ? tries > 0 : isRight === true;
  let passed = $state(untrack(() => firstOpen));
  const questionAt = $derived(Math.min(passed, firstOpen));
  const question = $derived(questions[questionAt]);

  const hasOutcome = $derived(isSolved && !lesson.awaitsOutcome && question === undefined);
  let wantsQuiz = $state(false);
  const isInQuiz = $derived(wantsQuiz && hasOutcome);
  const isQuizNext = $derived(quiz !== undefined && quiz.isRight !== true && !isInQuiz);
  const isUntried = $derived(!isSolved && !question && !lesson.goals.some(({ isMet }) => isMet));
  const hasGoals = $derived(!isAsking && !isInQuiz && lesson.goals.length > 0);
  /** While "I'm stuck" is the only button, it shares a row with the heading of the guess or the goals. */
  const isHelpInCorner = $derived(
    (isGuessPinned || hasGoals) &&
      !lesson.isGraded &&
      !(isSolved || question || lesson.isSandbox || lesson.isPreparing || lifecycle.isSettingUp),
  );
  /** The recap's commands, while the learner is working on a last task. */
  const commands = $derived(
    hasGoals && !isSolved && isLastTask(lesson.module?.lesson.steps ?? [], lesson.view?.step ?? '')
      ? (lesson.words?.recap?.commands ?? [])
      : [],
  );
  /** On a phone, the next goal needs that room, so the button follows the task. */
  const hasCommandsInFoot = $derived(commands.length > 0 && !isNarrow());
  let areCommandsOpen = $state(false);
  const nextLabel = $derived.by(() => {
    if (lesson.isChallenge)
      return lesson.plan ? i18n.current.myPlan : challengeMessages.current.more;
    if (lesson.isNextStepNew) return messages.current.tryNewStep;
    return lesson.stepIndex + 1 < lesson.steps.length
      ? messages.current.next
      : messages.current.finish;
  });

  /** A file that was open before this step was shown. Typed commands would go into it. */
  const earlierFile = untrack(() => (lifecycle.isSettingUp ? undefined : world.openFiles[0]));
  const leftOpen = $derived(world.openFiles.find(({ pid }) => pid === earlierFile?.pid));

  const isFileShown = $derived(panes.isShown('editor') && editorState.path === lesson.file);

  function passQuestion(): void {
    const isLast = questionAt === questions.length - 1;
    const hasMore = isSolved && (step.done.length > 0 || quiz !== undefined);
    if (isLast && !hasMore) void lesson.advance();
    else passed = questionAt + 1;
  }

  async function leaveUnsolved(): Promise<void> {
    const { skip, confirmSkip } = messages.current.graded;
    const isLast = lesson.stepIndex === lesson.steps.length - 1;
    // The end leads back to the last step.
    if (isLast || questions.length > 0 || (await askToConfirm(skip, confirmSkip)))
      await lesson.advance();
  }

  let scroller = $state<ScrollingText>();
  let task = $state<HTMLElement>();
  let foot = $state<HTMLElement>();

  /** Returns the step as it is read aloud. The first one also has the title and the key for the panes. */
  function describeStep(): string {
    if (!task) return '';
    const { stepIndex, steps, words } = lesson;
    const start = stepIndex === 0 ? [words?.title, i18n.current.pressF6] : [];
    const position = steps.length > 1 ? messages.current.stepOf(stepIndex + 1, steps.length) : '';
    return [...start, position, spokenText(task)].join('\n');
  }
  $effect(() => announcer.say(describeStep, 'task'));

  /** Leads from the guess to the action that it was about. */
  function returnToTask(): void {
    const button = task?.querySelector<HTMLElement>(
      ':is(.lesson-button, .lesson-button input, .fault):enabled',
    );
    reveal(button ?? task?.lastElementChild);
    if (button) offerFocus(button);
    // On a phone, the keyboard would cover the task.
    else if (!isNarrow() && canTakeFocus()) shell.view?.focus();
  }

  let wasAsking = false;
  $effect(() => {
    if (wasAsking && !isAsking && !isSolved) untrack(returnToTask);
    wasAsking = isAsking;
  });

  // Closing the on-screen keyboard makes room for the picture and its explanation.
  $effect(() => {
    if (hasOutcome) untrack(() => keyboard.isOpen && canTakeFocus() && scroller?.focus());
  });

  /** Replaces a lost focus: with Next if it is offered, or else with the text. */
  function restoreFocus(): void {
    if (!isFocusLost()) return;
    const next = foot?.querySelector<HTMLElement>('.big');
    if (next) next.focus({ preventScroll: true });
    else scroller?.focus();
  }

  // Each of these changes removes or disables a control.
  const isAnswered = $derived((question ?? quiz)?.isRight);
  $effect(() => {
    void [isAsking, isAnswered, hasOutcome, lesson.rereadIndex, restore.phase];
    void tick().then(restoreFocus);
  });
</script>

{#snippet commandsButton()}
  <Button
    class="commands"
    variant="outlined"
    aria-expanded={areCommandsOpen}
    onclick={() => (areCommandsOpen = !areCommandsOpen)}
  >
    {messages.current.commands}
  </Button>
{/snippet}

<ScrollingText keepsThird={isGuessPinned} bind:this={scroller}>
  <VersionNote />
  {#if lesson.stepIndex === 0 && !isSolved}<NewSteps />{/if}
  {#if leftOpen}<p {@attach readOnce}>
      <strong>{messages.current.stillOpen(leftOpen.name ?? leftOpen.path)}</strong>
    </p>{/if}
  <div class="blocks task" class:untried={isUntried} bind:this={task}>
    <Blocks blocks={step.task.slice(0, introLength)} {onact} {look} />
    {#if step.predict && isAsking && !isGuessPinned}
      <div class="guess-first" data-unspoken><Prediction question={step.predict} /></div>
    {/if}
    <Blocks blocks={step.task.slice(introLength)} {onact} {look} />
    {#if lesson.file !== undefined && !isFileShown && (questions.length === 0 || isNarrow())}
      <OpenFile path={lesson.file} {onact} />
    {/if}
  </div>
  {#if !isSolved}<RestoreNotes />{/if}
  {#if step.predict && !isAsking && !hasOutcome}<Guess words={step.predict} />{/if}
  {#if question}
    {@const words = step.questions?.[question.id]}
    {#key question.id}
      {#if words}
        <Quiz
          quiz={question}
          {words}
          label={messages.current.questionOf(questionAt + 1, questions.length)}
          isRevealed={questionAt > 0}
        />
      {/if}
    {/key}
  {/if}
  {#if lesson.view?.troubleAt}<LessonFault />{/if}
  {#if !isSolved}<Hints words={step} {onact} />{/if}
  {#if commands.length > 0 && !hasCommandsInFoot}<div>{@render commandsButton()}</div>{/if}
  {#if areCommandsOpen && commands.length > 0}<LessonCommands {commands} />{/if}
  {#if lesson.isSandbox}<DiagnosisNote />{/if}
  {#if cue && !lifecycle.isInPast}
    {#key cue.id}<Note kind="caption"><Cue {cue} words={step.cues} {onact} /></Note>{/key}
  {/if}
  {#if hasOutcome}<Outcome {step} {onact} />{/if}
  {#if isInQuiz && quiz && step.quiz}
    <Quiz {quiz} words={step.quiz} label={messages.current.quiz} isRevealed />
  {/if}
  {#if lesson.stepIndex === 0 && !isSolved}<Prerequisite />{/if}
</ScrollingText>

<div
  class="dock"
  class:asking={isGuessPinned}
  class:cornered={isHelpInCorner}
  class:with-commands={hasCommandsInFoot}
>
  {#if step.predict && isGuessPinned}<Prediction question={step.predict} isPinned />
  {:else if hasGoals}<Goals words={step} isExplained={hasOutcome} />{/if}
  <div class="foot" bind:this={foot}>
    {#if hasCommandsInFoot}{@render commandsButton()}{/if}
    {#if !lesson.isSandbox && !lesson.isPreparing}<StuckButton {onact} />{/if}
    {#if lesson.isPreparing}
      <p class="busy" {@attach readOnce}>{messages.current.preparingStep}</p>
    {:else if lifecycle.isSettingUp}
      <!-- The cluster view's status announces it. -->
      <p class="busy">{messages.current.preparing}</p>
    {:else if lesson.isSandbox}
      <Button onclick={() => void restartLesson()}>{messages.current.sandboxAnew}</Button>
      <AskForDiagnosis isInFoot />
    {:else if question && isOver(question) && !lifecycle.isInPast}
      {#key question.id}<NextButton
          {scroller}
          text={messages.current.next}
          onclick={passQuestion}
        />{/key}
    {:else if isInQuiz && quiz?.isRight !== true}
      <span class="space"></span>
      <Button disabled={lifecycle.isInPast} onclick={() => void lesson.advance()}>
        {messages.current.skip}
      </Button>
    {:else if hasOutcome && !lifecycle.isInPast}
      {#if isQuizNext}<NextButton
          {scroller}
          text={messages.current.next}
          onclick={() => (wantsQuiz = true)}
        />
      {:else}<NextButton {scroller} text={nextLabel} onclick={() => void lesson.advance()} />{/if}
    {:else if isSolved && !lifecycle.isInPast}
      <p class="busy" {@attach readOnce}>{messages.current.watch}</p>
    {:else if lesson.isGraded && !question && !lifecycle.isInPast}
      <span class="space"></span>
      <Button class="leave" variant="outlined" onclick={() => void leaveUnsolved()}>
        {lesson.stepIndex + 1 < lesson.steps.length ? messages.current.graded.skip : nextLabel}
      </Button>
    {/if}
  </div>
</div>

<style>
  /* In a grid, a sticky item could not leave its row. */
  .blocks.task {
    display: flex;
    flex-direction: column;
  }
  /* After a long text, the question waits at the lower edge. */
  .guess-first {
    position: sticky;
    bottom: 0;
    background: var(--paper);
    box-shadow: 0 0 2px 5px var(--paper);
  }
  :global(.has-more) .guess-first {
    bottom: var(--button);
  }
  .dock {
    --corner: 0px;
    position: relative;
    flex: none;
  }
  /* In a very small panel, the question scrolls rather than hides the text that it refers to. */
  .asking {
    display: flex;
    flex: 0 1 auto;
    flex-direction: column;
    min-height: 0;
  }
  @container (min-width: 301px) {
    .cornered {
      --corner: 92px;
    }
    .cornered.with-commands {
      --corner: 186px;
    }
    .cornered :global(.button.commands) {
      height: 24px;
    }
    .dock.cornered > div.foot {
      position: absolute;
      top: 4px;
      right: calc(var(--inset) - 4px);
      min-height: 0;
      padding: 0;
      border: 0;
    }
    .cornered :global(.button.stuck) {
      gap: 2px;
      height: 24px;
      padding-right: 4px;
    }
  }
  /* On a phone, the first action stays at the lower edge while the text before it is read. */
  :global(.stacked:not(.keyboard) .has-more)
    .task.untried
    > :global(:is(.lesson-button, .fault):not(.typed, :is(.lesson-button, .fault) ~ *)) {
    position: sticky;
    bottom: var(--button);
    box-shadow: 0 4px 5px 9px var(--paper);
  }
  .foot > :global(.button.leave) {
    height: 32px;
  }
  .space {
    flex: 1;
  }
  .foot > :global(.big) {
    flex: 1;
  }
  .busy {
    display: flex;
    align-items: center;
    gap: 10px;
    margin: 0 8px;
    color: var(--quiet);
    font-size: 14px;
  }
  .busy::before {
    content: '';
    flex: none;
    width: 14px;
    height: 14px;
    border: 2px solid var(--hairline);
    border-top-color: var(--accent);
    border-radius: 50%;
    animation: spin 900ms linear infinite;
  }
  @keyframes spin {
    to {
      transform: rotate(1turn);
    }
  }
</style>
