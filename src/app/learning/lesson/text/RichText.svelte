<script lang="ts">
  /** A sentence of a lesson. A label has the colour that it has in the cluster view. */
  import { textOfSpan } from '../../../../worker/for-lessons.ts';
  import type { Span } from '../../../../worker/protocol.ts';
  import { hueOf } from '../../../../scene/text.ts';
  import { pointAs, pointInText } from '../../../workspace/pointing/point-in-text.ts';
  import { LONGEST_WHOLE } from '../../../ui/code-breaks.ts';
  import { lesson } from '../lesson.svelte.ts';
  import Term from './Term.svelte';
  import WrappedCode from '../../../ui/WrappedCode.svelte';
  import { labelKey } from '../../../../scene/highlight.ts';

  let {
    spans,
    isInControl = false,
  }: {
    spans: readonly Span[];
    /** Inside a button or a label, terms and links are plain text. */
    isInControl?: boolean;
  } = $props();

  /** In plain prose, only words such as `worker-1`, addresses and ports are names; `web` may be just a word. */
  const NAME = /\b([a-z\d]+(?:-[a-z\d]+)+|\d+(?:\.\d+){3}(?::\d+)?|\d{2,5}\b)/;

  const hue = (pair: string): number => {
    const [key = '', value = ''] = pair.split('=');
    return hueOf(key, value);
  };
  const termIdOf = (span: Span): string =>
    (typeof span === 'object' && 'term' in span && span.term) || '';
  const termOf = (span: Span) => (isInControl ? undefined : lesson.words?.terms?.[termIdOf(span)]);
</script>

{#snippet piece(span: Span)}
  {@const text = lesson.fillNames(textOfSpan(span))}
  {@const point = termOf(span) ? undefined : pointInText}
  {#if typeof span === 'string' || 'mention' in span}{#each text.split(NAME) as part, index (index)}{#if index % 2 === 1}<span
          {@attach point}
        >
          {part}
        </span>{:else}{part}{/if}{/each}{:else if 'strong' in span}<strong {@attach point}>
      {text}
    </strong>{:else if 'emphasis' in span}<em>{text}</em>{:else if 'code' in span}<code
      {@attach point}
      class:whole={text.length <= LONGEST_WHOLE}
    >
      <WrappedCode {text} />
    </code>{:else if 'label' in span}<span
      class="label"
      {@attach pointAs({ key: labelKey(text) })}
      style:--hue="var(--hue-{hue(text)})"
    >
      {text}
    </span>{:else if isInControl}{text}{:else}<a href={span.href} target="_blank" rel="noopener">
      {text}
    </a>{/if}
{/snippet}

{#each spans as span, index (index)}{@const term = termOf(span)}{#if term}<Term
      {term}
      id={termIdOf(span)}
    >
      {@render piece(span)}
    </Term>{:else}{@render piece(span)}{/if}{/each}

<style>
  strong {
    font-weight: 640;
  }
  em:lang(zh) {
    font-weight: 600;
  }
  a {
    color: var(--accent);
    text-underline-offset: 0.22em;
  }
  code {
    padding: 0.05em 0.25em;
    border-radius: 4px;
    background: color-mix(in srgb, var(--ink) 7%, transparent);
    font-size: 0.88em;
    overflow-wrap: anywhere;
  }
  .whole {
    white-space: nowrap;
  }
  .label {
    padding: 1px 6px 2px;
    border-radius: 4px;
    background: var(--hue);
    color: var(--on-hue);
    font: 500 0.84em var(--mono);
    white-space: nowrap;
  }
  .label:global([data-pointed]) {
    outline-width: 3px;
  }
</style>
