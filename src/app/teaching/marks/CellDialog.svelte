<script lang="ts">
  /** One learner's work on one task, and the form for a mark by hand. */
  import { untrack } from 'svelte';
  import { type Cell, cellNotes, type ListedLearner } from '../../../worker/for-gradebook.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import FileCard from './FileCard.svelte';
  import { shortDay } from './labels.ts';
  import { markBook, type MarkEntry } from './mark-book.svelte.ts';
  import { markMessages } from './messages.ts';

  interface Props {
    learner: ListedLearner;
    cell: Cell<MarkEntry>;
    onreplay: (entry: MarkEntry) => void;
    onclose: () => void;
  }

  let { learner, cell, onreplay, onclose }: Props = $props();

  const form = $props.id();
  let dialog: Dialog;
  let points = $state(untrack(() => (cell.override ? cell.points : undefined)));
  let note = $state(untrack(() => cell.override?.note ?? ''));
  const words = $derived(markMessages.current);
  const { column, counted } = $derived(cell);
  const files = $derived(
    cell.files.toSorted((a, b) => Number(b === counted) - Number(a === counted)),
  );

  function save(mark: Parameters<typeof markBook.override>[2]): void {
    markBook.override(learner, cell, mark);
    dialog.close();
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    save({ points: points ?? 0, note: note.trim() });
  }
</script>

<Dialog
  class="marks-dialog"
  title="{learner.name}: {column.title}"
  width={640}
  bind:this={dialog}
  {onclose}
>
  <p>
    <b>{cell.points === undefined ? words.noMark : words.outOf(cell.points, column.points)}</b>
    {#each [...cellNotes(cell, words.table), ...(column.due ? [words.due(shortDay(column.due))] : [])] as text, index (index)}
      <span class="quiet">{' '}· {text}</span>
    {/each}
  </p>
  {#if cell.isLate}<p class="quiet">{words.lateByClock}</p>{/if}
  {#if files.length > 1}
    <p class="quiet">{files[0]?.seed === undefined ? words.bestCounts : words.firstCounts}</p>
  {/if}
  {#each files as entry (entry.id)}
    <FileCard
      {entry}
      isCounted={entry === counted && files.length > 1 && !cell.override}
      {onreplay}
    />
  {/each}
  <form id={form} onsubmit={submit}>
    <label class="field">
      {words.ownPoints(column.points)}
      <input type="number" min="0" max="9999" step="any" required bind:value={points} />
    </label>
    <label class="field">{words.note}<input maxlength="500" bind:value={note} /></label>
  </form>
  {#if (points ?? 0) > column.points}<p class="warning">{words.aboveFull}</p>{/if}
  {#snippet footer()}
    {#if cell.override}
      <Button size="medium" onclick={() => save(undefined)}>{words.removeOverride}</Button>
    {/if}
    <Button variant="strong" size="medium" {form}>{words.saveOverride}</Button>
  {/snippet}
</Dialog>

<style>
  form {
    display: grid;
    grid-template-columns: 170px minmax(0, 1fr);
    align-items: end;
    gap: var(--s3);
    margin-top: var(--s4);
  }
</style>
