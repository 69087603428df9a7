<script lang="ts">
  /** A text in which the words of a query are highlighted. */
  import { highlight, type QueryWord } from './match.ts';

  interface Props {
    text: string;
    query: readonly QueryWord[];
    isCommand?: boolean;
  }

  let { text, query, isCommand = false }: Props = $props();
</script>

{#each highlight(text, query, isCommand) as piece, at (at)}{#if piece.isMatch}<mark>
      {piece.text}
    </mark>{:else}{piece.text}{/if}{/each}

<style>
  mark {
    border-radius: 3px;
    background: var(--selection);
    box-shadow: 0 0 0 1px var(--selection);
    color: var(--ink);
  }
</style>
