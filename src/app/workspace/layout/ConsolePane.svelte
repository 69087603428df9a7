<script lang="ts">
  /** The console, as a terminal or as plain text. Its buttons are beside it, so they cost no row. */
  import type { Snippet } from 'svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import { shell } from '../console/console.svelte.ts';
  import TerminalConsole from '../console/TerminalConsole.svelte';
  import { takesText } from './shortcuts.ts';

  let {
    onopen,
    ontype,
    children,
  }: {
    onopen: (address: string) => void;
    /** Called when the input field gets the focus. */
    ontype?: () => void;
    /** Further buttons. */
    children?: Snippet;
  } = $props();

  let plainButton: HTMLElement;
  let hasOutput = $state(false);
  $effect(() => world.onTerminal(({ text }, isWhole) => !isWhole && text && (hasOutput = true)));
</script>

<section class="console-pane" aria-label={i18n.current.console}>
  {#if shell.waiting.length > 0}
    {#await import('../console/WaitingCommands.svelte') then { default: WaitingCommands }}<WaitingCommands
      />{/await}
  {/if}
  <div class="tools">
    {@render children?.()}
    <button
      class="button"
      bind:this={plainButton}
      aria-pressed={settings.isPlainConsole}
      aria-label={i18n.current.plainText}
      title={i18n.current.plainTextHint}
      onclick={() => (settings.isPlainConsole = !settings.isPlainConsole)}
    >
      <Icon name="text" />
    </button>
  </div>
  <div id="pane-console" onfocusin={({ target }) => takesText(target as Element) && ontype?.()}>
    {#if settings.isPlainConsole}
      {#await import('../console/PlainConsole.svelte') then { default: PlainConsole }}<PlainConsole
          {onopen}
        />{/await}
    {:else}
      <p class="unseen" id="console-keys">{i18n.current.consoleKeys}</p>
      <TerminalConsole {onopen} onleave={() => plainButton.focus()} />
    {/if}
  </div>
  <div class="note" aria-live="polite">
    {#if hasOutput}
      {#await import('../console/CommandNote.svelte') then { default: CommandNote }}<CommandNote
        />{/await}
    {/if}
  </div>
</section>

<style>
  .console-pane {
    display: grid;
    grid-template:
      '. tools' auto 'text tools' minmax(0, 1fr) 'note note' fit-content(45%) / minmax(0, 1fr)
      34px;
    height: 100%;
    background: var(--screen);
  }
  #pane-console {
    grid-area: text;
    position: relative;
  }
  .note {
    grid-area: note;
    overflow: auto;
  }
  .tools {
    grid-area: tools;
    display: flex;
    flex-direction: column;
    align-items: center;
    padding-top: 6px;
  }
  .button {
    padding: 0;
  }
</style>
