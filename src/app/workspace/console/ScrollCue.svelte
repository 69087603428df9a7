<script lang="ts">
  /** Says that output has scrolled out of view, and goes to its start or back to the prompt. */
  import { messages } from './messages.ts';
  import type { ScrollPosition, ScrollTarget } from './output.ts';

  let {
    position,
    hasText = true,
    hasKey = false,
    onjump,
  }: {
    position: ScrollPosition;
    hasText?: boolean;
    /** Whether the shortcut is shown. */
    hasKey?: boolean;
    onjump: (target: ScrollTarget) => void;
  } = $props();

  const { above, isAtEnd } = $derived(position);
  const words = $derived(messages.current);
  const text = $derived(isAtEnd ? words.linesAbove(above) : words.toPrompt);
  const key = $derived(isAtEnd ? 'Alt+↑' : 'Alt+↓');
</script>

{#if above > 0 || !isAtEnd}
  <!-- Pressing it leaves the focus in the command line. -->
  <button
    type="button"
    class="scroll-cue number"
    class:back={!isAtEnd}
    aria-label={text}
    aria-keyshortcuts={isAtEnd ? 'Alt+ArrowUp' : 'Alt+ArrowDown'}
    title="{isAtEnd ? words.toStart : text} ({key})"
    onmousedown={(event) => event.preventDefault()}
    onclick={() => onjump(isAtEnd ? 'start' : 'prompt')}
  >
    <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M8 13V3M4 7l4-4 4 4" /></svg>
    {#if hasText}<span>{text}</span>{#if hasKey}<kbd>{key}</kbd>{/if}{/if}
  </button>
{/if}

<style>
  button {
    display: flex;
    align-items: center;
    min-width: 0;
    padding: 0 1px;
    border: 1px solid color-mix(in srgb, var(--accent) 55%, transparent);
    border-radius: 1.2em;
    background: var(--raised);
    color: var(--accent);
    font: 560 0.93em / 1.3 var(--sans);
    white-space: nowrap;
    pointer-events: auto;
  }
  button:hover {
    background: var(--accent);
    color: var(--on-accent);
  }
  svg {
    flex: none;
    width: 1em;
    height: 1em;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  svg:not(:only-child) {
    margin: 0 0.3em 0 0.45em;
  }
  .back svg {
    transform: scaleY(-1);
  }
  span,
  kbd {
    margin-right: 0.65em;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  kbd {
    font: inherit;
    font-weight: 400;
  }
</style>
