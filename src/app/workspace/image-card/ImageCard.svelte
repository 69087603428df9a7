<script lang="ts">
  /** Shows what is assumed about an image. */
  import Dialog from '../../ui/Dialog.svelte';
  import { imageCard } from './image-card.svelte.ts';

  let { image }: { image: string } = $props();
</script>

<Dialog title={image} onclose={imageCard.close}><code>standin --show {image}</code></Dialog>
