<script lang="ts">
  /** The button that maximises a pane, and then restores the layout. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import type { Pane } from './pane-areas.ts';
  import { panes } from './panes.svelte.ts';

  let { pane }: { pane: Pane } = $props();

  const isMaximised = $derived(panes.maximised === pane);
  const label = $derived(
    isMaximised
      ? i18n.current.restorePanes
      : i18n.current.maximisePane(i18n.current.paneNames[pane]),
  );
</script>

<button
  class="button maximise"
  class:strong={isMaximised}
  aria-label={label}
  aria-keyshortcuts="Alt+M"
  title="{label} (Alt+M)"
  onclick={() => (settings.maximisedPane = isMaximised ? undefined : pane)}
>
  <Icon name={isMaximised ? 'restore' : 'maximise'} />
</button>

<style>
  .button.maximise {
    flex: none;
    width: 28px;
    padding: 0;
  }
</style>
