<script lang="ts">
  /** The tabs of two or more terminals, and the button that puts two side by side. */
  import { onMount } from 'svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { can } from '../../route/capabilities.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { isNarrow } from '../../ui/breakpoints.ts';
  import { shell } from './console.svelte.ts';
  import { messages } from './messages.ts';
  import { terminalTitle } from './terminal-title.ts';

  const words = $derived(messages.current);
  /** The tabs above each visible terminal. A hidden terminal's tab keeps its place in the order. */
  const groups = $derived.by(() => {
    const { terminals, shown } = shell;
    const at = shown[1] ? terminals.indexOf(shown[1]) : 0;
    return at > 0 ? [terminals.slice(0, at), terminals.slice(at)] : [terminals];
  });
  const titles = $state<Record<string, string>>({});

  onMount(() =>
    world.onAnyTerminal(({ terminal }) => {
      const feed = world.feeds.find((each) => each.terminal === terminal);
      if (feed) titles[terminal] = terminalTitle(feed.whole);
    }),
  );
  $effect(() => {
    for (const terminal of shell.shown) terminal.hasNews = false;
  });
</script>

<div class="terminal-tabs" role="group" aria-label={words.terminals}>
  {#each groups as group, index (index)}
    <div class="group">
      {#each group as terminal (terminal)}
        {@const { number, feed, hasNews } = terminal}
        {@const title = titles[feed.terminal] ?? ''}
        <div class="tab" class:shown={shell.shown.includes(terminal)}>
          <!-- On a phone the focus would bring up the keyboard. -->
          <button
            class="name"
            aria-current={terminal === shell.active}
            aria-label="{i18n.current.terminal(number)} {title}{hasNews ? words.hasNews : ''}"
            title={`${title}\n${words.nextTerminal} (Alt+Shift+O)`}
            onclick={() => (isNarrow() ? shell.select(terminal) : shell.focus(terminal))}
          >
            <b>{number}</b><span>{title}</span>{#if hasNews}<i></i>{/if}
          </button>
          {#if number > 1 && can.interact}
            <Button
              icon="close"
              aria-label={words.closeTerminal(number)}
              title="{words.closeTerminal(number)} (Alt+Shift+Q)"
              onclick={() => shell.close(terminal)}
            />
          {/if}
        </div>
      {/each}
      {#if index === groups.length - 1 && shell.hasRoom && can.interact}
        <Button
          class="split"
          icon="column"
          aria-pressed={shell.isSplit}
          title="{words.sideBySide} (Alt+Shift+V)"
          onmousedown={(event) => event.preventDefault()}
          onclick={() => shell.toggleSplit()}
        >
          {words.sideBySide}
        </Button>
      {/if}
    </div>
  {/each}
</div>

<style>
  .terminal-tabs {
    display: grid;
    grid-template: 100% / var(--columns);
    height: 100%;
    background: var(--paper);
    box-shadow: inset 0 -1px var(--hairline);
  }
  .group {
    display: flex;
    font-size: max(12px, 0.8em);
  }
  .tab {
    display: flex;
    flex: 0 1 17em;
    min-width: 0;
    border-right: 1px solid var(--hairline);
    color: var(--quiet);
  }
  .shown {
    background: var(--screen);
    color: var(--ink);
  }
  .name {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 0.5em;
    min-width: 0;
    padding: 0 0.4em 0 0.8em;
  }
  .group :global(button) {
    outline-offset: -2px;
  }
  b {
    padding: 0 0.4em;
    border-radius: 0.3em;
    line-height: 1.35;
  }
  [aria-current='true'] b {
    outline: 1px solid transparent;
    background: var(--accent);
    color: var(--on-accent);
  }
  span {
    overflow: hidden;
    font-family: var(--mono);
    font-variant-ligatures: none;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  i {
    border: 0.3em solid var(--accent);
    border-radius: 50%;
  }
  /* Above the handle of the console's divider. */
  .group :global(.button) {
    z-index: 8;
    flex: none;
    min-width: 24px;
    height: 100%;
    min-height: 0;
    padding: 0;
    font-size: inherit;
  }
  .group > :global(.split) {
    margin-left: auto;
    padding: 0 8px;
  }
</style>
