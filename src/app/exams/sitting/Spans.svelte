<script lang="ts">
  /** A sentence of a task or question. With `oncopy`, a click on a name copies it. */
  import { textOfSpan } from '../../../worker/for-lessons.ts';
  import type { Span } from '../../../worker/protocol.ts';
  import { messages } from './messages.ts';

  let { spans, oncopy }: { spans: readonly Span[]; oncopy?: (text: string) => void } = $props();
</script>

{#each spans as span, index (index)}{@const text =
    textOfSpan(
      span,
    )}{#if typeof span === 'string' || 'mention' in span}{text}{:else if 'strong' in span || 'emphasis' in span}<strong>
      {text}
    </strong>{:else if 'link' in span}<a href={span.href} target="_blank" rel="noopener">
      {text}
    </a>{:else if oncopy}<button title={messages.current.copy} onclick={() => oncopy(text)}>
      <code>{text}</code>
    </button>{:else}<code>{text}</code>{/if}{/each}

<style>
  strong {
    font-weight: 640;
  }
  code {
    padding: 0.05em 0.25em;
    border-radius: 4px;
    background: color-mix(in srgb, var(--ink) 7%, transparent);
    font-size: 0.88em;
    overflow-wrap: anywhere;
  }
  button {
    max-width: 100%;
    text-align: left;
    cursor: copy;
    user-select: text;
  }
  button:hover code {
    background: var(--selection);
  }
</style>
