<script lang="ts">
  /** A Pod's name without its template's hash. It wraps, so the workload's name is never cut. */
  import { shortPodName } from '../../../scene/text.ts';

  let { name }: { name: string } = $props();
</script>

<b class="mono" title={name}>{shortPodName(name)}</b>
