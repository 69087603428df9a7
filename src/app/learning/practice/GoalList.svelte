<script lang="ts">
  /** A task's goals with their points. A missed goal says what was wanted and what was there. */
  import type { Snippet } from 'svelte';
  import {
    type GoalScore,
    type Task,
    type TaskGoal,
    taskInEdition,
    type TaskScore,
    taskStep,
  } from '../../../worker/for-lessons.ts';
  import type { Span } from '../../../worker/protocol.ts';
  import RichText from '../lesson/text/RichText.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { describeMiss } from './describe-miss.ts';
  import { goalMessages } from './goal-messages.ts';

  let {
    task,
    score,
    only,
    hasPoints = true,
    afterMiss,
  }: {
    task: Task;
    score: TaskScore;
    /** The id of the only goal to show. */
    only?: string;
    hasPoints?: boolean;
    /** Rendered below each missed goal. */
    afterMiss?: Snippet<[TaskGoal, GoalScore]>;
  } = $props();

  const ROWS = ['checked', 'wanted', 'found'] as const;

  const words = $derived(goalMessages.current);
  const judged = $derived(score.goals.length > 0 ? taskInEdition(task, score.edition) : task);
  const goals = $derived(judged.goals.filter(({ id }) => id === (only ?? id)));
  const textOf = (id: string): readonly Span[] =>
    judged.module.words[i18n.lessonLanguage].steps[taskStep]?.goals[id] ?? [id];
</script>

<ul class="goal-list">
  {#each goals as goal (goal.id)}
    {@const own = score.goals.find(({ id }) => id === goal.id)}
    {@const isEarned = own?.isMet === true && own.blockedBy === undefined}
    <li class:met={isEarned} class:blocked={own?.blockedBy !== undefined}>
      <svg viewBox="0 0 18 18" role="img" aria-label={own?.isMet ? words.met : words.missed}>
        <circle cx="9" cy="9" r="7.25" />
        <path d={own?.isMet ? 'm5.5 9.3 2.4 2.4 4.7-5' : 'm6.3 6.3 5.4 5.4m0-5.4-5.4 5.4'} />
      </svg>
      <span><RichText spans={textOf(goal.id)} /></span>
      {#if hasPoints && goal.points === 0}<span class="points">{words.required}</span>
      {:else if hasPoints}
        <span class="points number">
          <span aria-hidden="true">{words.points(own?.points ?? 0, goal.points)}</span>
          <span class="unseen">{words.pointsOf(own?.points ?? 0, goal.points)}</span>
        </span>
      {/if}
      {#if own?.blockedBy !== undefined}
        <p class="why">{words.blockedBy} <RichText spans={textOf(own.blockedBy)} /></p>
      {:else if own?.isMet === false}
        {@const miss = describeMiss(goal, own, words)}
        <div class="why">
          {#if own.lostAfter}<b>{words.review.lostAfter[own.lostAfter]}</b>{/if}
          {#if own.lostAfter === 'trial'}<pre>{goal.trial}</pre>{/if}
          <dl>
            {#each ROWS as row (row)}
              {@const text = miss[row]}
              {#if text}
                <dt>{words[row]}</dt>
                <dd>
                  <RichText spans={text.spans} />
                  {#if text.listing !== undefined}<pre>{text.listing}</pre>{/if}
                </dd>
              {/if}
            {/each}
          </dl>
          {#if miss.detail !== undefined}
            <details>
              <summary>{words.detail}</summary>
              <pre>{miss.detail}</pre>
            </details>
          {/if}
          {@render afterMiss?.(goal, own)}
        </div>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 10px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    position: relative;
    display: grid;
    grid-template-columns: 18px minmax(0, 1fr) auto;
    gap: 4px 10px;
    line-height: 1.45;
  }
  svg {
    width: 18px;
    height: 18px;
    margin-top: 0.1em;
    fill: none;
    stroke: var(--failed);
    stroke-width: 1.5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .blocked svg {
    stroke: var(--warning);
  }
  .met circle {
    fill: var(--ready);
    stroke: var(--ready);
  }
  .met path {
    stroke: var(--paper);
    stroke-width: 2;
  }
  .points {
    color: var(--quiet);
    font-size: var(--type);
    line-height: 1.65;
  }
  .why {
    display: grid;
    grid-column: 2 / -1;
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
    margin: 0 0 6px;
    font-size: var(--type);
    overflow-wrap: anywhere;
  }
  p.why {
    display: block;
    color: var(--quiet);
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 3px 10px;
    margin: 0;
  }
  dt,
  summary {
    color: var(--quiet);
  }
  dd {
    margin: 0;
  }
  summary {
    width: fit-content;
    padding: 3px 0;
    cursor: pointer;
  }
  pre {
    margin: 3px 0 0;
    padding: 6px 9px;
    border-radius: 6px;
    background: var(--screen);
    font-size: var(--type-small);
    white-space: pre-wrap;
  }
</style>
