<script lang="ts">
  /** Lies over the node view or the application view: the buttons that start visitors, and their requests. */
  import { untrack } from 'svelte';
  import type { VisitorTarget } from '../../../lib/traffic/visitors.ts';
  import type { ApplicationLayout } from '../../../scene/application/layout.ts';
  import type { Camera } from '../../../scene/canvas.ts';
  import type { Frame } from '../../../scene/frame.ts';
  import { isAddOn } from '../../../scene/text.ts';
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

  let { drawn, camera }: { drawn: Frame | ApplicationLayout; camera: Camera } = $props();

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
      return box && target ? { key, box, target, stream: untrack(() => streamOf(target)) } : [];
    });
  });
  const targets = $derived(
    new Map(entrances.flatMap(({ key, stream }) => (stream ? [[stream.id, key] as const] : []))),
  );
  const scene = $derived({ model, picture, targets });

  const canToggle = (target: VisitorTarget, rate: number): boolean =>
    canSendVisitors() &&
    (rate > 0 ? !isTaskTarget(target) : !hasTaskVisitors() && !isAddOn(target.namespace));
</script>

<div
  class="visitor-overlay"
  style:transform="translate({camera.x}px,{camera.y}px) scale({camera.k})"
>
  {#if hasVisitors}
    <Lazy load={() => import('./Flows.svelte')} {scene} />
  {/if}
  {#each entrances as { key, box, target, stream } (key)}
    {@const rate = stream?.rate ?? 0}
    {@const label = messages.current.visitorsOf(`${target.kind} ${target.name}`)}
    {@const isOffered = canToggle(target, rate)}
    {#if rate > 0 || isOffered}
      <button
        role="switch"
        aria-checked={rate > 0}
        aria-label={label}
        title={isOffered ? messages.current[rate > 0 ? 'stop' : 'start'] : label}
        disabled={!isOffered}
        style:left="{box.x + box.width}px"
        style:top="{Math.max(7, box.y - 1)}px"
        onclick={(event) => {
          event.stopPropagation();
          // A double click would stop what it has just started.
          if (event.detail <= 1) toggleVisitors(target);
        }}
      >
        <span>{rate > 0 ? messages.current.rate(rate) : ''}</span>
      </button>
    {/if}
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
    translate: calc(10px - 100%) -12px;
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
    padding: 0 4px 0 1px;
  }
</style>
