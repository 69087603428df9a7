<script lang="ts">
  /** The enlarged chart with axes, the controls of each target, and the list of failed requests. */
  import { heySource, sourceOf, sumBuckets } from '../../../lib/traffic/traffic-buckets.ts';
  import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import type { TimeSpan } from '../timeline/scale.ts';
  import Button from '../../ui/Button.svelte';
  import { canSendVisitors } from './actions.ts';
  import { type ChartTraffic, fromSource, requestKey } from './branch-traffic.ts';
  import { bucketsIn } from './chart-layout.ts';
  import { outcomeLabel, targetLabel } from './labels.ts';
  import { trafficMessages } from './messages.ts';
  import TrafficChart from './TrafficChart.svelte';
  import TrafficLegend from './TrafficLegend.svelte';
  import VisitorControls from './VisitorControls.svelte';

  interface Props {
    traffic: ChartTraffic;
    versions: readonly string[];
    timeline: TimeSpan;
    now: number;
    /** The length of the period; 0 for the whole timeline. */
    minutes: number;
    /** Empty for all sources. */
    source: string;
    onFailure: (request: VisitorRequest) => void;
  }

  let {
    traffic,
    versions,
    timeline,
    now,
    minutes = $bindable(),
    source = $bindable(),
    onFailure,
  }: Props = $props();

  const PERIODS = [1, 5, 15];
  const MAX_ROWS = 50;

  const words = $derived(trafficMessages.current);
  const sources = $derived(new Map(traffic.streams.map((each) => [sourceOf(each), each.to])));
  $effect.pre(() => {
    if (!sources.has(source)) source = '';
  });
  const chosen = $derived(sources.has(source) ? fromSource(traffic, source) : traffic);
  const span = $derived.by(() => {
    if (minutes === 0) return timeline;
    // In the past, the period has the playhead in its middle.
    const until = Math.min(timeline.until, now + minutes * 30_000);
    return { from: Math.max(timeline.from, until - minutes * 60_000), until };
  });
  const total = $derived(sumBuckets(bucketsIn(chosen.buckets, span)));
  const latest = $derived(
    chosen.failures
      .filter(({ endedAt }) => endedAt >= total.from && endedAt < total.until)
      .slice(-MAX_ROWS)
      .reverse(),
  );
  /** The rows stay as they are under the pointer and with the focus, so that one can be chosen. */
  let held = $state.raw<readonly VisitorRequest[] | undefined>();
  const rows = $derived(held ?? latest);
</script>

<div class="plot">
  <div class="choices">
    <select aria-label={words.period} bind:value={minutes}>
      {#each PERIODS as period (period)}<option value={period}>
          {words.lastMinutes(period)}
        </option>{/each}
      <option value={0}>{words.wholeTimeline}</option>
    </select>
    {#if sources.size > 1}
      <select aria-label={words.target} bind:value={source}>
        <option value="">{words.allTargets}</option>
        {#each sources as [id, to] (id)}<option value={id}>
            {to ? targetLabel(to) : heySource}
          </option>{/each}
      </select>
    {/if}
    <span>{words.served(total.served)} · {words.failed(total.failed)}</span>
  </div>
  <TrafficChart
    buckets={chosen.buckets}
    from={span.from}
    until={span.until}
    height={170}
    {versions}
    {now}
    {onFailure}
  />
  <div class="choices"><TrafficLegend {total} {versions} hasCounts /></div>
</div>
<div class="side">
  {#each canSendVisitors() ? sources : [] as [id, to] (id)}
    {#if to && (source === '' || source === id)}
      <h2>{targetLabel(to)}</h2>
      <VisitorControls target={to} />
    {/if}
  {/each}
  <h2>
    {words.failedRequests}
    {#if rows.length < total.failed}<small>{words.listed(rows.length, total.failed)}</small>{/if}
  </h2>
  {#if rows.length === 0}<small>{words.noFailures}</small>{/if}
  <ul
    aria-label={words.failedRequests}
    onpointerenter={() => (held = rows)}
    onpointerleave={() => (held = undefined)}
    onfocusin={() => (held = rows)}
    onfocusout={({ currentTarget, relatedTarget }) => {
      if (!currentTarget.contains(relatedTarget as Node | null)) held = undefined;
    }}
  >
    {#each rows as request (requestKey(request))}
      <li>
        <Button onclick={() => onFailure(request)}>
          {formatClock(request.endedAt, 1)}
          <code>GET {request.path}</code>
          <span>{outcomeLabel(request)}</span>
        </Button>
      </li>
    {/each}
  </ul>
</div>

<style>
  .plot {
    display: grid;
    flex: 100 1 320px;
    gap: var(--s1);
    align-content: start;
    min-width: 0;
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px var(--s3);
  }
  select {
    max-width: 180px;
    height: 26px;
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--raised);
  }
  .side {
    flex: 1 1 290px;
    min-width: 0;
    max-height: 224px;
    padding: 0 var(--s1);
    overflow: hidden auto;
  }
  h2 {
    margin: var(--s2) 0 2px;
    font-size: inherit;
    overflow-wrap: anywhere;
  }
  h2:first-child {
    margin-top: 0;
  }
  small {
    color: var(--quiet);
    font-size: inherit;
    font-weight: 400;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li > :global(.button) {
    display: flex;
    width: 100%;
    height: 24px;
    padding: 0 var(--s1);
    font-size: inherit;
    line-height: 24px;
  }
  code {
    flex: 1;
    overflow: hidden;
    color: var(--ink);
    text-align: left;
    text-overflow: ellipsis;
  }
  li span {
    color: var(--failed);
  }
</style>
