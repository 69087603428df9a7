<script lang="ts">
  /** The other branches, drawn from the point where each forks. Clicking one switches to it. */
  import type { Branch } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import type { TimeScale } from './scale.ts';
  import { BEND, LANE, type BranchLine, laneY, nameOfBranch } from './branch-lines.ts';

  let {
    strands,
    scale,
    rail,
    onpeek,
    onleave,
  }: {
    strands: readonly BranchLine[];
    scale: TimeScale;
    /** The y of the main track. */
    rail: number;
    onpeek: (branch: Branch | undefined) => void;
    onleave: () => void;
  } = $props();

  let list: HTMLElement;
  let pointed = $state<string | undefined>();

  function point(branch: Branch | undefined): void {
    pointed = branch?.id;
    onpeek(branch);
  }

  function pathOf({ from, to, lane }: BranchLine): string {
    const y = laneY(lane);
    return `M${from} ${rail}c${BEND * 0.6} 0 ${BEND * 0.3} ${y - rail} ${BEND} ${y - rail}H${to}`;
  }

  /** Up and Down move between branches. Down from the first returns to the track. */
  function press(event: KeyboardEvent): void {
    const by = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const buttons = [...list.querySelectorAll('button')];
    const next = buttons.indexOf(event.target as HTMLButtonElement) + by;
    if (next < 0) onleave();
    else buttons[next]?.focus();
  }

  export function focus(): void {
    list.querySelector('button')?.focus();
  }
</script>

<svg aria-hidden="true">
  {#each strands as strand (strand.branch.id)}
    <g class:pointed={pointed === strand.branch.id}>
      <path pathLength="1" d={pathOf(strand)} />
      {#each strand.branch.done as action, index (index)}
        {#if scale.toX(action.at) > strand.from + BEND && scale.toX(action.at) < strand.to}
          <path class="action" d="M{scale.toX(action.at)} {laneY(strand.lane) - 3}v6" />
        {/if}
      {/each}
      <circle cx={strand.to} cy={laneY(strand.lane)} r="3" />
    </g>
  {/each}
</svg>
<ul aria-label={i18n.current.branches} bind:this={list}>
  {#each strands as { branch, lane, name } (branch.id)}
    <li style:left="{name.x}px" style:top="{laneY(lane) - LANE / 2}px">
      <button
        style:max-width="{name.width}px"
        onclick={() => {
          point(undefined);
          void world.switchBranch(branch.id);
        }}
        onkeydown={press}
        onpointerenter={() => point(branch)}
        onpointerleave={() => point(undefined)}
        onfocus={() => point(branch)}
        onblur={() => point(undefined)}
      >
        {nameOfBranch(branch, i18n.current)}
      </button>
    </li>
  {/each}
</ul>

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
    pointer-events: none;
  }
  path,
  circle {
    fill: none;
    stroke: var(--owner-line);
    stroke-width: 1.5;
    transition: stroke 150ms var(--ease);
  }
  path:first-child {
    stroke-dasharray: 1;
    animation: grow 400ms var(--ease);
  }
  @keyframes grow {
    from {
      stroke-dashoffset: 1;
    }
  }
  circle {
    fill: var(--paper);
  }
  .pointed path,
  .pointed circle {
    stroke: var(--accent);
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    position: absolute;
    display: flex;
  }
  button {
    height: 18px;
    padding: 0 5px;
    border-radius: 5px;
    background: var(--paper);
    color: var(--quiet);
    font: 11px/18px var(--mono);
    text-align: left;
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
    transition: color 150ms var(--ease);
  }
  button:hover,
  button:focus-visible {
    color: var(--accent);
  }
</style>
