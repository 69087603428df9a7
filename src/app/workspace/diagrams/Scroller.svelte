<script lang="ts">
  /** An area that scrolls if its content is too high, with a button while there is more below. */
  import type { Snippet } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import Icon from '../../ui/Icon.svelte';
  import { messages } from './messages.ts';

  let { label, children }: { label: string; children: Snippet } = $props();

  /** Fewer hidden pixels than this are only padding. */
  const SLACK = 4;

  let viewport: HTMLElement;
  let height = $state(0);
  let contentHeight = $state(0);
  let top = $state(0);
</script>

<div class="scroller">
  <!-- It can scroll, so the keyboard must reach it. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="viewport"
    tabindex="0"
    role="group"
    aria-label={label}
    bind:this={viewport}
    bind:clientHeight={height}
    onscroll={() => (top = viewport.scrollTop)}
  >
    <div class="content" bind:offsetHeight={contentHeight}>{@render children()}</div>
  </div>
  {#if contentHeight - height - top > SLACK}
    <div class="cue">
      <Button tabindex={-1} onclick={() => viewport.scrollBy(0, 0.8 * height)}>
        {messages.current.more}<Icon name="down" />
      </Button>
    </div>
  {/if}
</div>

<style>
  .scroller,
  .viewport,
  .content {
    position: relative;
    display: flex;
    flex: 1 1 auto;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .viewport {
    overflow: auto;
    outline-offset: -2px;
    scrollbar-width: thin;
  }
  .content {
    flex-shrink: 0;
  }
  .cue {
    position: absolute;
    inset: auto 0 0;
    padding: 10px 12px 3px;
    background: linear-gradient(transparent, var(--paper) 70%);
    text-align: right;
    pointer-events: none;
  }
  .cue > :global(.button),
  .cue > :global(.button:hover) {
    gap: 2px;
    height: 24px;
    border: 1px solid var(--rim);
    border-radius: 12px;
    background: var(--raised);
    color: var(--ink);
    font-size: var(--type-small);
    pointer-events: auto;
  }
</style>
