<script lang="ts">
  /** Draws one step of a request's path. */
  import { shortPodName } from '../../../scene/text.ts';
  import type { PathStep } from '../../../worker/protocol.ts';
  import PodName from './PodName.svelte';
  import { problemLabel, requestPathMessages } from './request-path-messages.ts';
  import Sign from './Sign.svelte';

  let { step }: { step: PathStep } = $props();

  const words = $derived(requestPathMessages.current);
</script>

{#if step.type === 'source' || step.type === 'destination'}
  <div class="rewrite small quiet">
    {words[step.type]}
    <span class="mono">{step.to}</span>
  </div>
{:else if step.type === 'client' || step.type === 'server'}
  <div class="host row" class:pod={step.pod}>
    {#if step.pod}<span><span class="quiet small">Pod</span> <PodName name={step.pod} /></span>
    {:else if step.type === 'client'}<b class="mono">{step.program}</b>{/if}
    <span class="mono quiet">{step.address}</span>
  </div>
{:else if step.type === 'dns'}
  <div class="box">
    <div class="row">
      <span class="quiet small">{words.dns}</span><span class="end mono quiet">
        {step.server && `${words.dnsServer} ${step.server}`}
      </span>
    </div>
    {#each step.lookups as { name, answer, isFound } (name)}
      <div class="lookup mono" class:quiet={!isFound} class:good={isFound}>
        <span>{name}</span>
        <span class="answer" class:toned={isFound}>→ {answer || words.noAnswer}</span>
      </div>
    {/each}
  </div>
{:else if step.type === 'service'}
  <div class="box service">
    <div class="row">
      <span class="quiet small">Service</span><b class="mono">{step.name}</b>
      <span class="end quiet small">
        {#if step.by === 'endpoints'}{words.viaEndpoints}{:else}{step.by}
          <span class="mono">
            {step.by === 'NodePort' ? step.address.split(':')[1] : step.address}
          </span>
        {/if}
      </span>
    </div>
    <div class="endpoints">
      {#each step.endpoints as { name, isReady, isChosen }, i (i)}
        <span class="endpoint mono" class:chosen={isChosen} class:dashed={!isReady}>
          {isChosen ? '→' : ''}
          {shortPodName(name)}
          {#if !isReady}<span class="note">{words.notReady}</span>{/if}
        </span>
      {/each}
      {#if step.more > 0}<span class="quiet small">+{step.more}</span>{/if}
    </div>
  </div>
{:else if step.type === 'ingress'}
  <div class="box row">
    <span class="quiet small">{step.kind ?? 'Ingress'}</span><b class="mono">{step.name}</b>
    <span class="end mono rule">{step.rule} → {step.service}</span>
  </div>
{:else if step.type === 'problem'}
  <div class="box bad problem toned">
    <Sign tone="bad" />
    {problemLabel(step)}
  </div>
{/if}

<style>
  .rewrite {
    padding-inline: 0.3em;
    text-align: center;
  }
  .host {
    justify-content: center;
    padding-inline: 0.3em;
  }
  .pod {
    padding: 0.1em 0.6em;
    border: 1.5px solid var(--ready);
    border-radius: 1em;
    background: color-mix(in srgb, var(--lit) 35%, var(--capsule));
  }
  div.box.box {
    padding: 0.15em 0.5em;
  }
  div.box.box.service {
    border-color: var(--hue-3);
  }
  .rule {
    color: var(--hue-3);
    font-weight: 600;
  }
  .lookup {
    display: flex;
    flex-wrap: wrap;
    column-gap: 0.6em;
    overflow-wrap: anywhere;
  }
  .answer {
    margin-left: auto;
  }
  .endpoints {
    display: flex;
    flex-wrap: wrap;
    gap: 0.2em 0.3em;
  }
  .endpoint {
    padding: 0 0.55em;
    border: 1px solid var(--rim);
    border-radius: 1em;
    color: var(--quiet);
  }
  .chosen {
    border-color: var(--ready);
    color: var(--ink);
    font-weight: 600;
  }
  .note {
    font-family: var(--sans);
  }
  div.box.box.problem {
    border: 1.5px solid var(--tone);
  }
  :global([data-compact]) .rewrite span {
    display: block;
  }
</style>
