<script lang="ts">
  /** The recent requests on a picture: their lines, each Pod's rate, and where they failed. */
  import { onDestroy, untrack } from 'svelte';
  import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import { type Box, type Point, round } from '../../../scene/geometry.ts';
  import {
    badgeWidth,
    boxAround,
    clearArrow,
    placeBadges,
  } from '../../../scene/traffic/clearance.ts';
  import {
    type FlowContext,
    flowsOf,
    type Hop,
    recentRequests,
    trailOf,
  } from '../../../scene/traffic/flows.ts';
  import { can } from '../../route/capabilities.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { guide } from '../guide.ts';
  import { workspaceParts } from '../parts.ts';
  import { sendDots } from './dots.ts';
  import { messages } from './messages.ts';

  let { scene, labels }: { scene: FlowContext; labels: readonly Box[] } = $props();

  const hidesUpstreams = $derived(guide.current.hidesUpstreams === true);
  const context = $derived({ ...scene, hidesUpstreams });

  /** The real ms between two changes of the numbers, and between two requests that get a dot. */
  const COUNT_MS = 400;
  const DOT_MS = 180;
  /** A failure stays for at least this many real ms, however fast the simulation plays. */
  const FAILURE_MS = 1_500;
  const MAX_LINES = 48;
  const MAX_COUNTS = 48;
  const BADGE_HEIGHT = 12;

  let dots: HTMLElement;
  let recent = $state.raw(recentRequests([], 0));
  let timer: ReturnType<typeof setTimeout> | undefined;
  let newest: VisitorRequest | undefined;
  let lastFailure: { request: VisitorRequest; until: number } | undefined;
  let nextDotAt = 0;

  function count(): void {
    clearTimeout(timer);
    timer = undefined;
    const next = recentRequests(world.traffic.requests, world.now);
    if (
      lastFailure &&
      performance.now() < lastFailure.until &&
      !next.requests.includes(lastFailure.request)
    )
      next.requests.unshift(lastFailure.request);
    if (next.requests.length + recent.requests.length > 0) recent = next;
  }

  function follow(requests: readonly VisitorRequest[]): void {
    const fresh = requests.slice(newest ? requests.lastIndexOf(newest) + 1 : 0);
    newest = requests.at(-1);
    const failed = fresh.findLast(({ isServed }) => !isServed);
    const real = performance.now();
    if (failed) lastFailure = { request: failed, until: real + FAILURE_MS };
    const request = fresh.at(-1);
    if (!request || real < nextDotAt || settings.isMotionReduced) return;
    nextDotAt = real + DOT_MS;
    sendDots(dots, trailOf(request, context).hops.filter(isDrawn), context.picture, labels);
  }

  const isPlaying = $derived(world.playback.isPlaying);
  $effect(() => {
    void [world.resets, isPlaying];
    untrack(() => {
      lastFailure = undefined;
      newest = world.traffic.requests.at(-1);
      dots.replaceChildren();
      count();
    });
  });
  $effect(() => {
    void world.now;
    const { requests } = world.traffic;
    if (!isPlaying) return untrack(count);
    untrack(() => follow(requests));
    timer ??= setTimeout(count, COUNT_MS);
  });
  onDestroy(() => clearTimeout(timer));

  const single = $derived(guide.current.shownRequest);
  const flows = $derived(flowsOf(single ? [single] : recent.requests, context));
  const lines = $derived(
    flows.hops
      .filter(isDrawn)
      .toSorted((a, b) => Number(a.isFailed) - Number(b.isFailed))
      .slice(-MAX_LINES)
      .flatMap(({ from, to, isFailed }) => {
        const points = context.picture.lineBetween(from, to);
        const need = context.picture.assumedCall?.(from, to);
        return points ? { key: `${from}>${to}`, isFailed, need, ...pathsOf(points) } : [];
      }),
  );
  const brokenBoxes = $derived.by(() => {
    const { boxes, tileOf } = context.picture;
    return [...flows.broken].flatMap((key) => boxes.get(tileOf?.(key) ?? key) ?? []);
  });
  const counts = $derived(
    [...flows.counts]
      .filter(
        ([, { failures }]) => failures.length > 0 || (!single && flows.counts.size <= MAX_COUNTS),
      )
      .slice(0, MAX_COUNTS)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  );
  // Failures choose their places first.
  const badges = $derived.by(() => {
    const { failedAt, rate, receives } = messages.current;
    const all = [
      ...counts
        .filter(([, { failures }]) => failures.length > 0)
        .map(([key, { failures }]) => ({
          key,
          text: `× ${failures.length}`,
          label: failedAt(nameAt(key), failures.length),
          failure: failures.at(-1),
          isUnused: false,
        })),
      ...counts
        .filter(([, { reached, failures }]) => !single && (reached > 0 || failures.length === 0))
        .map(([key, { reached }]) => ({
          key,
          text: rate(rateOf(reached)),
          label: receives(nameAt(key), rateOf(reached)),
          failure: undefined,
          isUnused: reached === 0,
        })),
    ];
    const { picture } = context;
    const wanted = all.map((badge) => {
      const { x, y } = picture.countsAt(badge.key, picture.boxes.get(badge.key) as Box);
      const width = badgeWidth(badge.text);
      const box = { x: x - width, y: y - BADGE_HEIGHT / 2, width, height: BADGE_HEIGHT };
      return { ...badge, box, isOptional: !badge.failure };
    });
    const heads = lines.flatMap(({ head }) => (head.length > 0 ? boxAround(head) : []));
    return placeBadges(wanted, [...labels, ...heads], picture);
  });

  /** Where lines would tangle, a call between services is drawn only if it fails or is pointed at. */
  function isDrawn({ from, to, isUpstream, isFailed }: Hop): boolean {
    if (!isUpstream || isFailed || single || context.picture.hasRoomForUpstreams) return true;
    return [selection.hovered, selection.focused, selection.selected].some(
      (key) => key === from || key === to,
    );
  }

  /** Returns a line and its arrowhead as SVG paths. */
  function pathsOf(points: readonly Point[]): { path: string; arrow: string; head: Point[] } {
    const { pieces, head } = clearArrow(points, labels);
    const join = (all: readonly Point[]): string =>
      `M${all.map((at) => `${round(at.x)} ${round(at.y)}`).join('L')}`;
    return {
      head,
      path: pieces.map(join).join(''),
      arrow: head.length > 0 ? `${join(head)}Z` : '',
    };
  }

  function rateOf(reached: number): number {
    const rate = reached / recent.seconds;
    return rate < 1 ? round(rate) : Math.round(rate);
  }

  function nameAt(key: string): string {
    const { pods, services, cards, owners } = context.model;
    return (pods.get(key) ?? services.get(key) ?? cards.get(key) ?? owners.get(key))?.name ?? 'Pod';
  }
