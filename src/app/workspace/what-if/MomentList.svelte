<script lang="ts">
  /** Lists the moments to go back to, the latest first. */
  import { sumBuckets } from '../../../lib/traffic/traffic-buckets.ts';
  import type { WhatIfInputs } from '../../../worker/protocol.ts';
  import { PRESENT_MS } from '../../session/playback-position.ts';
  import { world } from '../../state/world.svelte.ts';
  import { guide } from '../guide.ts';
  import { trafficMessages } from '../traffic/messages.ts';
  import { inputLabel } from './labels.ts';
  import { messages } from './messages.ts';
  import TimedChoice from './TimedChoice.svelte';
  import { whatIf } from './what-if.svelte.ts';

  let { inputs }: { inputs: WhatIfInputs } = $props();

  let showsReadOnly = $state(false);

  const words = $derived(messages.current);
  // A lesson's event would strike at once, so it is reached from the start of the step.
  const own = $derived(inputs.own.filter(({ isScripted }) => !isScripted));
  const listed = $derived(own.filter(({ isReadOnly }) => showsReadOnly || !isReadOnly).reverse());
  const isInPast = $derived(
    world.now >= inputs.earliest && world.playback.until - world.now > PRESENT_MS,
  );

  const failedBetween = (from: number, next = Infinity): number =>
    sumBuckets(world.traffic.buckets.filter(({ until }) => until > from && until <= next)).failed;
</script>

<p>{words.intro}</p>
{#if listed.length > 0}
  <h3>{words.goBackBefore}</h3>
  <div class="inputs">
    {#each listed as input, i (input.index)}
      {@const failed = failedBetween(input.at, listed[i - 1]?.at)}
      <TimedChoice at={input.at} onclick={() => void whatIf.goBackBefore(input.at)}>
        <code>{inputLabel(input)}</code>
        {#if failed > 0}<b>{trafficMessages.current.failed(failed)}</b>{/if}
      </TimedChoice>
    {/each}
  </div>
{:else if !guide.current.step}<p>{words.nothingYet}</p>{/if}
{#if own.some(({ isReadOnly }) => isReadOnly)}
  <label class="aside">
    <input type="checkbox" bind:checked={showsReadOnly} />{words.showReadOnly}
  </label>
{/if}
{#if isInPast || guide.current.step}<h3>{words.goBackTo}</h3>{/if}
{#if isInPast}
  <TimedChoice at={world.now} onclick={() => void whatIf.goBackBefore(world.now)}>
    {words.shownTime}
  </TimedChoice>
{/if}
{#if guide.current.step}
  <TimedChoice at={inputs.earliest} onclick={() => void whatIf.goBackBefore(inputs.earliest)}>
    {words.stepStart}
  </TimedChoice>
{/if}
<p class="aside">{words.timelineHint} {guide.current.step ? words.onlyThisStep : ''}</p>

<style>
  p {
    margin: var(--s1) 0;
  }
  .inputs {
    max-height: 45dvh;
    overflow: auto;
  }
  b {
    flex: none;
    margin-left: auto;
    color: var(--failed);
    font-size: var(--type-small);
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--s1);
    accent-color: var(--accent);
  }
</style>
