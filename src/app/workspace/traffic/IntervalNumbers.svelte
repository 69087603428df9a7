<script lang="ts">
  /** The numbers of the chart's interval under the pointer. */
  import { meanMsOf } from '../../../lib/traffic/traffic-buckets.ts';
  import type { TrafficBucket } from '../../../lib/traffic/visitors.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { versionColour } from './chart-layout.ts';
  import { formatLatency, versionLabel } from './labels.ts';
  import { trafficMessages } from './messages.ts';
  import Swatch from './Swatch.svelte';

  let { bucket, versions }: { bucket: TrafficBucket; versions: readonly string[] } = $props();

  const words = $derived(trafficMessages.current);
</script>

<div>
  <b>{formatClock(bucket.from)}–{formatClock(bucket.until)}</b> ·
  {words.served(bucket.served)} · {words.failed(bucket.failed)}
</div>
{#each Object.entries(bucket.versions) as [version, count] (version)}
  <div><Swatch colour={versionColour(versions, version)} />{versionLabel(version)} ({count})</div>
{/each}
<div>{words.latencies(formatLatency(meanMsOf(bucket)), formatLatency(bucket.slowestMs))}</div>
