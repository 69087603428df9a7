<script lang="ts">
  /** Lays a picture out for its box, draws it, and handles the pointer and the keyboard. */
  import { untrack } from 'svelte';
  import { timeAtPoint } from '../../../lib/picture/lanes/choose-time.ts';
  import { layOutPicture } from '../../../lib/picture/layout.ts';
  import type { Picture } from '../../../lib/picture/picture.ts';
  import type { PictureLayout } from '../../../lib/picture/shapes.ts';
  import { textFormOf } from '../../../lib/picture/text-form.ts';
  import {
    drawPicture,
    type Highlights,
    highlightShapes,
    originOf,
  } from '../../../scene/picture/draw.ts';
  import { tracePaths } from '../../../scene/picture/motion.ts';
  import '../../../scene/picture/picture.css';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { cued } from '../cluster-view/cued.svelte.ts';
  import { awaitLongPress } from '../cluster-view/long-press.ts';
  import { chartVersions } from '../cluster-view/version-colours.svelte.ts';
  import type { GuidePick } from '../guide.ts';
  import { highlightedShapes, pointAtShape, pointInPicture } from '../pointing/point-in-picture.ts';
  import { chosenMoment } from './chosen-moment.svelte.ts';
  import { dictionary, messages } from './messages.ts';
  import { NewMoments } from './new-moments.ts';
  import { shapeOfKey } from './pick-shapes.ts';
  import PickButtons from './PickButtons.svelte';
  import PictureTree from './PictureTree.svelte';
  import { shownPicture } from './shown.svelte.ts';
  import TimeCursor from './TimeCursor.svelte';
  import { pictureRooms } from '../../../lib/picture/rooms.ts';
  import { isNarrow } from '../../ui/breakpoints.ts';

  interface Props {
    picture: Picture;
    scene: string;
    title: string;
    isStale: boolean;
    isReadOnly: boolean;
    picks: readonly GuidePick[] | undefined;
    focusedLine: string | undefined;
    onmenu: (key: string, at: { x: number; y: number }) => void;
  }

  let {
    picture,
    scene,
    title,
    isStale,
    isReadOnly,
    picks,
    focusedLine = $bindable(),
    onmenu,
  }: Props = $props();

  let host: HTMLElement;
  let svg: SVGSVGElement;
  let width = $state(0);
  let height = $state(0);
  let focused = $state<number>();
  let pointedTime = $state<number>();

  const room = $derived({ width, height });
  const layout = $derived.by((): PictureLayout | undefined => {
    if (width === 0 || height === 0) return undefined;
    const placed = layOutPicture(picture, room, dictionary.current);
    if (placed.fits || !isReadOnly) return placed;
    // Nobody scrolls a figure or a projector's picture.
    return { ...placed, fits: true, scale: Math.min(width / placed.width, height / placed.height) };
  });
  const lines = $derived(textFormOf(picture, dictionary.current));
  const line = $derived(lines[focused ?? -1]);
  const offersTimes = $derived(
    !isReadOnly && !isStale && chosenMoment.isOffered && lines.some(({ at }) => at !== undefined),
  );
  const keys = $derived(offersTimes ? messages.current.keysInTime : messages.current.keys);
  const focusedShape = $derived(
    line && (layout?.shapes.find(({ id }) => id === line.id) ?? shapeOfKey(line.key, layout))?.id,
  );
  const highlights = $derived<Highlights>({
    later: new Set(
      picture.moments
        .filter(({ number }) => number > (shownPicture.playing ?? Infinity))
        .map(({ id }) => id),
    ),
    highlighted: new Set([...highlightedShapes(layout), focusedShape ?? '']),
    selected: new Set(
      [selection.selected, ...cued.keys].flatMap((key) => shapeOfKey(key, layout)?.id ?? []),
    ),
  });

  const newMoments = new NewMoments();
  let drawnScene: string | undefined;
  $effect(() => {
    const isAnimated = drawnScene === scene && !settings.isMotionReduced;
    drawnScene = layout && scene;
    if (layout === undefined) return undefined;
    drawPicture(svg, layout, room, {
      ...untrack(() => highlights),
      isAnimated,
      versions: chartVersions(),
    });
    const happened = newMoments.take(picture.moments, performance.now());
    if (isAnimated) tracePaths(svg, happened);
    shownPicture.picture = picture;
    shownPicture.layout = layout;
    return () => (shownPicture.picture = shownPicture.layout = undefined);
  });
  $effect(() => highlightShapes(svg, highlights));

  let needed = { scene: '', height: 0 };
  $effect(() => {
    if (!isNarrow() || width === 0) return;
    const most = pictureRooms.phone.height;
    const placed = layOutPicture(picture, { width, height: most }, dictionary.current);
    const now = Math.min(most, Math.ceil(placed.height * Math.min(1, placed.scale)));
    needed = { scene, height: Math.max(now, needed.scene === scene ? needed.height : 0) };
    shownPicture.phoneHeight = needed.height;
  });

  const playingId = $derived(
    picture.moments.find(({ number }) => number === shownPicture.playing)?.id,
  );
  $effect(() => {
    if (playingId !== undefined && !settings.isMotionReduced) tracePaths(svg, [playingId]);
  });

  const focusedElement = (): Element | null =>
    svg.querySelector(`[data-shape="${CSS.escape(focusedShape ?? '')}"]`);

  $effect(() => {
    if (line === undefined) return undefined;
    focusedLine = line.text;
    selection.focus(line.key);
    untrack(() => {
      pointAtShape(focusedShape, layout);
      if (layout?.fits === false)
        focusedElement()?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    });
    return () => {
      focusedLine = undefined;
      selection.focus(undefined);
      pointAtShape(undefined, undefined);
    };
  });

  const keyAt = ({ target }: Event): string | undefined =>
    (target as Element).closest<SVGElement>('[data-owner]')?.dataset['owner'];

  function timeAt({ clientX, clientY }: MouseEvent): number | undefined {
    if (!offersTimes || layout === undefined) return undefined;
    const [box, { x, y }, { shapes, scale }] = [
      svg.getBoundingClientRect(),
      originOf(layout, room),
      layout,
    ];
    return timeAtPoint(shapes, (clientX - box.x - x) / scale, (clientY - box.y - y) / scale);
  }

  /** The first half of a double click opens the inspector, which moves the picture. */
  function select(event: MouseEvent): void {
    const at = timeAt(event);
    if (at !== undefined) chosenMoment.choose(at);
    else if (event.detail <= 1) selection.select(keyAt(event));
  }

  function openMenu(event: MouseEvent): void {
    event.preventDefault();
    const key = keyAt(event);
    if (key !== undefined) onmenu(key, { x: event.clientX, y: event.clientY });
  }

  function openMenuByKey(key: string): void {
    const box = (focusedElement() ?? host).getBoundingClientRect();
    onmenu(key, { x: box.x + box.width / 2, y: box.y + box.height / 2 });
  }
