<script lang="ts">
  /** A context menu. It opens beside the pointer, so that a second click chooses nothing. */
  import { onMount } from 'svelte';
  import Floating from './Floating.svelte';
  import { moveFocus, rememberFocus } from './focus.ts';

  interface Props {
    title: string;
    at: { x: number; y: number };
    /** Dangerous items must come last. A line separates them from the others. */
    items: readonly { text: string; isDangerous?: boolean; run: () => void }[];
    onclose: () => void;
  }

  let { title, at, items, onclose }: Props = $props();

  let heading: HTMLElement;

  onMount(() => {
    const returnFocus = rememberFocus();
    heading.parentElement?.querySelector('button')?.focus();
    return returnFocus;
  });

  function press(event: KeyboardEvent & { currentTarget: Element }): void {
    if (event.key !== 'Tab') return void moveFocus(event, '.item', 'column');
    event.preventDefault();
    onclose();
  }
</script>

<svelte:window onblur={onclose} />

<Floating
  role="menu"
  tabindex={-1}
  aria-label={title}
  anchor={at}
  placement="right-start"
  ondismiss={onclose}
  onkeydown={press}
>
  <div class="title" aria-hidden="true" bind:this={heading}>{title}</div>
  {#each items as { text, isDangerous, run }, index (index)}
    {#if isDangerous && !items[index - 1]?.isDangerous}<hr />{/if}
    <button
      class="item"
      class:dangerous={isDangerous}
      role="menuitem"
      tabindex="-1"
      onclick={() => {
        run();
        onclose();
      }}
    >
      {text}
    </button>
  {/each}
</Floating>

<style>
  .title {
    padding: 2px 8px 6px;
    color: var(--quiet);
    font: 500 12px var(--mono);
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .dangerous:is(:hover, :focus-visible) {
    color: var(--failed);
  }
</style>
