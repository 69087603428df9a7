<script lang="ts">
  /** Code that is shown and is not a button: YAML, sample output, or the form of a command. */
  import { highlight } from './highlight.ts';

  let { listing, language }: { listing: string; language: 'yaml' | 'sh' | 'text' } = $props();

  const lines = $derived(highlight(listing.trimEnd(), language));
  /** Columns of output must stay aligned; everything else wraps. */
  const isTable = $derived(language === 'text' && lines.length > 1 && /\S {2,}\S/.test(listing));
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="listing"
  class:table={isTable}
  class:commands={language === 'sh'}
  tabindex={isTable ? 0 : undefined}
>
  {#each lines as tokens, number (number)}
    <code style:--indent="{(tokens[0]?.text.search(/\S|$/) ?? 0) + 2}ch"
      >{#each tokens as { text, kind, hue }, index (index)}<span
          class={kind}
          style:color={hue === undefined ? undefined : `var(--hue-${hue})`}
          >{language === 'sh' && kind === 'comment' ? text.replace(/^\s*#\s*/, '') : text}</span
        >{/each}</code
    >
  {/each}
</div>

<style>
  .listing {
    padding: 0.55em 0.8em 0.6em;
    border-radius: 8px;
    background: var(--screen);
    overflow-x: auto;
  }
  code {
    display: block;
    min-height: 1.42em;
    padding-left: var(--indent);
    font-size: 0.85em;
    line-height: 1.42;
    overflow-wrap: anywhere;
    text-indent: calc(-1 * var(--indent));
    white-space: pre-wrap;
  }
  .table code {
    font-size: 0.8em;
    white-space: pre;
  }
  /* A comment stands below its command, where it has the whole width. */
  .commands code + code {
    margin-top: 0.6em;
  }
  .commands .comment {
    display: block;
    font: 1.04em / 1.4 var(--sans);
    text-indent: 0;
  }
  .key {
    color: var(--accent);
  }
  .comment {
    color: var(--quiet);
  }
</style>
