<script lang="ts">
  /** The main pane: the nodes, the application, a diagram, the browser or the events. */
  import { untrack } from 'svelte';
  import { settings } from '../../state/settings.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import ClusterView from '../cluster-view/ClusterView.svelte';
  import type { OpenDiagram } from '../diagrams/shown.svelte.ts';
  import { movePods } from './move-pods.ts';
  import type { MainView } from './panes.svelte.ts';

  let {
    view,
    diagram,
    isReadOnly = false,
    onmenu = () => undefined,
  }: {
    view: MainView;
    diagram?: OpenDiagram | undefined;
    /** Whether it is shown to an audience, without controls. */
    isReadOnly?: boolean;
    onmenu?: (key: string, at: { x: number; y: number }) => void;
  } = $props();

  let nodeView: ClusterView;
  let pane: HTMLElement | undefined;

  // The old view is still in the document when this runs.
  const isApplication = $derived(view === 'application');
  $effect.pre(() => {
    void isApplication;
    return untrack(() =>
      pane && !settings.isMotionReduced ? movePods(pane, world.model.pods) : undefined,
    );
  });

  const hasLegend = $derived(view === 'diagram' && diagram?.isLegend === true);

  export const lookAt = (keys: readonly string[]): void => nodeView.lookAt(keys);
  export const zoomTo = (key: string): void => nodeView.zoomTo(key);
  export const showAll = (): void => nodeView.showAll();
</script>

<div class="main-pane" data-view={view} bind:this={pane}>
  <!-- It stays mounted, so that it keeps its camera. -->
  <div class="view" hidden={view !== 'nodes' && !hasLegend}>
    <ClusterView bind:this={nodeView} {onmenu} />
  </div>
  {#if view !== 'nodes'}
    <div class="view">
      {#if view === 'diagram'}
        {#await import('../diagrams/Frame.svelte') then { default: Frame }}
          {#if diagram}<Frame
              view={diagram.view}
              option={diagram.option}
              isStale={diagram.isStale === true}
              {isReadOnly}
            />{/if}
        {/await}
      {:else if view === 'close-up'}
        <Lazy load={() => import('../picture/CloseUp.svelte')} />
      {:else if view === 'application'}
        <Lazy
          load={() => import('../application-view/ApplicationView.svelte')}
          {onmenu}
          {isReadOnly}
        />
      {:else if view === 'browser'}
        <div id="pane-browser" inert={isReadOnly}>
          <Lazy load={() => import('../browser/Browser.svelte')} />
        </div>
      {:else if view === 'events'}
        <Lazy load={() => import('../timeline/Events.svelte')} />
      {/if}
    </div>
  {/if}
</div>

<style>
  .main-pane,
  .view {
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
  }
  .main-pane {
    height: 100%;
    background: var(--paper);
  }
  .view[hidden] {
    display: none;
  }
</style>
