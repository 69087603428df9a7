<script lang="ts">
  /**
   * Shows its children without scrolling: what does not fit goes to further pages. The children of an
   * element with the class `spread` are paged one by one; with `together`, they share a page if they
   * can. On small screens it scrolls instead.
   */
  import { onMount, type Snippet } from 'svelte';
  import Icon from '../../ui/Icon.svelte';
  import { hasLessonColumn } from '../../workspace/layout/breakpoints.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { paginate } from './paginate.ts';
  import { messages } from './messages.ts';

  let { children }: { children: Snippet } = $props();

  /** Pixels: the height of the page buttons. */
  const BUTTONS = 34;

  let box: HTMLElement;
  let flow: HTMLElement;
  let page = $state(0);
  let count = $state(1);
  let items: readonly HTMLElement[] = [];
  let pages: readonly number[] = [];
  /** The item that stays in view when the pages are divided anew. */
  let anchor: Element | undefined;
  let sizes: ResizeObserver | undefined;

  const itemsOf = (parent: Element): HTMLElement[] =>
    [...parent.children].flatMap((child) =>
      child.classList.contains('spread') ? itemsOf(child) : [child as HTMLElement],
    );

  const keepsWithNext = (item: HTMLElement): boolean =>
    'section' in item.dataset ||
    /[:：]\s*$/.test(item.textContent) ||
    item.matches('.together > :not(:last-child)');

  function divide(): void {
    const known = items;
    items = itemsOf(flow);
    for (const item of items) if (!known.includes(item)) sizes?.observe(item);
    for (const item of known) if (!items.includes(item)) sizes?.unobserve(item);
    const { paddingTop, paddingBottom } = getComputedStyle(box);
    const height = box.clientHeight - parseFloat(paddingTop) - parseFloat(paddingBottom);
    pages = paginate(
      items.map((item) => ({
        height: item.offsetHeight,
        keepsWithNext: keepsWithNext(item),
        startsSection: 'section' in item.dataset,
      })),
      {
        height: hasLessonColumn() ? height - items.length / 2 : Infinity,
        gap: parseFloat(getComputedStyle(flow).rowGap),
        buttons: BUTTONS,
      },
    );
    const last = pages.at(-1) ?? 0;
    const shown =
      pages[items.indexOf(anchor as HTMLElement)] ?? (anchor ? Math.min(page, last) : 0);
    for (const [index, item] of items.entries()) {
      item.toggleAttribute('data-off', pages[index] !== shown);
    }
    page = shown;
    count = last + 1;
  }

  function turn(to: number): void {
    anchor = items[pages.indexOf(to)];
    divide();
    // The button that was pressed may be gone.
    if (to === 0 || to === count - 1) box.focus({ preventScroll: true });
  }

  function show({ target }: Event): void {
    anchor = itemsOf(flow).find((item) => item.contains(target as Node)) ?? anchor;
    divide();
    const behavior = settings.isMotionReduced ? 'instant' : 'smooth';
    const block = anchor?.matches('[data-section], h4') ? 'start' : 'nearest';
    if (!hasLessonColumn()) anchor?.scrollIntoView({ block, behavior });
  }

  onMount(() => {
    // Hiding an item does not change its size, so this cannot loop.
    sizes = new ResizeObserver(divide);
    sizes.observe(box);
    const changes = new MutationObserver(divide);
    changes.observe(flow, { childList: true, subtree: true });
    flow.addEventListener('reveal', show);
    divide();
    return () => {
      sizes?.disconnect();
      changes.disconnect();
    };
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="body pager"
  class:scrolls={!hasLessonColumn()}
  tabindex={hasLessonColumn() ? -1 : 0}
  bind:this={box}
>
  <div class="flow" bind:this={flow}>{@render children()}</div>
  {#if count > 1}
    <div class="pages" style:height="{BUTTONS}px">
      {#if page > 0}
        <button class="button back" onclick={() => turn(page - 1)}>
          <Icon name="left" />{messages.current.pageBack}
        </button>
      {/if}
      <span class="number" role="status">{messages.current.pageOf(page + 1, count)}</span>
      {#if page < count - 1}
        <button class="button on" onclick={() => turn(page + 1)}>
          {messages.current.pageOn}<Icon name="left" />
        </button>
      {/if}
    </div>
  {/if}
</div>

<style>
  .pager {
    outline: none;
  }
  .scrolls:focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  .flow {
    position: relative;
    display: flex;
    flex-direction: column;
    gap: inherit;
  }
  .flow :global(.spread) {
    display: contents;
  }
  /* Out of the flow at the same width, so that it can still be measured. */
  .flow :global([data-off]) {
    position: absolute;
    inset: auto 0 100%;
    visibility: hidden;
  }
  .pages {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  .number {
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .button {
    height: 100%;
    font-size: 14px;
  }
  .back {
    margin-left: -8px;
  }
  .on,
  .on:hover:not(:disabled) {
    flex: 1;
    border: 1px solid var(--accent);
    border-radius: 9px;
    background: color-mix(in srgb, var(--accent) 10%, transparent);
    color: var(--accent);
    font-weight: 620;
  }
  .on :global(svg) {
    transform: scaleX(-1);
  }
</style>
