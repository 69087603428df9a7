<script lang="ts">
  /** The page's grid. Panes only change their area, so they keep their state in every layout. */
  import { type Snippet, untrack } from 'svelte';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { shell } from '../console/console.svelte.ts';
  import { chartState, isChartFolded } from '../traffic/chart-state.svelte.ts';
  import { guide } from '../guide.ts';
  import { isNarrow } from '../../ui/breakpoints.ts';
  import type { Pane } from './pane-areas.ts';
  import { panes } from './panes.svelte.ts';
  import { keyboard } from './keyboard.svelte.ts';
  import { selection } from '../../state/selection.svelte.ts';

  let content: Readonly<Record<Pane | 'head' | 'overlay' | 'bar' | 'help', Snippet>> = $props();

  const { areas, sizes, isChartCramped, stack } = $derived(panes.layout);

  // A window without a touch screen shrinks only because its user resizes it.
  $effect(() => (isNarrow() && navigator.maxTouchPoints > 0 ? keyboard.watch() : undefined));
  /** A stack needs the tabs only to reach the inspector, and to leave the chart's details. */
  const hasTabs = $derived(
    stack
      ? !keyboard.isOpen && (selection.selected !== undefined || chartState.hasDetails)
      : isNarrow(),
  );

  let helpHeight = $state(0);
  $effect(() => {
    if (helpHeight > 0) untrack(() => panes.claimConsole());
  });

  let clicked: Element | null = null;
  /** The second half of a double click must not press a button that the first half brought there. */
  function guard(event: MouseEvent): void {
    const control = (event.target as Element).closest('button, a');
    if (event.detail <= 1) clicked = control;
    else if (control !== null && control !== clicked) {
      event.preventDefault();
      event.stopPropagation();
    }
  }
</script>

