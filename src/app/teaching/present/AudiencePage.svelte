<script lang="ts">
  /**
   * The audience window for a projector, in large text: the caption, the cluster view, the chart, the
   * last lines of the console, and what the presenter opens. It has no controls; a remote's keys are
   * forwarded to the presenter's window.
   */
  import { onMount } from 'svelte';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { startPage } from '../../state/start-page.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { shell } from '../../workspace/console/console.svelte.ts';
  import TerminalConsole from '../../workspace/console/TerminalConsole.svelte';
  import TerminalGrid from '../../workspace/console/TerminalGrid.svelte';
  import { lesson } from '../../learning/lesson/lesson.svelte.ts';
  import { applySettings, settings } from '../../state/settings.svelte.ts';
  import { suggestedAddresses } from '../../workspace/browser/suggested-addresses.svelte.ts';
  import { shownFailure } from '../../learning/diagnosis/shown-failure.svelte.ts';
  import MainPane from '../../workspace/layout/MainPane.svelte';
  import { shownPicture } from '../../workspace/picture/shown.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { shownRequest } from '../../learning/failed-request/shown-request.svelte.ts';
  import {
    chartState,
    hasChart,
    isChartFolded,
  } from '../../workspace/traffic/chart-state.svelte.ts';
  import TrafficPane from '../../workspace/traffic/TrafficPane.svelte';
  import type { MirroredPart, MirrorPlace } from './mirror.ts';
  import Mirrored from './Mirrored.svelte';
  import Caption from './Caption.svelte';
  import { innerHeight } from 'svelte/reactivity/window';
  import { fonts } from '../../../lib/picture/text-size.ts';
  import { audienceRowsFor } from '../../workspace/console/console-rows.ts';
  import { dictionary } from '../../workspace/picture/messages.ts';
  import { help } from '../../learning/diagnosis/help.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { followPresenter, onPresenterState, forwardPress } from './follow-presenter.ts';
  import type { PresenterState } from './channel.ts';
  import { projectedPicture } from './projected-picture.ts';
  import { remoteCommandOf } from './remote.ts';
  import { messages } from './messages.ts';

  /** The most rows that a pager takes from the cluster view. */
  const PAGE_ROWS_MAX = 12;
  /** The size of the picture's text in em, below which the console gives up rows. */
  const PICTURE_TEXT = 1.125;
  /** The width of a character of the console in em, and the characters that its margins take. */
  const CELL_WIDTH = 0.6;
  const MARGIN_COLUMNS = 4;
  /** The most of the window's width that the panes beside the cluster take together. */
  const SIDES_SHARE = 0.56;

  let mainPane: MainPane;
  let isFull = $state(false);
  /** The state of the presenter's page. */
  let presenter = $state.raw<PresenterState | undefined>();
  onPresenterState((now) => {
    presenter = now;
    // Each message is a copy, and an equal picture must not be drawn again.
    if (JSON.stringify(now.closeUp) !== JSON.stringify(shownPicture.closeUp))
      shownPicture.closeUp = now.closeUp;
    shownPicture.playing = now.playing;
    help.relayed = now.causes;
    shownRequest.current = now.request;
    Object.assign(chartState, now.chart);
  });

  const partsAt = (...places: MirrorPlace[]): MirroredPart[] =>
    presenter?.parts.filter(({ place }) => places.includes(place)) ?? [];
  const sideShare = $derived(SIDES_SHARE / partsAt('left', 'right').length);

  $effect.pre(() => applySettings());
  $effect(() => {
    shownFailure.current = presenter?.failure;
    suggestedAddresses.current = presenter?.addresses;
  });
  $effect(() => {
    document.title = i18n.current.appName;
  });
  onMount(() => void startPage(followPresenter()));

  let rows = $state(1);
  let captionHeight = $state(0);
  let consoleBox = $state<HTMLElement>();
  let chartHeight = $state(0);
  let consoleWidth = $state(0);
  const isChartOpen = $derived(hasChart() && !isChartFolded());
  /** Beside the console, the chart takes no height from the picture. */
  const isChartBeside = $derived(
    isChartOpen &&
      !chartState.hasDetails &&
      shell.shown.length === 1 &&
      partsAt('bottom').length === 0,
  );

  /** The height of a diagram's title and of a sentence below it, in a picture's pixels. */
  const DIAGRAM_FRAME = 40;

  const projected = $derived.by(() => {
    const picture = shownPicture.closeUp?.view?.picture;
    return picture && projectedPicture(picture, dictionary.current);
  });
  const closeUp = $derived.by(() => {
    const open = shownPicture.closeUp;
    return open?.view && projected
      ? { ...open, view: { ...open.view, picture: projected.picture } }
      : open;
  });
  const projectedDiagram = $derived.by(() => {
    const picture = presenter?.diagram?.view.picture;
    return picture && projectedPicture(picture, dictionary.current);
  });
  const diagram = $derived.by(() => {
    const open = presenter?.diagram;
    return open && projectedDiagram
      ? { ...open, view: { ...open.view, picture: projectedDiagram.picture } }
      : open;
  });
  const pictureHeight = $derived.by(() => {
    if (presenter?.view === 'close-up') return projected?.height ?? 0;
    return presenter?.view === 'diagram' && projectedDiagram
      ? projectedDiagram.height + DIAGRAM_FRAME
      : 0;
  });

  function fitRows(): void {
    if (!consoleBox || consoleWidth === 0) return;
    const letter = Number.parseFloat(getComputedStyle(consoleBox).fontSize);
    const { length } = shell.shown;
    const columns = Math.floor(consoleWidth / length / (CELL_WIDTH * letter)) - MARGIN_COLUMNS;
    // Another terminal may still show the output of an earlier step's command.
    const commands = Math.max(presenter?.commands ?? 1, length - 1);
    const typed = presenter?.line.text.length ?? 0;
    const forPicture = (pictureHeight * PICTURE_TEXT * letter) / fonts.caption.size;
    const forChart = isChartBeside ? 0 : chartHeight;
    const spare =
      Math.floor(
        ((innerHeight.current ?? 0) - captionHeight - forChart - forPicture) / (1.4 * letter),
      ) - 1;
    const needed = shell.shown.map(({ feed, pagerRows }) =>
      pagerRows
        ? Math.min(PAGE_ROWS_MAX, pagerRows.length)
        : audienceRowsFor(feed.transcript, { columns, commands, typed, spare }),
    );
    rows = Math.max(...needed) + (shell.terminals.length > 1 ? 1 : 0);
  }
  $effect(fitRows);
  onMount(() => world.onAnyTerminal(fitRows));

  const id = $derived(world.lesson?.id);
  $effect(() => {
    if (id !== undefined) void lesson.fetch(id);
  });
  $effect(() => {
    if (presenter === undefined) return;
    settings.language = presenter.language;
    settings.theme = presenter.theme;
    selection.point(presenter.pointed);
    shell.order = presenter.terminalOrder;
    for (const each of shell.all) each.pagerRows = presenter.pagers[each.number - 1];
    shell.hasRoom = true;
    settings.isConsoleSplit = presenter.isConsoleSplit;
  });
  $effect(() => {
    // Loading a lesson resets `isAtEnd`, so set it again afterwards.
    void lesson.module;
    lesson.isAtEnd = presenter?.isAtEnd === true;
  });
  $effect(() => {
    const { text = '', cursor = 0 } = presenter?.line ?? {};
    shell.editor.set(text, cursor);
    shell.view?.redraw();
  });

  function act({ look }: Action): void {
    if (look !== undefined) mainPane.lookAt(look);
  }

  function toggleFullScreen(): void {
    if (document.fullscreenElement !== null) void document.exitFullscreen();
    else void document.documentElement.requestFullscreen?.().catch(() => undefined);
  }

  function onKey(event: KeyboardEvent): void {
    const press = remoteCommandOf(event, { hasText: false, hasBorrowedFocus: true });
    const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey;
    // Block typing here, but keep the browser's own shortcuts.
    if (isPlain && [...event.key].length === 1) event.preventDefault();
    if (isPlain) event.stopPropagation();
    if (event.repeat) return;
    if (press === 'start' || (isPlain && event.key.toLowerCase() === 'f')) toggleFullScreen();
    else if (press !== undefined) forwardPress(press);
    else return;
    event.preventDefault();
  }
