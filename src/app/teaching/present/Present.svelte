<script lang="ts">
  /**
   * Presentation mode, enlarged for a projector: the cluster view, the current sentence and three
   * lines of console. The timeline appears when the pointer is at the bottom edge of the cluster
   * view.
   */
  import type { Action } from '../../state/actions.ts';
  import { lesson } from '../../learning/lesson/lesson.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';

  let { onact, onleave }: { onact: (action: Action) => void; onleave: () => void } = $props();
</script>

{#if lesson.isDemo}
  {#await import('./OneScreen.svelte') then { default: OneScreen }}
    <OneScreen {onact} {onleave} />
  {/await}
{/if}
<button class="button leave" onclick={onleave}>{i18n.current.presentLeave}</button>

<style>
  /* The smallest font size: 24 px at 1920 x 1080, and proportional on other screens. */
  :global(.page.presenting) {
    --letter: max(12px, min(1.25vw, 2.2223vh));
    --story-size: calc(1.17 * var(--letter));
    --sentence: calc(2.9 * var(--story-size) + 12px);
    --typed: calc(3 * 1.74 * var(--letter) + 14px);
  }
  :global(.page.presenting) {
    --presented-console: calc(4 * 1.4 * var(--letter) + 14px);
  }
  /* The tabs are for the presenter, so they stay small and at the end of the prompt's line. */
  :global(.page.presenting .top .only-tabs) {
    position: fixed;
    inset: auto 36px 0 auto;
    padding: 0;
    border: 0;
    background: var(--screen);
    z-index: 9;
  }
  :global(.page.presenting .stage),
  :global(.page.presenting .screen),
  :global(.page.presenting .plain) {
    font-size: var(--letter);
  }

  :global(.page.presenting .timeline) {
    position: absolute;
    inset: auto 0 calc(var(--under) + var(--sentence));
    --under: var(--typed);
    border-bottom: 1px solid var(--hairline);
    clip-path: inset(calc(100% - 18px) 0 0);
    opacity: 0;
    transition: opacity 200ms var(--ease);
    z-index: 8;
  }
  :global(.page.presenting > main:has(#pane-console[hidden]) .timeline) {
    --under: var(--dock);
  }
  :global(.page.presenting .timeline:is(:hover, :focus-within)) {
    clip-path: none;
    opacity: 1;
  }
  /* A handle that shows where the timeline appears. */
  :global(.page.presenting .sea::after) {
    content: '';
    position: absolute;
    left: calc(50% - 28px);
    bottom: calc(var(--sentence) + 6px);
    width: 56px;
    height: 4px;
    border-radius: 2px;
    background: var(--rim);
    opacity: 0.6;
    pointer-events: none;
  }

  .leave {
    position: fixed;
    top: 8px;
    right: 8px;
    background: var(--raised);
    opacity: 0.6;
    z-index: 30;
  }
  .leave:hover,
  .leave:focus-visible {
    opacity: 1;
  }
</style>
