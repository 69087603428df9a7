<script lang="ts">
  /** The marks page: a gradebook of learners by tasks, with the files that it is made from. */
  import './marks.css';
  import { onMount } from 'svelte';
  import { gradebookCsv, gradebookRows } from '../../../worker/for-gradebook.ts';
  import { setGroupsOf } from '../../../worker/for-lessons.ts';
  import { noteMessages } from '../../learning/marking/note-messages.ts';
  import StorageWarning from '../../learning/progress/StorageWarning.svelte';
  import { can } from '../../route/capabilities.ts';
  import Button from '../../ui/Button.svelte';
  import { download } from '../../ui/download.ts';
  import ManualLink from '../../ui/ManualLink.svelte';
  import Tabs from '../../ui/Tabs.svelte';
  import StruggleTable from '../struggle/StruggleTable.svelte';
  import BookBar from './BookBar.svelte';
  import { books } from './books.svelte.ts';
  import CellDialog from './CellDialog.svelte';
  import { chooseFiles } from './choose-files.ts';
  import { classListDraft } from './class-list-draft.svelte.ts';
  import ClassListDialog from './ClassListDialog.svelte';
  import FileTable from './FileTable.svelte';
  import GradeTable from './GradeTable.svelte';
  import { markBook, type MarkEntry } from './mark-book.svelte.ts';
  import { markFiles } from './mark-files.ts';
  import { markMessages } from './messages.ts';
  import NameQuestions from './NameQuestions.svelte';
  import Review from './Review.svelte';
  import { isUnsaved } from './store.ts';
  import VerificationStatus from './VerificationStatus.svelte';
  import { verifier } from './verifier.svelte.ts';

  type Tab = 'grades' | 'names' | 'struggle' | 'files';

  let { title }: { title: string } = $props();

  let main: HTMLElement;
  let chosenTab = $state<Tab>('grades');
  let opened = $state.raw<{ readonly learner: string; readonly column: string }>();
  let reviewed = $state.raw<{
    readonly entry: MarkEntry;
    readonly at?: number | undefined;
    readonly task?: string | undefined;
  }>();
  const words = $derived(markMessages.current);
  const { entries, table, roster } = $derived(markBook);
  const isEmpty = $derived(entries.length === 0 && table.rows.length === 0);
  const tabs = $derived<Tab[]>([
    'grades',
    ...(books.open.learners.length > 0 ? (['names'] as const) : []),
    'struggle',
    'files',
  ]);
  const tab = $derived(
    table.rows.length === 0 ? 'files' : tabs.includes(chosenTab) ? chosenTab : 'grades',
  );
  const openedRow = $derived(table.rows.find(({ learner }) => learner.key === opened?.learner));
  const openedCell = $derived(openedRow?.cells.find(({ column }) => column.id === opened?.column));
  const sets = $derived(setGroupsOf(entries.map(({ row }) => row)));
  /** A plan names each task's set. Otherwise only the last file can confirm that all are of one set. */
  const setSummary = $derived(
    !markBook.plan && (verifier.done === verifier.total || sets.isMixed)
      ? sets.summary(noteMessages.current)
      : undefined,
  );

  const choose = (webkitdirectory: boolean): void =>
    chooseFiles({ multiple: true, webkitdirectory }, (files) => markFiles(files, true));

  const fileName = (): string => books.titleOf(books.open).replaceAll(/[^\p{L}\p{N}]+/gu, '-');

  function downloadCsv(): void {
    download(`${fileName()}.csv`, gradebookCsv(table, words.table), 'text/csv');
  }

  async function downloadForExcel(): Promise<void> {
    const { downloadWorkbook } = await import('./download-workbook.ts');
    await downloadWorkbook(`${fileName()}.xlsx`, gradebookRows(table, words.table));
  }

  /** Cells that are pasted outside a field are a class list. */
  function paste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text') ?? '';
    if (!text.trim().includes('\n') || document.querySelector('dialog[open]')) return;
    event.preventDefault();
    classListDraft.open(text);
  }

  // A cell goes away with its last file, and must not open by itself when a file comes.
  $effect(() => {
    if (openedCell === undefined) opened = undefined;
  });

  onMount(() => {
    main.focus({ preventScroll: true });
    void books.load();
  });
</script>

