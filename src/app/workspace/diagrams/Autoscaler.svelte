<script lang="ts">
  /** Draws an autoscaler's load and target above its replicas, on one time axis. */
  import type { AutoscalerData } from '../../../worker/protocol.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { autoscalerMessages, latestText } from './autoscaler-messages.ts';
  import type { DrawingProps } from './definition.ts';
  import { type Interval, intervalsOf, stepArea, stepLine } from './step-line.ts';

  let { data, now }: DrawingProps<AutoscalerData> = $props();

  const words = $derived(autoscalerMessages.current);
  /** Both scales return percent. */
  const x = (at: number): number => (100 * (at - data.from)) / (data.until - data.from);
  const scaleTo = (top: number) => (value: number) => 100 - (100 * value) / top;
  const peakOf = (intervals: readonly Interval[]): number =>
    Math.max(0, ...intervals.map(({ value }) => value));

  const replicas = $derived(intervalsOf(data.replicas, now));
  const yOfReplicas = $derived(scaleTo(1.12 * Math.max(data.maxReplicas, peakOf(replicas))));
  /** The steps that are wide enough for their number, in percent of the axis. */
  const labelled = $derived(replicas.filter(({ from, until }) => x(until) - x(from) >= 4));
</script>

{#snippet rule(top: number, label: string)}
  <div class="rule" style:top="{top}%"><span class="small number">{label}</span></div>
{/snippet}

{#snippet head(last: Interval | undefined, y: (value: number) => number)}
  {#if last?.until === now}<i style:left="{x(now)}%" style:top="{y(last.value)}%"></i>{/if}
{/snippet}

<div class="row small">
  <span class="quiet">HPA</span><b class="mono cut">{data.name}</b>
  <span class="quiet">→</span><span class="cut">{data.target}</span>
</div>
{#each data.metrics as metric, i (i)}
  {@const { samples, unit, target } = metric}
  {@const load = intervalsOf(samples, now)}
  {@const peak = peakOf(load)}
  {@const top = 1.08 * Math.max(1.5 * target, peak, 1)}
  {@const y = scaleTo(top)}
  <div class="row title" class:warn={(samples.at(-1)?.value ?? 0) > target}>
    <b class="cut">{words.metric(metric)}</b>
    <span class="end toned number">{latestText(samples, unit)}</span>
  </div>
  <div class="plot load">
    <svg viewBox="0 0 100 100" preserveAspectRatio="none">
      <path class="area" d={stepArea(load, x, (value) => y(Math.min(value, target)))} />
      <path class="above" d={stepArea(load, x, y, target)} />
      <path class="line" d={stepLine(load, x, y)} />
    </svg>
    {@render rule(y(target), `${words.target} ${target}${unit}`)}
    {#if peak - target > 0.25 * top}
      <span class="peak quiet small number" style:top="{y(peak)}%">{peak}{unit}</span>
    {/if}
    {@render head(load.at(-1), y)}
  </div>
{/each}
<div class="row title">
  <b>{words.replicas}</b>
  <span class="end small key desired">{words.desired(latestText(data.replicas))}</span>
  <span class="small key">{words.ready(data.readyReplicas.at(-1)?.value ?? 0)}</span>
</div>
<div class="plot replicas">
  <svg viewBox="0 0 100 100" preserveAspectRatio="none">
    <path class="area" d={stepArea(intervalsOf(data.readyReplicas, now), x, yOfReplicas)} />
    <path class="line" d={stepLine(replicas, x, yOfReplicas)} />
  </svg>
  {@render rule(yOfReplicas(data.maxReplicas), `${words.max} ${data.maxReplicas}`)}
  {#if data.minReplicas < 0.8 * data.maxReplicas}
    {@render rule(yOfReplicas(data.minReplicas), `${words.min} ${data.minReplicas}`)}
  {/if}
  {#each labelled as { from, until, value } (from)}
    <b
      class="count small number"
      style:left="{(x(from) + x(until)) / 2}%"
      style:top="{yOfReplicas(value)}%"
    >
      {value}
    </b>
  {/each}
  {@render head(replicas.at(-1), yOfReplicas)}
</div>
<div class="times quiet small number">
  {#each [data.from, (data.from + data.until) / 2, data.until] as at (at)}
    <span>{formatClock(at)}</span>
  {/each}
</div>
{#if data.limit !== undefined}
  <p class="small" class:bad={data.limit === 'inactive'}>
    <span class="toned">{words.limits[data.limit]}</span>
    <span class="quiet">{data.message}</span>
  </p>
{/if}

<style>
  .title {
    margin-top: 0.5em;
  }
  .title b {
    font-weight: 600;
  }
  .plot,
  .times {
    margin-right: 6.2em;
  }
  .plot {
    position: relative;
    flex: 1 0 3.6em;
    margin-top: 0.3em;
    border: solid var(--rim);
    border-width: 0 0 1px 1px;
  }
  .load {
    --line: var(--packet);
  }
  .replicas {
    --line: var(--ready);
    margin-top: 0.6em;
  }
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  .area,
  .above {
    fill: var(--line);
    opacity: 0.16;
    shape-rendering: crispEdges;
  }
  .above {
    fill: var(--warning);
    opacity: 0.22;
  }
  .line {
    fill: none;
    stroke: var(--line);
    stroke-width: 0.16em;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
  }
  .rule {
    position: absolute;
    width: 100%;
    border-top: 1px dashed var(--quiet);
  }
  .rule span,
  .peak {
    position: absolute;
    left: calc(100% + 0.7em);
    transform: translateY(-50%);
    white-space: nowrap;
  }
  .count {
    position: absolute;
    color: var(--line);
    transform: translate(-50%, -105%);
  }
  .key::before {
    content: '';
    display: inline-block;
    width: 0.8em;
    height: 0.8em;
    margin-right: 0.3em;
    background: color-mix(in srgb, var(--ready) 25%, transparent);
  }
  .desired::before {
    height: 0.16em;
    background: var(--ready);
    vertical-align: middle;
  }
  i {
    position: absolute;
    width: 0.6em;
    height: 0.6em;
    border-radius: 50%;
    background: var(--line);
    transform: translate(-50%, -50%);
  }
  .times {
    display: flex;
    justify-content: space-between;
  }
  p {
    margin: 0.4em 0 0;
  }
</style>
