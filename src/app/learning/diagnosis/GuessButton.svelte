<script lang="ts">
  /** Opens an image's card at the field that corrects a stand-in's guess. */
  import { type Guess, guessFields } from '../../../lib/guesses/guess.ts';
  import Button from '../../ui/Button.svelte';
  import { imageCard, openImageCard } from '../../workspace/image-card/image-card.svelte.ts';
  import { diagnosisMessages } from './messages.ts';

  let { guess }: { guess: Guess } = $props();

  const field = $derived(guessFields[guess.is]);
</script>

{#if imageCard.isAvailable}
  <Button
    variant="outlined"
    data-guess={guess.is}
    onclick={() => openImageCard(guess.image, field)}
  >
    {diagnosisMessages.current.openCard[field]}
  </Button>
{/if}
