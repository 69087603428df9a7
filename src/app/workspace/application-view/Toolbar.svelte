<script lang="ts">
  /** The bar below the picture: the folded namespaces, and the view's options. */
  import type { SvelteSet } from 'svelte/reactivity';
  import type { FoldedNamespace } from '../../../scene/application/build-graph.ts';
  import Icon from '../../ui/Icon.svelte';
  import { messages } from './messages.ts';

  let {
    folded,
    opened,
    isEmpty,
    isText = $bindable(),
    isDetailed = $bindable(),
    onmore,
    onsave,
  }: {
    folded: readonly FoldedNamespace[];
    opened: SvelteSet<string>;
    isEmpty: boolean;
    isText: boolean;
    isDetailed: boolean;
    /** Scrolls on. Undefined while the end of the picture is in view. */
    onmore: (() => void) | undefined;
    onsave: () => void;
  } = $props();

  const words = $derived(messages.current);
</script>

<div class="toolbar">
  <div class="folded" role="group" aria-label={words.system}>
    {#each folded as { name, pods, ready } (name)}
      <button
        class="button"
        aria-expanded={opened.has(name)}
        title="{words.system} · {words.readyPods(ready, pods)}"
        onclick={() => opened.delete(name) || opened.add(name)}
      >
        <Icon name="down" />{name}
        {#if ready < pods}<span class="number">{ready}/{pods}</span>{/if}
      </button>
    {/each}
  </div>
  {#if onmore}<button class="button strong" onclick={onmore}>{words.scroll}</button>{/if}
  {#if !isEmpty}
    <button
      class="button"
      aria-label={words.showDetails}
      title={words.showDetails}
      aria-pressed={isDetailed}
      disabled={isText}
      onclick={() => (isDetailed = !isDetailed)}
    >
      <Icon name="magnify" />
    </button>
    <button
      class="button"
      aria-label={words.asText}
      title={words.asText}
      aria-pressed={isText}
      onclick={() => (isText = !isText)}
    >
      <Icon name="text" />
    </button>
    <button
      class="button"
      aria-label={words.save}
      title={words.save}
      disabled={isText}
      onclick={onsave}
    >
      <Icon name="download" />SVG
    </button>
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
    flex: 1;
    overflow-x: auto;
    scrollbar-width: none;
  }
  .button {
    flex: none;
    gap: 3px;
    height: 24px;
    padding: 0 6px;
    font-size: var(--type-small);
    outline-offset: -2px;
  }
  [aria-expanded='false'] :global(svg) {
    rotate: -90deg;
  }
  .number {
    color: var(--warning);
    font-weight: 600;
  }
</style>
