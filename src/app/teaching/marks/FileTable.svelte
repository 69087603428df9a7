<script lang="ts">
  /** The table with a row for each result that learners handed in. */
  import { marksCsv } from '../../../worker/for-marks.ts';
  import { setGroupsOf } from '../../../worker/for-lessons.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { download } from '../../ui/download.ts';
  import FileCard from './FileCard.svelte';
  import { markBook, type MarkEntry } from './mark-book.svelte.ts';
  import MarkRow from './MarkRow.svelte';
  import { markMessages } from './messages.ts';

  let { onreplay }: { onreplay: (entry: MarkEntry) => void } = $props();

  const pageSize = 200;

  let limit = $state(pageSize);
  let editedId = $state<string>();
  let showsProblems = $state(false);
  const words = $derived(markMessages.current);
  const { entries } = $derived(markBook);
  const edited = $derived(entries.find(({ id }) => id === editedId));
  const failed = $derived(entries.filter(({ problem }) => problem));
  const listed = $derived(showsProblems && failed.length > 0 ? failed : entries);
  const hasExams = $derived(entries.some(({ exam }) => exam !== undefined));
  const hasPoints = $derived(
    hasExams || entries.some(({ module }) => module?.lesson.kind === 'assignment'),
  );
  const headings = $derived([
    words.name,
    hasExams ? words.lessonOrExam : words.lesson,
    hasPoints ? words.stepsOrPoints : words.steps,
    ...[words.questions, words.handedIn, words.note],
  ]);
  const sets = $derived(setGroupsOf(entries.map(({ row }) => row)));

  const downloadCsv = (): void =>
    download('marks.csv', marksCsv(entries.map(({ row }) => row)), 'text/csv');
</script>

<div class="tools">
  {#if failed.length > 0}
    <label>
      <input type="checkbox" bind:checked={showsProblems} />
      {words.onlyProblems(failed.length)}
    </label>
  {/if}
  <Button variant="outlined" icon="download" onclick={downloadCsv}>{words.downloadFiles}</Button>
</div>
<table class="files">
  <thead>
    <tr>
      {#each headings as heading (heading)}
        <th scope="col">{heading}</th>
      {/each}
      <td></td>
    </tr>
  </thead>
  <tbody>
    {#each listed.slice(0, limit) as entry (entry.id)}
      <MarkRow {entry} {sets} onopen={() => onreplay(entry)} onedit={() => (editedId = entry.id)} />
    {/each}
  </tbody>
</table>
{#if listed.length > limit}
  <Button variant="underlined" onclick={() => (limit += pageSize)}>
    {words.showMore(listed.length - limit)}
  </Button>
{/if}
{#if edited}
  <Dialog
    class="marks-dialog"
    title={words.editFile}
    width={640}
    onclose={() => (editedId = undefined)}
  >
    <FileCard entry={edited} {onreplay} />
  </Dialog>
{/if}

<style>
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: end;
    gap: var(--s2);
    margin: var(--s2) 0;
    font-size: var(--type);
  }
  label {
    margin-right: auto;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: 14px;
  }
  th,
  td {
    position: sticky;
    top: 0;
    padding: 8px 10px;
    background: var(--paper);
    box-shadow: 0 1px var(--rim);
    color: var(--quiet);
    font-size: var(--type);
    font-weight: 600;
    text-align: left;
    white-space: nowrap;
  }
  @media (--tablet) {
    thead {
      display: none;
    }
  }
</style>
