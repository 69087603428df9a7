<script lang="ts">
  /** The button that continues the lesson. Its shortcut is F9, also from the console. */
  let {
    text,
    onclick,
    isWaiting = false,
  }: { text: string; onclick: () => void; isWaiting?: boolean } = $props();

  function press(event: KeyboardEvent): void {
    if (event.key !== 'F9' || event.repeat) return;
    event.preventDefault();
    event.stopPropagation();
    onclick();
  }
</script>

<!-- Captured before the terminal gets the key. -->
<svelte:window onkeydowncapture={press} />

<button class="big" aria-keyshortcuts="F9" aria-disabled={isWaiting || undefined} {onclick}>
  {text} <kbd aria-hidden="true">F9</kbd>
</button>

<style>
  button.big[aria-disabled] {
    opacity: 0.5;
    cursor: default;
  }
  kbd {
    padding: 1px 6px;
    border: 1px solid color-mix(in srgb, var(--on-accent) 45%, transparent);
    border-radius: 5px;
    font-size: 11px;
    font-weight: 500;
  }
  @media (max-width: 640px), (max-width: 1000px) and (max-height: 500px) {
    kbd {
      display: none;
    }
  }
</style>
