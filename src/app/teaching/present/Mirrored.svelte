<script lang="ts">
  /** Shows a copy of a part of the presenter's page, enlarged for the projector. */
  import { innerHeight, innerWidth } from 'svelte/reactivity/window';
  import { type MirroredPart, showPart } from './mirror.ts';

  let {
    part,
    share,
  }: { part: MirroredPart; /** The most of the window's width that it may take. */ share: number } =
    $props();

  /** In a window of this size, the audience's text is as large as the presenter's. */
  const UNSCALED = { width: 1040, height: 585 };
  /** A wide pane's text shrinks to this share of the usual size before the pane is cut off. */
  const MIN_TEXT_SHARE = 0.8;

  const { place, html, width, height } = $derived(part);
  const room = $derived({ width: innerWidth.current ?? 0, height: innerHeight.current ?? 0 });
  const fillsRow = $derived(place === 'main' || place === 'bottom');
  const zoom = $derived.by(() => {
    const usual = Math.min(room.width / UNSCALED.width, room.height / UNSCALED.height);
    if (fillsRow) return usual;
    const fitting = Math.min(usual, (share * room.width) / width);
    return place === 'over'
      ? Math.min(fitting, (share * room.height) / height)
      : Math.max(fitting, MIN_TEXT_SHARE * usual);
  });
</script>

<div
  class="mirrored"
  data-place={place}
  inert
  style:zoom
  style:width={fillsRow ? undefined : `${Math.min(width, (share * room.width) / zoom)}px`}
  style:height={place === 'over' ? `${height}px` : undefined}
  {@attach (host) => showPart(host, html)}
></div>

<style>
  .mirrored {
    position: relative;
    display: grid;
    flex: none;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    overflow: hidden;
    font-size: var(--type);
  }
  .mirrored:not([data-place='over']) {
    outline: 1px solid var(--hairline);
    background: var(--paper);
  }
  [data-place='main'] {
    position: absolute;
    inset: 0;
    z-index: 10;
  }
  /* The copy fills this box, wherever the original is. */
  .mirrored > :global(*) {
    position: relative !important;
    inset: 0 !important;
    grid-area: 1 / 1 !important;
    width: auto !important;
    max-width: none !important;
    height: auto !important;
    max-height: none !important;
    margin: 0 !important;
  }
  .mirrored :global(*) {
    animation: none !important;
  }
  .mirrored :global([data-followed]) {
    scroll-margin-block: 54px;
  }
  /* Monaco keeps the original's size, and scrolls as a whole with its line numbers. */
  .mirrored :global(.sheet) {
    overflow: hidden;
  }
  .mirrored :global(:is(.overflow-guard, .monaco-scrollable-element, .lines-content)) {
    overflow: clip !important;
  }
  /* Monaco hides a cursor that is just out of view, and the copy could not scroll to it. */
  .mirrored :global(.cursor[data-followed]) {
    display: block !important;
  }
</style>
