<script lang="ts">
  /** Puts a scheduling decision on the nodes of the cluster view, and draws its legend and scores. */
  import { untrack } from 'svelte';
  import { schedulingAnnotation } from '../../../scene/scheduling/node-panels.ts';
  import type { SchedulingData } from '../../../worker/protocol.ts';
  import { annotated } from '../cluster-view/cued.svelte.ts';
  import type { DrawingProps } from './definition.ts';
  import { messages } from './messages.ts';
  import PodName from './PodName.svelte';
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
  const deciding = $derived(
    plugins.filter((plugin) => new Set(ranking.map(({ scores }) => scores[plugin])).size > 1),
  );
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
      schedulingAnnotation(data, {
        memory: words.memory,
        used: words.legend.used,
        verdict: verdictOf,
      }),
    );
    return () => (annotated.annotation = undefined);
  });
</script>

<div class="parts">
  <div class="part">
    <span><PodName name={data.pod.name} /> {data.pod.status}</span>
    <span class="quiet">{requestsText(data)}</span>
    <span class="quiet number">{messages.current.ago((now - data.at) / 1000)}</span>
  </div>
  <div class="part">
    <b>{words.filter}</b>
    {#each filterCounts(data) as { reason, count } (reason)}
      <span>
        <Sign tone={reason ? 'bad' : 'good'} /><b class="number">{count}</b>{reason || words.passed}
      </span>
    {/each}
  </div>
  <div class="part">
    {#if data.chosen}<b>{words.score}</b>{/if}
    {#each ranking as node (node.machine)}
      <span class="good" class:toned={node.machine === data.chosen}>
        {node.machine}
        <span class="stack" style:width="{(3 * node.total) / (ranking[0]?.total || 1)}em">
          {#each partsOf(node) as part, i (i)}
            {#if part > 0}<i style:flex={part} style:background={colourOf(i)}></i>{/if}
          {/each}
        </span>
        <b class="number">{node.total}</b>
      </span>
    {/each}
    {#each deciding as plugin, i (plugin)}
      <span class="quiet number">
        <i class="swatch" style:background={colourOf(i + 1)}></i>
        {plugin.replace('NodeResourcesBalanced', 'Balanced')}
        {ranking.map(({ scores }) => scores[plugin]).join(' · ')}
      </span>
    {/each}
    {#if deciding.length < plugins.length}
      <span class="quiet">
        <i class="swatch" style:background={colourOf(0)}></i>{words.same(
          plugins.length - deciding.length,
        )}
      </span>
    {/if}
    {#if outcomeText(data)}<span class="bad" class:toned={!data.chosen}>
        {outcomeText(data)}
      </span>{/if}
  </div>
  <div class="part quiet">
    <span>{words.bars}</span>
    {#each Object.entries(words.legend) as [part, name] (part)}
      {#if part !== 'used' || data.nodes[0]?.used}<span>
          <i class="swatch {part}"></i>{name}
        </span>{/if}
    {/each}
  </div>
</div>

<style>
  .parts,
  .part {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.8em;
  }
  .parts {
    column-gap: 2em;
  }
  .part > span {
    display: flex;
    align-items: center;
    gap: 0.3em;
  }
  .stack {
    display: flex;
    gap: 1px;
    height: 0.6em;
  }
  .swatch {
    flex: none;
    width: 0.8em;
    height: 0.7em;
    border-radius: 2px;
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
