<script lang="ts">
  /** A task's host and text. A click copies a name, the `ssh` command or a listing. */
  import { copyText } from '../../ui/clipboard.ts';
  import { type Task, taskStep } from '../../../worker/for-lessons.ts';
  import Listing from '../../learning/lesson/text/Listing.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { showNotice, notify } from '../../ui/notices.svelte.ts';
  import { messages } from './messages.ts';
  import Spans from './Spans.svelte';

  let { task }: { task: Task } = $props();

  const blocks = $derived(task.module.words[i18n.lessonLanguage].steps[taskStep]?.task ?? []);

  async function copy(text: string): Promise<void> {
    if (await copyText(text)) {
      showNotice({ text: messages.current.copied, kind: 'good', closesOnInput: true });
    } else {
      notify(messages.current.notCopied, 'bad');
    }
  }
  const oncopy = (text: string): void => void copy(text);
</script>

{#if task.host !== undefined}
  <p class="host">
    <span>{messages.current.onHost}</span>
    <Spans spans={[{ code: `ssh ${task.host}` }]} {oncopy} />
  </p>
{/if}
{#each blocks as block, index (index)}
  {#if 'text' in block}<p><Spans spans={block.text} {oncopy} /></p>
  {:else if 'list' in block}
    {#snippet items()}
      {#each block.list as spans, number (number)}<li><Spans {spans} {oncopy} /></li>{/each}
    {/snippet}
    {#if block.isOrdered}<ol>{@render items()}</ol>{:else}<ul>{@render items()}</ul>{/if}
  {:else if 'listing' in block}
    <div>
      <Listing listing={block.listing} language={block.language} />
      <Button onclick={() => oncopy(block.listing)}>{messages.current.copy}</Button>
    </div>
  {/if}
{/each}

<style>
  .host {
    display: grid;
    justify-items: start;
    gap: 2px;
    padding: 8px 12px;
    border-left: 2px solid var(--accent);
    background: color-mix(in srgb, var(--accent) 6%, transparent);
  }
  .host span {
    color: var(--quiet);
    font-size: var(--type);
  }
  ol,
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.35em;
    margin: 0;
    padding-left: 1.35em;
  }
  li::marker {
    color: var(--quiet);
  }
</style>
