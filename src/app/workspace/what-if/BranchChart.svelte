<script lang="ts">
  /** One branch of a comparison: its name, its totals and its chart. */
  import { meanMsOf } from '../../../lib/traffic/traffic-buckets.ts';
  import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import { type BranchComparison, nodeHoursText } from '../../../worker/protocol.ts';
  import { world } from '../../state/world.svelte.ts';
  import { workspaceParts } from '../parts.ts';
  import { peakRateOf, versionsOf } from '../traffic/chart-layout.ts';
  import { formatLatency } from '../traffic/labels.ts';
  import { trafficMessages } from '../traffic/messages.ts';
  import TrafficChart from '../traffic/TrafficChart.svelte';
  import TrafficLegend from '../traffic/TrafficLegend.svelte';
  import Button from '../../ui/Button.svelte';
  import { inputLabel, letterOf } from './labels.ts';
  import { messages } from './messages.ts';
  import { whatIf } from './what-if.svelte.ts';

  let { comparison, side }: { comparison: BranchComparison; side: 0 | 1 } = $props();

  const words = $derived(messages.current);
  const { id, from, until, buckets, total, nodeHours } = $derived(comparison.branches[side]);
  const letter = $derived(letterOf(side));
  const bothBuckets = $derived(comparison.branches.flatMap((branch) => branch.buckets));
  const versions = $derived(versionsOf(bothBuckets));
  const maxMs = $derived(Math.max(...comparison.branches.map((branch) => branch.total.slowestMs)));
  const requests = $derived(total.served + total.failed);
  const percent = $derived(Number(((100 * total.failed) / requests).toPrecision(3)));
  const inputs = $derived(
    comparison.inputs.filter(({ times, isReadOnly }) => !isReadOnly && times[side] !== undefined),
  );
  const firstOwn = $derived(
    inputs.find(({ times, notes }) => times.includes(undefined) && notes.length === 0),
  );
  const markers = $derived(
    inputs.map((input) => {
      const adapted = input.notes.find((note) => note.is === 'adapted');
      const label = side === 0 && adapted ? adapted.original : inputLabel(input);
      return { at: input.times[side] ?? 0, label: label.replace(/^kubectl /, '') };
    }),
  );

  async function showFailure(request: VisitorRequest): Promise<void> {
    await whatIf.switchTo(id, request.sentAt);
    await workspaceParts.current.showFailedRequest?.(request);
  }
</script>

<section aria-label={words.branch(letter)}>
  <div class="name">
    <b>{words.branch(letter)}</b>
    <span>
      {#if firstOwn}<code>{inputLabel(firstOwn)}</code>{:else if side === 0}{words.unchanged}{/if}
    </span>
    {#if id === world.playback.branch}<small>{words.here}</small>
    {:else}<Button onclick={() => void whatIf.switchTo(id)}>{words.switchTo(letter)}</Button>{/if}
  </div>
  {#if requests > 0}
    <div class="totals number">
      <b class:failed={total.failed > 0}>{words.failed(total.failed, requests, percent)}</b>
      {#if nodeHours !== undefined}
        <b>{trafficMessages.current.nodeHours(nodeHoursText(nodeHours))}</b>
      {/if}
      <small>{trafficMessages.current.meanLatency(formatLatency(meanMsOf(total)))}</small>
      <small>{words.slowest(formatLatency(total.slowestMs))}</small>
      <TrafficLegend {total} {versions} />
    </div>
    <TrafficChart
      {buckets}
      {from}
      {until}
      {markers}
      {versions}
      {maxMs}
      height={172}
      maxRate={peakRateOf(bothBuckets)}
      onFailure={(request) => void showFailure(request)}
    />
  {:else if bothBuckets.length > 0}<p class="aside">{words.noVisitorsHere}</p>{/if}
</section>

<style>
  section {
    margin-top: var(--s2);
    padding-top: var(--s1);
    border-top: 1px solid var(--hairline);
  }
  .name,
  .totals {
    display: flex;
    align-items: center;
    gap: 0 var(--s3);
    white-space: nowrap;
  }
  .name {
    height: 28px;
  }
  .name span {
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .totals {
    flex-wrap: wrap;
    margin-bottom: var(--s2);
    font-size: var(--type-small);
  }
  small {
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .failed {
    color: var(--failed);
  }
</style>
