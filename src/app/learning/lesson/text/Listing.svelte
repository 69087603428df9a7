<script lang="ts">
  /** Code that is shown and is not a button: YAML, sample output, or the form of a command. */
  import { pointInLines, pointInYaml } from '../../../workspace/pointing/point-in-text.ts';
  import { highlight, type Token } from './highlight.ts';
  import WrappedCode from '../../../ui/WrappedCode.svelte';

  let { listing, language }: { listing: string; language: 'yaml' | 'sh' | 'text' } = $props();

  const lines = $derived(highlight(listing.trimEnd(), language));
  /** Columns of output must stay aligned; everything else wraps. */
  const isTable = $derived(language === 'text' && lines.length > 1 && /\S {2,}\S/.test(listing));

  /** The spaces before a comment stay outside of it, so that they do not wrap with it. */
  const gapBefore = ({ text, kind }: Token): string =>
    language === 'yaml' && kind === 'comment' ? text.slice(0, text.indexOf('#')) : '';
  const textOf = ({ text, kind }: Token): string =>
    kind === 'comment' ? text.replace(language === 'sh' ? /^\s*#\s*/ : /^\s*/, '') : text;
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="listing"
  class:table={isTable}
  class:commands={language === 'sh'}
  tabindex={isTable ? 0 : undefined}
  {@attach language === 'yaml' ? pointInYaml(() => listing) : pointInLines}
>
  {#each lines as tokens, number (number)}
    <code style:--indent="{(tokens[0]?.text.search(/[^\s-]|-\S|$/) ?? 0) + 2}ch">
      {#each tokens as token, index (index)}{gapBefore(token)}<span
          class={token.kind}
          style:color={token.hue === undefined ? undefined : `var(--hue-${token.hue})`}
        >
          {#if isTable}{token.text}{:else}<WrappedCode text={textOf(token)} />{/if}
        </span>{/each}
    </code>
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
  }
  .key {
    color: var(--accent);
  }
  /* It wraps as a whole: a last word without its `#` would look like YAML. */
  .comment {
    display: inline-block;
    color: var(--quiet);
    text-indent: 0;
  }
</style>
