<script lang="ts">
  /** The learner's numbered commands, on the visitors' chart and as a list. */
  import { sumBuckets } from '../../../lib/traffic/traffic-buckets.ts';
  import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import type { IncidentReport } from '../../../worker/protocol.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { versionsOf } from '../../workspace/traffic/chart-layout.ts';
  import { chartScale } from '../../workspace/traffic/time-axis.ts';
  import TrafficLegend from '../../workspace/traffic/TrafficLegend.svelte';
  import TrafficChart from '../../workspace/traffic/TrafficChart.svelte';
  import { markerLabel, placeMarkers } from './action-markers.ts';
  import { messages } from './messages.ts';

  let {
    report,
    onFailure,
  }: { report: IncidentReport; onFailure: (request: VisitorRequest) => void } = $props();

  const MIN_PERIOD_MS = 10_000;

  let width = $state(0);
  let list = $state<HTMLElement>();
  let selected = $state.raw<readonly number[]>([]);

  const words = $derived(messages.current);
  const { buckets, begunAt } = $derived(report);
  const versions = $derived(versionsOf(buckets));
  const from = $derived(Math.min(begunAt, buckets[0]?.from ?? begunAt));
  const until = $derived(Math.max(report.endedAt, begunAt + MIN_PERIOD_MS));
  const scale = $derived(chartScale({ from, until }, Math.max(1, width)));
  const actions = $derived(
    report.actions.map((action, index) => ({
      ...action,
      number: index + 1,
      x: scale.toX(action.at),
    })),
  );

  function select(numbers: readonly number[]): void {
    selected = numbers;
    for (const number of numbers.toReversed())
      list?.children[number - 1]?.scrollIntoView({ block: 'nearest' });
  }
</script>

<div class="heading">
  <h3>{words.commands}</h3>
  <span><i class="badge"></i>{words.looked}</span>
  <span><i class="badge change"></i>{words.changed}</span>
</div>
<div class="plot">
  <div class="lanes" bind:clientWidth={width}>
    {#each [false, true] as isChange (isChange)}
      {@const own = actions.filter((action) => action.isChange === isChange)}
      <div class="lane" hidden={own.length === 0}>
        {#each own as { x, number } (number)}
          <i class="line" class:selected={selected.includes(number)} style:left="{x}px"></i>
        {/each}
        {#each placeMarkers(own, width) as marker (marker.numbers[0])}
          <button
            class="badge"
            class:change={isChange}
            style:left="{marker.x}px"
            title={marker.numbers
              .map((number) => `${number}. ${actions[number - 1]?.text}`)
              .join('\n')}
            aria-label={words.commandNumbers(
              markerLabel(marker),
              isChange ? words.changed : words.looked,
            )}
            onclick={() => select(marker.numbers)}
          >
            {markerLabel(marker)}
          </button>
        {/each}
      </div>
    {/each}
  </div>
  <TrafficChart
    {buckets}
    {versions}
    {from}
    {until}
    markers={actions.filter(({ isChange }) => isChange)}
    period={{ scope: 'incident', since: begunAt }}
    height={190}
    {onFailure}
  />
  <div class="legend"><TrafficLegend total={sumBuckets(buckets)} {versions} /></div>
</div>
{#if actions.length === 0}<p>{words.noCommands}</p>
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ol tabindex="0" aria-label={words.commands} bind:this={list}>
    {#each actions as { number, at, text, isChange } (number)}
      <li class:selected={selected.includes(number)} class:changing={isChange}>
        <span
          class="badge"
          class:change={isChange}
          role="img"
          aria-label={words.commandNumbers(String(number), isChange ? words.changed : words.looked)}
        >
          {number}
        </span>
        <span class="time number">{formatClock(at)}</span>
        <code>{text}</code>
      </li>
    {/each}
  </ol>
{/if}

<style>
  .heading,
  .heading span {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 12px;
  }
  .heading span {
    gap: 5px;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  h3 {
    flex: auto;
  }
  .badge {
    flex: none;
    min-width: 24px;
    padding: 0 3px;
    border: 1px solid var(--quiet);
    border-radius: 10px;
    background: var(--paper);
    font-size: 11px;
    line-height: 18px;
    text-align: center;
    white-space: nowrap;
  }
  i.badge {
    min-width: 12px;
    height: 12px;
  }
  .change {
    border-color: var(--accent);
    border-radius: 2px;
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 650;
  }
  .plot {
    --axis-width: 58px;
  }
  .lanes,
  .legend {
    margin-left: var(--axis-width);
  }
  .legend {
    display: flex;
    flex-wrap: wrap;
    column-gap: 1em;
    margin-bottom: var(--s1);
    font-size: var(--type-small);
  }
  .lane {
    position: relative;
    height: 27px;
  }
  .lane button {
    position: absolute;
    transform: translateX(-50%);
  }
  .line {
    position: absolute;
    top: 20px;
    z-index: 1;
    height: 5px;
    border-left: 1px solid var(--quiet);
    pointer-events: none;
  }
  .line.selected {
    border-left: 2px solid var(--accent);
  }
  ol {
    max-height: max(120px, 100dvh - 590px);
    margin: 0;
    padding: 2px;
    border: 1px solid var(--hairline);
    border-radius: 8px;
    list-style: none;
    overflow: auto;
    scrollbar-width: thin;
  }
  li {
    display: flex;
    align-items: baseline;
    gap: 8px;
    padding: 2px 6px;
    font-size: var(--type-small);
  }
  li.selected {
    background: var(--selection);
  }
  .time {
    flex: none;
  }
  code {
    font-size: inherit;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  .changing code {
    font-weight: 700;
  }
</style>
