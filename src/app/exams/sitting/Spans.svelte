<script lang="ts">
  /** A sentence of a task or question. With `oncopy`, a click on a name copies it. */
  import { textOfSpan } from '../../../worker/for-lessons.ts';
  import type { Span } from '../../../worker/protocol.ts';
  import { messages } from './messages.ts';

  let { spans, oncopy }: { spans: readonly Span[]; oncopy?: (text: string) => void } = $props();

  /** Makes a name unfocusable while the mouse is down. Chromium starts no selection in it otherwise. */
  function allowSelecting(name: HTMLElement): void {
    name.removeAttribute('tabindex');
    for (const type of ['mouseup', 'dragend']) {
      addEventListener(type, () => (name.tabIndex = 0), { once: true, capture: true });
    }
  }

  /** Copies a name, unless the click ends a drag that selected some of it. */
  function copyOnClick(name: HTMLElement, text: string): void {
    const selection = getSelection();
    if (!selection || selection.isCollapsed || !selection.containsNode(name, true)) oncopy?.(text);
  }

  function copyOnKey(event: KeyboardEvent, text: string): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    oncopy?.(text);
  }
</script>

<!-- A name is not a <button>, because dragging across one selects nothing. -->
{#each spans as span, index (index)}{@const text =
    textOfSpan(
      span,
    )}{#if typeof span === 'string' || 'mention' in span}{text}{:else if 'strong' in span || 'emphasis' in span}<strong>
      {text}
    </strong>{:else if 'link' in span}<a href={span.href} target="_blank" rel="noopener">
      {text}
    </a>{:else if oncopy}<span
      role="button"
      tabindex="0"
      title={messages.current.copy}
      onmousedown={({ currentTarget }) => allowSelecting(currentTarget)}
      onclick={({ currentTarget }) => copyOnClick(currentTarget, text)}
      onkeydown={(event) => copyOnKey(event, text)}
    >
      <code>{text}</code>
    </span>{:else}<code>{text}</code>{/if}{/each}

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
  span {
    display: inline-block;
    max-width: 100%;
    cursor: copy;
  }
  span:hover code {
    outline: 1px solid var(--accent);
  }
</style>
