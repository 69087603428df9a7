<script lang="ts">
  /** A statechart that can be enlarged. */
  import type { StatechartData } from '../../../worker/protocol.ts';
  import ChartBody from './ChartBody.svelte';
  import Enlarged from './Enlarged.svelte';

  let {
    data,
    selected,
    isText = false,
    isReadOnly = false,
    maxHeight,
  }: {
    data: StatechartData;
    selected: string | undefined;
    isText?: boolean | undefined;
    isReadOnly?: boolean | undefined;
    maxHeight?: number | undefined;
  } = $props();

  let isEnlarged = $state(false);
</script>

<ChartBody
  {data}
  {selected}
  {isText}
  {isReadOnly}
  {maxHeight}
  onenlarge={isReadOnly ? undefined : () => (isEnlarged = true)}
/>
{#if isEnlarged}<Enlarged {data} {selected} onclose={() => (isEnlarged = false)} />{/if}
