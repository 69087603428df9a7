<script lang="ts">
  /** Says that the browser does not save the learner's work, or may delete it, and offers to ask for persistent storage. */
  import Button from '../../ui/Button.svelte';
  import { sessionParts } from '../../state/parts.ts';
  import { storageMessages } from '../../storage/messages.ts';
  import { storageProblems } from '../../storage/problems.ts';
  import { announcer } from '../../ui/announcer.ts';

  let { hasButton = false }: { hasButton?: boolean } = $props();

  const words = $derived(storageMessages.current);
  const problem = [...storageProblems].at(-1);
  // Without TLS, a page cannot ask for persistent storage.
  const persisted = Promise.resolve(navigator.storage?.persisted?.()).catch(() => false);
  const canAsk = problem === undefined && navigator.storage?.persist !== undefined;
  let answer = $state<'unasked' | 'granted' | 'refused'>('unasked');

  /** Firefox is asked only here, because it shows a prompt. Other browsers may agree to a later request. */
  async function requestPersistence(): Promise<void> {
    answer = (await navigator.storage.persist().catch(() => false)) ? 'granted' : 'refused';
    announcer.say(words.persistence[answer]);
  }
</script>

{#await persisted then isPersistent}
  {#if problem !== undefined || !isPersistent}
    <p class="storage-warning">
      {#if answer !== 'granted'}
        {problem === undefined ? words.notPersistent : words.problems[problem]}
      {/if}
      {#if hasButton}
        <Button variant="underlined" onclick={sessionParts.current.exportProgress}>
          {words.exportProgress}
        </Button>
      {/if}
      {#if canAsk}
        <span class="request" data-unspoken>
          {#if answer !== 'granted'}
            <Button variant="underlined" onclick={requestPersistence}>{words.persist}</Button>
          {/if}
          <span>{words.persistence[answer]}</span>
        </span>
      {/if}
    </p>
  {/if}
{/await}

<style>
  .storage-warning {
    flex-basis: 100%;
    margin: 10px 0 0;
    color: var(--quiet);
    font-size: 13px;
    line-height: 1.5;
  }
  .request {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: 8px;
  }
</style>
