<script lang="ts">
  /** The visitors' pane: their count, the legend, the chart and its details. */
  import { untrack } from 'svelte';
  import { sourceOf, sumBuckets } from '../../../lib/traffic/traffic-buckets.ts';
  import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import { nodeHoursIn, nodeHoursText, providerIn } from '../../../worker/protocol.ts';
  import { holdWhileScrubbing } from '../../state/lifecycle.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { workspaceParts } from '../parts.ts';
  import WhatIfButton from '../what-if/WhatIfButton.svelte';
  import { concealBefore, fromSource, withFuture } from './branch-traffic.ts';
  import { bucketsIn, versionsOf } from './chart-layout.ts';
  import { chartState, isChartFolded } from './chart-state.svelte.ts';
  import { quietPeriods } from './time-axis.ts';
  import { trafficMessages } from './messages.ts';
  import { totalRate } from '../../../lib/traffic/visitor-input.ts';
  import TrafficChart from './TrafficChart.svelte';
  import TrafficDetails from './TrafficDetails.svelte';
  import TrafficLegend from './TrafficLegend.svelte';

  interface Props {
    isPresenting?: boolean;
    isReadOnly?: boolean;
    /** Whether the layout has room only for the headline, until the details are opened. */
    isCramped?: boolean;
  }

  let { isPresenting = false, isReadOnly = false, isCramped = false }: Props = $props();

  /** Below this width in pixels, the buttons have no text. */
  const SMALL = 620;
  /** Real ms between two redraws. */
  const REFRESH_MS = 200;
  const MIN_SPAN_MS = 30_000;

  let element: HTMLElement;
  let detailsButton = $state<HTMLElement | undefined>();
  let width = $state(innerWidth);
  let redraws = $state(0);
  let timer: ReturnType<typeof setTimeout> | undefined;

  // The chart is redrawn a few times a second, and not for each request.
  $effect(() => {
    void [world.now, world.traffic];
    timer ??= setTimeout(() => {
      timer = undefined;
      redraws += 1;
    }, REFRESH_MS);
  });
  const { shown, whole, now, end, provider } = $derived.by(() => {
    void [redraws, world.resets];
    return untrack(() => ({
      shown: world.traffic,
      whole: withFuture(world.traffic, world.furthestTraffic, world.now),
      now: world.now,
      provider: providerIn(world.model.machines),
      end: Math.max(world.now, world.playback.until),
    }));
  });
  const words = $derived(trafficMessages.current);
  const { hasDetails } = $derived(chartState);
  // The choices apply only while their controls are in view.
  const { minutes, source } = $derived(hasDetails ? chartState : { minutes: 0, source: '' });
  const isFolded = $derived(!hasDetails && (isChartFolded() || isCramped));
  const { count } = $derived(shown);
  const traffic = $derived.by(() => {
    const chosen = whole.streams.some((each) => sourceOf(each) === source)
      ? fromSource(whole, source)
      : whole;
    return count.scope === 'incident' ? concealBefore(chosen, count.since) : chosen;
  });
  const timeline = $derived.by(
    holdWhileScrubbing(() => {
      const from = whole.buckets[0]?.from ?? now;
      const all = { from, until: Math.max(end, from + MIN_SPAN_MS) };
      const events = untrack(() => world.model.ticks.map(({ at }) => at));
      return { ...all, breaks: quietPeriods(all, [count.since, ...events], whole.buckets) };
    }),
  );
  const span = $derived.by(() => {
    if (minutes === 0) return timeline;
    // In the past, the period has the playhead in its middle.
    const from = Math.max(
      timeline.from,
      Math.min(timeline.until, now + minutes * 30_000) - minutes * 60_000,
    );
    return { from, until: Math.min(timeline.until, from + minutes * 60_000) };
  });
  const total = $derived(sumBuckets(bucketsIn(traffic.buckets, span)));
  const versions = $derived(versionsOf(whole.buckets));
  const rate = $derived(totalRate(shown.streams));
  const { failures } = $derived(traffic);
  const previous = $derived(failures.findLast(({ endedAt }) => endedAt < world.now));
  const next = $derived(failures.find(({ endedAt }) => endedAt > world.now));

  function toggleDetails(): void {
    chartState.hasDetails = !hasDetails;
    if (hasDetails) chartState.consoleStep = undefined;
  }

  function toggleFold(): void {
    if (isCramped) toggleDetails();
    else Object.assign(chartState, { isFolded: !isFolded, hasDetails: false });
  }

  function closeDetails(): void {
    if (element.querySelector('.side:focus-within')) detailsButton?.focus();
    chartState.hasDetails = false;
  }

  function show(request: VisitorRequest | undefined): void {
    if (request === undefined) return;
    void workspaceParts.current.showFailedRequest?.(request);
  }
</script>

<svelte:window onkeydowncapture={({ key }) => key === 'Escape' && !isReadOnly && closeDetails()} />

