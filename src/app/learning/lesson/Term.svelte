<script lang="ts">
  /** A glossary term in a sentence. A tap, Enter or Space shows its definition. */
  import type { Snippet } from 'svelte';
  import type { Term } from '../../../worker/protocol.ts';

  let { term, children }: { term: Term; children: Snippet } = $props();

  /** Pixels between the definition and the term, and between it and the window's edge. */
  const GAP = 8;

  const uid = $props.id();
  let anchor: HTMLElement;
  let isOpen = $state(false);

  /** Moves the definition out of the scrolling panel, and places it above or below the term. */
  function place(card: HTMLElement): () => void {
    document.body.append(card);
    const at = anchor.getClientRects()[0] ?? anchor.getBoundingClientRect();
    const left = Math.min(at.left - GAP, innerWidth - card.offsetWidth - GAP);
    const fitsBelow = at.bottom + card.offsetHeight + 2 * GAP < innerHeight;
    card.style.left = `${Math.max(GAP, left)}px`;
    card.style.top = `${fitsBelow ? at.bottom + GAP : at.top - card.offsetHeight - GAP}px`;

    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    const isInside = ({ target }: Event): boolean =>
      target instanceof Node && (anchor.contains(target) || card.contains(target));
    const close = (): void => void (isOpen = false);
    addEventListener('pointerdown', (event) => isInside(event) || close(), options);
    addEventListener('wheel', close, options);
    addEventListener('resize', close, options);
    addEventListener(
      'keydown',
      (event) => {
        // Escape closes the definition and nothing else.
        if (event.key === 'Escape') event.stopPropagation();
        if (event.target !== anchor || !isToggleKey(event)) close();
      },
      options,
    );
    return () => {
      listening.abort();
      card.remove();
    };
  }

  const isToggleKey = ({ key }: KeyboardEvent): boolean => key === 'Enter' || key === ' ';

  function press(event: KeyboardEvent): void {
    if (!isToggleKey(event)) return;
    event.preventDefault();
    isOpen = !isOpen;
  }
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
>
  {@render children()}
</span>{#if isOpen}<span hidden>
    <span class="definition" id={uid} role="tooltip" {@attach place}>
      <b>{term.name}</b>{term.definition}
    </span>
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
    position: fixed;
    top: 0;
    left: 0;
    z-index: 70;
    display: grid;
    gap: 2px;
    width: min(320px, calc(100vw - 16px));
    padding: 10px 14px 12px;
    border: 1px solid var(--rim);
    border-radius: 10px;
    background: var(--raised);
    box-shadow: 0 10px 30px var(--shade);
    font-size: 14px;
  }
  b {
    font-weight: 640;
  }
</style>
