<script lang="ts">
  /**
   * Draws a live statechart: its states and arrows, the current state, and the pending transitions.
   */
  import type { ChartView } from '../../worker/protocol.ts';
  import { inspectorMessages } from '../words/inspector.ts';
  import { world } from '../state/world.svelte.ts';
  import { STATE_HEIGHT, isActiveState, planChart, nextTransitions } from './chart-layout.ts';

  let { chart }: { chart: ChartView } = $props();
  const id = $props.id();
  let width = $state(330);
  const plan = $derived(planChart(chart, width));
  const transitions = $derived(nextTransitions(chart));

  const left = (dueAt: number): string => `${(Math.max(0, dueAt - world.now) / 1000).toFixed(1)} s`;
</script>

<figure bind:clientWidth={width}>
  <figcaption>
    <b>{chart.id}</b>
    {chart.subject}
    <span>{inspectorMessages.current.stateNow}: <b>{chart.value}</b></span>
  </figcaption>
  <svg {width} height={plan.height} aria-hidden="true">
    <defs>
      <marker
        id="{id}-tip"
        viewBox="0 0 8 8"
        refX="6"
        refY="4"
        markerWidth="7"
        markerHeight="7"
        orient="auto"
      >
        <path d="M1 1l6 3-6 3" fill="none" stroke="context-stroke" stroke-width="1.4" />
      </marker>
    </defs>
    {#each plan.arrows as arrow (arrow.key)}
      <path class="arrow" class:next={arrow.isNext} d={arrow.d} marker-end="url(#{id}-tip)" />
    {/each}
    {#each plan.states as state (state.path)}
      <g
        transform="translate({state.x},{state.y})"
        class="state"
        class:now={isActiveState(chart.value, state.path)}
      >
        <rect width={state.width} height={STATE_HEIGHT} rx="9" />
        {#if state.isFinal}<rect
            class="inner"
            x="3"
            y="3"
            width={state.width - 6}
            height={STATE_HEIGHT - 6}
            rx="6"
          />{/if}
        <text x={state.width / 2} y="18">{state.path}</text>
      </g>
    {/each}
  </svg>
  {#if transitions.length > 0}
    <ul>
      {#each transitions as transition (transition.to)}
        <li>
          <span>{transition.on.join(', ')}</span>
          → <b>{transition.to}</b>
          {#if transition.dueAt !== undefined}<span class="number">{left(transition.dueAt)}</span
            >{/if}
        </li>
      {/each}
    </ul>
  {/if}
</figure>

<style>
  figure {
    margin: 0 0 20px;
  }
  figcaption {
    font-size: var(--type-small);
    color: var(--quiet);
    margin-bottom: 6px;
  }
  figcaption b {
    color: var(--ink);
    font-weight: 600;
  }
  figcaption > span {
    display: block;
  }
  .arrow {
    fill: none;
    stroke: var(--hairline);
    stroke-width: 1.3;
  }
  .arrow.next {
    stroke: var(--accent);
  }
  .state rect {
    fill: var(--raised);
    stroke: var(--rim);
  }
  .state .inner {
    fill: none;
  }
  .state.now rect {
    stroke: var(--accent);
    stroke-width: 2;
    fill: color-mix(in srgb, var(--accent) 16%, var(--raised));
  }
  text {
    font: 11px var(--mono);
    fill: var(--ink);
    text-anchor: middle;
  }
  ul {
    list-style: none;
    margin: 4px 0 0;
    padding: 0;
    font: 11px/1.7 var(--mono);
  }
  li span {
    color: var(--quiet);
  }
  li b {
    font-weight: 600;
  }
</style>
