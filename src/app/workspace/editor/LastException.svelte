<script lang="ts">
  /** Marks the line at which the editor's program last threw an exception, and quotes that. */
  import { untrack } from 'svelte';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import { messages } from './messages.ts';
  import type { ManifestEditor } from './monaco.ts';

  let { editor, path, text }: { editor: ManifestEditor; path: string; text: string } = $props();

  const query = new LiveQuery({
    about: () => ({ path, text }),
    ask: async (director, shown) => ({
      ...shown,
      found: await director.exceptionIn(shown.path, shown.text),
    }),
    delayMs: 200,
  });
  const found = $derived(query.last?.path === path ? query.last.found : undefined);
  const error = $derived(found?.error);

  // Between two answers, the mark moves with its line.
  $effect(() => editor.markException(found?.line));
  $effect(() => () => editor.markException(undefined));

  $effect(() => {
    if (error !== undefined) untrack(() => editor.revealException());
  });
</script>

{#if found}
  <button
    class="exception"
    title={found.error}
    onclick={() => editor.goTo({ line: found.line, column: 1, message: found.error })}
  >
    <span>
      <b>{messages.current.lastException(found.line)}</b>
      <code>{found.error}</code>
    </span>
  </button>
{/if}

<style>
  .exception {
    display: block;
    flex: none;
    width: 100%;
    padding: 3px 6px 3px 11px;
    border-left: 3px solid var(--failed);
    color: var(--failed);
    font-size: var(--type-small);
    line-height: 18px;
    text-align: left;
  }
  .exception:hover {
    text-decoration: underline;
  }
  span {
    display: block;
    max-height: 54px;
    overflow: hidden;
    overflow-wrap: anywhere;
  }
  code {
    font-size: 12px;
  }
</style>
