<script lang="ts">
  /** A course's picture, drawn small in the page's language and theme. `npm run course-pictures` takes them. */
  import { layOutPicture } from '../../../lib/picture/layout.ts';
  import type { Picture } from '../../../lib/picture/picture.ts';
  import { drawPicture } from '../../../scene/picture/draw.ts';
  import '../../../scene/picture/picture.css';
  import { dictionary } from '../../workspace/picture/messages.ts';
  import pictures from './course-pictures.gen.json';

  let { course }: { course: string } = $props();

  const picture = $derived((pictures as unknown as Record<string, Picture | undefined>)[course]);

  function draw(svg: SVGSVGElement): void {
    if (picture === undefined) return;
    const layout = layOutPicture(picture, { width: Infinity, height: 0 }, dictionary.current);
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
