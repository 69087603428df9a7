<script lang="ts">
  /** A command as text; labels in it have the colour that they have on the stage. */
  import { lesson } from './lesson.svelte.ts';
  import { type Piece, wordsIn } from './pairs.ts';

  let { command }: { command: string } = $props();

  /** Longer words do not fit into a line of the column. */
  const WHOLE_MAX = 26;

  const isWhole = (word: readonly Piece[]): boolean => {
    const text = word.map((piece) => piece.text).join('');
    return text.trim() !== '' && text.length <= WHOLE_MAX;
  };
</script>

<code
  >{#each wordsIn(lesson.filled(command)) as word, number (number)}<span class:whole={isWhole(word)}
      >{#each word as { text, hue }, index (index)}{#if hue === undefined}{text}{:else}<b
            style:color="var(--hue-{hue})">{text}</b
          >{/if}{/each}</span
    >{/each}</code
>

<style>
  code {
    display: block;
    padding: 10px 13px;
    background: var(--screen);
    font-size: 13px;
    line-height: 1.5;
    overflow-wrap: anywhere;
  }
  :global(:disabled) > code {
    color: var(--quiet);
  }
  .whole {
    white-space: nowrap;
  }
  b {
    font-weight: 500;
  }
</style>
