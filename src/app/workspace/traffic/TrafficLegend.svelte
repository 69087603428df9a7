<script lang="ts">
  /** Names the chart's colours. */
  import type { TrafficBucket } from '../../../lib/traffic/visitors.ts';
  import { versionColour } from './chart-layout.ts';
  import { versionLabel } from './labels.ts';
  import { trafficMessages } from './messages.ts';
  import Swatch from './Swatch.svelte';

  let { total, versions }: { total: TrafficBucket; versions: readonly string[] } = $props();

  const words = $derived(trafficMessages.current);
  const withVersion = $derived(
    Object.values(total.versions).reduce((sum, count) => sum + count, 0),
  );
</script>

{#if total.failed > 0}<span><Swatch colour="var(--failed)" />{words.legend.failed}</span>{/if}
{#if total.served > withVersion}<span>
    <Swatch colour={versionColour(versions, '')} />{words.legend.served}
  </span>{/if}
{#each Object.keys(total.versions) as version (version)}
  <span title={version}>
    <Swatch colour={versionColour(versions, version)} />{versionLabel(version)}
  </span>
{/each}

<style>
  span {
    color: var(--quiet);
    white-space: nowrap;
  }
</style>
