<script lang="ts">
  /** On a phone: chooses the pane below the main pane. A dot marks a pane with something new. */
  import { onMount } from 'svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { guide } from '../guide.ts';
  import type { PhoneTab } from './phone-layout.ts';
  import { panes } from './panes.svelte.ts';

  const TABS: readonly PhoneTab[] = ['panel', 'console', 'inspector'];

  const hasNews = $state({ panel: false, console: false, inspector: false });
  const progress = $derived(guide.current.news);
  let seen = guide.current.news;

  onMount(() =>
    world.onAnyTerminal(({ text }, isWhole) => {
      if (!isWhole && text !== '' && lifecycle.hasStarted) hasNews.console = true;
    }),
  );
  $effect(() => {
    if (progress !== seen) hasNews.panel = guide.current.task !== undefined;
    seen = progress;
  });
  $effect(() => {
    hasNews.inspector = selection.selected !== undefined;
  });
  $effect(() => {
    for (const tab of TABS) if (hasNews[tab] && panes.isShown(tab)) hasNews[tab] = false;
  });

  function choose(tab: PhoneTab): void {
    if (tab === 'panel') settings.isReaderFolded = false;
    if (tab === 'console' && panes.canStack) panes.maximised = tab;
    else panes.reveal(tab);
  }
</script>

<nav aria-label={i18n.current.appName}>
  {#each TABS as tab (tab)}
    {@const isSolved = tab === 'panel' && guide.current.isSolved && !panes.isShown(tab)}
    <Button
      class={{ news: hasNews[tab] && !isSolved, solved: isSolved }}
      icon={isSolved ? 'tick' : undefined}
      aria-pressed={tab === (panes.maximised ?? panes.layout.areas.panel)}
      disabled={tab === 'inspector' && selection.selected === undefined}
      onclick={() => choose(tab)}
    >
      {i18n.current[tab === 'panel' ? 'reader' : tab]}
    </Button>
  {/each}
</nav>

<style>
  nav {
    grid-area: tabs;
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: 4px;
    padding: 2px 8px max(2px, env(safe-area-inset-bottom));
    background: var(--paper);
    border-top: 1px solid var(--hairline);
  }
  nav > :global(.button) {
    height: 36px;
  }
  nav > :global(.news) {
    color: var(--accent);
  }
  nav > :global(.news::after) {
    content: '';
    width: 7px;
    height: 7px;
    border-radius: 50%;
    background: currentColor;
  }
  nav > :global(.button.solved) {
    background: var(--ready);
    color: var(--paper);
    font-weight: 600;
  }
</style>
