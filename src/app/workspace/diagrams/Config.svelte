<script lang="ts">
  /** Draws a ConfigMap's values beside the values that its Pods' containers see. */
  import type { ConfigData } from '../../../worker/protocol.ts';
  import { configMessages, hasValue, HIDDEN, updateNotes } from './config-messages.ts';
  import type { DrawingProps } from './definition.ts';
  import { messages } from './messages.ts';
  import PodBox from './PodBox.svelte';

  let { data, now }: DrawingProps<ConfigData> = $props();

  const words = $derived(configMessages.current);
  const TONES = { current: 'good', outdated: 'warn', missing: 'warn', stopped: 'idle' };
  const SIGNS = { current: '✓', outdated: '≠', missing: '≠', stopped: '' };
</script>

<div class="flow">
  <div class="box source">
    <div class="row">
      <span class="quiet small">{data.kind}</span>
      <b class="mono">{data.name}</b>
      {#if data.changedAt !== undefined}
        <span class="end quiet small number">
          {words.changed(messages.current.ago((now - data.changedAt) / 1000))}
        </span>
      {/if}
    </div>
    <div class="entries good">
      {#each data.entries as { key, value } (key)}
        <span class="mono">{key}</span>
        <span class="value mono">{value === '' ? '""' : (value ?? HIDDEN)}</span>
      {/each}
    </div>
    {#if data.moreKeys > 0}<div class="quiet small">{words.moreKeys(data.moreKeys)}</div>{/if}
    {#if data.entries.length === 0}<div class="quiet small">{words.noKeys}</div>{/if}
  </div>
  {#if data.consumers.length === 0}
    <div class="arrow dashed"></div>
    <div class="box dashed quiet">{words.unused}</div>
  {:else}
    <div class="arrow">{words.seen}</div>
    <div class="pods">
      {#each data.consumers as pod (pod.uid)}
        {@const hasSeveral = new Set(pod.uses.map(({ container }) => container)).size > 1}
        <PodBox {pod}>
          {#each pod.uses as use, i (i)}
            {@const before = pod.uses[i - 1]}
            {#if before?.container !== use.container || before.via !== use.via}
              <div class="via quiet small cut">
                {hasSeveral ? `${use.container} · ` : ''}{words.via[use.via]}
              </div>
            {/if}
            <div class="use row {TONES[use.state]}">
              <span class="mono">{use.name}</span>
              {#if hasValue(use)}
                <span class="value mono" class:old={use.state === 'outdated'}>
                  {use.value === '' ? '""' : (use.value ?? HIDDEN)}
                </span>
              {/if}
              <span class="end toned small">{SIGNS[use.state]} {words.states[use.state]}</span>
            </div>
          {/each}
          {#if pod.samePods > 0}<div class="same quiet small">
              {words.samePods(pod.samePods)}
            </div>{/if}
        </PodBox>
      {/each}
      {#if data.morePods > 0}
        <div class="quiet small">{messages.current.morePods(data.morePods)}</div>
      {/if}
    </div>
  {/if}
</div>
{#each updateNotes(data) as note (note)}<p class="warn toned small">≠ {note}</p>{/each}

<style>
  .entries {
    display: grid;
    grid-template-columns: fit-content(45%) minmax(0, 1fr);
    align-items: baseline;
    gap: 0.2em 0.6em;
    margin: 0.2em 0 0.1em;
  }
  .value {
    justify-self: start;
    max-width: 100%;
    padding: 0 0.45em;
    border: 1px solid var(--tone);
    border-radius: 0.4em;
    background: color-mix(in srgb, var(--tone) 12%, var(--paper));
    font-weight: 600;
  }
  .old {
    border-style: dashed;
  }
  .pods {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(22em, 1fr));
    gap: 0.4em;
  }
  .via {
    margin-top: 0.2em;
  }
  .use {
    margin-bottom: 0.2em;
  }
  .same {
    border-top: 1px solid var(--hairline);
  }
  p {
    margin: 0.4em 0 0;
  }
  @container (min-width: 40em) {
    div.flow > .source {
      flex: 0 0 28%;
    }
  }
</style>