{#snippet stepTo(request: VisitorRequest | undefined, label: string, isNext: boolean)}
  <Button
    class={['step', { turned: isNext }]}
    icon="left"
    {label}
    aria-disabled={request === undefined}
    onclick={() => show(request)}
  />
{/snippet}

<section
  class="traffic number"
  class:projected={isPresenting}
  class:small={width < SMALL}
  aria-label={words.visitors}
  bind:this={element}
  bind:clientWidth={width}
>
  <div class="head">
    {#if isReadOnly}<b class="title">{words.visitors}</b>
    {:else}
      <Button
        class={['title', { turned: isFolded }]}
        icon="down"
        aria-label={words.visitors}
        aria-expanded={!isFolded}
        title={isFolded ? words.unfold : words.fold}
        onclick={toggleFold}
      >
        <span class="wide">{words.visitors}</span>
      </Button>
    {/if}
    {#if shown.streams.some(({ to }) => to)}
      <span class="rate wide">{rate > 0 ? words.perSecond(rate) : words.stopped}</span>
    {/if}
    {#if count.scope !== 'session'}<span class="scope">{words.scopes[count.scope]}</span>{/if}
    <span class="total">{words.served(count.served)}</span>
    <span class="total" class:failed={count.failed > 0}>{words.failed(count.failed)}</span>
    {#if provider}
      <span class="total hours" title={words.nodeHoursMeaning}>
        {words.nodeHours(nodeHoursText(nodeHoursIn(provider.nodeCounts, count.since, now)))}
      </span>
    {/if}
    <div class="legend">
      <i></i>{#if !isFolded && !(hasDetails && width < SMALL)}<TrafficLegend
          {total}
          {versions}
        />{/if}
    </div>
    {#if !isReadOnly}
      {#if failures.length > 0 && (width >= SMALL || count.scope === 'session')}
        {@render stepTo(previous, words.previousFailure, false)}
        <span class="step wide" aria-hidden="true">{words.failures}</span>
        {@render stepTo(next, words.nextFailure, true)}
      {/if}
      <WhatIfButton hasText={width >= SMALL} />
      <Button
        icon={hasDetails ? 'restore' : 'maximise'}
        aria-label={words.details}
        aria-expanded={hasDetails}
        bind:element={detailsButton}
        onclick={toggleDetails}
      >
        <span class="wide">{words.details}</span>
      </Button>
    {/if}
  </div>
  {#if !isFolded}
    <div class="body" class:detailed={hasDetails} inert={isReadOnly}>
      {#if hasDetails && width < SMALL}<div class="key">
          <TrafficLegend {total} {versions} />
        </div>{/if}
      <TrafficChart
        buckets={traffic.buckets}
        {...span}
        {versions}
        period={count}
        now={now < end ? now : undefined}
        isSideBySide={!hasDetails || width >= SMALL}
        hasLatency={!isPresenting || hasDetails}
        onFailure={show}
      />
      {#if hasDetails}<TrafficDetails {traffic} {span} onFailure={show} />{/if}
    </div>
  {/if}
</section>

<style>
  .traffic {
    --row: 24px;
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    height: 100%;
    border-top: 1px solid var(--hairline);
    background: var(--paper);
    font-size: var(--type-small);
  }
  .projected {
    --row: max(24px, 1.6em);
    --chart-type: max(11px, 0.85em);
    font-size: var(--letter, 14px);
  }
  .head {
    flex: none;
    display: flex;
    align-items: center;
    height: var(--row);
    padding: 0 3px;
    line-height: var(--row);
    white-space: nowrap;
  }
  .head > :global(.button) {
    flex: none;
    gap: var(--s1);
    height: var(--row);
    padding: 0 6px;
    font-size: inherit;
    outline-offset: -2px;
  }
  .head > :global(.title) {
    padding: 0 6px;
    background: none;
    color: var(--ink);
    font-weight: 600;
  }
  .head :global(.turned svg) {
    transform: rotate(180deg);
  }
  .rate,
  .scope,
  .total {
    margin-right: 0.7em;
  }
  .scope,
  .hours {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .rate,
  .scope {
    color: var(--quiet);
  }
  .failed {
    color: var(--failed);
    font-weight: 600;
  }
  .head :global(.step) {
    color: var(--failed);
  }
  .head :global(.step[aria-disabled='true']) {
    cursor: default;
    opacity: 0.4;
  }
  /* An entry that does not fit wraps out of view. The empty first one lets that happen to all. */
  .legend {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    column-gap: 1em;
    height: var(--row);
    overflow: hidden;
  }
  .projected.small .legend {
    column-gap: 0.6em;
    font-size: 0.8em;
  }
  .legend i {
    height: 100%;
  }
  .small .wide {
    display: none;
  }
  .body {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 2px 1em;
    min-height: 0;
    padding: 0 8px;
    border-bottom: 1px solid var(--hairline);
    container: traffic / size;
  }
  .detailed {
    grid-template-columns: minmax(0, 1fr) min(23em, 36%);
  }
  .small .detailed {
    grid-template: auto minmax(160px, 3fr) minmax(100px, 2fr) / minmax(0, 1fr);
    overflow: hidden auto;
  }
  .key {
    display: flex;
    flex-wrap: wrap;
    column-gap: 1em;
  }
</style>
