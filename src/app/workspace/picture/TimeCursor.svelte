<script lang="ts">
  /** A vertical line at one time, over the lanes of the open session. */
  import { placeOfTime, timesIn } from '../../../lib/picture/lanes/choose-time.ts';
  import type { PictureLayout } from '../../../lib/picture/shapes.ts';

  interface Props {
    at: number;
    layout: PictureLayout;
    origin: { x: number; y: number };
    /** Whether the cluster is at that time. Otherwise it is only pointed at. */
    isShown?: boolean;
  }

  let { at, layout, origin, isShown = false }: Props = $props();
</script>

{#each timesIn(layout.shapes) as times, index (index)}
  {@const x = placeOfTime(times, at)}
  {#if x !== undefined}
    <div
      class:time-cursor={isShown}
      style:left="{origin.x + x * layout.scale - 1}px"
      style:top="{origin.y + times.y * layout.scale}px"
      style:height="{(times.height - 18) * layout.scale}px"
    ></div>
  {/if}
{/each}

<style>
  div {
    position: absolute;
    border-left: 1.5px dashed var(--quiet);
    pointer-events: none;
  }
  .time-cursor {
    border-left: 2px solid var(--accent);
  }
  .time-cursor::before {
    content: '';
    position: absolute;
    top: -6px;
    left: -7px;
    border: 6px solid transparent;
    border-top: 8px solid var(--accent);
  }
</style>
