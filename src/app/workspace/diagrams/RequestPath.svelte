<script lang="ts">
  /** Draws a request from top to bottom: its result, then its steps inside the machines that it passed. */
  import type { PathStep, RequestPathData } from '../../../worker/protocol.ts';
  import type { DrawingProps } from './definition.ts';
  import { chosenRequest } from './earlier.ts';
  import { messages } from './messages.ts';
  import { requestPathMessages, resultText, tallyTotal } from './request-path-messages.ts';
  import RequestStep from './RequestStep.svelte';
  import Sign from './Sign.svelte';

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

<div class="row">
  <b class="mono cut">{request.title}</b>
  <span class="end quiet small">{messages.current.ago((now - request.at) / 1000)}</span>
</div>
<div class="result {tone}">
  <div class="row">
    <span class="toned status"><Sign {tone} /> {resultText(request)}</span>
    {#if result.type === 'answered' && result.by}
      <span class="quiet small cut">{words.by(result.by)}</span>
    {/if}
  </div>
  {#if problem}<div class="small">{words.problem(problem, problem.machine)[1]}</div>{/if}
</div>

{#each visits as visit, i (i)}
  <div class="machine">
    <span class="name small">{visit.machine}</span>
    <div class="steps">
      {#each visit.steps as step, j (j)}<RequestStep {step} isFirst={j === 0} />{/each}
    </div>
  </div>
  {#if visit.link}
    <div class="arrow link" class:tunnel={/overlay|forward/.test(visit.link)}>
      {words.links[visit.link]}
    </div>
  {/if}
{/each}

{#if total > 1}
  <div class="tally small">
    <div class="caption quiet">{words.tally(total)}</div>
    {#each tally.slice(0, 8) as { name, count } (name)}
      <span class="cut" class:mono={name}>{name || words.failed}</span>
      <span class="bar {name ? 'good' : 'bad'}">
        <i style:width="{(80 * count) / total}%"></i><b class="number">{count}</b>
      </span>
    {/each}
    {#if tally.length > 8}
      <div class="caption quiet">{messages.current.morePods(tally.length - 8)}</div>
    {/if}
  </div>
{/if}

<style>
  .result {
    margin: 0.2em 0 0.9em;
    padding-left: 0.6em;
    border-left: 3px solid var(--tone);
    overflow-wrap: anywhere;
  }
  .status {
    max-width: 100%;
    flex: none;
  }
  .machine {
    position: relative;
  }
  .name {
    position: absolute;
    top: -0.75em;
    right: 0.9em;
    padding: 0 0.4em;
    border-radius: 0.4em;
    background: var(--paper);
    font-weight: 600;
  }
  .steps {
    padding-top: 0.3em;
  }
  .link {
    --tone: var(--hue-3);
  }
  .arrow.link.tunnel {
    border-left-style: dashed;
  }
  .tally {
    display: grid;
    grid-template-columns: minmax(0, auto) minmax(35%, 1fr);
    align-items: center;
    gap: 0 0.6em;
    margin-top: 0.6em;
  }
  .caption {
    grid-column: 1 / -1;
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
