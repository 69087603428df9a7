<script lang="ts">
  /** The end of a lesson: what was learned, and the next lesson. */
  import Lazy from '../../ui/Lazy.svelte';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Blocks from './text/Blocks.svelte';
  import ChallengesLink from '../challenges/ChallengesLink.svelte';
  import PlanNext from './PlanNext.svelte';
  import { lesson } from './lesson.svelte.ts';
  import { goToLesson } from '../../state/navigation.svelte.ts';
  import { restartLesson } from '../progress/resets.ts';
  import Button from '../../ui/Button.svelte';
  import ScrollingText from './text/ScrollingText.svelte';
  import { messages } from './messages.ts';
  import { readOnce } from '../../ui/read-aloud.ts';

  let { onact }: { onact: (action: Action) => void } = $props();
  let heading: HTMLElement;

  const next = $derived(lesson.nextLesson);
  const isNextCourse = $derived(
    lesson.isLast && !lesson.course?.lessons.some(({ id }) => id === next?.id),
  );
  const recap = $derived(lesson.words?.recap);
  $effect(() => {
    if (lesson.rereadIndex === undefined) heading.focus();
  });
</script>

<ScrollingText isReadAloud>
  <div class="banner" data-unspoken>
    <svg viewBox="0 0 48 48" aria-hidden="true">
      <circle class="ripple" cx="24" cy="24" r="20" />
      <circle cx="24" cy="24" r="20" />
      <path d="m15.5 24.8 5.8 5.8 11.4-12.4" />
    </svg>
    <div>
      <h3 tabindex="-1" bind:this={heading}>{messages.current.ended}</h3>
      <span>{messages.current.stepsSolved(lesson.steps.length)}</span>
    </div>
  </div>
  <Blocks blocks={lesson.words?.end ?? []} {onact} />
  {#if recap}
    <h3>{messages.current.recap}</h3>
    <Blocks blocks={recap.blocks} {onact} />
  {/if}
  <Lazy load={() => import('./EndOffers.svelte')} />
  {#if lesson.isLast}<ChallengesLink />{/if}
  <div class="others" data-unspoken>
    <Button href="#cheat-sheet">{messages.current.cheatSheet}</Button>
    <Button onclick={() => goToLesson(undefined)}>{messages.current.sandbox}</Button>
    <Button onclick={() => void restartLesson()}>{messages.current.anew}</Button>
  </div>
</ScrollingText>
<div class="foot" {@attach readOnce}>
  {#if lesson.plan}<PlanNext />
  {:else if next}
    <Button variant="strong" size="big" class="next" onclick={() => goToLesson(next.id)}>
      <small>
        {isNextCourse ? messages.current.nextCourse : messages.current.nextLesson} · {messages.current.minutes(
          next.minutes,
        )}
      </small>
      <b>{next.title[i18n.lessonLanguage]}</b>
    </Button>
  {:else}<Button variant="strong" size="big" href="#lessons">
      {messages.current.allLessons}
    </Button>{/if}
</div>

<style>
  .banner {
    display: grid;
    grid-template-columns: 32px 1fr;
    align-items: center;
    gap: 10px 12px;
    padding: 6px 12px;
    border-radius: 14px;
    background: linear-gradient(
      135deg,
      color-mix(in srgb, var(--ready) 18%, transparent),
      color-mix(in srgb, var(--ready) 5%, transparent)
    );
  }
  .banner h3 {
    margin: 0;
    color: var(--ink);
    font-size: 16px;
    font-weight: 700;
    letter-spacing: -0.012em;
    line-height: 1.25;
    outline: none;
  }
  .banner span {
    color: var(--quiet);
    font-size: var(--type);
  }
  svg {
    width: 32px;
    fill: var(--ready);
    overflow: visible;
  }
  .ripple {
    opacity: 0;
    transform-origin: center;
    animation: ripple 1100ms var(--ease) 2;
  }
  path {
    fill: none;
    stroke: var(--paper);
    stroke-width: 3.5;
    stroke-linecap: round;
    stroke-linejoin: round;
    stroke-dasharray: 26;
    animation: tick 520ms var(--ease) both;
  }
  .others {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    margin: 0 -8px;
  }
  .foot > :global(.next) {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 10px;
    padding: 8px 16px 10px;
    line-height: 1.35;
    text-align: left;
  }
  .foot > :global(.next::after) {
    content: '→' / '';
    grid-area: 1 / 2 / 3;
    font-size: 20px;
  }
  small {
    font-size: var(--type-small);
    font-weight: 500;
  }
  b {
    font-weight: 640;
  }
  @keyframes tick {
    from {
      stroke-dashoffset: 26;
    }
  }
  @keyframes ripple {
    from {
      opacity: 0.5;
    }
    to {
      transform: scale(1.7);
    }
  }
</style>
