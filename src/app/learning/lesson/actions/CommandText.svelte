<script lang="ts">
  /** A command as text. Its labels have the same colours as in the cluster view. */
  import { parseTerminalComment } from '../../../../lib/terminal/terminal-name.ts';
  import { pointInText } from '../../../workspace/pointing/point-in-text.ts';
  import { lesson } from '../lesson.svelte.ts';
  import { type Piece, splitIntoWords } from './command-labels.ts';
  import { messages } from '../messages.ts';
  import WrappedCode from '../../../ui/WrappedCode.svelte';

  let { command }: { command: string } = $props();

  const parsed = $derived(parseTerminalComment(lesson.fillNames(command)));

  /** Longer words do not fit on one line of the lesson panel, so they may break. */
  const WHOLE_MAX = 26;

  const isWhole = (word: readonly Piece[]): boolean => {
    const text = word.map((piece) => piece.text).join('');
    return text.trim() !== '' && text.length <= WHOLE_MAX;
  };
</script>

<code {@attach pointInText}>
  {#if parsed.terminal > 1}<span class="where">
      {messages.current.inTerminal(parsed.terminal)}
    </span>{/if}{#each splitIntoWords(parsed.text) as word, number (number)}<span
      class:whole={isWhole(word)}
    >
      {#each word as { text, hue }, index (index)}{#if hue === undefined}{#if isWhole(word)}{text}{:else}<WrappedCode
              {text}
            />{/if}{:else}<b style:color="var(--hue-{hue})">
            {text}
          </b>{/if}{/each}
    </span>{/each}
</code>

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
  .where {
    display: block;
    color: var(--quiet);
    user-select: none;
  }
  .whole {
    white-space: nowrap;
  }
  b {
    font-weight: 500;
  }
</style>
