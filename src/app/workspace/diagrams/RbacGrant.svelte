<script lang="ts">
  /** Draws the chain from a subject through a binding to a role, and the role's rules. */
  import type { Grant, NamedObject } from '../../../worker/protocol.ts';
  import { apiRequestMessages, valuesText } from './api-request-messages.ts';
  import Sign from './Sign.svelte';

  let { grant }: { grant: Grant } = $props();

  const words = $derived(apiRequestMessages.current);
</script>

{#snippet card({ kind, name }: NamedObject, isWrong: boolean)}
  <div class="box card" class:dashed={isWrong} class:wrong={isWrong}>
    <div class="quiet small kind">{kind}</div>
    <b class="mono">{name}</b>
  </div>
{/snippet}

<div class="chain">
  {@render card(grant.subject, false)}
  <span class="to">→</span>
  {@render card(grant.binding, grant.otherNamespace !== '')}
  <span class="to">→</span>
  {@render card(grant.role, grant.isRoleMissing)}
</div>
{#if grant.otherNamespace}
  <div class="bad toned small">
    <Sign tone="bad" />
    {grant.binding.kind}
    {words.onlyIn(grant.otherNamespace)}
  </div>
{/if}
{#if grant.isRoleMissing}
  <div class="bad toned small"><Sign tone="bad" /> {grant.role.kind} {words.missing}</div>
{/if}
{#each grant.rules as fields, i (i)}
  <div
    class="rule"
    class:elsewhere={grant.otherNamespace}
    class:refusing={fields.some(({ matches }) => !matches)}
  >
    {#each fields as field (field.name)}
      <span class="field mono" class:bad={!field.matches}>
        <Sign tone={field.matches ? 'good' : 'bad'} />
        <span class="quiet">{field.name}:</span>
        <span class:toned={!field.matches}>{valuesText(field)}</span>
      </span>
    {/each}
    {#if i === grant.rules.length - 1 && grant.moreRules > 0}<span class="end quiet small">
        {words.moreRules(grant.moreRules)}
      </span>{/if}
  </div>
{/each}

<style>
  .chain {
    display: flex;
    align-items: stretch;
    gap: 0.1em;
    margin: 0.3em 0 0.2em;
  }
  .chain div.box.card {
    flex: 1 1 auto;
    padding: 0.15em 0.4em;
    line-height: 1.2;
    min-width: min-content;
  }
  .chain div.box.wrong {
    border-color: var(--failed);
  }
  .kind {
    white-space: nowrap;
  }
  .to {
    align-self: center;
    color: var(--quiet);
  }
  @container (max-width: 30em) {
    .chain {
      flex-direction: column;
      gap: 0;
    }
    .chain div.box.card {
      display: flex;
      flex-wrap: wrap;
      align-items: baseline;
      column-gap: 0.5em;
    }
    .to {
      align-self: start;
      margin-left: 0.6em;
      line-height: 0.9;
      transform: rotate(90deg);
    }
  }
  .rule {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.8em;
    margin-top: 0.2em;
    padding: 0.1em 0.4em;
    border-radius: 0.4em;
    background: var(--sunken);
  }
  /* In the compact layout, a chain is one line, followed only by what decides the request. */
  :global([data-compact]) .chain {
    clear: left;
    flex-flow: wrap;
    margin: 0.25em 0 0;
  }
  :global([data-compact]) .chain div.box.card {
    display: flex;
    flex: 0 1 auto;
    align-items: baseline;
    gap: 0.4em;
    padding-block: 0;
  }
  :global([data-compact]) .to {
    align-self: center;
    margin: 0;
    transform: none;
  }
  :global([data-compact]) .rule {
    margin-top: 1px;
    padding-block: 0;
  }
  :global([data-compact]) .elsewhere,
  :global([data-compact]) .refusing .field:not(.bad) {
    display: none;
  }
</style>
