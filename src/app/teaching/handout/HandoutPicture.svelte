<script lang="ts">
  /** A step's picture on paper: a close-up, a diagram or the node view. */
  import { layOutPicture } from '../../../lib/picture/layout.ts';
  import type { Picture } from '../../../lib/picture/picture.ts';
  import { textFormOf } from '../../../lib/picture/text-form.ts';
  import { drawPicture } from '../../../scene/picture/draw.ts';
  import '../../../scene/picture/picture.css';
  import Frame from '../../workspace/diagrams/Frame.svelte';
  import { dictionary } from '../../workspace/picture/messages.ts';
  import type { StepPicture } from './step-picture.ts';

  interface Props {
    picture: StepPicture;
    caption?: string;
    /** The images in the visitors' chart, whose colours the picture shares. */
    versions?: readonly string[] | undefined;
  }

  let { picture, caption, versions = [] }: Props = $props();

  /** A close-up that fits this room has text of at least 7.5 pt on A4 or Letter. */
  const ROOM = { width: 760, height: 520 };
  /** The scale of a close-up that is narrower than the paper. Its text then has 9.5 pt. */
  const SCALE = 0.9;

  function draw(svg: SVGSVGElement, closeUp: Picture): void {
    const layout = { ...layOutPicture(closeUp, ROOM, dictionary.current), scale: 1, fits: true };
    drawPicture(svg, layout, layout, { versions });
    svg.setAttribute('viewBox', `0 0 ${layout.width} ${layout.height}`);
    svg.style.maxWidth = `${SCALE * layout.width}px`;
  }

  const describe = (closeUp: Picture): string =>
    textFormOf(closeUp, dictionary.current)
      .map(({ text }) => text)
      .join('\n');
</script>

<figure>
  {#if 'closeUp' in picture}
    {@const { closeUp } = picture}
    <svg
      role="img"
      aria-label={describe(closeUp)}
      {@attach (svg: SVGSVGElement) => draw(svg, closeUp)}
    ></svg>
  {:else if 'diagram' in picture}
    <div class="diagram-box"><Frame view={picture.diagram} option={undefined} isReadOnly /></div>
  {:else}
    <!-- This SVG comes from the renderer, which writes lesson and learner text only as text nodes. -->
    <!-- eslint-disable-next-line svelte/no-at-html-tags -->
    {@html picture.nodes}
  {/if}
  {#if caption}<figcaption>{caption}</figcaption>{/if}
</figure>

<style>
  figure {
    --paper: #fff;
    margin: 0.5em 0;
    break-inside: avoid;
  }
  figure > :global(svg) {
    display: block;
    position: static;
    width: 100%;
    height: auto;
    margin-inline: auto;
    pointer-events: none;
  }
  .diagram-box {
    width: 800px;
    height: 340px;
    zoom: 0.8;
  }
  figcaption {
    color: #444;
    font-size: 9.5pt;
    text-align: center;
  }
</style>
