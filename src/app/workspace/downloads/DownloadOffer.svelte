<script lang="ts">
  /** Names the address of a missing file, and offers to download it or to use the learner's copy. */
  import { downloadSource } from '../../../lib/web/downloads.ts';
  import ConsoleNote from '../console/ConsoleNote.svelte';
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';
  import { downloadOffer as offer } from './offer.svelte.ts';

  const NETWORK_PROBLEMS = new Set(['offline', 'timeout', 'redirect']);

  let picker = $state<HTMLInputElement>();
  const words = $derived(messages.current);

  function choose(input: HTMLInputElement): void {
    const file = input.files?.[0];
    if (file !== undefined) void offer.use(file);
    // Otherwise the same file could not be chosen again.
    input.value = '';
  }
</script>

{#if offer.file}
  {@const source = downloadSource(offer.file.url)}
  {@const address = source ?? offer.file.url}
  <section aria-label={words.label} data-download-offer>
    <ConsoleNote closeLabel={words.close} onclose={() => offer.close()}>
      <p>
        {#if offer.problem}
          {words.failed(offer.problem)}{NETWORK_PROBLEMS.has(offer.problem.type)
            ? words.dropInstead
            : ''}
        {:else}{source ? words.canDownload : words.cannotDownload}{/if}
        <a href={address} target="_blank" rel="noreferrer">{address}</a>
      </p>
      <div class="buttons">
        {#if source}
          <Button
            variant="strong"
            aria-disabled={offer.busy !== undefined}
            onclick={() => offer.busy ?? offer.download()}
          >
            {offer.busy ? words.downloading : words.download}
          </Button>
        {/if}
        <Button variant={!source ? 'strong' : 'plain'} onclick={() => picker?.click()}>
          {words.choose}
        </Button>
      </div>
      <input
        bind:this={picker}
        type="file"
        hidden
        onchange={({ currentTarget }) => choose(currentTarget)}
      />
    </ConsoleNote>
  </section>
{/if}

<style>
  p {
    flex: 1 1 24em;
    margin: 0;
    user-select: text;
  }
  a {
    display: block;
    width: fit-content;
    color: var(--accent);
    font-size: 0.93em;
    word-break: break-all;
  }
  .buttons {
    display: flex;
    gap: 6px;
  }
</style>
