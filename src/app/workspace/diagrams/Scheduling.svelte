<script lang="ts">
  /** Puts a scheduling decision on the nodes of the cluster view, and draws its legend and scores. */
  import { untrack } from 'svelte';
  import { schedulingAnnotation } from '../../../scene/scheduling/node-panels.ts';
  import type { SchedulingData } from '../../../worker/protocol.ts';
  import { annotated } from '../cluster-view/cued.svelte.ts';
  import { requestDraw } from '../cluster-view/render-loop.ts';
  import type { DrawingProps } from './definition.ts';
  import { messages } from './messages.ts';
  import PodBox from './PodBox.svelte';
  import {
    filterCounts,
    outcomeText,
    requestsText,
    schedulingMessages,
    verdictOf,
  } from './scheduling-messages.ts';
  import Sign from './Sign.svelte';

  let { data, now }: DrawingProps<SchedulingData> = $props();

  const words = $derived(schedulingMessages.current);
  const { ranking } = $derived(data);
  const plugins = $derived(Object.keys(ranking[0]?.scores ?? {}));
  /** The plugins whose scores differ between the nodes. Only they decide. */
  const differing = $derived(
    plugins.filter((plugin) => new Set(ranking.map(({ scores }) => scores[plugin])).size > 1),
  );
  const deciding = $derived(differing.length > 0 ? differing : plugins);
  const partsOf = ({ total, scores }: SchedulingData['ranking'][number]): number[] => {
    const parts = deciding.map((plugin) => scores[plugin] ?? 0);
    return [parts.reduce((rest, part) => rest - part, total), ...parts];
  };
  const colourOf = (index: number): string =>
    index === 0 ? 'var(--rim)' : `var(--hue-${[2, 1, 0, 4, 5, 3][(index - 1) % 6]})`;

  /** The data arrives anew several times a second, but the nodes are drawn only when it changes. */
  const signature = $derived(JSON.stringify([data, words.title]));
  $effect(() => {
    void signature;
    annotated.annotation = untrack(() =>
      schedulingAnnotation(data, { memory: words.memory, verdict: verdictOf }),
    );
    annotated.version += 1;
    requestDraw();
    return () => {
      annotated.annotation = undefined;
      annotated.version += 1;
      requestDraw();
    };
  });
</script>

<div class="subject">
  <PodBox pod={data.pod}><div class="small quiet">{requestsText(data)}</div></PodBox>
</div>

<div class="row heading">
  <b>{words.filter}</b>
  <span class="end quiet small">{messages.current.ago((now - data.at) / 1000)}</span>
</div>
{#each filterCounts(data) as { reason, count } (reason)}
  <div class="row small">
    <Sign tone={reason ? 'bad' : 'good'} /><b class="number">{count}</b>
    <span class="reason">{reason || words.passed}</span>
  </div>
{/each}

{#if data.chosen}<div class="heading"><b>{words.score}</b></div>{/if}
{#each ranking as node (node.machine)}
  <div class="row small" class:good={node.machine === data.chosen}>
    <span class="cut" class:toned={node.machine === data.chosen}>{node.machine}</span>
    <b class="end number">{node.total}</b>
  </div>
  <div class="stack" style:width="{(100 * node.total) / (ranking[0]?.total || 1)}%">
    {#each partsOf(node) as part, i (i)}
      {#if part > 0}<i style:flex={part} style:background={colourOf(i)}></i>{/if}
    {/each}
  </div>
{/each}
{#each deciding as plugin, i (plugin)}
  <div class="row small plugin">
    <i class="swatch" style:background={colourOf(i + 1)}></i>
    <span class="cut">{plugin.replace('NodeResourcesBalanced', 'Balanced')}</span>
    <span class="end quiet number">{ranking.map(({ scores }) => scores[plugin]).join(' · ')}</span>
  </div>
{/each}
{#if deciding.length > 0 && deciding.length < plugins.length}
  <div class="row small quiet">
    <i class="swatch" style:background={colourOf(0)}></i>{words.same(
      plugins.length - deciding.length,
    )}
  </div>
{/if}
{#if outcomeText(data)}
  <div class="small outcome" class:bad={!data.chosen} class:toned={!data.chosen}>
    {outcomeText(data)}
  </div>
{/if}

<div class="heading quiet small">{words.bars}</div>
<div class="legend small">
  {#each Object.entries(words.legend) as [part, name] (part)}
    {#if part !== 'used' || data.nodes[0]?.used}<span>
        <i class="swatch {part}"></i>{name}
      </span>{/if}
  {/each}
</div>

<style>
  /* Below the cluster there is room only for a few lines, so the filter comes first. */
  :global(.below) .subject {
    display: none;
  }
  .heading {
    margin-top: 0.6em;
  }
  .reason {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .stack {
    display: flex;
    gap: 1px;
    height: 0.6em;
    margin-bottom: 0.3em;
  }
  .outcome {
    margin-top: 0.2em;
  }
  .swatch {
    flex: none;
    width: 0.8em;
    height: 0.7em;
    border-radius: 2px;
  }
  .legend {
    display: grid;
    grid-template-columns: auto auto;
    gap: 0 0.8em;
  }
  .legend span {
    display: flex;
    align-items: center;
    gap: 0.4em;
  }
  .requested {
    background: var(--waterline);
  }
  .own {
    background: var(--hue-3);
  }
  .used {
    height: 3px;
    background: var(--warning);
  }
  .limit {
    width: 2px;
    height: 1em;
    margin-inline: calc(0.4em - 1px);
    background: var(--ink);
  }
</style>
