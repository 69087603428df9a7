<script lang="ts">
  /** The close-up of the step's subject. */
  import { layOutPicture } from '../../../lib/picture/layout.ts';
  import { drawPicture } from '../../../scene/picture/draw.ts';
  import '../../../scene/picture/picture.css';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import { panes } from '../layout/panes.svelte.ts';
  import { dictionary } from './messages.ts';
  import { shownPicture } from './shown.svelte.ts';

  let svg: SVGSVGElement;
  let width = $state(0);
  let height = $state(0);

  const query = new LiveQuery({
    about: () => panes.step,
    ask: (director) => director.picture({}),
    intervalMs: 250,
  });
  const picture = $derived(query.last?.picture);
  const layout = $derived(picture && layOutPicture(picture, { width, height }, dictionary.current));

  $effect(() => {
    Object.assign(shownPicture, { picture, layout });
    if (layout) drawPicture(svg, layout, { width, height });
    return () => (shownPicture.picture = shownPicture.layout = undefined);
  });
</script>

<div class="close-up" bind:offsetWidth={width} bind:offsetHeight={height}>
  <svg bind:this={svg}></svg>
</div>

<style>
  div {
    overflow: auto;
  }
</style>
