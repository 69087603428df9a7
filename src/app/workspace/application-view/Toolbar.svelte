<script lang="ts">
  /** The bar below the picture: the folded namespaces, and the view's options. */
  import type { Snippet } from 'svelte';
  import type { SvelteSet } from 'svelte/reactivity';
  import type { FoldedNamespace } from '../../../scene/application/build-graph.ts';
  import Button from '../../ui/Button.svelte';
  import TestButton from '../experiments/TestButton.svelte';
  import { messages } from './messages.ts';

  let {
    folded,
    opened,
    isEmpty,
    isText = $bindable(),
    isDetailed = $bindable(),
    onmore,
    onsave,
    children,
  }: {
    folded: readonly FoldedNamespace[];
    opened: SvelteSet<string>;
    isEmpty: boolean;
    isText: boolean;
    isDetailed: boolean;
    /** Scrolls on. Undefined while the end of the picture is in view. */
    onmore: (() => void) | undefined;
    onsave: () => void;
    /** The legend. */
    children: Snippet;
  } = $props();

  const words = $derived(messages.current);
</script>

<div class="toolbar">
  <div class="folded" role="group" aria-label={words.system}>
    {#each folded as { name, pods, ready } (name)}
      <Button
        size="tiny"
        icon="down"
        aria-expanded={opened.has(name)}
        title="{words.system} · {words.readyPods(ready, pods)}"
        onclick={() => opened.delete(name) || opened.add(name)}
      >
        {name}
        {#if ready < pods}<span class="number">{ready}/{pods}</span>{/if}
      </Button>
    {/each}
  </div>
  <div class="legend">{@render children()}</div>
  {#if onmore}<Button variant="strong" size="tiny" onclick={onmore}>{words.scroll}</Button>{/if}
  {#if !isEmpty}
    <TestButton size="tiny" />
    <Button
      size="tiny"
      icon="magnify"
      label={words.showDetails}
      aria-pressed={isDetailed}
      disabled={isText}
      onclick={() => (isDetailed = !isDetailed)}
    />
    <Button
      size="tiny"
      icon="text"
      label={words.asText}
      aria-pressed={isText}
      onclick={() => (isText = !isText)}
    />
    <Button size="tiny" icon="download" label={words.save} disabled={isText} onclick={onsave}>
      SVG
    </Button>
  {/if}
</div>

<style>
  .toolbar,
  .folded {
    display: flex;
    gap: 2px;
    min-width: 0;
  }
  .toolbar {
    height: 26px;
    padding: 0 var(--s1);
  }
  .folded {
    flex: 0 1 auto;
    overflow-x: auto;
    scrollbar-width: none;
  }
  .legend {
    display: flex;
    flex: 1 1 auto;
    align-items: center;
    justify-content: safe center;
    min-width: 0;
    padding-left: var(--s2);
    overflow-x: auto;
    scrollbar-width: none;
    white-space: nowrap;
  }
  .legend > :global(*) {
    flex: none;
  }
  .toolbar :global(.button) {
    gap: 3px;
    padding: 0 6px;
    outline-offset: -2px;
  }
  .folded > :global([aria-expanded='false'] svg) {
    rotate: -90deg;
  }
  .number {
    color: var(--warning);
    font-weight: 600;
  }
  /* The side panel has the same button. */
  @media (--phone) {
    .toolbar > :global(.test-application) {
      display: none;
    }
  }
</style>
