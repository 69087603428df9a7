<script lang="ts">
  /** A sentence of a lesson on paper, with the names that objects had when it was played. */
  import { type Span, textOfSpan } from '../../worker/protocol.ts';

  let { spans, names }: { spans: readonly Span[]; names: Readonly<Record<string, string>> } =
    $props();

  const filled = (text: string): string =>
    text.replaceAll(/\{([A-Za-z][\w-]*)\}/g, (braced, name: string) => names[name] ?? braced);
</script>

{#each spans as span, index (index)}{@const text = filled(
    textOfSpan(span),
  )}{#if typeof span === 'string' || 'mention' in span}{text}{:else if 'strong' in span}<strong
      >{text}</strong
    >{:else if 'emphasis' in span}<em>{text}</em>{:else if 'link' in span}{text} ({span.href}){:else}<code
      >{text}</code
    >{/if}{/each}
