<script lang="ts">
  /** Buttons that step to the previous and the next sentence. */
  import Icon from '../ui/Icon.svelte';
  import { words } from '../words/index.svelte.ts';
  import { world } from '../state/world.svelte.ts';

  let { onstep }: { onstep?: () => void } = $props();

  function step(direction: 1 | -1): void {
    onstep?.();
    world.step(direction);
  }
</script>

<button
  class="button"
  aria-label={words.now.sentenceBefore}
  title="{words.now.sentenceBefore} (Shift+F8)"
  aria-keyshortcuts="Shift+F8"
  onclick={() => step(-1)}><Icon name="back" /></button
>
<button
  class="button"
  aria-label={words.now.sentenceNext}
  title="{words.now.sentenceNext} (F8)"
  aria-keyshortcuts="F8"
  onclick={() => step(1)}><Icon name="forward" /></button
>
