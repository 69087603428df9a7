<script lang="ts">
  /** The lanes of two runs on one axis, in a report. It takes the width that it is given, and the height that it needs. */
  import { column } from '../../../lib/picture/items.ts';
  import type { Run } from '../../../lib/picture/lanes.ts';
  import { layOutPicture } from '../../../lib/picture/layout.ts';
  import type { Picture } from '../../../lib/picture/picture.ts';
  import { textFormOf } from '../../../lib/picture/text-form.ts';
  import { drawPicture } from '../../../scene/picture/draw.ts';
  import '../../../scene/picture/picture.css';
  import { dictionary } from './messages.ts';

  interface Props {
    title: string;
    runs: readonly Run[];
    /** One for each run. */
    labels: readonly string[];
  }

  let { title, runs, labels }: Props = $props();

  /** Above this height in pixels, minor lanes are counted. */
  const HEIGHT = 560;
  /** In a wider room, the text would be larger than the report's. */
  const WIDEST = 1_020;

  let width = $state(0);

  const picture = $derived.by((): Picture => {
    const labelled = runs.map((run, index) => ({
      ...run,
      label: labels[index],
      isSeekable: false,
    }));
    const root = column([{ type: 'lanes', runs: labelled }]);
    return { title, root, links: [], moments: [] };
  });

  function draw(svg: SVGSVGElement): void {
    if (width === 0) return;
    const room = { width: Math.min(width, WIDEST), height: HEIGHT };
    const layout = layOutPicture(picture, room, dictionary.current);
    const height = Math.ceil(layout.height * layout.scale);
    drawPicture(svg, { ...layout, fits: true }, { width: room.width, height });
  }
</script>

<figure class="before-and-after" aria-label={title} bind:clientWidth={width}>
  <svg aria-hidden="true" width="0" {@attach draw}></svg>
  <ul class="unseen">
    {#each textFormOf(picture, dictionary.current) as { text, depth }, index (index)}
      <li aria-level={depth + 1}>{text}</li>
    {/each}
  </ul>
</figure>

<style>
  figure {
    position: relative;
    margin: 0;
    contain: inline-size;
  }
</style>
