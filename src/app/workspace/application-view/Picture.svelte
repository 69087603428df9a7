<script lang="ts">
  /** Draws a layout as SVG, with the highlights for pointing, selection and cues. */
  import { isAssumed } from '../../../scene/application/draw-edge.ts';
  import { type Glyph, LABEL_PADDING, LINE } from '../../../scene/application/glyph.ts';
  import type { ApplicationLayout } from '../../../scene/application/layout.ts';
  import { highlightedPods } from '../../../scene/highlight.ts';
  import { HOURGLASS } from '../../../scene/layers/cpu-signs.ts';
  import { tintOf } from '../../../scene/layers/pods.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { cued } from '../cluster-view/cued.svelte.ts';
  import './picture.css';

  let {
    layout,
    isAnimated,
    pointedArrow,
  }: {
    layout: ApplicationLayout;
    isAnimated: boolean;
    /** The key of the arrow under the pointer. */
    pointedArrow: string | undefined;
  } = $props();

  const pointed = $derived(selection.hovered ?? selection.focused ?? selection.selected);
  const lit = $derived.by(() => {
    void layout;
    return highlightedPods(pointed, world.model);
  });
  /** Whether the other Pods fade, while the user points at something that stands for Pods. */
  const dimsOthers = $derived(
    selection.hovered !== undefined && lit.size > 0 && !lit.has(selection.hovered),
  );
  const rings = $derived.by(() => {
    const all = [...layout.sections, ...layout.glyphs];
    // The Pods of a ReplicaSet stand for it while it has no box.
    const cues = cued.all.flatMap((key) =>
      all.some((glyph) => glyph.key === key) ? key : [...highlightedPods(key, world.model)],
    );
    const chosen = new Set([selection.selected, selection.focused, ...cues]);
    return all
      .filter(({ key }) => key === pointed || lit.has(key) || chosen.has(key))
      .map((glyph) => ({ glyph, isChosen: chosen.has(glyph.key) }));
  });

  /** The arrow that is pointed at, or else those of the object that is. */
  const litEdges = $derived.by(() => {
    const { edges, map } = layout;
    const arrow = edges.find(({ key }) => key === (pointedArrow ?? selection.focused));
    const tileOf = (key = ''): string => map?.tileKeys.get(key) ?? key;
    const tile = tileOf(pointed);
    return arrow ? [arrow] : edges.filter(({ from, to }) => [from, to].map(tileOf).includes(tile));
  });
  /** Whether the other calls fade, so that the highlighted ones can be followed. */
  const dimsCalls = $derived(
    litEdges.some(isAssumed) &&
      (pointedArrow ?? selection.hovered ?? selection.focused) !== undefined,
  );

  const RADII: Partial<Record<Glyph['shape'], number>> = {
    pod: 13,
    slot: 13,
    service: 13,
    namespace: 12,
    card: 2,
    bar: 2,
  };
  const radiusOf = ({ shape, height }: Glyph): number => Math.min(height / 2, RADII[shape] ?? 8);
</script>

{#snippet drawn(glyph: Glyph)}
  {@const { key, shape, width, height, look } = glyph}
  <g
    class="glyph"
    class:faded={dimsOthers && shape === 'pod' && !lit.has(key)}
    data-key={key}
    data-shape={shape}
    data-look={look}
    data-broken={glyph.isBroken ? '' : undefined}
    data-down={glyph.isDown ? '' : undefined}
    data-versioned={glyph.versionColour && ''}
    transform="translate({glyph.x},{glyph.y})"
  >
    {#if shape === 'card' && height > LINE}
      <path class="shape" d="M{width - 8} 0H0V{height}H{width}V8ZV8h8" />
    {:else if shape !== 'summary'}
      <rect class="shape" {width} {height} rx={radiusOf(glyph)} />
    {/if}
    {#if glyph.versionColour}
      <rect class="tint" {...tintOf(glyph, radiusOf(glyph))} style:color={glyph.versionColour} />
    {/if}
    {#if shape === 'pod' && width === height && (look === 'backoff' || look === 'failed')}
      <path class="cross" d="M{width / 2 - 3} {width / 2 - 3}l6 6m0-6l-6 6" />
    {/if}
    {#each glyph.spans as { x, y, width, text, style, hue, pair }}
      {#if pair}
        <rect
          data-label={pair}
          {x}
          {y}
          {width}
          height={LINE}
          rx="3"
          style:fill="var(--hue-{hue})"
        />
      {/if}
      <text data-style={style} x={pair ? x + LABEL_PADDING : x} y={y + 11}>{text}</text>
    {/each}
  </g>
{/snippet}

<svg
  class="application-picture"
  class:animated={isAnimated}
  data-form={layout.map ? 'map' : 'details'}
  aria-hidden="true"
  width={Math.floor(layout.width * layout.scale)}
  height={Math.floor(layout.height * layout.scale)}
>
  <g class="scaled" transform="scale({layout.scale})">
    {#each layout.sections as glyph (glyph.key)}{@render drawn(glyph)}{/each}
    {#each layout.edges.filter(({ isRemote }) => !isRemote) as edge (edge.key)}
      {@const { key, type, path, arrow, middle } = edge}
      <g class="reference" class:faded={dimsCalls && !litEdges.includes(edge)} data-type={type}>
        {#if isAssumed(edge)}<path class="target" data-key={key} d={path} />{/if}
        <path class="curve" d={path} />
        <path class="arrowhead" d={arrow} />
        {#if type === 'broken'}
          <g transform="translate({middle.x},{middle.y})">
            <circle r="7" />
            <path class="cross" d="M-3-3l6 6m0-6l-6 6" />
          </g>
        {/if}
      </g>
    {/each}
    {#each layout.glyphs as glyph (glyph.key)}{@render drawn(glyph)}{/each}
    <g class="highlights">
      {#each litEdges as { key, path, type } (key)}<path d={path} data-type={type} />{/each}
      {#each rings as { glyph, isChosen } (glyph.key)}
        <rect
          class:chosen={isChosen}
          data-highlights={glyph.shape}
          transform="translate({glyph.x},{glyph.y})"
          x="-0.5"
          y="-0.5"
          width={glyph.width + 1}
          height={glyph.height + 1}
          rx={radiusOf(glyph) + 0.5}
        />
      {/each}
    </g>
    {#each layout.standIns as { key, x, y, width, height } (key)}
      <g class="stand-in-sign" data-key={key} transform="translate({x},{y})">
        <rect class="target" {width} {height} />
        <path class="diamond" d="M{width / 2 - 5} {height / 2}l5-5 5 5-5 5z" />
      </g>
    {/each}
    {#each layout.glyphs.filter(({ hasCpuSign }) => hasCpuSign) as { key, x, y, height } (key)}
      <g class="cpu-sign" transform="translate({x - 6},{y + (height - 13) / 2})">
        <rect width="13" height="13" rx="4" />
        <path d={HOURGLASS} />
      </g>
    {/each}
  </g>
</svg>
