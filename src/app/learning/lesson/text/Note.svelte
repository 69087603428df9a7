<script lang="ts">
  /** A hint, a warning or a caption below the task. Only one that was asked for moves the task. */
  import type { Snippet } from 'svelte';
  import { announce, reveal } from './reveal.ts';

  interface Props {
    kind: 'hint' | 'cause' | 'trouble' | 'caption';
    title?: string;
    /** Whether the learner asked for it, so that it scrolls into view. */
    isRevealed?: boolean;
    children: Snippet;
  }

  let { kind, title, isRevealed = false, children }: Props = $props();
</script>

<div class="lesson-note {kind}" {@attach isRevealed ? reveal : announce}>
  {#if title}<h3>{title}</h3>{/if}
  {@render children()}
</div>

<style>
  .lesson-note {
    --tint: var(--accent);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding: 7px 10px 9px;
    border-left: 3px solid var(--tint);
    border-radius: 3px 9px 9px 3px;
    background: var(--raised);
    outline: 1px solid var(--hairline);
    animation: come 320ms var(--ease);
  }
  .cause {
    --tint: var(--warning);
  }
  .trouble {
    --tint: var(--failed);
  }
  div.lesson-note h3 {
    margin: 0 0 -7px;
    color: var(--tint);
    font-size: var(--type-small);
  }
  .caption > :global(div.cue) {
    padding: 0;
    border: 0;
  }
  @keyframes come {
    from {
      opacity: 0;
    }
  }
</style>
