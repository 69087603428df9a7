<script lang="ts">
  /** Draws an image's layers, and which of them its builder, the registries and the nodes have. */
  import type { ImageLayersData, LayerPlace } from '../../../worker/protocol.ts';
  import type { DrawingProps } from './definition.ts';
  import {
    formatLayerSize,
    imageLayersMessages,
    layerNote,
    layerNumber,
    placeStatus,
  } from './image-layers-messages.ts';
  import Sign from './Sign.svelte';

  let { data }: DrawingProps<ImageLayersData> = $props();

  const words = $derived(imageLayersMessages.current);
  const TONES = { base: 'idle', cached: 'good', built: 'warn' } as const;
  const placesOf = (wanted: LayerPlace['kind']) =>
    data.places.filter(({ kind }) => kind === wanted);
  const isPushed = $derived(placesOf('registry').some(({ hasImage }) => hasImage));
</script>

{#snippet chip(index: number, isThere: boolean)}
  <span class="chip {TONES[data.layers[index]?.origin ?? 'base']}" class:missing={!isThere}>
    {layerNumber(data, index) || words.base}
  </span>
{/snippet}

{#snippet store(place: LayerPlace)}
  <div class={place.kind === 'registry' ? 'box' : 'machine'} class:dashed={!place.hasImage}>
    <div class="row wrap">
      {#if place.kind !== 'node'}<span class="quiet small">{words.places[place.kind]}</span>{/if}
      <b>{place.name}</b>
      <span class="chips">
        {#each place.has as isThere, index (index)}{@render chip(index, isThere)}{/each}
      </span>
    </div>
    <div class="small" class:quiet={!place.hasImage}>
      {#if place.hasImage}<Sign tone="good" />{/if}
      {placeStatus(data, place)}
    </div>
    {#if place.pod}
      <div class="small">
        Pod
        <span
          class="toned"
          class:good={place.pod.status === 'Running'}
          class:bad={/Err|BackOff/.test(place.pod.status)}
        >
          {place.pod.status}
        </span>
      </div>
    {/if}
  </div>
{/snippet}

<div class="halves">
  <div>
    <div class="row">
      <b class="mono">{data.name}</b>
      <span class="mono quiet id">{data.id}</span>
      <b class="end">{formatLayerSize(data.sizeBytes)}</b>
    </div>
    <div class="layers">
      {#each data.layers as layer, index (index)}
        <div class="layer {TONES[layer.origin]}">
          <div class="row">
            {@render chip(index, true)}
            <span class="mono instruction">{layer.instruction}</span>
            <span class="end toned small">
              {layer.origin === 'base' ? layerNote(layer) : words.origins[layer.origin]}
            </span>
            <span class="size small">{formatLayerSize(layer.sizeBytes)}</span>
          </div>
          {#if layer.deleted}<div class="quiet small note">{layerNote(layer)}</div>{/if}
        </div>
      {/each}
    </div>
  </div>
  <div>
    <div class="places">
      {#each placesOf('builder') as place (place.name)}{@render store(place)}{/each}
    </div>
    <div class="arrow" class:dashed={!isPushed}>push</div>
    <div class="places">
      {#each placesOf('registry') as place (place.name)}{@render store(place)}{:else}
        <div class="box dashed quiet small">{words.notPushed}</div>
      {/each}
    </div>
    {#if placesOf('node').length > 0}
      <div class="places">
        {#each placesOf('node') as place (place.name)}
          <div class="pull">
            <div class="arrow" class:dashed={!isPushed || !place.hasImage}>pull</div>
            {@render store(place)}
          </div>
        {/each}
      </div>
    {/if}
    {#if data.moreNodes > 0}<div class="quiet small">{words.moreNodes(data.moreNodes)}</div>{/if}
  </div>
</div>

<style>
  .halves {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(20em, 1fr));
    align-items: center;
    gap: 0.8em 2.5cqw;
  }
  .instruction {
    flex: 1 1 9em;
    min-width: 0;
  }
  .id {
    flex: none;
  }
  .layers {
    display: flex;
    flex-direction: column-reverse;
    gap: 2px;
    margin-top: 0.3em;
  }
  .layer {
    padding: 0.6cqw 0.5em;
    border: 1px solid var(--tone);
    border-radius: 0.3em;
    background: color-mix(in srgb, var(--tone) 7%, var(--float));
  }
  .size {
    flex: none;
    min-width: 3.4em;
    text-align: right;
    font-variant-numeric: tabular-nums;
  }
  .note {
    padding-left: 2.1em;
    overflow-wrap: anywhere;
  }
  .places {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(7em, 1fr));
    gap: 0.4em;
  }
  .pull {
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr);
  }
  .places .wrap {
    gap: 0.15em 0.5em;
  }
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
  }
  .chip {
    flex: none;
    min-width: 1.6em;
    padding: 0 0.3em;
    border: 1px solid var(--tone);
    border-radius: 0.25em;
    background: color-mix(in srgb, var(--tone) 22%, var(--raised));
    font-size: 0.92em;
    font-weight: 600;
    text-align: center;
  }
  .chip.missing {
    border: 1px dashed var(--rim);
    background: none;
    color: var(--quiet);
    font-weight: 400;
    text-decoration: line-through;
  }
  :global([data-compact]) .layer {
    padding-block: 0.1em;
  }
</style>
