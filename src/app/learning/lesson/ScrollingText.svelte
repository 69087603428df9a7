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
  /** The largest share of the height that a docked note takes. */
  const DOCK_SHARE = 0.3;

  let box: HTMLElement;
  let flow: HTMLElement;
  let hasMore = $state(false);
  let isUnread = $state(false);
  let label = $state<string>();
  /** The text's height when its end was last in view. */
  let readHeight: number | undefined;
  let docked: HTMLElement | undefined;
  /** The element to reveal as soon as the panel is displayed. */
  let pending: HTMLElement | undefined;

  /** Whether the end of the present text has not been in view yet. */
  export const hasUnread = (): boolean => isUnread;

  export const focus = (): void => box.focus({ preventScroll: true });

  /** Scrolls down as far as possible without skipping a line. */
  export function readOn(): void {
    const visible = box.clientHeight - BUTTON - dockedHeight();
    const rest = box.scrollHeight - box.clientHeight - box.scrollTop;
    scrollBy(rest <= visible ? rest : Math.max(visible - OVERLAP, OVERLAP));
  }

  const scrollBy = (top: number): void =>
    box.scrollBy({ top, behavior: settings.isMotionReduced ? 'instant' : 'smooth' });

  const topOf = (element: Element): number =>
    element.getBoundingClientRect().top - box.getBoundingClientRect().top;

  const dockedHeight = (): number =>
    Math.min(docked?.offsetHeight ?? 0, box.clientHeight * DOCK_SHARE);

  /** Docks a note instead of the previous one, unless its own place is in view. */
  function dock(note: HTMLElement | undefined): void {
    docked?.removeAttribute('data-docked');
    docked = note;
    if (note === undefined || box.clientHeight === 0) return;
    const edge = box.clientHeight - BUTTON - dockedHeight();
    if (hasMore && note.isConnected && topOf(note) > edge) {
      note.setAttribute('data-docked', '');
      note.style.bottom = `${box.clientHeight - edge - note.offsetHeight}px`;
    } else docked = undefined;
  }

  function reveal(element: HTMLElement): void {
    dock(undefined);
    const toStart = topOf(element) - OVERLAP;
    const toEnd = topOf(element) + element.offsetHeight + BUTTON + END - box.clientHeight;
    const fits = element.offsetHeight + END <= box.clientHeight;
    scrollBy(Math.min(fits && toEnd > 0 ? topOf(element) : toStart, Math.max(0, toEnd)));
  }

  function update(): void {
    // A scroll event can arrive after the component was removed.
    if (!box || box.clientHeight === 0) return;
    if (pending?.isConnected) reveal(pending);
    pending = undefined;
    hasMore = box.scrollHeight - box.clientHeight - box.scrollTop > END + 1;
    if (!hasMore) readHeight = flow.offsetHeight;
    isUnread = hasMore && readHeight !== flow.offsetHeight;
    dock(docked);
    label = [...flow.querySelectorAll<HTMLElement>('[data-below]')].find(
      (each) => topOf(each) + 2 * OVERLAP > box.clientHeight - BUTTON,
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
    flow.addEventListener('dock', ({ target }) => {
      update();
      dock(target as HTMLElement);
    });
    // A docked note must not hide the control that the keyboard has reached.
    flow.addEventListener('keyup', ({ key, target }) => {
      if (key === 'Tab' && docked !== undefined) reveal(target as HTMLElement);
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
  {#if hasMore}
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
    outline-offset: -2px;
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
  .flow :global([data-docked]) {
    position: sticky;
    box-shadow:
      0 0 0 5px var(--paper),
      0 -10px 10px 4px var(--paper);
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
  span :global(svg) {
    width: 16px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