</script>

<div
  class="picture-room"
  class:scrolls={layout?.fits === false}
  class:stale={isStale}
  class:read-only={isReadOnly}
  class:focused={line && !focusedShape}
  bind:this={host}
  bind:offsetWidth={width}
  bind:offsetHeight={height}
>
  <!-- The tree offers the same content and actions to the keyboard and screen readers. -->
  <svg
    aria-hidden="true"
    bind:this={svg}
    class:at-time={pointedTime !== undefined}
    onclick={select}
    onpointermove={(event) => (pointedTime = timeAt(event))}
    onpointerleave={() => (pointedTime = undefined)}
    oncontextmenu={openMenu}
    onpointerdown={awaitLongPress}
    {@attach pointInPicture(() => layout)}
  ></svg>
  {#if lines.length > 0}
    <PictureTree
      {lines}
      label={isReadOnly ? title : `${title}. ${keys}`}
      bind:focused
      onmenu={isReadOnly ? undefined : openMenuByKey}
      ontime={offersTimes ? (at) => chosenMoment.choose(at) : undefined}
    />
  {/if}
  {#if layout && !isStale}
    {@const [at, origin] = [pointedTime ?? line?.at, originOf(layout, room)]}
    {#if at !== undefined}<TimeCursor {at} {layout} {origin} />{/if}
    {#if lifecycle.isInPast}<TimeCursor at={world.now} {layout} {origin} isShown />{/if}
  {/if}
  {#if picks && layout}<PickButtons {picks} {layout} origin={originOf(layout, room)} />{/if}
</div>

<style>
  .picture-room {
    position: relative;
    flex: 1;
    contain: strict;
    user-select: none;
    -webkit-user-select: none;
  }
  .scrolls {
    overflow: auto;
  }
  .focused {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  .stale svg {
    opacity: 0.15;
  }
  :is(.stale, .read-only) svg {
    pointer-events: none;
  }
  .at-time,
  svg :global([data-owner]) {
    cursor: pointer;
  }
</style>