</script>

<svelte:window onkeydowncapture={onKey} />
<svelte:document onfullscreenchange={() => (isFull = document.fullscreenElement !== null)} />

{#snippet mirrored(place: MirrorPlace, share: number)}
  {#each partsAt(place) as part, index (index)}<Mirrored {part} {share} />{/each}
{/snippet}

<div class="class" style:--rows={rows}>
  <div bind:offsetHeight={captionHeight}>
    {#if id !== undefined && lesson.words}<Caption onact={act} />{/if}
  </div>
  <div class="panes">
    {@render mirrored('left', sideShare)}
    <div class="middle">
      <MainPane
        bind:this={mainPane}
        view={presenter?.view ?? 'nodes'}
        {diagram}
        {closeUp}
        browserWidth={presenter?.isBrowserBeside ? '30vw' : ''}
        isReadOnly
      />
      {@render mirrored('main', 1)}
      {#if !isFull && document.fullscreenEnabled}
        <Button class="full" title={messages.current.openAbout} onclick={toggleFullScreen}>
          {messages.current.fullScreen} <kbd>F</kbd>
        </Button>
      {/if}
    </div>
    {@render mirrored('right', sideShare)}
  </div>
  <div class="bottom" class:beside={isChartBeside}>
    <div
      class="chart"
      bind:offsetHeight={chartHeight}
      class:open={isChartOpen}
      class:large={hasChart() && chartState.hasDetails}
    >
      {#if hasChart()}<TrafficPane isPresenting isReadOnly />{/if}
    </div>
    {@render mirrored('bottom', 1)}
    <div
      class="typed"
      id="pane-console"
      hidden={partsAt('bottom').length > 0}
      bind:this={consoleBox}
      bind:clientWidth={consoleWidth}
    >
      <TerminalGrid>
        {#snippet children(terminal)}
          <TerminalConsole {terminal} onleave={() => undefined} onopen={() => undefined} />
        {/snippet}
      </TerminalGrid>
    </div>
  </div>
</div>
{#if partsAt('over').length > 0}<div class="over">{@render mirrored('over', 0.97)}</div>{/if}
{#if !lifecycle.hasStarted}<p class="waiting" role="status">{messages.current.waiting}</p>{/if}
{#if presenter?.isBlack}<div class="black"></div>{/if}

<style>
  .class {
    --letter: max(12px, min(1.25vw, 2.2223vh));
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100dvh;
    font-size: var(--letter);
  }
  .class :global(.stage) {
    font-size: var(--letter);
  }
  .class :global(.stage),
  .typed {
    pointer-events: none;
  }
  .class :global(.lens),
  .typed :global(.scrollbar) {
    display: none;
  }
  .panes {
    display: flex;
  }
  .middle {
    position: relative;
    flex: 1;
    min-width: 0;
  }
  /* The bar has no buttons here, and text only during a replay. */
  .class :global(.picture-bar) {
    min-height: 0;
  }
  .bottom {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .beside {
    grid-template-columns: minmax(0, 1fr) 40%;
  }
  .beside .chart.open {
    order: 1;
    height: auto;
    min-height: 8.5em;
    border-left: 1px solid var(--hairline);
  }
  .chart.open {
    height: 8.5em;
  }
  .chart.large {
    height: 14em;
  }
  .over {
    position: fixed;
    inset: 0;
    z-index: 50;
    display: grid;
    place-items: center;
    background: var(--shade);
  }
  .typed {
    position: relative;
    min-height: calc(var(--rows) * 1.4 * var(--letter) + 14px);
    background: var(--screen);
    border-top: 1px solid var(--hairline);
  }
  .waiting {
    position: fixed;
    inset: 0;
    display: grid;
    place-items: center;
    margin: 0;
    background: var(--backdrop);
    color: var(--quiet);
    font-size: 24px;
  }
  .middle > :global(.button.full) {
    position: absolute;
    top: 4px;
    right: 4px;
    z-index: 11;
    background: var(--raised);
    opacity: 0.7;
  }
  .black {
    position: fixed;
    inset: 0;
    background: #000;
    cursor: none;
    z-index: 100;
  }
</style>
