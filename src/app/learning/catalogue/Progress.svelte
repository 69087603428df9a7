<script lang="ts">
  /** Exports, imports and resets the learner's progress. */
  import { download } from '../../ui/download.ts';
  import { readFileText } from '../../session/files.ts';
  import { progress } from '../progress/progress.svelte.ts';
  import { resetAll, resetLesson } from '../progress/resets.ts';
  import { world } from '../../state/world.svelte.ts';
  import { messages } from './messages.ts';
  import { learner } from './state.svelte.ts';

  let input: HTMLInputElement;

  async function importFile(): Promise<void> {
    const file = input.files?.[0];
    input.value = '';
    if (file === undefined) return;
    const content = await readFileText(file);
    if (content === undefined) return;
    const { parseLenientJson: savedJson } = await import('../../../worker/saved.ts');
    const found = savedJson(content);
    const isOurs = 'value' in found && progress.import(found.value);
    world.notify(
      isOurs ? messages.current.imported : messages.current.notProgress,
      isOurs ? 'good' : 'bad',
    );
  }
</script>

<div class="progress">
  <div>
    <p>{messages.current.progressAbout}</p>
    <button class="action" onclick={() => download('kubarium-progress.json', progress.export())}>
      {messages.current.exportProgress}
    </button>
    <button class="action" onclick={() => input.click()}>{messages.current.importProgress}</button>
    <input
      type="file"
      accept=".json,application/json"
      hidden
      aria-label={messages.current.importProgress}
      bind:this={input}
      onchange={() => void importFile()}
    />
  </div>
  <div>
    <p>{messages.current.resetAbout}</p>
    {#if learner.open !== undefined}
      <button class="action" onclick={() => void resetLesson()}>
        {messages.current.resetLesson}
      </button>
    {/if}
    <button class="action" onclick={() => void resetAll()}>{messages.current.resetAll}</button>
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
  button {
    margin: 12px 4px 0 0;
  }
</style>
