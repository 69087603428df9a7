<script lang="ts">
  /** Exports, imports and resets the learner's progress. */
  import ProgressButtons from '../progress/ProgressButtons.svelte';
  import StorageWarning from '../progress/StorageWarning.svelte';
  import { resetAll, resetLesson } from '../progress/resets.ts';
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';
  import { learner } from './state.svelte.ts';
</script>

<div class="progress">
  <div>
    <p>{messages.current.progressAbout}</p>
    <ProgressButtons />
    <StorageWarning />
  </div>
  <div>
    <p>{messages.current.resetAbout}</p>
    {#if learner.open !== undefined}
      <Button variant="outlined" size="medium" onclick={() => void resetLesson()}>
        {messages.current.resetLesson}
      </Button>
    {/if}
    <Button variant="outlined" size="medium" onclick={() => void resetAll()}>
      {messages.current.resetAll}
    </Button>
  </div>
</div>

<style>
  .progress {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 320px), 1fr));
    gap: 24px 32px;
  }
  p {
    color: var(--quiet);
    font-size: 14px;
  }
  .progress :global(.button) {
    margin: 12px 4px 0 0;
  }
</style>
