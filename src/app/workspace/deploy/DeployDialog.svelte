<script lang="ts">
  /** Lists what can be deployed from the user's files, the best first. */
  import type { DeployOffers } from '../../../lib/deployables/fit.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import CodeText from '../../ui/CodeText.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import ManualLink from '../../ui/ManualLink.svelte';
  import type { Notice } from '../../ui/notice.ts';
  import { deployMessages } from './messages.ts';
  import OfferCard from './OfferCard.svelte';

  interface Props {
    found: DeployOffers;
    /** The message about the files that were just copied. */
    copied: Notice | undefined;
    onclose: () => void;
  }

  let { found, copied, onclose }: Props = $props();

  const FIRST_ROWS = 3;
  const MORE_ROWS = 20;

  const words = $derived(deployMessages.current);
  const { requestId } = lifecycle.session;
  let rows = $state(FIRST_ROWS);
  let dialog: Dialog;

  $effect(() => {
    if (lifecycle.session.requestId !== requestId) dialog.close();
  });

  /** The dialog gives the focus back as it goes, so it must be gone before the console takes it. */
  function closeAnd(run: () => unknown): void {
    onclose();
    run();
  }
</script>

<Dialog title={words.title} width={760} bind:this={dialog} {onclose}>
  {#if copied}
    {@const { offer } = copied}
    <p class="copied" data-kind={copied.kind}>
      {copied.text}
      {#if offer}
        <Button variant="underlined" onclick={() => closeAnd(offer.run)}>{offer.text}</Button>
      {/if}
    </p>
  {/if}
  {#if found.offers.length === 0}
    <p>{words.nothing}</p>
  {:else}
    <p><CodeText text={words.about} /></p>
    <ul>
      {#each found.offers.slice(0, rows) as offer, index (offer)}
        <OfferCard {offer} places={found.places} isBest={index === 0} onchoose={closeAnd} />
      {/each}
    </ul>
  {/if}
  {#snippet footer()}
    <small>{words.reopen} <ManualLink to="deploy" /></small>
    {#if found.offers.length > rows}
      <Button variant="outlined" onclick={() => (rows += MORE_ROWS)}>
        {words.more(found.offers.length - rows)}
      </Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  p {
    margin: 0 0 var(--s2);
  }
  .copied[data-kind='good'],
  small {
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .copied[data-kind='bad'] {
    padding-left: var(--s2);
    border-left: 3px solid var(--warning);
  }
  small {
    flex: 1 1 200px;
  }
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    margin: var(--s3) 0 0;
    padding: 0;
    list-style: none;
  }
</style>
