<script lang="ts">
  /** Says that the browser does not save the learner's work, or may delete it. It covers nothing. */
  import { storageMessages } from './messages.ts';
  import { storageProblems } from './problems.ts';

  let { hasButton = false }: { hasButton?: boolean } = $props();

  const words = $derived(storageMessages.current);
  const problem = [...storageProblems].at(-1);
  // Without TLS, a page cannot ask for persistent storage.
  const persisted = Promise.resolve(navigator.storage?.persisted?.()).catch(() => false);
</script>

{#await persisted then isPersistent}
  {#if problem !== undefined || !isPersistent}
    <p class="storage-warning">
      {problem === undefined ? words.notPersistent : words.problems[problem]}
      {#if hasButton}
        <button onclick={async () => (await import('./progress-file.ts')).exportProgress()}>
          {words.exportProgress}
        </button>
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
  button {
    min-height: 24px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink);
    font: inherit;
    text-decoration: underline;
    cursor: pointer;
  }
</style>
