<script lang="ts">
  /** A statechart with its controls, its last transition, its instances and its text form. */
  import type { ChartChoice, StatechartData } from '../../../worker/protocol.ts';
  import { world } from '../../state/world.svelte.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Scroller from '../diagrams/Scroller.svelte';
  import Button from '../../ui/Button.svelte';
  import {
    armedStates,
    isSameScope,
    restrictBreakpoints,
    toggleBreakpoint,
  } from './breakpoints.ts';
  import { chartChoices } from './choices.svelte.ts';
  import Timers from '../holds/Timers.svelte';
  import ChartHold from './ChartHold.svelte';
  import { describeChart, describeStep, describeTimers } from './describe.ts';
  import Instances from './Instances.svelte';
  import { messages } from './messages.ts';
  import StateDetails from './StateDetails.svelte';
  import StateGraph from './StateGraph.svelte';
  import { dictionaryOf } from './dictionary.ts';

  let {
    data,
    selected,
    isText = false,
    isReadOnly = false,
    maxHeight,
    onenlarge,
  }: {
    data: StatechartData;
    /** The selection's key. Undefined for the diagram of a lesson's step. */
    selected: string | undefined;
    isText?: boolean;
    /** An audience window has no controls. */
    isReadOnly?: boolean;
    /** The height that the drawing should fill. With it, the drawing comes first. */
    maxHeight?: number | undefined;
    onenlarge?: (() => void) | undefined;
  } = $props();

  /** From this width in pixels on, the text is beside the drawing. */
  const BESIDE_WIDTH = 540;

  let width = $state(0);
  let pointed = $state<string | undefined>();

  const { owner, scope, shape } = $derived(data);
  const text = $derived(messages.current);
  const words = $derived(dictionaryOf(shape.id, i18n.language));
  const chosen = $derived(chartChoices.of(selected)?.instance);
  const hit = $derived.by(() => {
    const { stateHit } = world.playback;
    const isShown = stateHit && isSameScope(stateHit.breakpoint.scope, scope);
    return isShown && (chosen ?? stateHit.instance.id) === stateHit.instance.id
      ? stateHit
      : undefined;
  });
  const listed = $derived(data.instances.find(({ id }) => id === (hit?.instance.id ?? data.focus)));
  /** After a pause, the instance as it was when it entered the state. */
  const instance = $derived.by(() => {
    if (hit === undefined) return listed;
    const entry = JSON.stringify(hit.instance.steps.at(-1));
    const index = listed?.steps.findIndex((step) => JSON.stringify(step) === entry) ?? -1;
    return listed && index >= 0
      ? { ...listed, steps: listed.steps.slice(0, index + 1) }
      : hit.instance;
  });
  const last = $derived(instance?.steps.at(-1));
  const stateNow = $derived(listed?.steps.at(-1)?.to);
  const armed = $derived(
    armedStates()
      .filter((each) => isSameScope(each.scope, scope))
      .map(({ state }) => state),
  );
  const hasHeight = $derived(maxHeight !== undefined);
  const isBeside = $derived(hasHeight && width >= BESIDE_WIDTH && !isText);
  const explained = $derived(
    shape.states.find(({ id }) => id === pointed) ?? shape.states.find(({ id }) => id === last?.to),
  );

  /** The owner is kept with the choices, so that its charts stay when the object is deleted. */
  const choose = (changes: ChartChoice): void =>
    chartChoices.change(selected, { owner, instance: undefined, ...changes });

  function toggle(state: string): void {
    choose({ controller: data.controller, instance: chosen });
    toggleBreakpoint({ scope, state, owner, selected });
  }

  function setOwnOnly(isOwnOnly: boolean): void {
    choose({ isOwnOnly });
    restrictBreakpoints(scope, isOwnOnly);
  }
</script>

