<script lang="ts">
  /** Why an address does not answer, and the address that was probably meant. */
  import type { AddressDiagnosis } from '../../../worker/protocol.ts';
  import CodeText from './CodeText.svelte';
  import DiagnosisText from './DiagnosisText.svelte';
  import { diagnosisMessages } from './messages.ts';

  /** With `onvisit`, the other address is a button. */
  let { result, onvisit }: { result: AddressDiagnosis; onvisit?: (url: string) => void } = $props();

  const words = $derived(diagnosisMessages.current);
  const { diagnosis, instead } = $derived(result);
</script>

{#if diagnosis === undefined}
  <p>{words.noBrokenLink}</p>
{:else}
  <DiagnosisText {diagnosis}>
    {#if instead !== undefined && onvisit}
      <button class="button strong instead" onclick={() => onvisit(instead)}>
        {words.openAddress(instead)}
      </button>
    {:else if instead !== undefined}
      <p class="instead"><CodeText text={words.tryAddress(instead)} /></p>
    {/if}
  </DiagnosisText>
{/if}

<style>
  p {
    margin: 0;
  }
  .instead {
    max-width: 100%;
    justify-self: start;
    overflow-wrap: anywhere;
    white-space: normal;
  }
</style>
