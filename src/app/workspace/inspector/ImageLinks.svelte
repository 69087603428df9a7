<script lang="ts">
  /** The buttons that open the cards of an object's stand-ins and described images. */
  import Button from '../../ui/Button.svelte';
  import { openImageCard } from '../image-card/image-card.svelte.ts';
  import { inspectorMessages } from './messages.ts';

  let { images }: { images: readonly string[] } = $props();
</script>

<div class="images">
  {#each images as image (image)}
    <Button variant="underlined" title={image} onclick={() => openImageCard(image)}>
      {inspectorMessages.current.assumedAbout(image.replace(/@.*/, '').replace(/.*\//, ''))}
    </Button>
  {/each}
</div>

<style>
  .images {
    display: grid;
    justify-items: start;
    margin-bottom: var(--s2);
    padding: var(--s1) var(--s2);
    border: 1px dashed var(--quiet);
    border-radius: var(--radius);
    overflow-wrap: anywhere;
  }
  .images > :global(button) {
    min-height: 24px;
    text-align: left;
  }
</style>
