<script lang="ts">
  /** The marks page: a row for each file that learners handed in. */
  import { onMount } from 'svelte';
  import { marksCsv, setGroupsOf, statusOfRow } from '../../../worker/for-lessons.ts';
  import { noteMessages } from '../../learning/marking/note-messages.ts';
  import { download } from '../../ui/download.ts';
  import Button from '../../ui/Button.svelte';
  import { markBook, type MarkEntry } from './mark-book.svelte.ts';
  import { markFiles } from './mark-files.ts';
  import MarkRow from './MarkRow.svelte';
  import { markMessages } from './messages.ts';
  import Review from './Review.svelte';
  import ManualLink from '../../ui/ManualLink.svelte';

  let { title }: { title: string } = $props();

  let main: HTMLElement;
  let reviewed = $state.raw<MarkEntry | undefined>();
  const words = $derived(markMessages.current);
  const { entries } = $derived(markBook);
  const done = $derived(entries.filter(({ state }) => state === 'done').length);
  const marked = $derived(entries.filter(({ row }) => row.mark ?? row.exam).length);
  const unverified = $derived(
    entries.filter(({ row }) => statusOfRow(row) === 'unverified').length,
  );
  const hasExams = $derived(entries.some(({ exam }) => exam !== undefined));
  const headings = $derived([
    words.name,
    ...(hasExams ? [words.lessonOrExam, words.stepsOrPoints] : [words.lesson, words.steps]),
    ...[words.questions, words.handedIn, words.note],
  ]);
  const isDone = $derived(done === entries.length);
  const sets = $derived(setGroupsOf(entries.map(({ row }) => row)));
  /** Only the last file can confirm that all are of one set. */
  const setSummary = $derived(
    isDone || sets.isMixed ? sets.summary(noteMessages.current) : undefined,
  );

  function choose(webkitdirectory: boolean): void {
    const options = { type: 'file', multiple: true, webkitdirectory };
    const input = Object.assign(document.createElement('input'), options);
    input.addEventListener('change', () => void markFiles([...(input.files ?? [])]));
    input.click();
  }

  const downloadCsv = (): void =>
    download('marks.csv', marksCsv(entries.map(({ row }) => row)), 'text/csv');

  onMount(() => main.focus({ preventScroll: true }));
</script>

{#snippet choosers()}
  <Button variant="outlined" size="medium" onclick={() => choose(false)}>
    {words.chooseFiles}
  </Button>
  <Button variant="outlined" size="medium" onclick={() => choose(true)}>
    {words.chooseFolder}
  </Button>
{/snippet}

<main class="marks" tabindex="-1" bind:this={main}>
  <div class="hero">
    <div class="columns">
      <h1>{title}</h1>
      <p>{words.about} <ManualLink to="marks" /></p>
    </div>
  </div>
  <div class="columns">
    {#if entries.length === 0}
      <div class="target">
        <p>{words.empty}<br /><span class="quiet">{words.emptyPack}</span></p>
        <div class="tools">{@render choosers()}</div>
      </div>
    {:else}
      <div class="tools">
        <p role="status">
          {isDone
            ? words.summary(marked - unverified, unverified, done - marked)
            : words.progress(done, entries.length)}
        </p>
        {@render choosers()}
        <Button variant="outlined" size="medium" onclick={() => markBook.clear()}>
          {words.clear}
        </Button>
        <Button variant="strong" size="medium" disabled={!isDone} onclick={downloadCsv}>
          {words.download}
        </Button>
      </div>
      {#if setSummary}<p class="sets" class:warning={sets.isMixed}>{setSummary}</p>{/if}
      <table>
        <thead>
          <tr>
            {#each headings as heading (heading)}
              <th scope="col">{heading}</th>
            {/each}
          </tr>
        </thead>
        <tbody>
          {#each entries as entry (entry)}
            <MarkRow {entry} {sets} onopen={() => (reviewed = entry)} />
          {/each}
        </tbody>
      </table>
      <p class="quiet last">{words.notKept}</p>
    {/if}
  </div>
</main>
{#if reviewed}<Review entry={reviewed} onclose={() => (reviewed = undefined)} />{/if}

<style>
  .target {
    margin: 32px 0;
    padding: 56px 20px 40px;
    border: 2px dashed var(--rim);
    border-radius: 16px;
    text-align: center;
  }
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    margin: 18px 0;
  }
  .target .tools {
    justify-content: center;
  }
  .tools p {
    flex: 1 0 220px;
    font-weight: 600;
  }
  .quiet {
    color: var(--quiet);
  }
  .sets {
    margin: 0 0 12px;
  }
  .warning {
    color: var(--warning);
  }
  .last {
    margin: 16px 0 40px;
    font-size: var(--type);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: 14px;
  }
  th {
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
