<script lang="ts">
  /** Lays out the open terminals. A hidden one stays in the page, and so keeps its scrollback. */
  import type { Snippet } from 'svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { shell } from './console.svelte.ts';
  import type { ConsoleTerminal } from './terminal.svelte.ts';

  let { children }: { children: Snippet<[ConsoleTerminal]> } = $props();

  /** Commands that keep printing rows, which need more width than typing does. */
  const WATCHES = /\s-A?w\b|\bwatch\b|\blogs\b.* (-f|--follow)\b/;

  const hasTabs = $derived(shell.terminals.length > 1);
  /** The grid's columns. The only terminal that watches gets room for 80 characters. */
  const columns = $derived.by(() => {
    const watching = shell.shown.filter(({ feed }) => WATCHES.test(feed.command));
    const wide = watching.length === 1 ? watching[0] : undefined;
    return shell.shown
      .map((each) => `minmax(${each === wide ? 'min(47em, 63%)' : 0}, 1fr)`)
      .join(' ');
  });
</script>

<div class="terminals" class:split={shell.shown.length > 1} style:--columns={columns}>
  {#if hasTabs}
    <div class="tabs">
      <Lazy load={() => import('./TerminalTabs.svelte')} />
    </div>
  {/if}
  <div class="row">
    {#each shell.terminals as terminal (terminal)}
      <div
        class="slot"
        class:active={terminal === shell.active}
        id="terminal-{terminal.number}"
        role={hasTabs ? 'group' : undefined}
        aria-label={hasTabs ? i18n.current.terminal(terminal.number) : undefined}
        hidden={!shell.shown.includes(terminal)}
        onfocusin={() => terminal.isOpen && terminal !== shell.active && shell.select(terminal)}
      >
        {@render children(terminal)}
      </div>
    {/each}
  </div>
</div>

<style>
  .terminals {
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
  }
  :global(.stacked) .terminals {
    position: static;
  }
  .tabs {
    height: max(24px, 1.3em);
  }
  @media (pointer: coarse) {
    .tabs {
      height: 32px;
    }
  }
  .row {
    display: grid;
    grid-template: minmax(0, 1fr) / var(--columns);
    flex: 1;
    min-height: 0;
  }
  .slot:not([hidden]) {
    position: relative;
    display: grid;
    grid-template: '.' auto 'text' minmax(0, 1fr) 'note' fit-content(45%) / minmax(0, 1fr);
    min-width: 0;
  }
  .split .slot {
    border-top: 2px solid var(--hairline);
    border-right: 1px solid var(--hairline);
    font-size: calc(1em * 12 / 13);
  }
  .split .slot.active {
    border-top-color: var(--accent);
  }
</style>
