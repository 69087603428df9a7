<script lang="ts">
  /** Draws a request's result, and its steps inside the machines that it passed. */
  import { shortPodName } from '../../../scene/text.ts';
  import type { PathStep, RequestPathData } from '../../../worker/protocol.ts';
  import type { DrawingProps } from './definition.ts';
  import { chosenRequest } from '../../locales/earlier.ts';
  import Headline from './Headline.svelte';
  import { messages } from './messages.ts';
  import {
    problemText,
    requestPathMessages,
    resultText,
    tallyTotal,
  } from './request-path-messages.ts';
  import RequestStep from './RequestStep.svelte';

  let { data, now, option }: DrawingProps<RequestPathData> = $props();

  const words = $derived(requestPathMessages.current);
  const request = $derived(chosenRequest(data, option));
  const { result, steps, tally } = $derived(request);
  const problem = $derived(steps.find((step) => step.type === 'problem'));
  const tone = $derived.by(() => {
    if (result.type === 'answered') return result.isError ? 'bad' : 'good';
    return result.type === 'connected' ? 'good' : result.type === 'waiting' ? 'idle' : 'bad';
  });
  const total = $derived(tallyTotal(request));

  /** The steps on each machine, and the link by which the request left it. */
  const visits = $derived.by(() => {
    const all: { machine: string; steps: PathStep[]; link?: keyof typeof words.links }[] = [];
    for (const step of steps) {
      let visit = all.at(-1);
      if (visit?.machine !== step.machine || visit.link)
        all.push((visit = { machine: step.machine, steps: [] }));
      if (step.type === 'link') visit.link = step.by;
      else visit.steps.push(step);
    }
    return all;
  });
</script>

<Headline
  request={request.title}
  {tone}
  result={resultText(request)}
  note={result.type === 'answered' && result.by ? words.by(shortPodName(result.by)) : ''}
  explanation={problem ? problemText(problem) : ''}
  ageMs={now - request.at}
/>

<div class="path">
  {#each visits as visit, i (i)}
    <div class="machine">
      <b class="name small">{visit.machine}</b>
      <div class="steps">
        {#each visit.steps as step, j (j)}
          <div class="hop">
            {#if j > 0}<span class="join"></span>{/if}<RequestStep {step} />
          </div>
        {/each}
      </div>
    </div>
    {#if visit.link}
      <div class="arrow link" class:dashed={/overlay|forward/.test(visit.link)}>
        {words.links[visit.link]}
      </div>
    {/if}
  {/each}
</div>

{#if total > 1}
  <div class="tally small">
    <span class="quiet">{words.tally(total)}</span>
    {#each tally.slice(0, 8) as { name, count } (name)}
      <span class="bar {name ? 'good' : 'bad'}">
        <span class:mono={name}>{shortPodName(name) || words.failed}</span>
        <i style:width="{(8 * count) / total}em"></i><b class="number">{count}</b>
      </span>
    {/each}
    {#if tally.length > 8}<span class="quiet">
        {messages.current.morePods(tally.length - 8)}
      </span>{/if}
  </div>
{/if}

<style>
  .path,
  .machine,
  .steps,
  .hop {
    display: flex;
    flex-direction: column;
    min-width: 0;
  }
  .path {
    margin-block: auto;
  }
  .path > div.machine {
    gap: 0.2em 0.4em;
    padding: 0.25em 0.5em;
    border-radius: 0.6em;
  }
  .path > div.link {
    --tone: var(--hue-3);
    min-height: 0;
    padding-block: 0;
  }
  .join {
    flex: none;
    align-self: center;
    width: 0.9em;
    height: 0.9em;
    background: var(--hue-3);
    clip-path: polygon(0 43%, 50% 43%, 50% 15%, 100% 50%, 50% 85%, 50% 57%, 0 57%);
    rotate: 90deg;
  }
  /* Each machine is a column. In the compact layout, it is a row. */
  @container (min-width: 40em) {
    :global([data-compact]) :is(.machine, .steps, .hop) {
      flex-direction: row;
      align-items: center;
    }
    :global([data-compact]) .name {
      flex: 0 0 4.8em;
      min-width: 0;
    }
    :global([data-compact]) .steps {
      flex: 1;
      flex-wrap: wrap;
      row-gap: 0.25em;
    }
    :global([data-compact]) .join {
      rotate: none;
    }
    :global(.drawing:not([data-compact])) .path {
      flex-direction: row;
    }
    :global(.drawing:not([data-compact])) .path > .machine {
      flex: 1 1 auto;
      min-width: min-content;
      padding-bottom: 0.5em;
    }
    :global(.drawing:not([data-compact])) .steps {
      margin-inline: auto;
    }
    :global(.drawing:not([data-compact])) .hop :global(:is(b, .endpoint, .lookup)) {
      white-space: nowrap;
    }
    :global(.drawing:not([data-compact])) .path > div.link {
      flex: none;
      align-self: start;
      width: min-content;
      word-break: keep-all;
      margin: 1em 0 0;
      padding: 0.3em 0.4em 0;
      border-width: 1.5px 0 0;
      border-top-style: solid;
      text-align: center;
    }
    :global(.drawing:not([data-compact])) .path > div.link.dashed {
      border-top-style: dashed;
    }
    :global(.drawing:not([data-compact])) .link::after {
      inset: calc(-0.25em - 0.75px) -0.1em auto auto;
      rotate: -90deg;
    }
  }
  .tally {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1.2em;
    margin-top: 0.4em;
  }
  .bar {
    display: flex;
    align-items: center;
    gap: 0.4em;
  }
  i {
    height: 0.7em;
    border-radius: 0 3px 3px 0;
    background: var(--tone);
  }
</style>
