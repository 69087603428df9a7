<script lang="ts">
  /** A glossary term in a sentence. A tap, Enter or Space shows its definition. */
  import type { Snippet } from 'svelte';
  import { on } from 'svelte/events';
  import type { Term } from '../../../../worker/protocol.ts';
  import Floating from '../../../ui/Floating.svelte';
  import { selection } from '../../../state/selection.svelte.ts';
  import { pointAs } from '../../../workspace/pointing/point-in-text.ts';
  import { hasTarget } from '../../../workspace/pointing/targets.ts';
  import { termReferent } from '../../../workspace/pointing/text-referents.ts';

  let { id, term, children }: { id: string; term: Term; children: Snippet } = $props();

  const uid = $props.id();
  let anchor = $state<HTMLElement>();
  let isOpen = $state(false);

  const referent = $derived(termReferent(id));

  const close = (): void => void (isOpen = false);

  /** Moves the definition out of the sentence and its styles. Outside an open dialog it would be inert. */
  function moveOut(card: HTMLElement): () => void {
    (card.closest('dialog') ?? document.body).append(card);
    return () => card.remove();
  }

  function press(event: KeyboardEvent): void {
    if (event.key !== 'Enter' && event.key !== ' ') return close();
    event.preventDefault();
    isOpen = !isOpen;
  }

  // The term also loses the focus while Svelte removes it, when no state may change.
  const stopPointing = (): void => queueMicrotask(() => selection.point(undefined, press));

  $effect(() => stopPointing);
  $effect(() => (isOpen ? on(window, 'wheel', close, { capture: true }) : undefined));
</script>

<!-- Not a <button>, which could not wrap with the sentence. -->
<span
  class="term"
  role="button"
  tabindex="0"
  aria-expanded={isOpen}
  aria-describedby={isOpen ? uid : undefined}
  bind:this={anchor}
  onclick={() => (isOpen = !isOpen)}
  onkeydown={press}
  onfocus={() => hasTarget(referent) && selection.point(referent, press)}
  onblur={stopPointing}
  {@attach pointAs(referent)}
>
  {@render children()}
</span>{#if isOpen && anchor}<span hidden>
    <Floating
      id={uid}
      role="tooltip"
      {anchor}
      placement="bottom-start"
      ondismiss={close}
      {@attach moveOut}
    >
      <span class="definition"><b>{term.name}</b>{term.definition}</span>
    </Floating>
  </span>{/if}

<style>
  .term {
    cursor: help;
    text-decoration: underline dotted var(--quiet) 1px;
    text-underline-offset: 0.22em;
  }
  .term:hover,
  .term[aria-expanded='true'] {
    color: var(--accent);
    text-decoration-color: currentColor;
  }
  .definition {
    display: grid;
    gap: 2px;
    max-width: 306px;
    padding: 4px 8px 6px;
    font-size: 14px;
  }
  b {
    font-weight: 640;
  }
</style>
