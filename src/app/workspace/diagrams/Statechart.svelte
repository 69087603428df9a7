<script lang="ts">
  /** The statechart of a lesson's step. Its code is large, so it loads only when one is shown. */
  import type { StatechartData } from '../../../worker/protocol.ts';
  import type { DrawingProps } from './definition.ts';

  let { data, frame }: DrawingProps<StatechartData> = $props();
</script>

{#await import('../statecharts/Statechart.svelte') then { default: Statechart }}
  <Statechart {data} selected={undefined} {...frame} />
{/await}
