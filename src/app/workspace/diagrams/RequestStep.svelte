<script lang="ts">
  /** Draws one step of a request's path, below the line that leads to it. */
  import type { PathStep } from '../../../worker/protocol.ts';
  import { requestPathMessages } from './request-path-messages.ts';
  import Sign from './Sign.svelte';

  let { step, isFirst }: { step: PathStep; isFirst: boolean } = $props();

  const words = $derived(requestPathMessages.current);

  /** Shortens a generated Pod name to its last part, as the cluster view does. */
  const short = (name: string): string => name.replace(/^.{8,}-([a-z\d]{5})$/, '…$1');
</script>

{#if step.type === 'source' || step.type === 'destination'}
  <div class="rewrite small quiet">{words[step.type]} <span class="mono">{step.to}</span></div>
{:else}
  {#if !isFirst}<div class="join"></div>{/if}
  {#if step.type === 'client' || step.type === 'server'}
    <div class="row host" class:pod={step.pod}>
      {#if step.pod}<span class="quiet small">Pod</span><b class="mono cut">
          {step.pod.replace(/^(.{16}).{6,}(-.{5})$/, '$1…$2')}
        </b>{/if}
      {#if step.type === 'client' && !step.pod}<b class="mono">{step.program}</b>{/if}
      <span class="mono quiet" class:end={step.pod}>{step.address}</span>
    </div>
  {:else if step.type === 'dns'}
    <div class="box">
      <div class="row">
        <span class="quiet small">{words.dns}</span><span class="end mono quiet">
          {step.server}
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
      <div class="row wrap">
        <span class="quiet small">Service</span><b class="mono cut">{step.name}</b>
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
          <span class="endpoint mono cut" class:chosen={isChosen} class:dashed={!isReady}>
            {isChosen ? '→' : ''}
            {short(name)}
            {#if !isReady}<span class="note">{words.notReady}</span>{/if}
          </span>
        {/each}
        {#if step.more > 0}<span class="quiet small">+{step.more}</span>{/if}
      </div>
    </div>
  {:else if step.type === 'ingress'}
    <div class="box row wrap">
      <span class="quiet small">{step.kind ?? 'Ingress'}</span><b class="mono cut">{step.name}</b>
      <span class="end mono rule">{step.rule} → {step.service}</span>
    </div>
  {:else if step.type === 'problem'}
    <div class="box bad problem toned">
      <Sign tone="bad" />
      {words.problem(step, step.machine)[0]}
    </div>
  {/if}
{/if}

<style>
  .join,
  .rewrite {
    border-left: 1.5px solid var(--hue-3);
  }
  .join {
    position: relative;
    height: 0.7em;
    margin-left: calc(0.9em - 1.5px);
  }
  .join::after {
    content: '';
    position: absolute;
    bottom: -1px;
    left: calc(-0.3em - 0.75px);
    border: 0.3em solid transparent;
    border-top: 0.4em solid var(--hue-3);
    border-bottom: 0;
  }
  .rewrite {
    margin: 0 0 -0.3em calc(0.978em - 1.5px);
    padding: 0.2em 0 0 0.8em;
  }
  .pod {
    padding: 0.15em 0.8em;
    border: 1.5px solid var(--ready);
    border-radius: 1em;
    background: color-mix(in srgb, var(--lit) 35%, var(--capsule));
  }
  div.box.box {
    padding-block: 0.2em;
    overflow-wrap: anywhere;
  }
  div.box.box.service {
    border-color: var(--hue-3);
  }
  .row.wrap.wrap {
    flex-wrap: wrap;
    gap: 0 0.5em;
  }
  .rule {
    max-width: 100%;
  }
  .lookup {
    display: flex;
    flex-wrap: wrap;
    column-gap: 0.6em;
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
    margin: 0.1em 0;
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
</style>
