<script lang="ts">
  /** The main pane: a close-up, the nodes, the application, a diagram, the browser or the events. */
  import { untrack } from 'svelte';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import ClusterView from '../cluster-view/ClusterView.svelte';
  import type { OpenDiagram } from '../diagrams/shown.svelte.ts';
  import type { OpenCloseUp } from '../picture/shown.svelte.ts';
  import { moveShapes } from './move-shapes.ts';
  import type { MainView } from './panes.svelte.ts';

  let {
    view: wanted,
    diagram,
    closeUp,
    browserWidth = '',
    isReadOnly = false,
    onmenu = () => undefined,
  }: {
    view: MainView;
    diagram?: OpenDiagram | undefined;
    closeUp?: OpenCloseUp | undefined;
    /** The CSS width of the browser, if it is beside the close-up. */
    browserWidth?: string;
    /** Whether it is shown to an audience, without controls. */
    isReadOnly?: boolean;
    onmenu?: (key: string, at: { x: number; y: number }) => void;
  } = $props();

  let nodeView: ClusterView;
  let pane: HTMLElement | undefined;

  /** The real ms after which a press on the timeline is a drag. */
  const DRAG_MS = 300;

  /** A close-up needs the world, so during a drag the node view shows the stored views in its place. */
  let isDragging = $state(false);
  const isWaiting = $derived(closeUp?.isStale === true);
  $effect(() => {
    if (!isWaiting) isDragging = false;
    if (!isWaiting || !lifecycle.isScrubbing) return undefined;
    const timer = setTimeout(() => (isDragging = true), DRAG_MS);
    return () => clearTimeout(timer);
  });
  const view = $derived(wanted === 'close-up' && isDragging ? 'nodes' : wanted);
  const isFolded = $derived(closeUp !== undefined && (view === 'nodes' || view === 'application'));

  // The old view is still in the document when this runs.
  const drawn = $derived(view === 'application' || view === 'close-up' ? view : 'nodes');
  let wasCloseUp = false;
  $effect.pre(() => {
    const hasCloseUp = drawn === 'close-up' || wasCloseUp;
    wasCloseUp = drawn === 'close-up';
    const isMoved = (key: string): boolean => hasCloseUp || world.model.pods.has(key);
    return untrack(() =>
      pane && !settings.isMotionReduced && !isDragging ? moveShapes(pane, isMoved) : undefined,
    );
  });

  export const lookAt = (keys: readonly string[]): void => nodeView.lookAt(keys);
  export const zoomTo = (key: string): void => nodeView.zoomTo(key);
  export const showAll = (): void => nodeView.showAll();
</script>

<div class="main-pane" data-view={view} bind:this={pane}>
  <!-- It stays mounted, so that it keeps its camera. -->
  <div class="view" hidden={view !== 'nodes'}>
    <ClusterView bind:this={nodeView} isIdle={view === 'close-up'} {onmenu} />
  </div>
  {#if view === 'diagram' || view === 'application' || view === 'events'}
    <div class="view">
      {#if view === 'diagram'}
        {#await import('../diagrams/Frame.svelte') then { default: Frame }}
          {#if diagram}<Frame
              view={diagram.view}
              option={diagram.option}
              isStale={diagram.isStale === true}
              {isReadOnly}
              {onmenu}
            />{/if}
        {/await}
      {:else if view === 'application'}
        <Lazy
          load={() => import('../application-view/ApplicationView.svelte')}
          {onmenu}
          {isReadOnly}
        />
      {:else if view === 'events'}
        <Lazy load={() => import('../timeline/Events.svelte')} />
      {/if}
    </div>
  {/if}
  {#if view === 'close-up' || isFolded}
    <div class="view" class:folded={isFolded}>
      <Lazy
        load={() => import('../picture/CloseUp.svelte')}
        {closeUp}
        {isFolded}
        {isReadOnly}
        {onmenu}
      />
    </div>
  {/if}
  {#if view === 'browser' || browserWidth}
    <div
      id="pane-browser"
      class="view"
      class:beside={browserWidth}
      style:width={browserWidth}
      inert={isReadOnly}
    >
      <Lazy load={() => import('../browser/Browser.svelte')} />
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
  .folded {
    grid-row: 2;
  }
  .beside {
    grid-area: 1 / 2 / 3;
    border-left: 1px solid var(--hairline);
  }
  .view[hidden] {
    display: none;
  }
</style>
