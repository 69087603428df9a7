<script lang="ts">
  /**
   * A panel's text. It scrolls, and shows a button while there is more below. A child can label that
   * button with `data-below`, and ask to be shown with the functions of reveal.ts.
   */
  import { onMount, type Snippet } from 'svelte';
  import Icon from '../../ui/Icon.svelte';
  import { settings } from '../../state/settings.svelte.ts';
  import { messages } from './messages.ts';

  let { children }: { children: Snippet } = $props();

  /** Pixels: the height of the button, and the empty space after the text. */
  const BUTTON = 28;
  const END = 12;
  /** Pixels of the earlier text that stay in view after scrolling. */
  const OVERLAP = 36;
  /** Pixels: a note's title and first line. */
  const NOTE_START = 48;

  let box: HTMLElement;
  let flow: HTMLElement;
  let hasMore = $state(false);
  let isUnread = $state(false);
  let label = $state<string>();
  /** The text's height when its end was last in view. */
  let readHeight: number | undefined;
  /** The newest note, until its start has been in view. */
  let note: HTMLElement | undefined;
  let quote = $state.raw<{ text: string; tint: string; isAbove: boolean }>();
  /** The element to reveal as soon as the panel is displayed. */
  let pending: HTMLElement | undefined;

  /** Whether the end of the present text has not been in view yet. */
  export const hasUnread = (): boolean => isUnread;

  export const focus = (): void => box.focus({ preventScroll: true });

  /** Scrolls down as far as possible without skipping a line. */
  export function readOn(): void {
    scrollBy(pageOf(box.scrollHeight - box.clientHeight - box.scrollTop));
  }

  /** Scrolls up in the same way. */
  export const readBack = (): void => scrollBy(-pageOf(box.scrollTop));

  /** Returns how many of the remaining pixels to scroll at once. */
  function pageOf(rest: number): number {
    const visible = box.clientHeight - BUTTON;
    return rest <= visible ? rest : Math.max(visible - OVERLAP, OVERLAP);
  }

  const scrollBy = (top: number): void =>
    box.scrollBy({ top, behavior: settings.isMotionReduced ? 'instant' : 'smooth' });

  const topOf = (element: Element): number =>
    element.getBoundingClientRect().top - box.getBoundingClientRect().top;

  /** Whether fewer than `height` pixels of an element are above the button. */
  const isBelow = (element: HTMLElement, height: number): boolean =>
    topOf(element) + Math.min(height, element.offsetHeight) > box.clientHeight - BUTTON;

  const isOutOfView = (element: HTMLElement): boolean =>
    topOf(element) < 0 || (hasMore && isBelow(element, NOTE_START));

  const quoteOf = (element: HTMLElement): typeof quote => ({
    text: element.innerText.trim().replaceAll(/\n+/g, ' · '),
    tint: getComputedStyle(element).borderLeftColor,
    isAbove: topOf(element) < 0,
  });

  function reveal(element: HTMLElement): void {
    const toStart = topOf(element) - OVERLAP;
    const toEnd = topOf(element) + element.offsetHeight + BUTTON + END - box.clientHeight;
    // An element that nearly fits gets the whole height.
    const fits = element.offsetHeight <= box.clientHeight + OVERLAP;
    scrollBy(Math.min(fits && toEnd > 0 ? topOf(element) - 2 : toStart, Math.max(0, toEnd)));
  }

  function showNote(): void {
    if (note !== undefined) reveal(note);
    note = quote = undefined;
    focus();
  }

  function update(): void {
    // A scroll event can arrive after the component was removed.
    if (!box || box.clientHeight === 0) return;
    if (pending?.isConnected) reveal(pending);
    pending = undefined;
    hasMore = box.scrollHeight - box.clientHeight - box.scrollTop > END + 1;
    if (!hasMore) readHeight = flow.offsetHeight;
    isUnread = hasMore && readHeight !== flow.offsetHeight;
    if (!note?.isConnected || !isOutOfView(note)) note = undefined;
    quote = note && quoteOf(note);
    label = [...flow.querySelectorAll<HTMLElement>('[data-below]')].find((each) =>
      isBelow(each, 3 * OVERLAP),
    )?.dataset['below'];
  }

  onMount(() => {
    const sizes = new ResizeObserver(update);
    sizes.observe(box);
    sizes.observe(flow);
    flow.addEventListener('reveal', ({ target }) => {
      pending = target as HTMLElement;
      update();
    });
    flow.addEventListener('announce', ({ target }) => {
      note = target as HTMLElement;
      update();
    });
    queueMicrotask(update);
    return () => sizes.disconnect();
  });
</script>

<div class="scrolling" style:--button="{BUTTON}px" style:--end="{END}px">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroller" tabindex="0" bind:this={box} onscroll={update}>
    <div class="flow" bind:this={flow}>{@render children()}</div>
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
  {:else if hasMore}
    <!-- The keyboard scrolls the text itself. -->
    <button class="below" class:named={label !== undefined} tabindex="-1" onclick={readOn}>
      <span>{label ?? messages.current.moreBelow}<Icon name="down" /></span>
    </button>
  {/if}
</div>

<style>
  .scrolling {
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
    gap: 10px;
    min-height: 100%;
    padding: 10px var(--inset, 16px) var(--end);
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
