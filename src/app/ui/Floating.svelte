<script lang="ts">
  /** A card beside an element or a point, inside the window: the base of menus, popovers and tips. */
  import { autoUpdate, computePosition, flip, offset, shift } from '@floating-ui/dom';
  import type { Placement } from '@floating-ui/dom';
  import { onMount } from 'svelte';
  import type { HTMLAttributes } from 'svelte/elements';

  interface Props extends HTMLAttributes<HTMLElement> {
    anchor: Element | DOMRectInit;
    placement: Placement;
    /** Called for Escape, and when the pointer or a key is used outside the card and its anchor. */
    ondismiss?: () => void;
  }

  let { anchor, placement, ondismiss, children, ...rest }: Props = $props();

  const middleware = [offset(6), flip({ padding: 8 }), shift({ padding: 8, crossAxis: true })];
  let card: HTMLElement;

  // The top layer needs Chrome 114, Safari 17 or Firefox 125. Older browsers use the z-index.
  onMount(() => card.showPopover?.());

  $effect(() => {
    const [at, { style }] = [anchor, card];
    const reference =
      at instanceof Element ? at : { getBoundingClientRect: () => DOMRect.fromRect(at) };
    const options = { placement, middleware, strategy: 'fixed' } as const;
    return autoUpdate(reference, card, () => {
      void computePosition(reference, card, options).then(({ x, y }) =>
        Object.assign(style, { left: `${x}px`, top: `${y}px` }),
      );
    });
  });

  function dismissOutside(event: Event): void {
    if (!event.composedPath().some((each) => each === card || each === anchor)) ondismiss?.();
  }

  /** Escape closes the card, and not also the dialog or the inspector behind it. */
  function dismissOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || ondismiss === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    ondismiss();
  }
</script>

<svelte:window
  onpointerdowncapture={dismissOutside}
  onkeyupcapture={dismissOutside}
  onkeydowncapture={dismissOnEscape}
/>

<div
  {...rest}
  class={['floating', rest.class]}
  popover={'popover' in HTMLElement.prototype ? 'manual' : undefined}
  bind:this={card}
>
  {@render children?.()}
</div>

<style>
  .floating {
    position: fixed;
    z-index: 70;
    inset: 0 auto auto 0;
    width: max-content;
    min-width: 200px;
    max-width: min(440px, 100vw - 16px);
    max-height: calc(100dvh - 56px);
    margin: 0;
    padding: 6px;
    border: 1px solid var(--hairline);
    border-radius: 11px;
    outline: none;
    overflow: auto;
    background: var(--raised);
    color: var(--ink);
    box-shadow: 0 12px 36px var(--shade);
    font-size: var(--type);
  }
  .floating :global(h3) {
    margin: 4px 8px 6px;
    font-size: var(--type-small);
    font-weight: 500;
    color: var(--quiet);
  }
  .floating :global(.item) {
    display: flex;
    align-items: center;
    gap: var(--s2);
    width: 100%;
    min-height: 30px;
    padding: 4px 8px;
    border-radius: 7px;
    text-align: left;
    outline-offset: -2px;
    cursor: pointer;
  }
  .floating :global(.item:hover),
  .floating :global(.item:focus-visible) {
    background: color-mix(in srgb, var(--ink) 8%, transparent);
  }
  .floating :global(.item small) {
    flex: none;
    margin-left: auto;
    color: var(--quiet);
  }
  .floating :global(.item code) {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .floating :global(.item[aria-current='true']) {
    color: var(--accent);
  }
  .floating :global(hr) {
    border: 0;
    border-top: 1px solid var(--hairline);
    margin: 6px 0;
  }
  .floating :global(input[type='checkbox']) {
    accent-color: var(--accent);
    width: 15px;
    height: 15px;
    margin: 0;
  }
</style>