</script>

<svg aria-hidden="true" width="1" height="1">
  {#each lines as { key, path, arrow, isFailed, need } (key)}
    <g data-flow={isFailed ? 'failed' : 'served'} data-need={need}>
      <path class="flow-casing" d={path} />
      <path class="flow-line" d={path} />
      <path class="flow-arrow" d={arrow} />
    </g>
  {/each}
  {#each brokenBoxes as { x, y, width, height }}
    <rect class="flow-broken" {x} {y} {width} {height} rx="8" />
  {/each}
</svg>
<div class="flow-dots" bind:this={dots}></div>
{#each badges as { key, box, text, label, failure, isUnused } (`${key} ${!failure}`)}
  <div class="flow-counts" style:left="{box.x}px" style:top="{box.y}px" style:width="{box.width}px">
    {#if !failure}
      <span class="flow-rate" class:unused={isUnused} role="img" aria-label={label}>{text}</span>
    {:else}
      <button
        class="flow-failures"
        title={label}
        aria-label={label}
        disabled={!can.interact}
        onclick={(event) => {
          event.stopPropagation();
          void workspaceParts.current.showFailedRequest?.(failure);
        }}
      >
        {text}
      </button>
    {/if}
  </div>
{/each}

<style>
  svg {
    position: absolute;
    overflow: visible;
    color: var(--ready);
    fill: none;
    stroke-linejoin: round;
  }
  .flow-casing {
    stroke: var(--paper);
    stroke-width: 3.5;
  }
  .flow-line {
    stroke: currentColor;
    stroke-width: 1.8;
  }
  .flow-arrow {
    fill: currentColor;
  }
  [data-flow='failed'] {
    color: var(--failed);
  }
  [data-flow='failed'] .flow-line {
    stroke-width: 2.2;
    stroke-dasharray: 5 3;
  }
  /* A call stays an assumption while visitors use it. */
  [data-need='required'] .flow-line {
    stroke-dasharray: 6 3;
  }
  [data-need='optional'] .flow-line {
    stroke-dasharray: 1.5 3.5;
  }
  .flow-broken {
    fill: var(--failed);
    fill-opacity: 0.1;
    stroke: var(--failed);
    stroke-width: 2.5;
  }
  .flow-dots :global(i) {
    position: absolute;
    inset: -4.5px auto auto -4.5px;
    width: 9px;
    height: 9px;
    border: 1px solid var(--paper);
    border-radius: 50%;
    background: var(--ready);
    opacity: 0;
  }
  .flow-dots :global(i[data-failed]) {
    border-radius: 0;
    background: var(--failed);
  }
  .flow-counts {
    position: absolute;
    display: grid;
    text-align: center;
  }
  .flow-rate,
  .flow-failures {
    padding: 0;
    border: 0;
    border-radius: 6px;
    box-shadow: 0 0 0 1px var(--paper);
    background: var(--ready);
    color: var(--paper);
    font: inherit;
  }
  .unused {
    box-shadow: 0 0 0 1px var(--rim);
    background: var(--paper);
    color: var(--quiet);
  }
  .flow-failures {
    position: relative;
    border-radius: 2px;
    background: var(--failed);
    opacity: 1;
    cursor: pointer;
    pointer-events: auto;
  }
  .flow-failures::after {
    content: '';
    position: absolute;
    inset: -6px -2px;
  }
</style>
