<script lang="ts">
  /** Names the chart's line and colours, with the mean latency and each version's requests. */
  import { meanMsOf } from '../../../lib/traffic/traffic-buckets.ts';
  import type { TrafficBucket } from '../../../lib/traffic/visitors.ts';
  import { formatLatency, versionLabel } from './labels.ts';
  import { trafficMessages } from './messages.ts';
  import Swatch from './Swatch.svelte';

  let {
    total,
    versions,
    hasCounts = false,
  }: { total: TrafficBucket; versions: readonly string[]; hasCounts?: boolean } = $props();
</script>

{#if total.served > 0}
  <span class="latency">{trafficMessages.current.meanLatency(formatLatency(meanMsOf(total)))}</span>
{/if}
{#each Object.entries(total.versions) as [version, count] (version)}
  <span title={version}>
    <Swatch {versions} {version} />{versionLabel(version)}{hasCounts ? ` (${count})` : ''}
  </span>
{/each}

<style>
  span {
    color: var(--quiet);
    white-space: nowrap;
  }
  .latency::before {
    content: '';
    display: inline-block;
    width: 1em;
    margin-right: var(--s1);
    border-top: 1px solid var(--ink);
    vertical-align: middle;
  }
</style>
