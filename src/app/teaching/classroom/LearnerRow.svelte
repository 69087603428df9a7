<script lang="ts">
  /** One learner on the board. A click opens the read-only copy of their cluster. */
  import type { BoardRow } from '../../../lib/classroom.ts';
  import Icon from '../../ui/Icon.svelte';
  import { goalTextOf, stepNumberOf, titleOf } from './lesson-texts.svelte.ts';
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
  const position = $derived(learner.position);
  const isFinished = $derived(position !== undefined && position.solved >= position.steps);
  const status = $derived.by(() => {
    const waited = words.duration(learner.waitedMs);
    if (isFinished) return words.finished;
    if (isStuck) return words.stuck(waited);
    if (position === undefined || isOffline) return '';
    return position.goal === undefined ? words.noOpenGoal : words.working(waited);
  });
</script>

<li class:stuck={isStuck} class:offline={isOffline} class:finished={isFinished}>
  <a href="?board={learner.id}" title={words.openCopy}>
    <strong><bdi>{name}</bdi></strong>
    <span class="lesson">
      {#if position}
        <b class="number">{words.step(stepNumberOf(position), position.steps)}</b> ·
        {titleOf(position.lesson)}
      {:else}{words.noLesson}{/if}
    </span>
    <span class="status number">
      {#if isOffline}<span class="silent">
          {words.offline(words.duration(learner.silentMs))}
        </span>{/if}
      <span>{status}</span>
    </span>
    {#if position?.goal !== undefined}
      <span class="goal">{words.goal}{goalTextOf(position)}</span>
    {/if}
  </a>
  <button
    class="button danger"
    aria-label={words.remove(name)}
    title={words.remove(name)}
    onclick={onremove}
  >
    <Icon name="close" />
  </button>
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
    grid-template: 'name lesson' auto 'status goal' auto / 160px minmax(0, 1fr);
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
  .goal {
    grid-area: goal;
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
  @media (max-width: 560px) {
    a {
      grid-template: 'name status' auto 'lesson lesson' auto 'goal goal' auto / minmax(0, 1fr) auto;
    }
  }
</style>
