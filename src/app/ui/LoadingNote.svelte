<script lang="ts">
  /** Says that a pane waits for the world, and hides the following elements, which show another time. */
  import { i18n } from '../locales/i18n.svelte.ts';
</script>

<p class="loading-note">{i18n.current.loading}</p>

<style>
  p {
    position: absolute;
    margin: 0;
    padding: var(--s2);
    color: var(--quiet);
  }
  /* They keep their scroll position and the focus. */
  p ~ :global(*) {
    opacity: 0;
    pointer-events: none;
  }
</style>
