<script lang="ts">
  /** The step's goals, pinned below its text. Folded, only those that need attention are shown. */
  import { untrack } from 'svelte';
  import type { GoalView, StepWords } from '../../../../worker/protocol.ts';
  import { world } from '../../../state/world.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { isNarrow } from '../../../ui/breakpoints.ts';
  import { help } from '../../diagnosis/help.svelte.ts';
  import { watchFindings } from '../../findings/goal-findings.svelte.ts';
  import { type Disclosure, textOfBlock } from '../../findings/spoilers.ts';
  import { missingObject } from '../../restore/missing-object.svelte.ts';
  import { hasAttempted } from './attempts.ts';
  import { explainGoal } from './explain-goal.ts';
  import Goal from './Goal.svelte';
  import { lesson } from '../lesson.svelte.ts';
  import { messages } from '../messages.ts';

  let { words }: { words: Pick<StepWords, 'task' | 'goals' | 'fails' | 'hints'> } = $props();

  /** Simulated ms after a change in which a status may only be late. */
  const CATCH_UP_MS = 8_000;

  let list: HTMLElement;
  let isFolded = $derived(isNarrow());

  const metCount = $derived(lesson.goals.filter(({ isMet }) => isMet).length);
  const current = $derived(
    lesson.goals.find(({ why }) => why && why.is !== 'waiting' && why.is !== 'unsent') ??
      lesson.goals.find(({ isMet }) => !isMet),
  );
  const currentIndex = $derived(current ? lesson.goals.indexOf(current) : -1);

  /** When the learner first got as far as the current goal, by its index. */
  const reachedAt: Record<number, number> = { [untrack(() => currentIndex)]: 0 };
  const isAttempted = $derived.by(() => {
    void world.version;
    const { now, model } = world;
    const from = lesson.begunAt;
    const since = (reachedAt[currentIndex] = Math.min(reachedAt[currentIndex] ?? now, now));
    const actions = model.ticks.filter(
      ({ at, kind }) => at >= from && at <= now && (kind === 'input' || kind === 'fault'),
    );
    return current !== undefined && hasAttempted(current, actions, since);
  });

  const findings = watchFindings();
  const disclosure = $derived.by((): Disclosure => {
    const { prediction, goals } = lesson;
    if (lesson.isChallenge && !help.showsCauses) return 'none';
    const isPredicting = prediction !== undefined && prediction.outcome === undefined;
    if (isPredicting || goals.some(({ asks, isMet }) => asks && !isMet)) return 'settings';
    if (help.isAnswered()) return 'all';
    return help.showsCauses ? 'guided' : 'slips';
  });
  const isRequested = $derived(help.isAnswered());
  const mustGoBack = $derived(
    missingObject.current !== undefined ||
      (words.hints[world.lesson?.advice.at(-1) ?? ''] ?? []).some((block) =>
        textOfBlock(block).includes(messages.current.again),
      ),
  );
  const isCatchingUp = $derived.by(() => {
    void world.version;
    const { now, model } = world;
    const since = Math.max(lesson.begunAt, now - CATCH_UP_MS);
    const inputs = model.ticks.filter(
      ({ at, kind }) => at >= since && at <= now && kind === 'input',
    );
    return current !== undefined && hasAttempted(current, inputs, since);
  });
  const reasons = $derived(
    lesson.goals.map((goal) =>
      explainGoal(goal, findings.current[goal.id], disclosure, words, messages.current, {
        mustGoBack,
        isCatchingUp,
      }),
    ),
  );
  /** The first goal that the learner got wrong. Later ones often follow from it. */
  const mistakeIndex = $derived(reasons.findIndex((reason) => reason?.isMistake));

  const hasFailed = ({ why, brokenAt }: GoalView): boolean =>
    why?.is === 'wrong' || brokenAt !== undefined;

  // A list that is too long scrolls to the goal that needs attention.
  const failedIndex = $derived(lesson.goals.findIndex(hasFailed));
  const shownIndex = $derived([failedIndex, mistakeIndex].find((i) => i !== -1) ?? currentIndex);
  const hasFound = $derived(Boolean(reasons[shownIndex]?.found.length));
  $effect(() => {
    void [isAttempted, isFolded, hasFound, mistakeIndex];
    const item = list.children[shownIndex];
    if (!(item instanceof HTMLElement)) return;
    const top = item.offsetTop + Math.min(0, item.offsetHeight + 8 - list.clientHeight);
    // In a low list, a mistake matters more than the goal's own text.
    const found = item.querySelector<HTMLElement>('.mistake');
    const least = found ? found.offsetTop + Math.min(0, found.offsetHeight - list.clientHeight) : 0;
    list.scrollTop = Math.max(top, least);
  });
</script>

<div class="pinned" class:folded={isFolded && current !== undefined}>
  <h3>
    <button aria-expanded={!isFolded} onclick={() => (isFolded = !isFolded)}>
      {messages.current.goals}
      <span class="number">{metCount}/{lesson.goals.length}</span>
      <Icon name="down" />
    </button>
  </h3>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ul class="goals" tabindex="0" aria-live="polite" aria-relevant="text additions" bind:this={list}>
    {#each lesson.goals as goal, index (goal.id)}
      <Goal
        {goal}
        {words}
        reason={reasons[index]}
        isExplained={hasFailed(goal) ||
          index === mistakeIndex ||
          (goal === current && (isAttempted || isRequested || goal.why?.is === 'request'))}
        isHidden={isFolded && goal !== current && index !== mistakeIndex && !hasFailed(goal)}
      />
    {/each}
  </ul>
</div>

<style>
  .pinned {
    display: flex;
    flex: none;
    flex-direction: column;
    /* In a low panel, some lines of the task stay visible. */
    max-height: min(33cqh, max(56px, 100cqh - 180px));
    padding: 2px var(--inset) 0;
    border-top: 1px solid var(--hairline);
    background: var(--sunken);
    font-size: max(13px, 0.92em);
  }
  /* In a narrow panel, the title and the buttons take more lines. */
  @container (max-width: 300px) {
    .pinned {
      max-height: calc(33cqh - 40px);
    }
  }
  .folded {
    flex-direction: row-reverse;
    gap: 10px;
  }
  div.pinned h3 {
    flex: none;
    margin: 0;
    font-size: var(--type-small);
  }
  button {
    display: flex;
    align-items: center;
    gap: 6px;
    width: 100%;
    height: 24px;
  }
  button:hover {
    color: var(--ink);
  }
  .number {
    margin-right: auto;
    font-weight: 400;
  }
  button :global(svg) {
    width: 16px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.6;
    stroke-linecap: round;
  }
  [aria-expanded='false'] :global(svg) {
    transform: scaleY(-1);
  }
  ul {
    position: relative;
    flex: 1 1 auto;
    margin: 0 -4px;
    padding: 0 4px 3px;
    /* A shadow at the lower edge, which the end of the list covers. */
    background:
      linear-gradient(var(--sunken), var(--sunken)) bottom / 100% 12px no-repeat local,
      radial-gradient(farthest-side at bottom, var(--rim), transparent) left 0 bottom 1px / 100% 8px
        no-repeat;
    list-style: none;
    overflow: auto;
    outline-offset: -2px;
    scrollbar-width: thin;
  }
  .folded ul {
    padding-block: 3px 0;
  }
</style>
