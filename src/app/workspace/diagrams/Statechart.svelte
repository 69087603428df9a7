<script lang="ts">
  /** The statechart of a lesson's step. Its code is large, so it loads only when one is shown. */
  import type { StatechartData } from '../../../worker/protocol.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import type { DrawingProps } from './definition.ts';

  let { data, frame }: DrawingProps<StatechartData> = $props();
</script>

<Lazy
  load={() => import('../statecharts/Statechart.svelte')}
  {data}
  selected={undefined}
  {...frame}
/>
