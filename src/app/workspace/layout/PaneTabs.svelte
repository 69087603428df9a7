<script lang="ts">
  /** The editor's switch, and the tabs that choose what the main pane shows. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { isNarrow } from '../../ui/breakpoints.ts';
  import Button from '../../ui/Button.svelte';
  import Tabs from '../../ui/Tabs.svelte';
  import { shownDiagram } from '../diagrams/shown.svelte.ts';
  import MaximiseButton from './MaximiseButton.svelte';
  import { MAIN_VIEWS, type MainView, panes } from './panes.svelte.ts';
  import { shows } from './controls.ts';

  /** The selected object, if the tab "Close-up" opens it. A step's own picture comes first. */
  const selected = $derived.by(() => {
    const key = selection.selected;
    return key !== undefined && !panes.hasStepPicture && panes.offersCloseUp(key) ? key : undefined;
  });

  function isOffered(view: MainView): boolean {
    if (view === 'diagram') return panes.hasDiagram;
    if (view === 'nodes' || view === panes.main) return true;
    return view === 'close-up' ? panes.hasCloseUp || selected !== undefined : shows(view);
  }

  /** A tab that comes and goes with the selection is at the end, so that the others stay in place. */
  const views = $derived(
    MAIN_VIEWS.filter(isOffered).sort((a, b) =>
      panes.hasStepPicture ? Number(b === 'close-up') - Number(a === 'close-up') : 0,
    ),
  );

  /** A newcomer's close-up needs no tabs: its own button shows the whole cluster. A phone may hide that button. */
  const hasTabs = $derived(!panes.hasStepPicture || views.length > 2 || isNarrow());

  function choose(view: MainView): void {
    if (view === 'close-up' && selected !== undefined) panes.openCloseUp(selected);
    else panes.choose(view);
  }

  function toggleEditor(): void {
    if (panes.isShown('editor')) panes.closeEditor();
    else panes.openEditor({ takesFocus: true });
  }
</script>

<div class="pane-tabs" data-pane="main">
  {#if shows('editor') || panes.isEditorOpen}
    <Button
      icon="pencil"
      id="toggle-editor"
      aria-pressed={panes.isShown('editor')}
      onclick={toggleEditor}
    >
      <span>{i18n.current.editor}</span>
    </Button>
  {/if}
  <span class="space"></span>
  <div class="tabs" hidden={!hasTabs}>
    <Tabs
      tabs={views}
      selected={panes.isShown('main') ? panes.main : undefined}
      label={i18n.current.paneNames.main}
      idPrefix="tab"
      panelId="pane-main"
      onselect={choose}
    >
      {#snippet children(view)}
        {i18n.current.views[view]}
        {#if view === 'diagram' && shownDiagram.current && !panes.isEditorOpen}<small>
            {shownDiagram.current.title}
          </small>{/if}
      {/snippet}
    </Tabs>
  </div>
  <MaximiseButton pane="main" />
</div>

<style>
  .pane-tabs {
    display: flex;
    align-items: center;
    gap: 3px;
    min-width: 0;
    height: 100%;
    min-height: 34px;
    padding-inline: 8px;
  }
  .tabs:not([hidden]) {
    display: contents;
  }
  :global(#toggle-editor) {
    flex: none;
    border: 1px solid var(--hairline);
  }
  /* Moves the tabs from above the editor to above the main pane, as far as there is room. */
  .space {
    flex: 0 1000 calc(var(--editor) - 96px);
  }
  :global(#tab-diagram[aria-selected='false']) {
    color: var(--accent);
  }
  small {
    font: inherit;
    font-weight: 400;
  }
  small::before {
    content: '· ';
  }
  @media (--small-laptop) {
    small {
      display: none;
    }
  }
  @media (--phone) {
    .pane-tabs {
      gap: 2px;
      padding-inline: 4px;
    }
    :global(#toggle-editor) {
      padding-inline: 5px;
    }
    :global(#toggle-editor svg) {
      display: none;
    }
    .pane-tabs :global([role='tablist']) {
      flex: 1;
    }
    .pane-tabs :global([role='tab']) {
      --tab-padding: 4px;
      flex: auto;
    }
  }
</style>
