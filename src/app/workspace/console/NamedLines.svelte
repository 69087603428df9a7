<script lang="ts">
  /** Keeps the lines that the task asks about in view, when a long output has pushed them out. */
  import { guide } from '../guide.ts';
  import { namedLines, type ScrollTarget } from './output.ts';
  import { messages } from './messages.ts';
  import type { TerminalPosition } from './scrollback.ts';

  let { position, onjump }: { position: TerminalPosition; onjump: (target: ScrollTarget) => void } =
    $props();

  const lines = $derived(
    position.isAtEnd ? namedLines(position.linesAbove, guide.current.codeWords ?? []) : [],
  );
</script>

{#if lines.length > 0}
  <!-- Pressing it leaves the focus in the command line. -->
  <button
    class="named-lines"
    tabindex="-1"
    title={messages.current.toStart}
    onmousedown={(event) => event.preventDefault()}
    onclick={() => onjump('start')}
  >
    {#each lines as line, index (index)}<span>↑ {line}</span>{/each}
  </button>
{/if}

<style>
  /* It lies at the ends of the first rows, which are seldom full. */
  button {
    position: absolute;
    top: 0;
    right: 16px;
    z-index: 12;
    max-width: 60%;
    padding: 2px 8px;
    border: 1px solid color-mix(in srgb, var(--accent) 55%, transparent);
    border-radius: 7px;
    background: var(--raised);
    color: var(--ink);
    font: 1em / 1.35 var(--mono);
    text-align: left;
  }
  span {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
