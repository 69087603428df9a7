<script lang="ts">
  /** The objects and fields that differ between two branches. */
  import type { FieldDifference } from '../../../worker/protocol.ts';
  import Button from '../../ui/Button.svelte';
  import { letterOf } from './labels.ts';
  import { messages } from './messages.ts';

  let { fields }: { fields: readonly FieldDifference[] } = $props();

  let limit = $state(4);

  const words = $derived(messages.current);
</script>

{#snippet value(text: string | undefined)}
  {#if text === undefined}<span>{words.unset}</span>{:else}<pre>{text}</pre>{/if}
{/snippet}

<h3>{words.fields}</h3>
{#each fields.slice(0, limit) as { object, path, before, after }, index (index)}
  {#if object !== fields[index - 1]?.object}<div class="object">{object}</div>{/if}
  <div class="field">
    {#if path === ''}
      <b>{words.onlyOn(letterOf(after === undefined ? 0 : 1))}</b>
      {@render value(after ?? before)}
    {:else}
      <code>{path}</code>
      <div class="values">{@render value(before)} <span>→</span> {@render value(after)}</div>
    {/if}
  </div>
{:else}<p class="aside">{words.sameFields}</p>{/each}
{#if fields.length > limit}
  <Button onclick={() => (limit = Infinity)}>{words.more(fields.length - limit)}</Button>
{/if}

<style>
  .object {
    padding-top: var(--s1);
    border-top: 1px solid var(--hairline);
  }
  .field,
  .values {
    display: flex;
    align-items: baseline;
    gap: 0 var(--s2);
  }
  .field {
    flex-wrap: wrap;
    margin-bottom: var(--s1);
  }
  code,
  span {
    color: var(--quiet);
  }
  span {
    flex: none;
  }
  b {
    color: var(--accent);
    font-size: var(--type-small);
  }
  pre {
    margin: 0;
    padding: 1px 6px;
    border-radius: 4px;
    background: var(--screen);
    line-height: 1.35;
    white-space: pre-wrap;
  }
</style>
