<script lang="ts">
  /** One learner on the board. A click opens the read-only copy of their cluster. */
  import type { BoardRow, HandedInExam } from '../../../lib/classroom.ts';
  import Button from '../../ui/Button.svelte';
  import {
    examProgressOf,
    examTitleOf,
    goalTextOf,
    stepNumberOf,
    titleOf,
    workTitleOf,
  } from './lesson-texts.svelte.ts';
  import { messages } from './messages.ts';

  let {
    learner,
    name,
    isOffline,
    isStuck,
    onremove,
  }: {
    learner: BoardRow;
    name: string;
    isOffline: boolean;
    isStuck: boolean;
    onremove: () => void;
  } = $props();

  const words = $derived(messages.current);
  const { position, exam, handedIn, bestSolved, tooLarge = [] } = $derived(learner);
  const headingOf = (attempt: HandedInExam): string => examTitleOf(attempt.exam, attempt.setCode);
  const headings = $derived(new Set(handedIn.map(headingOf)));
  /** An exam's clock runs on while its page is closed, except in practice mode. */
  const unseenMinutes = $derived(exam?.isPractice ? 0 : Math.floor(learner.silentMs / 60_000));
  const isFinished = $derived(position !== undefined && position.solved >= position.steps);
  const status = $derived.by(() => {
    const waited = words.duration(learner.waitedMs);
    if (exam && !position && !isOffline) return words.inExam;
    if (isFinished) return words.finished;
    if (position?.isGivenUp) return words.gaveUp;
    if (isStuck) return words.stuck(waited);
    if (position === undefined || isOffline) return '';
    return position.goal === undefined ? words.noOpenGoal : words.working(waited);
  });

  function modeOf(attempt: Pick<HandedInExam, 'isPractice' | 'isRelaxed'>): string {
    if (attempt.isRelaxed) return words.relaxed;
    return attempt.isPractice ? words.practice : '';
  }
  const scoreOf = ({ percent, ...attempt }: HandedInExam): string =>
    (percent === undefined ? words.notScored : `${percent}%`) + modeOf(attempt);
</script>

<li class:stuck={isStuck} class:offline={isOffline} class:finished={isFinished}>
  <a href="?board={learner.id}" title={words.openCopy}>
    <strong><bdi>{name}</bdi></strong>
    <span class="lesson">
      {#if position}
        {@const bestSteps = learner.bestSteps ?? position.steps}
        <b class="number">{words.step(stepNumberOf(position), position.steps)}</b> ·
        {titleOf(position.lesson)}
        {#if position.points}
          · {words.points(...position.points)}
        {:else if bestSolved / bestSteps > position.solved / position.steps}
          · {words.best(bestSolved, bestSteps)}
        {/if}
      {:else if learner.isForeign}{words.inForeign}
      {:else if !exam}{words.noLesson}{/if}
      {#if exam}
        <span class="exam number">
          <b>{examTitleOf(exam.exam, exam.set?.code)}</b>{modeOf(exam)} ·
          {examProgressOf(exam)} · {words.timeLeft(exam.minutesLeft - unseenMinutes)}
        </span>
      {/if}
    </span>
    <span class="status number">
      {#if isOffline}<span class="silent">
          {words.offline(words.duration(learner.silentMs))}
        </span>{/if}
      <span class:gave-up={position?.isGivenUp}>{status}</span>
    </span>
    <span class="details">
      {#if position?.goal !== undefined}
        <span class="goal">{words.goal}{goalTextOf(position)}</span>
      {/if}
      {#each headings as heading (heading)}
        {@const scores = handedIn.filter((attempt) => headingOf(attempt) === heading).map(scoreOf)}
        <span class="number">{words.handedIn(heading, scores)}</span>
      {/each}
      {#if tooLarge.length > 0}
        <span class="outdated">{words.outdated(tooLarge.map(workTitleOf))}</span>
      {/if}
    </span>
  </a>
  <Button variant="danger" icon="close" label={words.remove(name)} onclick={onremove} />
</li>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    padding-right: var(--s1);
    border: 1px solid var(--hairline);
    border-radius: var(--radius);
    background: var(--paper);
  }
  li:hover {
    border-color: var(--accent);
  }
  a {
    display: grid;
    grid-template: 'name lesson' auto 'status details' auto / 160px minmax(0, 1fr);
    gap: 0 var(--s3);
    padding: 4px var(--s3);
    color: inherit;
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  strong {
    grid-area: name;
    overflow: hidden;
  }
  b {
    font-weight: 600;
  }
  .lesson {
    grid-area: lesson;
  }
  .status {
    grid-area: status;
    display: grid;
    align-content: start;
  }
  .details {
    grid-area: details;
    display: grid;
  }
  .exam {
    display: block;
  }
  .gave-up,
  .outdated {
    color: var(--warning);
  }
  .status,
  .goal,
  .offline a,
  .silent {
    color: var(--quiet);
  }
  .stuck {
    border-color: var(--warning);
    box-shadow: inset 4px 0 var(--warning);
  }
  .stuck :is(.status, .goal) {
    color: var(--warning);
    font-weight: 600;
  }
  .finished .status {
    color: var(--ready);
  }
  .offline {
    border-style: dashed;
    background: none;
  }
  @media (--upright-phone) {
    a {
      grid-template:
        'name status' auto 'lesson lesson' auto 'details details' auto / minmax(0, 1fr)
        auto;
    }
  }
</style>
