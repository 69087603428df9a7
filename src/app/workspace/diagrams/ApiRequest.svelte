<script lang="ts">
  /** Draws an API request as a line through the API server's three stages, down to its result. */
  import type { ApiRequestData } from '../../../worker/protocol.ts';
  import { actionText, admissionVerdict, apiRequestMessages } from './api-request-messages.ts';
  import type { DrawingProps } from './definition.ts';
  import { chosenRequest } from './earlier.ts';
  import { messages } from './messages.ts';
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
  /** Whether a stage above already says why the request failed. */
  const isExplained = $derived(isAllowed !== true || Boolean(admission?.refusedBy));
</script>

{#snippet heading(tone: string, title: string, verdict: string)}
  <span class="station"><Sign {tone} /></span>
  <div class="row">
    <b>{title}</b><span class="end small" class:toned={tone !== 'idle'}>{verdict}</span>
  </div>
{/snippet}

<div class="box">
  <div class="row small quiet">
    <span class="cut">
      {request.program}
      {#if action.namespace}· {words.inNamespace(action.namespace)}{/if}
    </span>
    <span class="end">{messages.current.ago((now - request.at) / 1000)}</span>
  </div>
  <div class="row">
    <b class="mono action">{actionText(request)}</b>
    <span class="end"><Sign tone={resultTone} /></span>
  </div>
</div>

<div class="stages">
  <div class="step {toneOf(authentication.caller !== '')}">
    {@render heading(
      toneOf(authentication.caller !== ''),
      words.stages.authentication,
      words.methods[authentication.method],
    )}
    {#if authentication.caller}
      <div class="mono">{authentication.caller}</div>
      {#if authentication.actsAs}
        <div>
          <span class="quiet small">{words.actsAs}</span>
          <b class="mono">{authentication.actsAs}</b>
        </div>
      {/if}
      <div class="quiet small">{words.groups}: {authentication.groups.join(', ')}</div>
    {:else}<div class="small">{words.rejected}</div>{/if}
  </div>

  <div class="step {toneOf(isAllowed)}">
    {@render heading(
      toneOf(isAllowed),
      words.stages.authorization,
      isAllowed === undefined ? words.notReached : isAllowed ? words.allowed : words.denied,
    )}
    {#if authorization}
      <div class="small">{words.decision(authorization)}</div>
      {#each authorization.grants as grant, i (i)}<RbacGrant {grant} />{/each}
      {#if authorization.moreGrants > 0 && authorization.grants.length > 0}
        <div class="quiet small">{words.moreGrants(authorization.moreGrants)}</div>
      {/if}
    {/if}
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
    {#if admission}
      {#if admission.refusedBy}
        <div class="toned"><Sign tone="bad" /> {admission.refusedBy}</div>
        <div class="small message">{result.message}</div>
      {:else}
        {#each admission.changes as { plugin, paths } (plugin)}
          <div class="small">
            <b>{plugin}</b>
            <span class="quiet">{words.changed}</span>
            <span class="mono">
              {paths.slice(0, MAX_PATHS).join(', ')}{paths.length > MAX_PATHS ? ', …' : ''}
            </span>
          </div>
        {/each}
        {#if admission.passed > 0}<div class="quiet small">{words.passed(admission)}</div>{/if}
      {/if}
      {#each admission.warnings as warning, i (i)}
        <div class="warn toned small message">! {warning}</div>
      {/each}
    {/if}
  </div>
</div>

<div class="box result {resultTone}">
  <div class="row">
    <span class="toned">
      <Sign tone={resultTone} />
      {request.isReview ? words.review(isAllowed === true) : result.status}
    </span>
    <span class="end quiet small">{words.effects[result.effect]}</span>
  </div>
  {#if result.message && !isExplained}<div class="small message">{result.message}</div>{/if}
</div>

<style>
  .action,
  .stages,
  .message {
    overflow-wrap: anywhere;
  }
  .stages {
    margin-left: 0.75em;
  }
  .stages::before {
    content: '';
    display: block;
    height: 0.6em;
    border-left: 2px solid var(--hue-3);
  }
  /* The line below a stage is solid if the request went on. */
  .step {
    position: relative;
    padding: 0 0 0.55em 1.1em;
    border-left: 2px dotted var(--rim);
  }
  .step.good,
  .step.passed {
    border-left: 2px solid var(--hue-3);
  }
  .step.idle {
    color: var(--quiet);
  }
  .station {
    position: absolute;
    top: -0.05em;
    left: calc(-0.75em - 1px);
    display: grid;
    place-items: center;
    box-sizing: border-box;
    width: 1.5em;
    height: 1.5em;
    border: 1.5px solid var(--tone);
    border-radius: 50%;
    background: var(--paper);
  }
  .message {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 5;
    line-clamp: 5;
    overflow: hidden;
  }
  div.box.result {
    border: 1.5px solid var(--tone);
  }
</style>
