<script lang="ts">
  /** The editor's switch, and the tabs that choose what the main pane shows. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { shownDiagram } from '../diagrams/shown.svelte.ts';
  import MaximiseButton from './MaximiseButton.svelte';
  import { MAIN_VIEWS, type MainView, panes } from './panes.svelte.ts';

  const views = $derived(MAIN_VIEWS.filter((view) => view !== 'diagram' || panes.hasDiagram));

  function toggleEditor(): void {
    if (panes.isShown('editor')) panes.closeEditor();
    else panes.openEditor({ takesFocus: true });
  }

  function press(event: KeyboardEvent): void {
    const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const next = views.at((views.indexOf(panes.main) + by) % views.length) as MainView;
    panes.choose(next);
    document.getElementById(`tab-${next}`)?.focus();
  }
</script>

<div class="pane-tabs" data-pane="main">
  <Button
    icon="pencil"
    id="toggle-editor"
    aria-pressed={panes.isShown('editor')}
    onclick={toggleEditor}
  >
    <span>{i18n.current.editor}</span>
  </Button>
  <span class="space"></span>
  <div role="tablist" aria-label={i18n.current.paneNames.main} tabindex="-1" onkeydown={press}>
    {#each views as view (view)}
      <button
        role="tab"
        id="tab-{view}"
        aria-selected={view === panes.main && panes.isShown('main')}
        aria-controls="pane-main"
        tabindex={view === panes.main ? 0 : -1}
        onclick={() => panes.choose(view)}
      >
        {i18n.current.views[view]}
        {#if view === 'diagram' && shownDiagram.current && !panes.isEditorOpen}<small>
            {shownDiagram.current.title}
          </small>{/if}
      </button>
    {/each}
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
  :global(#toggle-editor) {
    flex: none;
    border: 1px solid var(--hairline);
  }
  /* Moves the tabs from above the editor to above the main pane, as far as there is room. */
  .space {
    flex: 0 1000 calc(var(--editor) - 96px);
  }
  [role='tablist'] {
    display: flex;
    align-self: stretch;
    overflow-x: auto;
    scrollbar-width: none;
  }
  [role='tab'] {
    position: relative;
    padding: 0 10px;
    color: var(--quiet);
    font-weight: 540;
    outline-offset: -3px;
    white-space: nowrap;
  }
  #tab-diagram[aria-selected='false'] {
    color: var(--accent);
  }
  [role='tab']:is(:hover, [aria-selected='true']) {
    color: var(--ink);
  }
  [aria-selected='true']::after {
    content: '';
    position: absolute;
    inset: auto 6px 0;
    height: 2px;
    background: var(--accent);
  }
  small {
    font: inherit;
    font-weight: 400;
  }
  small::before {
    content: '· ';
  }
  @media (max-width: 1199px) {
    small {
      display: none;
    }
  }
  @media (max-width: 640px) {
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
    [role='tablist'] {
      flex: 1;
    }
    [role='tab'] {
      flex: auto;
      padding: 0 4px;
    }
  }
</style>
