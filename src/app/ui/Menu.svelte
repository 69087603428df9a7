<script lang="ts">
  /**
   * The context menu of an object in the cluster view. Harmless actions come first and no item is
   * under the pointer, so that a second click or Enter cannot break anything.
   */
  import { onMount } from 'svelte';
  import { selection } from '../state/selection.svelte.ts';
  import type { Action } from '../workspace/actions/actions.ts';
  import { actionsFor } from '../workspace/actions/actions.ts';
  import { nameOf } from '../workspace/actions/subject.ts';
  import { i18n } from '../locales/i18n.svelte.ts';
  import { world } from '../state/world.svelte.ts';

  let {
    at,
    key,
    onact,
    onclose,
    onzoom,
  }: {
    at: { x: number; y: number };
    key: string;
    onact: (action: Action) => void;
    onclose: () => void;
    onzoom: (key: string) => void;
  } = $props();

  /** The distances from the pointer and from the window's edge, in pixels. */
  const BESIDE = 3;
  const EDGE = 8;

  let menu: HTMLElement;
  let place = $state({ x: 0, y: 0 });
  const actions = $derived(actionsFor(key, world.model, i18n.current));
  const harmless = $derived(actions.filter(({ isBreaking }) => isBreaking !== true));
  const breaking = $derived(actions.filter(({ isBreaking }) => isBreaking === true));

  onMount(() => {
    const before = document.activeElement as HTMLElement | null;
    const box = menu.getBoundingClientRect();
    const isRight = at.x + BESIDE + box.width + EDGE <= innerWidth;
    place = {
      x: Math.max(EDGE, isRight ? at.x + BESIDE : at.x - BESIDE - box.width),
      y: Math.max(EDGE, Math.min(at.y, innerHeight - box.height - EDGE)),
    };
    menu.querySelector<HTMLElement>('[role=menuitem]')?.focus();
    return () => {
      // Do not restore the focus if the user has already moved it elsewhere.
      const here = document.activeElement;
      if (here === null || here === document.body || menu.contains(here)) before?.focus?.();
    };
  });

  function press(event: KeyboardEvent): void {
    const items = [...menu.querySelectorAll<HTMLElement>('[role=menuitem]')];
    const index = items.indexOf(document.activeElement as HTMLElement);
    const to = {
      ArrowDown: (index + 1) % items.length,
      ArrowUp: (index - 1 + items.length) % items.length,
      Home: 0,
      End: items.length - 1,
    }[event.key];
    if (event.key === 'Escape' || event.key === 'Tab') onclose();
    else if (to === undefined) return;
    else items[to]?.focus();
    event.preventDefault();
    event.stopPropagation();
  }

  function inspect(): void {
    selection.select(key);
    onclose();
  }
</script>

<svelte:window
  onpointerdown={(event) => !menu.contains(event.target as Node) && onclose()}
  onblur={onclose}
/>

{#snippet items(list: readonly Action[])}
  {#each list as action (action.id)}
    <button
      role="menuitem"
      tabindex="-1"
      class:breaking={action.isBreaking}
      onclick={() => onact(action)}
    >
      {action.text}
    </button>
  {/each}
{/snippet}

<div
  class="menu"
  role="menu"
  tabindex="-1"
  aria-label={nameOf(key, world.model)}
  bind:this={menu}
  style:left="{place.x}px"
  style:top="{place.y}px"
  onkeydown={press}
  onfocusout={({ relatedTarget }) => {
    if (relatedTarget !== null && !menu.contains(relatedTarget as Node)) onclose();
  }}
>
  <div class="title" aria-hidden="true">{nameOf(key, world.model)}</div>
  <button role="menuitem" tabindex="-1" onclick={inspect}>{i18n.current.inspect}</button>
  <button
    role="menuitem"
    tabindex="-1"
    onclick={() => {
      onzoom(key);
      onclose();
    }}
  >
    {i18n.current.zoomTo}
  </button>
  {@render items(harmless)}
  {#if breaking.length > 0}<hr />{/if}
  {@render items(breaking)}
</div>

<style>
  .menu {
    position: fixed;
    z-index: 40;
    min-width: 190px;
    max-width: 320px;
    padding: 6px;
    border: 1px solid var(--hairline);
    border-radius: 11px;
    background: var(--raised);
    box-shadow: 0 12px 36px var(--shade);
  }
  .title {
    padding: 2px 8px 6px;
    color: var(--quiet);
    font: 500 12px var(--mono);
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  button {
    display: block;
    width: 100%;
    padding: 5px 8px;
    border-radius: 7px;
    text-align: left;
  }
  button:hover,
  button:focus-visible {
    background: color-mix(in srgb, var(--ink) 9%, transparent);
    outline-offset: -2px;
  }
  .breaking:hover,
  .breaking:focus-visible {
    color: var(--failed);
  }
  hr {
    border: 0;
    border-top: 1px solid var(--hairline);
    margin: 6px 0;
  }
</style>
