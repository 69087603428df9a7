<script lang="ts">
  /** The visitors' chart in the audience window, which has no track to take a scale from. */
  import { world } from '../../state/world.svelte.ts';
  import { drawLater } from '../../state/render-loop.ts';
  import { type TimeAxis, timeScale } from '../../workspace/timeline/scale.ts';
  import TrafficStrip from '../../workspace/traffic/TrafficStrip.svelte';

  const REFRESH_MS = 160;
  const MARGINS = 16;

  let width = $state(0);
  let axis = $state.raw<TimeAxis | undefined>();
  let timer: ReturnType<typeof setTimeout> | undefined;

  function currentAxis(): TimeAxis | undefined {
    if (world.furthestTraffic.streams.length === 0) return undefined;
    const span = { from: world.playback.openAt, until: world.playback.until };
    const moments = world.model.ticks.map(({ at }) => at);
    return { ...span, scale: timeScale(moments, span, width - MARGINS) };
  }

  $effect(() => {
    void [world.playback, width];
    timer ??= drawLater(REFRESH_MS, () => {
      timer = undefined;
      axis = currentAxis();
    });
  });
</script>

<div bind:clientWidth={width} style:min-width="0">
  {#if axis}<TrafficStrip {axis} isPresenting isReadOnly />{/if}
</div>
