<script lang="ts">
  /** One terminal: the commands that wait for it, its text, and the offer of a missing file. */
  import { settings } from '../../state/settings.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { shell } from './console.svelte.ts';
  import type { ConsoleTerminal } from './terminal.svelte.ts';
  import TerminalConsole from './TerminalConsole.svelte';

  let {
    terminal,
    onopen,
    onleave,
  }: { terminal: ConsoleTerminal; onopen: (address: string) => void; onleave: () => void } =
    $props();
</script>

{#if terminal.waiting.length > 0 && terminal.feed.isOpen}
  <Lazy load={() => import('./WaitingCommands.svelte')} {terminal} />
{/if}
<div
  class="text"
  class:emulated={!settings.isPlainConsole}
  class:outdated={lifecycle.showsLastSession}
>
  {#if settings.isPlainConsole}
    <Lazy load={() => import('./PlainConsole.svelte')} {terminal} {onopen} />
  {:else}
    <TerminalConsole {terminal} {onopen} {onleave} />
  {/if}
  {#if terminal.file}<Lazy load={() => import('./EditorCover.svelte')} {terminal} />{/if}
</div>
<div class="note" aria-live="polite">
  {#if terminal === shell.active && world.missingFiles.length > 0}<Lazy
      load={() => import('../downloads/DownloadOffer.svelte')}
    />{/if}
</div>

<style>
  .text {
    grid-area: text;
    position: relative;
  }
  /* It stays faintly visible, since a command can be typed ahead. */
  .outdated {
    opacity: 0.3;
  }
  :global(.stacked) .emulated {
    height: calc((max(2, var(--rows)) + 1) * 18px + 10px);
  }
  .note {
    grid-area: note;
    overflow: auto;
  }
</style>
