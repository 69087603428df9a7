<script lang="ts">
  /** A course's picture, drawn small in the page's language and theme. `npm run course-pictures` takes them. */
  import { layOutPicture } from '../../../lib/picture/layout.ts';
  import type { Picture } from '../../../lib/picture/picture.ts';
  import type { Size } from '../../../lib/picture/text-size.ts';
  import { drawPicture } from '../../../scene/picture/draw.ts';
  import '../../../scene/picture/picture.css';
  import { dictionary } from '../../workspace/picture/messages.ts';
  import pictures from './course-pictures.gen.json';

  let { course }: { course: string } = $props();

  const stored = pictures as unknown as Record<string, (Picture & { room: Size }) | undefined>;
  const picture = $derived(stored[course]);

  function draw(svg: SVGSVGElement): void {
    if (picture === undefined) return;
    const layout = layOutPicture(picture, picture.room, dictionary.current);
    const { width, height } = layout;
    drawPicture(svg, { ...layout, scale: 1, fits: true }, { width, height });
    svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
  }
</script>

<svg {@attach draw}></svg>

<style>
  svg {
    position: absolute;
    inset: 4px;
    width: calc(100% - 8px);
    height: calc(100% - 8px);
    stroke: none;
    stroke-width: 1;
    pointer-events: none;
    user-select: none;
  }
</style>
