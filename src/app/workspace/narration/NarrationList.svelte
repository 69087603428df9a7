<script lang="ts">
  /**
   * The narration as a list: who did what, and why. It fills its container; older sentences are
   * dimmed and scroll away.
   */
  import { untrack } from 'svelte';
  import type { Activity } from '../../../worker/protocol.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { settings } from '../../state/settings.svelte.ts';
  import { isSlow } from '../../state/render-loop.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { guide } from '../guide.ts';
  import SentenceButton from './SentenceButton.svelte';
  import NarrationSteps from './NarrationSteps.svelte';
  import WaitCountdown from './WaitCountdown.svelte';

  /** The minimum interval between updates in real ms, so that bursts do not render every frame. */
  const REFRESH_MS = 80;
  /** The same during a drag of the timeline, where each update replaces most sentences. */
  const SCRUB_MS = 250;
  /** With many Pods the counts change all the time, so each Pod adds to it, up to this much. */
  const CROWD_MS = 400;
  /**
   * Scrolls again after this many real ms, in case other scrolling interrupted the first attempt.
   */
  const SETTLED_MS = 700;

  /** The number of sentences while the world is not at the time that is shown. They fill the list. */
  const PREVIEWED = 16;

  const id = $props.id();
  let activities = $state.raw<readonly Activity[]>(guide.current.narration());
  /** Its wait goes on during the sentences about visitors. */
  const newestOfCluster = $derived(activities.findLast(({ by }) => by !== 'visitors'));
  let timer: ReturnType<typeof setTimeout> | undefined;
  $effect(() => {
    void [world.version, guide.current.step, lifecycle.isPreviewing];
    const interval = lifecycle.isScrubbing ? SCRUB_MS : REFRESH_MS;
    // A click on the timeline is shown at once.
    if (lifecycle.isPreviewing && !lifecycle.isScrubbing) refresh();
    timer ??= setTimeout(
      () => {
        timer = undefined;
        refresh();
      },
      interval + Math.min(CROWD_MS, world.model.pods.size),
    );
  });

  function refresh(): void {
    const all = guide.current.narration();
    activities = lifecycle.isPreviewing ? all.slice(-PREVIEWED) : all;
  }

  let list = $state<HTMLElement>();
  /** Whether the list follows new sentences. False once the user scrolls back. */
  let isAtEnd = $state(true);
  const newest = $derived(activities.at(-1));

  const count = $derived(activities.length);

  /** The list's height, which changes when a button appears below it. */
  let height = $state(0);

  $effect(() => {
    void [newest, count];
    void height;
    if (list === undefined || !isAtEnd) return undefined;
    follow();
    const late = setTimeout(follow, SETTLED_MS);
    return () => clearTimeout(late);
  });

  function follow(): void {
    const isSeek = untrack(() => lifecycle.isPreviewing || !world.playback.isPlaying);
    const behavior = settings.isMotionReduced || isSlow() || isSeek ? 'instant' : 'smooth';
    if (isAtEnd) list?.scrollTo({ top: list.scrollHeight, behavior });
  }

  let scrolledTo = 0;
  function scroll(): void {
    // A scroll event can arrive after the list was removed.
    if (!list) return;
    const { scrollTop, scrollHeight, clientHeight } = list;
    const isNearEnd = scrollHeight - scrollTop - clientHeight < 40;
    // Only scrolling up stops following; an unfinished scroll down does not.
    if (isNearEnd || scrollTop < scrolledTo) isAtEnd = isNearEnd;
    scrolledTo = scrollTop;
  }

  /** Up and Down move between sentences. Tab skips the whole list. */
  function onKey(event: KeyboardEvent): void {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    const sentences = [...(list?.querySelectorAll<HTMLElement>('.sentence') ?? [])];
    const here = sentences.indexOf(document.activeElement as HTMLElement);
    if (step === undefined || here < 0) return;
    event.preventDefault();
    sentences[here + step]?.focus();
  }
</script>

<section class="story" aria-labelledby={id}>
  <header>
    <h3 {id}>{i18n.current.narration}</h3>
    <NarrationSteps onstep={() => (isAtEnd = true)} />
  </header>
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
  <ol
    bind:this={list}
    bind:clientHeight={height}
    onscroll={scroll}
    onkeydown={onKey}
    aria-labelledby={id}
  >
    {#each activities as activity (activity.id)}
      <li class:newest={activity === newest}>
        <SentenceButton {activity} tabindex={activity === newest ? 0 : -1} />
        {#if activity === newestOfCluster}<WaitCountdown {activity} />{/if}
        {#if activity !== newest}
          <Button
            class="there"
            icon="undo"
            tabindex={-1}
            label={i18n.current.goThere}
            onclick={() => world.seek(activity.at)}
          />
        {/if}
      </li>
    {:else}
      <li class="none">{guide.current.emptyNarration ?? i18n.current.noEvents}</li>
    {/each}
  </ol>
</section>

<style>
  .story {
    display: flex;
    flex-direction: column;
    min-height: 0;
    height: 100%;
  }
  header {
    flex: none;
    display: flex;
    align-items: center;
    gap: 2px;
  }
  .story header h3 {
    flex: 1;
    margin: 0;
    color: var(--quiet);
    font-size: var(--type);
    font-weight: 600;
  }
  ol {
    flex: 1;
    min-height: 0;
    overflow: auto;
    overscroll-behavior: contain;
    contain: strict;
    margin: 0;
    padding: 6px 0 0 6px;
    list-style: none;
    mask-image: linear-gradient(transparent, #000 16px);
    scrollbar-width: thin;
  }
  li {
    position: relative;
    padding: 3px 22px 5px 14px;
    border-left: 2px solid var(--hairline);
    color: var(--quiet);
    font-size: 14px;
    line-height: 1.45;
  }
  .newest {
    color: var(--ink);
    font-size: 16px;
    animation: come 320ms var(--ease);
  }
  .newest::before {
    content: '';
    position: absolute;
    top: 0.65em;
    left: -6px;
    width: 10px;
    height: 10px;
    border-radius: 50%;
    background: var(--accent);
  }
  @keyframes come {
    from {
      opacity: 0;
      transform: translateY(8px);
    }
  }
  :global(:lang(zh)) li {
    line-height: 1.65;
  }
  li > :global(.there) {
    position: absolute;
    top: 5px;
    right: 0;
    min-width: 20px;
    height: 20px;
    padding: 0;
    opacity: 0;
  }
  li:hover > :global(.there),
  li > :global(.there:focus-visible) {
    opacity: 1;
  }
</style>
