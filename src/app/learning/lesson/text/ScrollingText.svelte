<script lang="ts">
  /**
   * A panel's text. It scrolls, and shows a button while there is more below. A child can label that
   * button with `data-below`, and ask to be shown with the functions of reveal.ts.
   */
  import { onMount, type Snippet } from 'svelte';
  import Icon from '../../../ui/Icon.svelte';
  import { settings } from '../../../state/settings.svelte.ts';
  import { messages } from '../messages.ts';
  import * as geometry from './scroll-geometry.ts';
  import { readOnce } from '../../../ui/read-aloud.ts';
  import { pointByKeys } from '../../../workspace/pointing/point-by-keys.ts';

  interface Props {
    /** Whether a screen reader gets the whole text when it appears. */
    isReadAloud?: boolean;
    /** Whether it keeps a third of the panel's height, whatever is pinned below it. */
    keepsThird?: boolean;
    children: Snippet;
  }

  let { isReadAloud = false, keepsThird = false, children }: Props = $props();

  let box: HTMLElement;
  let flow: HTMLElement;
  /** Set while there is text below. It is unread until its end has been in view. */
  let more = $state.raw<{ label: string | undefined; isUnread: boolean }>();
  /** Set while the start of the newest note has not been in view. */
  let quote = $state.raw<{ note: HTMLElement; text: string; tint: string; isAbove: boolean }>();
  /** The text's height when its end was last in view. */
  let readHeight: number | undefined;
  /** The children's latest requests. They wait here while the panel is hidden. */
  let requests: { reveal?: HTMLElement; announce?: HTMLElement } = {};
  /** The last revealed element. It stays in view when the box is resized, until the user takes over. */
  let revealed: HTMLElement | undefined;
  let boxHeight = 0;

  export const hasUnread = (): boolean => more?.isUnread ?? false;
  export const focus = (): void => box.focus({ preventScroll: true });
  export const readOn = (): void => scrollBy(geometry.pageOf(box, geometry.restBelow(box)));
  export const readBack = (): void => scrollBy(-geometry.pageOf(box, box.scrollTop));

  function scrollBy(top: number): void {
    revealed = undefined;
    box.scrollBy({ top, behavior: settings.isMotionReduced ? 'instant' : 'smooth' });
  }

  function measureMore(): typeof more {
    if (!geometry.hasTextBelow(box)) return undefined;
    const labelled = [...flow.querySelectorAll<HTMLElement>('[data-below]')];
    const label = labelled.find((each) => geometry.isBelow(box, each))?.dataset['below'];
    return { label, isUnread: readHeight !== flow.offsetHeight };
  }

  function quoteOf(note: HTMLElement | undefined): typeof quote {
    if (!note?.isConnected) return undefined;
    const place = geometry.placeOfNote(box, note);
    if (place === 'in view') return undefined;
    const text = note.innerText.trim().replaceAll(/\n+/g, ' · ');
    return { note, text, tint: getComputedStyle(note).borderLeftColor, isAbove: place === 'above' };
  }

  function showNote(): void {
    if (quote) scrollBy(geometry.distanceTo(box, quote.note));
    quote = undefined;
    focus();
  }

  function update(): void {
    // A scroll event can arrive after the component was removed.
    if (!box || box.clientHeight === 0) return;
    const target = requests.reveal ?? (box.clientHeight === boxHeight ? undefined : revealed);
    boxHeight = box.clientHeight;
    if (target?.isConnected) {
      scrollBy(geometry.distanceTo(box, target));
      revealed = target;
    }
    quote = quoteOf(requests.announce ?? quote?.note);
    requests = {};
    more = measureMore();
    if (more === undefined) readHeight = flow.offsetHeight;
  }

  onMount(() => {
    const sizes = new ResizeObserver(update);
    sizes.observe(box);
    sizes.observe(flow);
    for (const type of ['reveal', 'announce'] as const)
      flow.addEventListener(type, ({ target }) => {
        requests[type] = target as HTMLElement;
        update();
      });
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      box.addEventListener(type, () => (revealed = undefined), { passive: true });
    queueMicrotask(update);
    return () => sizes.disconnect();
  });
</script>

<div
  class="scrolling"
  style:min-height={keepsThird ? '33.5cqh' : undefined}
  class:has-more={more}
  style:--button="{geometry.BUTTON}px"
  style:--end="{geometry.END}px"
>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="scroller"
    role="article"
    aria-label={messages.current.lessonText}
    tabindex="0"
    bind:this={box}
    onscroll={update}
    {@attach pointByKeys('ArrowLeft', 'ArrowRight', '.reader')}
  >
    <div class="flow" bind:this={flow} {@attach isReadAloud && readOnce}>{@render children()}</div>
  </div>
  {#if quote}
    <button
      class="below quote"
      class:up={quote.isAbove}
      style:--tint={quote.tint}
      onclick={showNote}
    >
      <span data-text={quote.text}><Icon name="down" /></span>
    </button>
  {:else if more}
    <!-- The keyboard scrolls the text itself. -->
    <button class="below" class:named={more.label !== undefined} tabindex="-1" onclick={readOn}>
      <span>{more.label ?? messages.current.moreBelow}<Icon name="down" /></span>
    </button>
  {/if}
</div>

<style>
  .scrolling {
    --gap: 8px;
    position: relative;
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
  }
  .scroller {
    /* Contains the screen-reader-only text, which would otherwise make the page scroll. */
    position: relative;
    overflow: auto;
    /* The browser would move the task when a note replaces a guess. */
    overflow-anchor: none;
    outline-offset: -2px;
    outline-color: var(--rim);
    scroll-padding-block: var(--end) calc(var(--button) + var(--end));
    /* A scrollbar that appears must not wrap the text anew. */
    scrollbar-gutter: stable;
    scrollbar-width: thin;
  }
  .flow {
    display: flex;
    flex-direction: column;
    gap: var(--gap);
    min-height: 100%;
    /* The scrollbar's gutter is part of the right margin. */
    padding: var(--gap) calc(var(--inset, 16px) - 8px) var(--end) var(--inset, 16px);
  }
  .below {
    position: absolute;
    inset: auto 10px 0;
    display: grid;
    place-items: center;
    height: var(--button);
    background: linear-gradient(transparent, var(--paper) 8px);
  }
  span {
    display: flex;
    align-items: center;
    gap: 2px;
    padding: 0 7px 0 12px;
    border: 1px solid color-mix(in srgb, var(--accent) 55%, transparent);
    border-radius: 11px;
    background: var(--raised);
    color: var(--accent);
    font-size: var(--type-small);
    font-weight: 620;
    line-height: 20px;
  }
  .named span,
  .below:hover span {
    background: var(--accent);
    color: var(--on-accent);
  }
  .quote {
    inset: auto 0 0;
    height: auto;
    outline-offset: -2px;
  }
  .below.quote span {
    justify-content: space-between;
    gap: 8px;
    width: 100%;
    padding: 4px var(--inset, 16px);
    border: 0;
    border-top: 2px solid var(--tint);
    border-radius: 0;
    background: color-mix(in srgb, var(--tint) 16%, var(--paper));
    color: var(--ink);
    font-size: var(--type);
    font-weight: 500;
    line-height: 18px;
    text-align: left;
  }
  .quote span::before {
    content: attr(data-text);
    display: -webkit-box;
    overflow: hidden;
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  span :global(svg) {
    flex: none;
    width: 16px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .up :global(svg) {
    transform: scaleY(-1);
  }
</style>
