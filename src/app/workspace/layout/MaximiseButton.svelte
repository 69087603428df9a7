<script lang="ts">
  /** The button that maximises a pane, and then restores the layout. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import type { Pane } from './pane-areas.ts';
  import { panes } from './panes.svelte.ts';
  import { shows } from './controls.ts';

  /** `layout` is the workspace's, unless a page has panes of its own. */
  let { pane, layout = panes }: { pane: Pane; layout?: { maximised: Pane | undefined } } = $props();

  const isMaximised = $derived(layout.maximised === pane);
  const label = $derived(
    isMaximised
      ? i18n.current.restorePanes
      : i18n.current.maximisePane(i18n.current.paneNames[pane]),
  );
</script>

{#if shows('layout') || isMaximised || (pane === 'console' && panes.canStack)}
  <Button
    variant={isMaximised ? 'strong' : 'plain'}
    class="maximise"
    icon={isMaximised ? 'restore' : 'maximise'}
    aria-label={label}
    aria-keyshortcuts="Alt+M"
    title="{label} (Alt+M)"
    onclick={() => (layout.maximised = isMaximised ? undefined : pane)}
  />
{/if}

<style>
  :global(.button.maximise) {
    flex: none;
    width: 28px;
    padding: 0;
  }
</style>
