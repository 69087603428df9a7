<script lang="ts">
  /**
   * Presentation mode, enlarged for a projector: the cluster view, the current sentence and four
   * lines of console. The playback controls appear while the pointer is on the sentence.
   */
  import Lazy from '../../ui/Lazy.svelte';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { lesson } from '../../learning/lesson/lesson.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';

  let { onact, onleave }: { onact: (action: Action) => void; onleave: () => void } = $props();
</script>

{#if lesson.isDemo}
  <Lazy load={() => import('./OneScreen.svelte')} {onact} {onleave} />
{/if}
<Button class="leave" onclick={onleave}>{i18n.current.presentLeave}</Button>

<style>
  /* The smallest font size: 24 px at 1920 x 1080, and proportional on other screens. */
  :global(.page.presenting) {
    --letter: max(12px, min(1.25vw, 2.2223vh));
    --presented-console: calc(4 * 1.4 * var(--letter) + 14px);
  }
  :global(.page.presenting.charted) {
    --presented-chart: auto;
  }
  :global(.page.presenting.chart-open) {
    --presented-chart: calc(8.5 * var(--letter));
  }
  :global(.page.presenting.chart-details) {
    --presented-chart: calc(14 * var(--letter));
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
  /* A watch needs more lines, and the tabs would cover the right terminal's command. */
  :global(.page.presenting.several-terminals) {
    --presented-console: calc(7 * 1.4 * var(--letter) + 50px);
  }
  :global(.page.presenting.several-terminals .terminals) {
    bottom: 36px;
  }
  :global(.page.presenting .stage),
  :global(.page.presenting .terminals),
  :global(.page.presenting .plain) {
    font-size: var(--letter);
  }

  :global(.button.leave) {
    position: fixed;
    top: 8px;
    right: 8px;
    background: var(--raised);
    opacity: 0.6;
    z-index: 30;
  }
  :global(.button.leave:hover),
  :global(.button.leave:focus-visible) {
    opacity: 1;
  }
</style>
