<script lang="ts">
  /** A Pod with its name and status, in the colours of the cluster view, around any content. */
  import type { Snippet } from 'svelte';
  import type { PodSummary } from '../../../worker/protocol.ts';
  import PodName from './PodName.svelte';

  let { pod, children }: { pod: PodSummary; children?: Snippet } = $props();

  const COLOURS: Readonly<Record<string, string>> = {
    ready: 'ready',
    running: 'warning',
    backoff: 'warning',
    failed: 'failed',
    terminating: 'leaving',
    unknown: 'lost',
    succeeded: 'done',
  };
</script>

<div
  class="pod"
  class:dashed={pod.look === 'pending'}
  class:lit={pod.look === 'ready'}
  style:--pod="var(--{COLOURS[pod.look] ?? 'waiting'})"
>
  <div class="row">
    <span class="quiet small">Pod</span>
    <PodName name={pod.name} />
    <span class="end status small">{pod.ready} {pod.status}</span>
  </div>
  {@render children?.()}
</div>

<style>
  .pod {
    min-width: 0;
    padding: 0.3em 0.8em 0.4em;
    border: 1.5px solid var(--pod);
    border-radius: 1em;
    background: var(--capsule);
  }
  .lit {
    background: color-mix(in srgb, var(--lit) 35%, var(--capsule));
  }
  .status {
    color: var(--pod);
    font-weight: 600;
  }
</style>
