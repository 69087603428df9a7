<script lang="ts">
  /** The bar above the timeline during and after a "What if?", and its dialog. */
  import { onDestroy } from 'svelte';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import ChangeControls from './ChangeControls.svelte';
  import { letterOf } from './labels.ts';
  import { messages } from './messages.ts';
  import { whatIf } from './what-if.svelte.ts';

  const words = $derived(messages.current);
  const original = $derived(world.playback.whatIf?.original);
  const side = $derived(
    whatIf.comparison?.branches.findIndex(({ id }) => id === world.playback.branch) ?? -1,
  );

  $effect(() => {
    if (lifecycle.isOpening) whatIf.reset();
  });
  onDestroy(() => whatIf.reset());
</script>

{#if whatIf.isAvailable && (original !== undefined || side >= 0)}
  <section aria-label={words.whatIf}>
    {#if original !== undefined}
      {#key original}<ChangeControls />{/key}
    {:else}
      <p>{words.onBranch(letterOf(side))}</p>
      <Button onclick={() => whatIf.open('comparison')}>{words.showComparison}</Button>
      <Button onclick={() => whatIf.reset()}>{words.close}</Button>
    {/if}
  </section>
{/if}
{#if whatIf.screen !== undefined}
  <Lazy load={() => import('./WhatIfDialog.svelte')} />
{/if}

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    gap: 2px var(--s1);
    padding: 2px var(--s1) 2px var(--s3);
    border-top: 1px solid var(--accent);
    background: color-mix(in srgb, var(--accent) 7%, var(--paper));
  }
  section > :global(p) {
    flex: 1 1 140px;
    margin: 0;
    line-height: 1.25;
  }
</style>
