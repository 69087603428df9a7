<script lang="ts">
  /** A sample of a version's colour in the chart. */
  import { versionColour } from './chart-layout.ts';

  let { versions, version }: { versions: readonly string[]; version: string } = $props();
</script>

<i style:background={versionColour(versions, version)}></i>

<style>
  i {
    display: inline-block;
    width: 0.8em;
    height: 0.8em;
    margin-right: var(--s1);
    border: 1px solid var(--quiet);
    border-radius: 2px;
  }
</style>
