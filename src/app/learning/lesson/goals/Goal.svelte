<script lang="ts">
  /** One item of the checklist. If the goal failed for good, a button seeks to that time. */
  import { gradeKey } from '../../../../lib/grade.ts';
  import { untrack } from 'svelte';
  import type { GoalView, StepWords } from '../../../../worker/protocol.ts';
  import { lifecycle } from '../../../state/lifecycle.svelte.ts';
  import { formatClock } from '../../../ui/format-time.ts';
  import { world } from '../../../state/world.svelte.ts';
  import AnswerInput from './AnswerInput.svelte';
  import RichText from '../text/RichText.svelte';
  import { messages } from '../messages.ts';
  import { toSpans } from '../../../locales/describe-finding.ts';
  import { describeEffects } from '../../../locales/describe-review.ts';
  import { reviewWords } from '../../review/messages.ts';
  import { lesson } from '../lesson.svelte.ts';
  import { trials } from './trials.svelte.ts';
  import { announcer } from '../../../ui/announcer.ts';
  import { readOnce, spokenText } from '../../../ui/read-aloud.ts';

  let {
    goal,
    words,
    isHidden,
  }: {
    goal: GoalView;
    words: Pick<StepWords, 'goals' | 'fails'>;
    isHidden: boolean;
  } = $props();

  const uid = $props.id();
  const isMet = $derived(goal.isMet);
  const points = $derived(lesson.pointsFor(goal.id));
  /** Says why the tick and the points disagree: a step counts by its best moment. */
  const pointsNote = $derived.by(() => {
    const { step = '', grade } = lesson.view ?? {};
    const isEarned = grade?.earned.includes(gradeKey(step, goal.id)) ?? false;
    if (isEarned === isMet || !points) return '';
    return messages.current.graded[isEarned ? 'kept' : 'notCounted'];
  });
  const brokenAt = $derived(goal.brokenAt);
  const isWaiting = $derived(goal.why?.is === 'waiting');
  const isWorkaround = $derived(
    goal.id === lesson.goals.find(({ about, why }) => about === 'cause' && why)?.id &&
      goal.why?.is !== 'unsent' &&
      lesson.goals.every((each) => each.about !== undefined || each.isMet),
  );
  const isUntried = $derived(goal.why?.is === 'unsent' && goal.why.isTrial);
  /** The first of the untried goals shows that their test runs. */
  const isBeingTried = $derived(
    world.lesson?.trialAt !== undefined &&
      goal.id === lesson.goals.find(({ why }) => why?.is === 'unsent')?.id,
  );
  const secondsLeft = $derived(Math.ceil(((goal.heldUntil ?? 0) - world.now) / 1000));
  const isThere = $derived(lifecycle.isInPast && Math.abs(world.now - (brokenAt ?? 0)) < 1);

  let label = $state<HTMLElement>();
  let wasMet = untrack(() => isMet);
  $effect(() => {
    if (isMet && !wasMet)
      announcer.say(
        () => (label ? `${messages.current.goalMet} ${spokenText(label)}` : ''),
        'goal',
      );
    // A goal that holds when the cluster arrives is not the learner's doing.
    wasMet = isMet || lifecycle.isSettingUp;
  });
</script>

<li
  hidden={isHidden}
  class:met={isMet}
  class:broken={brokenAt !== undefined}
  class:later={isWaiting}
  title={isUntried
    ? messages.current.trial.waits
    : goal.why?.is === 'unsent'
      ? messages.current.unsent
      : undefined}
>
  <svg viewBox="0 0 18 18" aria-hidden="true">
    <circle cx="9" cy="9" r="7.250" />
    {#if brokenAt !== undefined}<path d="m6.300 6.300 5.400 5.400m0-5.400-5.400 5.400" />
    {:else if isMet}<path d="m5.500 9.300 2.400 2.400 4.700-5" />{/if}
  </svg>
  <div>
    <span id={uid} bind:this={label}><RichText spans={words.goals[goal.id] ?? [goal.id]} /></span>
    {#if points !== undefined}<span class="points">
        ({messages.current.graded.points(points)}{pointsNote})
      </span>{/if}
    {#if isMet}<span class="unseen">({messages.current.met})</span>{/if}
    {#if brokenAt !== undefined}
      <small {@attach readOnce}>
        {messages.current.broken(formatClock(brokenAt))}
        {#if !isThere && world.lesson?.isShown !== true}
          <button class="there" onclick={() => world.seek(brokenAt)}>
            {messages.current.goThere}
          </button>
        {/if}
      </small>
    {:else if goal.heldUntil !== undefined && secondsLeft > 0}
      <small data-unspoken>{messages.current.held(secondsLeft)}</small>
    {/if}
    {#if goal.why?.is === 'side-effects'}
      {#each describeEffects(goal.why.effects, reviewWords.current) as text (text)}
        <small {@attach readOnce}><RichText spans={toSpans(text)} /></small>
      {/each}
    {:else if goal.why?.is === 'trial'}
      {#await import('./TrialMiss.svelte') then { default: TrialMiss }}
        <small class="missed" {@attach readOnce}>
          <TrialMiss why={goal.why} text={words.fails[goal.id] ?? []} />
        </small>
      {/await}
    {:else if isBeingTried && trials.hasFailed}
      <small {@attach readOnce}>
        {messages.current.trial.failed}
        <button class="there" onclick={() => trials.retry()}>{messages.current.trial.again}</button>
      </small>
    {:else if isBeingTried}
      <small {@attach readOnce}>{messages.current.trial.runs}</small>
    {:else if isWorkaround}
      <small class="workaround" {@attach readOnce}>
        {world.lesson?.visitors
          ? reviewWords.current.servedWorkaround
          : reviewWords.current.verdicts.workaround}
      </small>
    {/if}
    {#if goal.asks && !isMet && !isWaiting}<AnswerInput {goal} labelledby={uid} />{/if}
  </div>
</li>

<style>
  li:not([hidden]) {
    display: grid;
    grid-template-columns: 24px minmax(0, 1fr);
    min-height: 24px;
    padding-bottom: 5px;
    line-height: 1.4;
    transition: color 300ms var(--ease);
  }
  svg {
    width: 16px;
    height: 16px;
    margin-top: 0.1em;
    fill: none;
    stroke: var(--rim);
    stroke-width: 1.5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .met circle {
    fill: var(--ready);
    stroke: var(--ready);
  }
  .met path {
    stroke: var(--paper);
    stroke-width: 2;
    stroke-dasharray: 12;
    animation: tick 320ms var(--ease) both;
  }
  .broken circle,
  .broken path {
    stroke: var(--failed);
  }
  .later {
    color: var(--quiet);
  }
  .later circle {
    stroke-dasharray: 2 3;
  }
  small {
    display: block;
    color: var(--quiet);
    font-size: var(--type);
    line-height: 1.4;
    overflow-wrap: anywhere;
  }
  .points {
    color: var(--quiet);
    font-size: var(--type-small);
    white-space: nowrap;
  }
  .broken small {
    color: var(--failed);
  }
  .there {
    padding: 2px 0;
    color: var(--accent);
    font-weight: 600;
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  @keyframes tick {
    from {
      stroke-dashoffset: 12;
    }
  }
  small.missed {
    color: var(--warning);
  }
  small.workaround {
    color: var(--warning);
    font-size: inherit;
    font-weight: 600;
  }
</style>
