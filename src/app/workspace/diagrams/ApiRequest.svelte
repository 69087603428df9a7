<script lang="ts">
  /** Draws an API request's result, and its way through the API server's three stages. */
  import type { ApiRequestData } from '../../../worker/protocol.ts';
  import { actionText, admissionVerdict, apiRequestMessages } from './api-request-messages.ts';
  import type { DrawingProps } from './definition.ts';
  import { chosenRequest } from '../../locales/earlier.ts';
  import Headline from './Headline.svelte';
  import RbacGrant from './RbacGrant.svelte';
  import Sign from './Sign.svelte';

  let { data, now, option }: DrawingProps<ApiRequestData> = $props();

  /** The number of a plugin's changed fields that are named. */
  const MAX_PATHS = 2;

  const words = $derived(apiRequestMessages.current);
  const request = $derived(chosenRequest(data, option));
  const { action, authentication, authorization, admission, result } = $derived(request);
  const toneOf = (hasPassed: boolean | undefined): string =>
    hasPassed === undefined ? 'idle' : hasPassed ? 'good' : 'bad';
  const isAllowed = $derived(authorization?.isAllowed);
  const resultTone = $derived(toneOf(request.isReview ? isAllowed : !result.isError));
  /** Whether a stage already says why the request failed. */
  const isExplained = $derived(isAllowed !== true || Boolean(admission?.refusedBy));
</script>

{#snippet heading(tone: string, title: string, verdict: string)}
  <div class="heading">
    <span class="station"><Sign {tone} /></span>
    <b>{title}</b>
    <div class="small" class:toned={tone !== 'idle'}>{verdict}</div>
  </div>
{/snippet}

<Headline
  request={actionText(request)}
  context={action.namespace
    ? `${request.program} · ${words.inNamespace(action.namespace)}`
    : request.program}
  tone={resultTone}
  result={request.isReview ? words.review(isAllowed === true) : result.status}
  note={words.effects[result.effect]}
  explanation={isExplained ? '' : result.message}
  ageMs={now - request.at}
/>

<div class="stages" class:long-admission={admission?.refusedBy || admission?.changes.length}>
  <div class="step {toneOf(authentication.caller !== '')}">
    {@render heading(
      toneOf(authentication.caller !== ''),
      words.stages.authentication,
      words.methods[authentication.method],
    )}
    <div class="facts">
      {#if authentication.caller}
        <div class="mono caller">{authentication.caller}</div>
        {#if authentication.actsAs}
          <div>
            <span class="quiet small">{words.actsAs}</span>
            <b class="mono">{authentication.actsAs}</b>
          </div>
        {/if}
        <div class="quiet small">{words.groups}: {authentication.groups.join(', ')}</div>
      {:else}<div class="small">{words.rejected}</div>{/if}
    </div>
  </div>

  <div class="step {toneOf(isAllowed)}">
    {@render heading(
      toneOf(isAllowed),
      words.stages.authorization,
      isAllowed === undefined ? words.notReached : isAllowed ? words.allowed : words.denied,
    )}
    <div class="facts">
      {#if authorization}
        <div class="small">{words.decision(authorization)}</div>
        {#each authorization.grants as grant, i (i)}<RbacGrant {grant} />{/each}
        {#if authorization.moreGrants > 0 && authorization.grants.length > 0}
          <div class="quiet small">{words.moreGrants(authorization.moreGrants)}</div>
        {/if}
      {/if}
    </div>
  </div>

  <div
    class="step {toneOf(admission && !admission.refusedBy)}"
    class:passed={isAllowed && !request.isReview && !admission}
  >
    {@render heading(
      toneOf(admission && !admission.refusedBy),
      words.stages.admission,
      admissionVerdict(request),
    )}
    <div class="facts">
      {#if admission}
        {#if admission.refusedBy}
          <div class="toned"><Sign tone="bad" /> {admission.refusedBy}</div>
          <div class="small">{result.message}</div>
        {:else}
          {#each admission.changes as { plugin, paths } (plugin)}
            <div class="small">
              <b>{plugin}</b>
              <span class="quiet">{words.changed}</span>
              <span class="mono cut paths" title={paths.join(', ')}>
                {paths.slice(0, MAX_PATHS).join(', ')}{paths.length > MAX_PATHS ? ', …' : ''}
              </span>
            </div>
          {/each}
          {#if admission.passed > 0}<div class="quiet small">{words.passed(admission)}</div>{/if}
        {/if}
        {#each admission.warnings as warning, i (i)}
          <div class="warn toned small">! {warning}</div>
        {/each}
      {/if}
    </div>
  </div>
</div>

<style>
  .stages {
    margin: auto 0 auto 0.75em;
  }
  /* The line after a stage is solid if the request went on. */
  .step {
    --line: 2px dotted var(--rim);
    position: relative;
    padding: 0 0 0.5em 1.1em;
    border-left: var(--line);
  }
  .step.good,
  .step.passed {
    --line: 2px solid var(--hue-3);
  }
  .step.idle {
    color: var(--quiet);
  }
  .facts {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .paths {
    display: block;
    contain: inline-size;
    color: var(--quiet);
  }
  .caller {
    display: inline-block;
  }
  .station {
    position: absolute;
    top: -0.05em;
    left: calc(-0.75em - 1px);
    display: grid;
    place-items: center;
    width: 1.5em;
    height: 1.5em;
    border: 1.5px solid var(--tone);
    border-radius: 50%;
    background: var(--paper);
  }
  @container (min-width: 40em) {
    .step {
      display: grid;
      grid-template-columns: 8em minmax(0, 1fr);
      column-gap: 0.5em;
    }
  }
  @container (min-width: 62em) {
    :global(.drawing:not([data-compact])) .stages {
      display: grid;
      grid-template-columns: minmax(14em, auto) minmax(36em, auto) minmax(12em, auto);
      margin-left: 0;
      padding-top: 0.9em;
    }
    :global(.drawing:not([data-compact])) .long-admission {
      grid-template-columns: 14fr 28fr 22fr;
    }
    :global(.drawing:not([data-compact])) .step {
      display: block;
      padding: 1em 1.5em 0 0;
      border-top: var(--line);
      border-left: 0;
    }
    :global(.drawing:not([data-compact])) .step:first-child .facts {
      max-width: 19em;
    }
    :global(.drawing:not([data-compact])) .heading {
      margin-bottom: 0.4em;
    }
    :global(.drawing:not([data-compact])) .station {
      top: calc(-0.75em - 1px);
      left: 0;
    }
  }
  :global([data-compact]) .step {
    display: flow-root;
    padding-bottom: 0.25em;
  }
  :global([data-compact]) .heading {
    display: flex;
    float: left;
    gap: 0.5em;
    margin-right: 0.6em;
    line-height: 1.15;
    align-items: baseline;
  }
</style>
