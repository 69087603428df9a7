<script lang="ts" module>
  export type Tab = 'stage' | 'console' | 'inspector';
</script>

<script lang="ts">
  /** On a phone: chooses the part of the page that is shown. A dot marks a part with something new. */
  import { onMount } from 'svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';

  let { tab = $bindable() }: { tab: Tab } = $props();

  let hasOutput = $state(false);
  onMount(() =>
    world.onTerminal(({ text }, isWhole) => {
      if (!isWhole && text !== '' && world.isOpen) hasOutput = true;
    }),
  );
  $effect(() => {
    if (hasOutput && tab === 'console') hasOutput = false;
  });
</script>

<nav class="tabs" aria-label={i18n.current.appName}>
  {#each ['stage', 'console', 'inspector'] as const as each (each)}
    <button
      class="button"
      class:news={tab !== each && (each === 'inspector' || (each === 'console' && hasOutput))}
      aria-pressed={tab === each}
      disabled={each === 'inspector' && world.selected === undefined}
      onclick={() => (tab = each)}
    >
      {i18n.current[each]}
    </button>
  {/each}
</nav>

<style>
  .tabs {
    display: none;
  }
  .button {
    height: 40px;
  }
  .news:not(:disabled) {
    color: var(--accent);
  }
  .news:not(:disabled)::after {
    content: '';
    width: 7px;
    height: 7px;
    border-radius: 50%;
    background: currentColor;
  }
  @media (max-width: 640px), (max-width: 1000px) and (max-height: 500px) {
    .tabs {
      grid-area: tabs;
      display: grid;
      grid-template-columns: repeat(3, 1fr);
      gap: 4px;
      padding: 4px 8px max(4px, env(safe-area-inset-bottom));
      background: var(--paper);
      border-top: 1px solid var(--hairline);
    }
  }
  @media (min-width: 641px) and (max-width: 1000px) and (max-height: 500px) {
    .tabs {
      width: var(--column);
      border-right: 1px solid var(--hairline);
    }
    .button {
      height: 32px;
    }
  }
</style>
