<script lang="ts">
  /** Buttons that step to the previous and the next sentence. */
  import Button from '../../ui/Button.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';

  let { onstep }: { onstep?: () => void } = $props();

  function step(direction: 1 | -1): void {
    onstep?.();
    world.step(direction);
  }
</script>

<Button
  icon="back"
  aria-label={i18n.current.sentenceBefore}
  title="{i18n.current.sentenceBefore} (Shift+F8)"
  aria-keyshortcuts="Shift+F8"
  onclick={() => step(-1)}
/>
<Button
  icon="forward"
  aria-label={i18n.current.sentenceNext}
  title="{i18n.current.sentenceNext} (F8)"
  aria-keyshortcuts="F8"
  onclick={() => step(1)}
/>