{#snippet place(pane: Pane)}
  {@const area = panes.areaOf(pane)}
  <div class="pane" data-pane={pane} data-area={area} style:grid-area={area} hidden={!area}>
    {@render content[pane]()}
  </div>
  {#if pane !== 'main' && areas[pane] && !isNarrow() && !(panes.isPresenting && pane === 'console')}
    <Lazy load={() => import('./Divider.svelte')} {pane} />
  {/if}
{/snippet}

<div
  class="page"
  onclickcapture={guard}
  class:presenting={panes.isPresenting}
  class:several-terminals={shell.terminals.length > 1}
  class:lesson={panes.hasPanel && guide.current.task !== undefined}
  class:welcoming={lifecycle.isDemo}
  class:tall={!isNarrow()}
  class:stacked={stack}
  style:--guess={stack && `${guide.current.guessHeight ?? 0}px`}
  class:guessing={guide.current.isGuessing}
  class:without-bars={stack?.hidesBars}
  class:keyboard={keyboard.isOpen}
  style:--main={stack && `${stack.main}px`}
  class:maximised={panes.maximised}
  class:tall-editor={panes.layout.isEditorTall}
  class:one-row={!isNarrow() && !areas.console}
  class:editing={areas.main === 'editor'}
  style:--panel="{sizes.panel.size}px"
  style:--editor="{sizes.editor.size}px"
  style:--inspector="{sizes.inspector.size}px"
  style:--help="{helpHeight}px"
  class:charted={sizes.chart > 0}
  class:chart-open={sizes.chart > 0 && !isChartFolded()}
  class:chart-details={sizes.chart > 0 && chartState.hasDetails}
  style:--chart="{sizes.chart}px"
  style:--console="{sizes.console.size - sizes.chart}px"
>
  <div class="top">{@render content.head()}</div>
  <main>
    {@render place('panel')}
    {@render place('editor')}
    {@render place('main')}
    <div class="overlay">{@render content.overlay()}</div>
    <div class="playback">{@render content.bar()}</div>
    {#if sizes.chart > 0}<div class="chart">
        <Lazy
          load={() => import('../traffic/TrafficPane.svelte')}
          isPresenting={panes.isPresenting}
          isCramped={isChartCramped && (isNarrow() || !panes.isPresenting)}
        />
      </div>{/if}
    {@render place('console')}
    <div class="help" bind:offsetHeight={helpHeight}>
      {@render content.help()}
    </div>
    {@render place('inspector')}
  </main>
  {#if hasTabs}
    <Lazy load={() => import('./PhoneTabs.svelte')} />
  {/if}
</div>

<style>
  .page {
    display: grid;
    height: 100dvh;
    grid-template-areas:
      'top top top top'
      'panel editor main inspector'
      'panel bar bar inspector'
      'panel chart chart inspector'
      'panel console console inspector'
      'panel help help inspector';
    /* The help message takes its room from the console first, so that the picture stays put. */
    --below: var(--presented-console, var(--console));
    /* It leaves three rows of text. */
    --least: 64px;
    grid-template-rows:
      auto minmax(0, 1fr) auto var(--presented-chart, var(--chart)) max(
        min(var(--below), var(--least)),
        var(--below) * 0.6,
        var(--below) - var(--help)
      )
      auto;
    grid-template-columns: var(--panel) var(--editor) minmax(0, 1fr) var(--inspector);
  }
  .several-terminals {
    --least: 92px;
  }
  .tall-editor {
    grid-template-areas:
      'top top top top'
      'panel editor main inspector'
      'panel editor bar inspector'
      'panel editor chart inspector'
      'panel editor console inspector'
      'panel editor help inspector';
  }
  .one-row {
    grid-template-rows: auto minmax(0, 1fr) auto var(--presented-chart, var(--chart)) 0 auto;
  }
  main {
    display: contents;
  }
  .top {
    grid-area: top;
    min-width: 0;
  }
  /* It is above whichever pane has the main area. */
  .overlay {
    grid-area: main;
    position: relative;
    pointer-events: none;
  }
  .overlay :global(:is(button, a)) {
    pointer-events: auto;
  }
  .playback {
    grid-area: bar;
    min-width: 0;
  }
  .chart {
    grid-area: chart;
    min-width: 0;
    min-height: 0;
    background: var(--paper);
  }
  .help {
    grid-area: help;
    min-width: 0;
    max-height: 45dvh;
    overflow: auto;
  }
  .pane {
    position: relative;
    min-width: 0;
    min-height: 0;
    background: var(--paper);
  }
  .tall :is([data-area='panel'], [data-area='editor']) {
    border-right: 1px solid var(--hairline);
  }
  [data-area='inspector'] {
    border-left: 1px solid var(--hairline);
  }
  /* The whole scene grows with its smallest text. */
  .welcoming.tall:not(.presenting) :global(.stage) {
    font-size: clamp(11px, min(1.1vw, 2.2vh), 22px);
  }

  /* A phone has two panes. Their heights are fixed, so that the picture stays put when text changes. */
  .page:not(.tall) {
    --second: 1.2fr;
    grid-template:
      'top' auto 'main' minmax(0, 1fr) 'bar' auto 'chart' var(--chart) 'panel' minmax(
        0,
        var(--second)
      )
      'help' auto 'tabs' minmax(41px, auto) / minmax(0, 1fr);
  }
  .page.welcoming:not(.tall) {
    --second: 288px;
  }
  .page.editing:not(.tall) {
    --second: 0.7fr;
  }
  .page.lesson.charted:not(.tall, .maximised) {
    --second: 1.4fr;
  }
  /* The details take the lower pane's place, so that the cluster stays in view. */
  .chart-details:not(.tall) .chart {
    grid-row-end: panel;
  }
  .chart-details:not(.tall) [data-area='panel'] {
    display: none;
  }
  .page.maximised:not(.tall, .chart-details) {
    --second: 0fr;
  }
  /* The console is as high as its last output, and the picture gives way before the task is too low. */
  .page.stacked {
    --task: 196px;
    grid-template:
      'top' auto 'main' minmax(0, var(--main)) 'bar' auto 'chart' var(--chart)
      'panel' minmax(var(--task), 1fr) 'console' max-content 'help' max-content 'tabs' auto
      / minmax(0, 1fr);
  }
  .page.stacked.guessing {
    /* The question and the title get two thirds. */
    --task: min(1.5 * (var(--guess) + 38px), 100dvh - 260px);
  }
  .page.stacked.keyboard {
    --task: 130px;
  }
  .without-bars .playback,
  .without-bars :global(.picture-bar) {
    display: none;
  }
  .stacked [data-area='panel'] {
    border-top: 1px solid var(--hairline);
  }
  .stacked .help {
    max-height: 22dvh;
  }
  /* In landscape, they are side by side. */
  @media (--above-upright-phone) and (max-height: 500px) {
    .page:not(.tall) {
      --second: 0.8fr;
      grid-template:
        'top top' auto 'panel main' minmax(0, 1fr) 'panel chart' var(--chart)
        'panel help' auto 'tabs bar' auto
        / minmax(0, var(--second)) minmax(0, 1fr);
    }
    .page.lesson.charted:not(.tall, .maximised) {
      --second: 1fr;
    }
    .chart-details:not(.tall) .chart {
      grid-area: panel;
    }
    .page.maximised:not(.tall) > :global(nav) {
      display: none;
    }
    [data-area='panel'] {
      border-right: 1px solid var(--hairline);
    }
  }
  /* The on-screen keyboard is open, and the bars give their room to the panes. */
  .keyboard :is(.top, .playback) {
    display: none;
  }
</style>
