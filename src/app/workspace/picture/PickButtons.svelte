<script lang="ts">
  /** Lays a button over each shape that answers the open prediction. */
  import type { PictureLayout } from '../../../lib/picture/shapes.ts';
  import { radiusOf } from '../../../scene/picture/draw.ts';
  import type { GuidePick } from '../guide.ts';
  import { messages } from './messages.ts';
  import { shapesOfPick } from './pick-shapes.ts';

  let {
    picks,
    layout,
    origin,
  }: { picks: readonly GuidePick[]; layout: PictureLayout; origin: { x: number; y: number } } =
    $props();

  let active = $state<string>();

  /** In the order of drawing, so that an inner shape lies above the box around it. */
  const buttons = $derived(
    picks
      .flatMap((pick) =>
        shapesOfPick(pick, layout).map((shape, index) => ({ pick, shape, isFirst: index === 0 })),
      )
      .sort((a, b) => layout.shapes.indexOf(a.shape) - layout.shapes.indexOf(b.shape)),
  );
</script>

{#each buttons as { pick, shape, isFirst } (`${pick.id} ${shape.id}`)}
  <button
    class:active={active === pick.id}
    data-pick={pick.id}
    aria-label={messages.current.guess(pick.text)}
    title={pick.text}
    tabindex={isFirst ? 0 : -1}
    style:left="{origin.x + shape.x * layout.scale}px"
    style:top="{origin.y + shape.y * layout.scale}px"
    style:width="{shape.width * layout.scale}px"
    style:height="{shape.height * layout.scale}px"
    style:border-radius="{radiusOf(shape) * layout.scale}px"
    onpointerenter={() => (active = pick.id)}
    onpointerleave={() => (active = undefined)}
    onfocus={() => (active = pick.id)}
    onblur={() => (active = undefined)}
    onclick={pick.choose}
  ></button>
{/each}

<style>
  button {
    position: absolute;
    outline: 2px dotted var(--accent);
    outline-offset: 2px;
  }
  button::after {
    content: '?';
    position: absolute;
    top: -9px;
    right: -9px;
    width: 20px;
    border-radius: 50%;
    background: var(--paper);
    box-shadow: 0 0 0 1.5px;
    color: var(--accent);
    font: 700 14px / 20px var(--sans);
    text-align: center;
  }
  .active {
    outline: 3px solid var(--accent);
    background: color-mix(in srgb, var(--accent) 9%, transparent);
  }
</style>