{#snippet controls()}
  <div class="controls">
    {#if owner.scopes.length > 1 && !isReadOnly}
      <div class="charts" role="group" aria-label={text.chooseChart}>
        {#each owner.scopes as { chart } (chart)}
          <Button aria-pressed={chart === shape.id} onclick={() => choose({ chart })}>
            {dictionaryOf(chart, i18n.language).name}
          </Button>
        {/each}
      </div>
    {/if}
    <div class="title">
      {#if onenlarge}<Button variant="outlined" onclick={onenlarge}>{text.enlarge}</Button>{/if}
      <p>
        {#if owner.scopes.length === 1 || selected === undefined}<b>{words.name}</b>{/if}
        {#if selected === undefined}<b>· {data.controller ?? owner.name}</b>{/if}
        <span class="about">{words.about}</span>
        <code>{shape.id}</code>
      </p>
    </div>
    {#if data.controllers.length > 0 && !isReadOnly}
      <label>
        {text.controller}
        <select
          value={data.controller}
          onchange={({ currentTarget }) => choose({ controller: currentTarget.value })}
        >
          {#each data.controllers as name (name)}<option value={name}>{name}</option>{/each}
        </select>
      </label>
    {/if}
    {#if !isReadOnly}<ChartHold {data} />{/if}
    {#if scope.isOwnOnly !== undefined && !isReadOnly}
      <label>
        <input
          type="checkbox"
          checked={scope.isOwnOnly}
          onchange={({ currentTarget }) => setOwnOnly(currentTarget.checked)}
        />
        {text.ownOnly}
      </label>
    {/if}
  </div>
{/snippet}

{#snippet lastTransition()}
  <div class="last" class:paused={hit}>
    <p role="status">
      {#if hit}
        <b>{text.paused(hit.instance.name, words.state(hit.breakpoint.state).name)}</b>
        {#if stateNow && stateNow !== last?.to}{text.movedOn(words.state(stateNow).name)}{/if}
      {/if}
    </p>
    {#if instance && last}
      <p>
        <span class="unseen">{text.lastTransition}</span>
        <time class="number">{formatClock(last.at, 3)}</time>
        {describeStep(instance.name, last, shape, words)}
        {#if last.detail !== ''}<code>{last.detail}</code>{/if}
      </p>
    {:else}<p class="quiet">{scope.isOwnOnly ? text.nothingOfMine : text.nothingYet}</p>{/if}
  </div>
{/snippet}

{#snippet details()}
  <div class="details">
    {#if !isReadOnly}<Timers timers={describeTimers(data, words)} />{/if}
    {#if !isText}
      <p class="legend quiet">
        <span><span class="count" aria-hidden="true">n</span> {text.legend.count}</span>
        <span>
          <span aria-hidden="true">×n</span>
          {data.isRecentOnly ? text.legend.recent : text.legend.entries}
        </span>
        {#if !isReadOnly}<span>{text.clickHint}</span>{/if}
      </p>
    {/if}
    {#if !isReadOnly}
      <Instances
        {data}
        {words}
        {instance}
        {chosen}
        onchoose={(id) => choose({ instance: id, controller: data.controller })}
      />
      {#if explained && !isText}
        <StateDetails {shape} {words} state={explained} instance={hit ? undefined : instance} />
      {/if}
    {/if}
    <ul class="text-form" class:unseen={!isText}>
      {#each describeChart(data, instance, words) as line, index (index)}<li>{line}</li>{/each}
    </ul>
  </div>
{/snippet}

{#snippet explanation()}
  <div class="explanation">
    {@render lastTransition()}{#if hasHeight}{@render controls()}{/if}{@render details()}
  </div>
{/snippet}

<div class="statechart" class:beside={isBeside} data-chart={shape.id} bind:clientWidth={width}>
  {#if !hasHeight}{@render controls()}{/if}
  <div class="picture">
    {#if !isText}
      <StateGraph
        {data}
        {words}
        {armed}
        steps={instance?.steps ?? []}
        {maxHeight}
        onpoint={(state) => (pointed = state)}
        ontoggle={toggle}
      />
    {/if}
  </div>
  {#if isBeside}
    <div class="side" style:height="{maxHeight}px">
      <Scroller label={words.name}>{@render explanation()}</Scroller>
    </div>
  {:else}{@render explanation()}{/if}
</div>

<style>
  .statechart,
  .explanation,
  .controls {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.4em 0.6em;
  }
  .statechart {
    position: relative;
    line-height: var(--leading);
  }
  .beside {
    grid-template-columns: minmax(390px, 3fr) minmax(0, 2fr);
  }
  .picture {
    align-self: center;
  }
  .side {
    --leading: 1.35;
    display: flex;
    line-height: var(--leading);
  }
  .side label {
    flex-wrap: wrap;
    gap: 0 0.5em;
  }
  /* A minimum height, so that the list below stays in place while sentences change. */
  .last {
    min-height: calc(4em * var(--leading));
    padding-left: 0.6em;
    border-left: 3px solid var(--accent);
    overflow-wrap: anywhere;
  }
  .paused {
    border-color: var(--warning);
  }
  p {
    margin: 0;
  }
  b {
    font-weight: 600;
  }
  .quiet,
  time,
  .title :is(code, .about) {
    color: var(--quiet);
  }
  .title code {
    white-space: nowrap;
  }
  .last code {
    display: block;
    color: var(--quiet);
    font-size: 0.86em;
  }
  .charts {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
  }
  .charts > :global(.button) {
    height: 2em;
    padding: 0 0.5em;
    font-size: 0.94em;
  }
  .charts > :global(.button[aria-pressed='true']) {
    font-weight: 600;
  }
  .title {
    font-size: 0.94em;
  }
  .title > :global(.button) {
    float: right;
    height: 2em;
    margin: 0.2em 0 0 0.5em;
    font-size: 1em;
  }
  label {
    display: flex;
    align-items: center;
    gap: 0.5em;
    min-height: 24px;
    white-space: nowrap;
  }
  select {
    max-width: 100%;
    min-width: 0;
    padding: 0.2em;
    border: 1px solid var(--rim);
    border-radius: 6px;
    background: var(--raised);
  }
  input {
    margin: 0;
    accent-color: var(--accent);
  }
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1em;
    font-size: 0.92em;
  }
  .count {
    padding: 0 0.4em;
    border-radius: 1em;
    background: var(--ink);
    color: var(--paper);
    font-size: 0.94em;
    font-weight: 700;
  }
  .text-form:not(.unseen) {
    margin: 0.8em 0 0;
    padding-left: 1.2em;
    overflow-wrap: anywhere;
  }
  .details :global(h3) {
    margin: 0.9em 0 0.2em;
    font-size: 1em;
    font-weight: 600;
  }
</style>