<svelte:document onpastecapture={paste} />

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
    <div class="columns top">
      <h1>{title}</h1>
      {#if books.isLoaded}<BookBar />{/if}
    </div>
  </div>
  {#if books.isLoaded}
    <div class="columns">
      {#if isUnsaved()}<p class="message warning" role="alert">{words.unsaved}</p>{/if}
      {#if books.open.plan && !markBook.plan}
        <p class="message warning">{words.planMissing(books.open.plan.title)}</p>
      {/if}
      <div class="tools">
        <VerificationStatus />
        {#if !isEmpty}
          {@render choosers()}
          <Button variant="outlined" size="medium" onclick={downloadForExcel}>
            {words.downloadWorkbook}
          </Button>
          <Button variant="strong" size="medium" onclick={downloadCsv}>{words.download}</Button>
        {/if}
      </div>
      {#if entries.length === 0}
        <div class="target" class:small={!isEmpty}>
          <p>{words.empty}<br /><span class="quiet">{words.emptyPack}</span></p>
          {#if isEmpty}<div class="tools">{@render choosers()}</div>{/if}
        </div>
      {/if}
      {#if !isEmpty}
        {#if setSummary}<p class="message sets" class:warning={sets.isMixed}>{setSummary}</p>{/if}
        <div class="tabs">
          <Tabs
            {tabs}
            selected={tab}
            label={title}
            idPrefix="marks-tab"
            panelId="marks-panel"
            onselect={(each) => (chosenTab = each)}
          >
            {#snippet children(each)}{words.tabs[each]}{/snippet}
          </Tabs>
          {#if roster.questions.length > 0 && tab !== 'names'}
            <Button variant="underlined" class="questions" onclick={() => (chosenTab = 'names')}>
              {words.unclearNames(roster.questions.length)}
            </Button>
          {/if}
        </div>
        <div id="marks-panel" role="tabpanel" aria-labelledby="marks-tab-{tab}">
          {#key markBook.id}
            {#if tab === 'grades'}
              <GradeTable onopen={(learner, column) => (opened = { learner, column })} />
            {:else if tab === 'names'}<NameQuestions />
            {:else if tab === 'struggle'}
              <StruggleTable
                entries={entries.map((entry) => ({
                  ...entry,
                  row: { ...entry.row, name: markBook.nameOf(entry) },
                  learner: roster.owners.get(entry.id),
                }))}
                plan={markBook.plan}
                onopen={(entry, at, task) => (reviewed = { entry, at, task })}
              />
            {:else}<FileTable onreplay={(entry) => (reviewed = { entry })} />{/if}
          {/key}
        </div>
      {/if}
      <div class="quiet last">
        <p>{words.about} {words.kept} <ManualLink to="marks" /></p>
        {#if !isEmpty && can.openSessions}<StorageWarning hasButton />{/if}
      </div>
    </div>
  {/if}
</main>
{#if classListDraft.isOpen}<ClassListDialog />{/if}
{#if openedRow && openedCell}
  <CellDialog
    learner={openedRow.learner}
    cell={openedCell}
    onreplay={(entry) => (reviewed = { entry })}
    onclose={() => (opened = undefined)}
  />
{/if}
{#if reviewed}<Review {...reviewed} onclose={() => (reviewed = undefined)} />{/if}

<style>
  .hero {
    padding: var(--s3) 0;
  }
  .columns {
    max-width: 1600px;
  }
  .top,
  .tools,
  .tabs {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
  }
  h1 {
    margin-right: auto;
    font-size: 25px;
  }
  .tools {
    margin: var(--s3) 0 var(--s1);
  }
  .target {
    margin: var(--s4) 0;
    padding: 56px 20px 40px;
    border: 2px dashed var(--rim);
    border-radius: 16px;
    text-align: center;
  }
  .target.small {
    margin: var(--s2) 0;
    padding: var(--s3);
  }
  .target .tools {
    justify-content: center;
    margin: 18px 0;
  }
  .tabs {
    gap: 0 var(--s4);
    border-bottom: 1px solid var(--hairline);
    font-size: 14px;
  }
  .tabs > :global(button.questions) {
    color: var(--warning);
    font-weight: 600;
  }
  .message {
    margin: var(--s2) 0;
    font-size: 14px;
  }
  .last {
    margin: 16px 0 40px;
    font-size: var(--type);
  }
</style>
