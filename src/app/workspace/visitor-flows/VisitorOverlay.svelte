<script lang="ts">
  /** Lies over the node view or the application view: the buttons that start visitors, and their requests. */
  import { untrack } from 'svelte';
  import type { VisitorTarget } from '../../../lib/traffic/visitors.ts';
  import type { ApplicationLayout } from '../../../scene/application/layout.ts';
  import type { Camera } from '../../../scene/canvas.ts';
  import type { Frame } from '../../../scene/frame.ts';
  import type { Box } from '../../../scene/geometry.ts';
  import { isAddOn } from '../../../scene/text.ts';
  import { badgeWidth, placeBadges } from '../../../scene/traffic/clearance.ts';
  import { applicationPicture, nodePicture } from '../../../scene/traffic/pictures.ts';
  import { world } from '../../state/world.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import {
    canSendVisitors,
    hasTaskVisitors,
    isTaskTarget,
    streamOf,
    targetOf,
    toggleVisitors,
  } from '../traffic/actions.ts';
  import { messages } from './messages.ts';
  import { watchLabels } from './watch-labels.ts';

  let { drawn, camera }: { drawn: Frame | ApplicationLayout; camera: Camera } = $props();

  const BUTTON = { icon: 16, height: 14, overhang: 6 };

  const { model } = world;
  const picture = $derived(
    'places' in drawn ? nodePicture(drawn, model) : applicationPicture(drawn, model),
  );
  const streams = $derived(world.traffic.streams);
  const hasVisitors = $derived(streams.length > 0);
  const entrances = $derived.by(() => {
    void [streams, picture];
    return [...model.cards.keys(), ...model.services.keys()].flatMap((key) => {
      const [box, target] = [picture.boxes.get(key), targetOf(key)];
      return box && target ? { key, target, stream: untrack(() => streamOf(target)) } : [];
    });
  });
  const targets = $derived(
    new Map(entrances.flatMap(({ key, stream }) => (stream ? [[stream.id, key] as const] : []))),
  );
  const scene = $derived({ model, picture, targets });

  const canToggle = (target: VisitorTarget, rate: number): boolean =>
    canSendVisitors() &&
    (rate > 0 ? !isTaskTarget(target) : !hasTaskVisitors() && !isAddOn(target.namespace));

  let element: HTMLElement;
  let texts = $state.raw<readonly Box[]>([]);
  const hasMarks = $derived(hasVisitors || entrances.length > 0);
  $effect(() => {
    // Both views draw into the first group of an SVG that precedes this overlay.
    const root = hasMarks && element.parentElement?.querySelector('svg > g');
    return root ? watchLabels(root, (boxes) => (texts = boxes)) : undefined;
  });

  const covered = $derived([...texts, ...(picture.signs ?? [])]);

  const buttons = $derived.by(() => {
    const wanted = entrances.flatMap(({ key, target, stream }) => {
      const { x, y, width: across } = picture.boxes.get(picture.tileOf?.(key) ?? key) as Box;
      const rate = stream?.rate ?? 0;
      const isOffered = canToggle(target, rate);
      const { icon, overhang } = BUTTON;
      const [width, height] =
        rate > 0
          ? [icon - 2 + badgeWidth(messages.current.rate(rate)), BUTTON.height]
          : [icon, icon];
      const box = { x: x + across + overhang - width, y: Math.max(0, y - 10), width, height };
      const isEntrance = picture.entrances?.has(key) ?? true;
      return rate > 0 || (isOffered && isEntrance) ? { key, box, target, rate, isOffered } : [];
    });
    return placeBadges(wanted, covered, picture);
  });
  const labels = $derived([...covered, ...buttons.map(({ box }) => box)]);
</script>

<div
  class="visitor-overlay"
  bind:this={element}
  style:transform="translate({camera.x}px,{camera.y}px) scale({camera.k})"
>
  {#if hasVisitors}
    <Lazy load={() => import('./Flows.svelte')} {scene} {labels} />
  {/if}
  {#each buttons as { key, box, target, rate, isOffered } (key)}
    {@const label = messages.current.visitorsOf(`${target.kind} ${target.name}`)}
    <button
      role="switch"
      aria-checked={rate > 0}
      aria-label={label}
      title={isOffered ? messages.current[rate > 0 ? 'stop' : 'start'] : label}
      disabled={!isOffered}
      style:left="{box.x}px"
      style:top="{box.y}px"
      onclick={(event) => {
        event.stopPropagation();
        // A double click would stop what it has just started.
        if (event.detail <= 1) toggleVisitors(target);
      }}
    >
      <span style:width="{box.width}px">{rate > 0 ? messages.current.rate(rate) : ''}</span>
    </button>
  {/each}
</div>

<style>
  .visitor-overlay {
    position: absolute;
    top: 0;
    left: 0;
    transform-origin: 0 0;
    font: 600 11px / 12px var(--sans);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
    pointer-events: none;
    user-select: none;
  }
  button {
    position: absolute;
    padding: 4px;
    border: 0;
    border-radius: 12px;
    background: none;
    font: inherit;
    translate: -4px -4px;
    pointer-events: auto;
  }
  /* It still shows the rate. */
  button:disabled {
    opacity: 1;
  }
  button:enabled {
    cursor: pointer;
  }
  span {
    display: flex;
    box-sizing: border-box;
    align-items: center;
    padding: 1px;
    border: 1px solid var(--accent);
    border-radius: 8px;
    background: var(--paper);
    color: var(--accent);
  }
  /* A person's head and shoulders. */
  span::before {
    content: '';
    width: 12px;
    height: 12px;
    background: currentColor;
    clip-path: path('M6 1a2.3 2.3 0 1 0 .01 0zM2 10.500a4 4 0 0 1 8 0z');
    forced-color-adjust: none;
  }
  [aria-checked='true'] span,
  button:hover span {
    background: var(--accent);
    color: var(--on-accent);
  }
  [aria-checked='true'] span {
    padding: 0 1px;
  }
</style>
