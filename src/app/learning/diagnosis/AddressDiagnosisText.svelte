<script lang="ts">
  /** Why an address does not answer, and the address that was probably meant, if that works. */
  import type { AddressDiagnosis } from '../../../worker/protocol.ts';
  import Button from '../../ui/Button.svelte';
  import DiagnosisText from './DiagnosisText.svelte';
  import { diagnosisMessages } from './messages.ts';

  let { result, onvisit }: { result: AddressDiagnosis; onvisit: (url: string) => void } = $props();

  const words = $derived(diagnosisMessages.current);
  const { diagnosis, link } = $derived(result);
</script>

{#if diagnosis === undefined}
  <p>{words.noBrokenLink}</p>
{:else}
  <DiagnosisText {diagnosis}>
    {#if link !== undefined}
      <Button variant="strong" class="instead" onclick={() => onvisit(link)}>
        {words.openAddress(link)}
      </Button>
    {/if}
  </DiagnosisText>
{/if}

<style>
  p {
    margin: 0;
  }
  :global(.button.instead) {
    max-width: 100%;
    justify-self: start;
    overflow-wrap: anywhere;
    white-space: normal;
  }
</style>
