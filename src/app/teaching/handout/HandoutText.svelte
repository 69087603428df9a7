<script lang="ts">
  /** A lesson's sentence for print, with the object names from the played solution. */
  import { textOfSpan } from '../../../worker/for-lessons.ts';
  import type { Span } from '../../../worker/protocol.ts';

  let { spans, names }: { spans: readonly Span[]; names: Readonly<Record<string, string>> } =
    $props();

  const filled = (text: string): string =>
    text.replaceAll(/\{([A-Za-z][\w-]*)\}/g, (braced, name: string) => names[name] ?? braced);
</script>

{#each spans as span, index (index)}{@const text = filled(
    textOfSpan(span),
  )}{#if typeof span === 'string' || 'mention' in span}{text}{:else if 'strong' in span}<strong>
      {text}
    </strong>{:else if 'emphasis' in span}<em>{text}</em>{:else if 'link' in span}{text} ({span.href}){:else}<code>
      {text}
    </code>{/if}{/each}
