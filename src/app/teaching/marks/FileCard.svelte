<script lang="ts">
  /** One result with its mark and notes. It can be replayed, given to another learner, or removed. */
  import { isVerified, scoreOf } from '../../../worker/for-gradebook.ts';
  import { oneLine } from '../../../worker/for-lessons.ts';
  import { askToConfirm } from '../../ui/ask-to-confirm.ts';
  import Button from '../../ui/Button.svelte';
  import FileNotes from './FileNotes.svelte';
  import { localTime } from './labels.ts';
  import LearnerSelect from './LearnerSelect.svelte';
  import { markBook, type MarkEntry } from './mark-book.svelte.ts';
  import MarkDetails from './MarkDetails.svelte';
  import { markMessages } from './messages.ts';
  import { deleteFiles } from './store.ts';

  interface Props {
    entry: MarkEntry;
    isCounted?: boolean;
    onreplay: (entry: MarkEntry) => void;
  }

  let { entry, isCounted = false, onreplay }: Props = $props();

  const words = $derived(markMessages.current);
  const score = $derived(scoreOf(entry));
  const { learners, owners } = $derived(markBook.roster);

  async function remove(): Promise<void> {
    const [book, { files }] = [markBook.id, entry];
    if (await askToConfirm(words.removeFile, words.confirmRemoveFile))
      await deleteFiles(book, files);
  }
</script>

<section class:counted={isCounted}>
  <p>
    <b>
      {#if score}{words.count(score.points, score.maxPoints)}
      {:else}{entry.state === 'done' ? words.notMarked : words.waiting}{/if}
    </b>
    {#if score && !isVerified(entry)}<span class="warning">{words.table.unverified}</span>{/if}
    {#if isCounted}<span class="counts">{words.counts}</span>{/if}
    <span class="quiet">{localTime(entry.row.at)}</span>
  </p>
  <div class="notes">
    <FileNotes {entry} hasDetails />
    {#if entry.state === 'done'}<MarkDetails row={entry.row} module={entry.module} />{/if}
    <p class="quiet path">{oneLine(entry.row.file)}</p>
  </div>
  <div class="actions">
    {#if entry.module ?? entry.exam}
      <Button variant="outlined" icon="play" onclick={() => onreplay(entry)}>{words.replay}</Button>
    {/if}
    <span class="quiet owner" aria-hidden="true">{words.belongsTo}</span>
    <LearnerSelect
      label={words.belongsTo}
      action={words.assign}
      {learners}
      selected={owners.get(entry.id)}
      onchoose={(learner) => {
        for (const { id } of entry.files) markBook.assign(id, learner);
      }}
    />
    <Button variant="danger" onclick={remove}>{words.removeFile}</Button>
  </div>
</section>

<style>
  section {
    margin-bottom: var(--s2);
    padding: 10px var(--s3);
    border: 1px solid var(--hairline);
    border-radius: var(--radius);
    overflow-wrap: anywhere;
  }
  .counted {
    border-color: var(--accent);
  }
  section > p,
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s3);
  }
  .owner {
    margin-left: auto;
    font-size: var(--type);
  }
  .counts {
    color: var(--accent);
  }
  .path {
    margin-top: var(--s2);
  }
  .notes {
    font-size: var(--type);
  }
</style>
