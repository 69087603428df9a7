<script lang="ts">
  /** The visitors' totals and their compact chart, on the scale of the timeline's track. */
  import { untrack } from 'svelte';
  import { sumBuckets } from '../../../lib/traffic/traffic-buckets.ts';
  import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { workspaceParts } from '../parts.ts';
  import type { TimeAxis } from '../timeline/scale.ts';
  import WhatIfButton from '../what-if/WhatIfButton.svelte';
  import { withFuture } from './branch-traffic.ts';
  import { bucketsIn, versionsOf } from './chart-layout.ts';
  import { trafficMessages } from './messages.ts';
  import { totalRate } from '../../../lib/traffic/visitor-input.ts';
  import TrafficChart from './TrafficChart.svelte';
  import TrafficDetails from './TrafficDetails.svelte';
  import TrafficLegend from './TrafficLegend.svelte';

  let {
    axis,
    isPresenting = false,
    isReadOnly = false,
  }: { axis: TimeAxis; isPresenting?: boolean; isReadOnly?: boolean } = $props();

  /** Below this width in pixels, the buttons have no text. */
  const SMALL = 620;
  /** With this many pixels above the strip, the details leave enough of them to the picture. */
  const ROOM_FOR_BOTH = 500;

  let element: HTMLElement;
  let head: HTMLElement;
  let detailsButton = $state<HTMLElement | undefined>();
  let width = $state(innerWidth);
  let plotHeight = $state(0);
  let isFolded = $state(false);
  let hasDetails = $state(false);
  let minutes = $state(5);
  let source = $state('');
  /** The pixels above the strip, which the details may cover. */
  let room = $state(0);
  const coversPicture = $derived(room < ROOM_FOR_BOTH);

  /** The chart is redrawn with the axis, a few times a second, and not for each request. */
  const { shown, whole, now } = $derived.by(() => {
    void [axis, world.resets];
    return untrack(() => ({
      shown: world.traffic,
      whole: withFuture(world.traffic, world.furthestTraffic, world.now),
      now: world.now,
    }));
  });
  const words = $derived(trafficMessages.current);
  const total = $derived(sumBuckets(bucketsIn(shown.buckets, axis)));
  const versions = $derived(versionsOf(whole.buckets));
  const rate = $derived(totalRate(shown.streams));
  const failures = $derived(whole.failures.filter(({ endedAt }) => endedAt >= axis.from));
  const previous = $derived(failures.findLast(({ endedAt }) => endedAt < world.now));
  const next = $derived(failures.find(({ endedAt }) => endedAt > world.now));

  $effect.pre(() => {
    void axis;
    if (hasDetails) room = head.getBoundingClientRect().top;
  });

  function closeDetails(): void {
    if (element.querySelector('.details:focus-within')) detailsButton?.focus();
    hasDetails = false;
  }

  function show(request: VisitorRequest | undefined): void {
    if (request === undefined) return;
    if (coversPicture) closeDetails();
    void workspaceParts.current.showFailedRequest?.(request);
  }
</script>

<svelte:window onkeydowncapture={({ key }) => key === 'Escape' && closeDetails()} />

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
  <div class="head" bind:this={head}>
    {#if isReadOnly}<b class="title">{words.visitors}</b>
    {:else}
      <Button
        class={['title', { turned: isFolded }]}
        icon="down"
        aria-label={words.visitors}
        aria-expanded={!isFolded}
        title={isFolded ? words.unfold : words.fold}
        onclick={() => (isFolded = !isFolded)}
      >
        <span class="wide">{words.visitors}</span>
      </Button>
    {/if}
    {#if shown.streams.some(({ to }) => to)}
      <span class="rate wide">{rate > 0 ? words.perSecond(rate) : words.stopped}</span>
    {/if}
    <span class="total">{words.served(total.served)}</span>
    <span class="total" class:failed={total.failed > 0}>{words.failed(total.failed)}</span>
    <div class="legend"><i></i><TrafficLegend {total} {versions} /></div>
    {#if !isReadOnly}
      {#if failures.length > 0}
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
        onclick={() => (hasDetails = !hasDetails)}
      >
        <span class="wide">{words.details}</span>
      </Button>
    {/if}
  </div>
  {#if hasDetails}
    <div class="details" class:covering={coversPicture} style:max-height="{room}px">
      <TrafficDetails
        traffic={whole}
        timeline={axis}
        {versions}
        {now}
        bind:minutes
        bind:source
        onFailure={show}
      />
    </div>
  {/if}
  {#if !isFolded}
    <div class="plot" bind:clientHeight={plotHeight}>
      <TrafficChart
        buckets={whole.buckets}
        from={axis.from}
        until={axis.until}
        scale={axis.scale}
        height={plotHeight}
        now={world.now}
        {versions}
        isCompact
        onFailure={isReadOnly ? undefined : show}
      />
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
    padding-bottom: 2px;
    border-top: 1px solid var(--hairline);
    background: var(--paper);
    font-size: var(--type-small);
  }
  .projected {
    --row: max(24px, 1.6em);
    --chart-type: 1em;
    font-size: var(--letter, 14px);
  }
  .head {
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
  .total {
    margin-right: 0.8em;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .rate {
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
  .legend i {
    height: 100%;
  }
  .small .wide {
    display: none;
  }
  /* The margins are those of the track. */
  .plot {
    height: 26px;
    margin: 0 8px;
  }
  .projected .plot {
    height: 2.6em;
  }
  @media (min-height: 720px) {
    .plot {
      height: 36px;
    }
  }
  .details {
    --chart-type: 11px;
    order: -1;
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2) var(--s4);
    padding: var(--s2);
    overflow: hidden auto;
    background: var(--paper);
    font-size: var(--type-small);
  }
  .covering {
    position: absolute;
    inset: auto 0 calc(100% + 1px);
    border-top: 1px solid var(--rim);
    z-index: 9;
  }
</style>
