<script lang="ts">
  /** The chart's period and target, the controls of each target, and the list of failed requests. */
  import { heySource, sourceOf } from '../../../lib/traffic/traffic-buckets.ts';
  import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import type { TimeSpan } from '../timeline/scale.ts';
  import Button from '../../ui/Button.svelte';
  import { canSendVisitors } from './actions.ts';
  import { type ChartTraffic, requestKey } from './branch-traffic.ts';
  import { chartState } from './chart-state.svelte.ts';
  import { outcomeLabel, targetLabel } from './labels.ts';
  import { trafficMessages } from './messages.ts';
  import VisitorControls from './VisitorControls.svelte';

  let {
    traffic,
    span,
    onFailure,
  }: { traffic: ChartTraffic; span: TimeSpan; onFailure: (request: VisitorRequest) => void } =
    $props();

  const PERIODS = [1, 5, 15];
  const MAX_ROWS = 50;

  const words = $derived(trafficMessages.current);
  const sources = $derived(new Map(traffic.streams.map((each) => [sourceOf(each), each.to])));
  const source = $derived(sources.has(chartState.source) ? chartState.source : '');
  const latest = $derived(
    traffic.failures
      .filter(({ endedAt }) => endedAt >= span.from && endedAt <= span.until)
      .slice(-MAX_ROWS)
      .reverse(),
  );
  /** The rows stay as they are under the pointer and with the focus, so that one can be chosen. */
  let held = $state.raw<readonly VisitorRequest[] | undefined>();
  const rows = $derived(held ?? latest);
</script>

<div class="side">
  <div class="choices">
    <select aria-label={words.period} bind:value={chartState.minutes}>
      {#each PERIODS as period (period)}<option value={period}>
          {words.lastMinutes(period)}
        </option>{/each}
      <option value={0}>{words.wholeTimeline}</option>
    </select>
    {#if sources.size > 1}
      <select aria-label={words.target} bind:value={() => source, (id) => (chartState.source = id)}>
        <option value="">{words.allTargets}</option>
        {#each sources as [id, to] (id)}<option value={id}>
            {to ? targetLabel(to) : heySource}
          </option>{/each}
      </select>
    {/if}
  </div>
  {#each canSendVisitors() ? sources : [] as [id, to] (id)}
    {#if to && (source === '' || source === id)}
      <h2>{targetLabel(to)}</h2>
      <VisitorControls target={to} />
    {/if}
  {/each}
  <h2>
    {words.failedRequests}
    {#if rows.length === MAX_ROWS}<small>{words.listed(MAX_ROWS)}</small>{/if}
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
  .choices {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px var(--s3);
  }
  select {
    max-width: 15em;
    height: 2.1em;
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--raised);
  }
  .side {
    min-width: 0;

    padding: 0 var(--s1);
    overflow: hidden auto;
  }
  h2 {
    margin: var(--s2) 0 2px;
    font-size: inherit;
    overflow-wrap: anywhere;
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
    height: 2em;
    padding: 0 var(--s1);
    font-size: inherit;
    line-height: 2;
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
