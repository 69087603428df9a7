<script lang="ts">
  /**
   * One goal: whether it is met and, if not, why. If it failed for good, a button seeks to that
   * time.
   */
  import type { GoalView, StepWords } from '../../../../worker/protocol.ts';
  import { lifecycle } from '../../../state/lifecycle.svelte.ts';
  import { formatClock } from '../../../ui/format-time.ts';
  import { world } from '../../../state/world.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import AnswerInput from './AnswerInput.svelte';
  import RichText from '../text/RichText.svelte';
  import type { GoalExplanation } from './explain-goal.ts';
  import { messages } from '../messages.ts';

  let {
    goal,
    words,
    reason,
    isExplained,
    isHidden,
  }: {
    goal: GoalView;
    words: Pick<StepWords, 'goals'>;
    reason: GoalExplanation | undefined;
    /** Whether it says why it is not met without being asked. */
    isExplained: boolean;
    isHidden: boolean;
  } = $props();

  const uid = $props.id();
  const isMet = $derived(goal.isMet);
  const brokenAt = $derived(goal.brokenAt);
  const isWaiting = $derived(goal.why?.is === 'waiting');
  /** The learner's own choice to show or hide the reason. */
  let isWanted = $state<boolean>();
  const why = $derived(brokenAt !== undefined || (isWanted ?? isExplained) ? reason : undefined);
  const secondsLeft = $derived(Math.ceil(((goal.heldUntil ?? 0) - world.now) / 1000));
  const isThere = $derived(lifecycle.isInPast && Math.abs(world.now - (brokenAt ?? 0)) < 1);
</script>

{#snippet explanation({ found, advice, isMistake, isCounting }: GoalExplanation)}
  {#if found.length > 0}<span
      class="found"
      class:mistake={isMistake}
      aria-live={isCounting ? 'off' : undefined}
    >
      <RichText spans={found} />
    </span>{/if}
  <RichText spans={advice} />
{/snippet}

<li
  hidden={isHidden}
  class:met={isMet}
  class:broken={brokenAt !== undefined}
  class:later={isWaiting}
>
  <svg viewBox="0 0 18 18" aria-hidden="true">
    <circle cx="9" cy="9" r="7.250" />
    {#if brokenAt !== undefined}<path d="m6.300 6.300 5.400 5.400m0-5.400-5.400 5.400" />
    {:else if isMet}<path d="m5.500 9.300 2.400 2.400 4.700-5" />{/if}
  </svg>
  <div>
    <span id={uid}><RichText spans={words.goals[goal.id] ?? [goal.id]} /></span>
    {#if isMet}<span class="unseen">({messages.current.met})</span>{/if}
    {#if brokenAt !== undefined}
      <small>
        {messages.current.broken(formatClock(brokenAt))}
        {#if why}{@render explanation(why)}{/if}
        {#if !isThere && world.lesson?.isShown !== true}
          <button class="there" onclick={() => world.seek(brokenAt)}>
            {messages.current.goThere}
          </button>
        {/if}
      </small>
    {:else if goal.heldUntil !== undefined && secondsLeft > 0}
      <small aria-live="off">{messages.current.held(secondsLeft)}</small>
    {:else if why}<small>{@render explanation(why)}</small>{/if}
    {#if goal.asks && !isMet && !isWaiting}<AnswerInput {goal} labelledby={uid} />{/if}
  </div>
  {#if reason && brokenAt === undefined}
    <Button
      size="tiny"
      class="why"
      icon="help"
      label={messages.current.whyNot}
      aria-describedby={uid}
      aria-expanded={why !== undefined}
      onclick={() => (isWanted = why === undefined)}
    />
  {/if}
</li>

<style>
  li:not([hidden]) {
    display: grid;
    grid-template-columns: 24px minmax(0, 1fr) auto;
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
  li:not(.broken) .found {
    display: block;
    margin-block: 2px;
    padding-left: 7px;
    border-left: 2px solid var(--rim);
    color: var(--ink);
  }
  li:not(.broken) .mistake {
    border-color: var(--warning);
  }
  .broken small {
    color: var(--failed);
  }
  li > :global(.button.why) {
    margin: -3px -4px -3px 0;
    padding: 0;
    background: none;
    outline-offset: -3px;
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
</style>
