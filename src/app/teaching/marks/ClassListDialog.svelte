<script lang="ts">
  /** Takes a class list from a file or from pasted cells, and shows what was read before it is used. */
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import EncodingSelect from '../../workspace/encodings/EncodingSelect.svelte';
  import { findAgain, type ListedLearner, shortList } from '../../../worker/for-gradebook.ts';
  import { books } from './books.svelte.ts';
  import { chooseFiles } from './choose-files.ts';
  import { classListDraft as draft } from './class-list-draft.svelte.ts';
  import { markMessages } from './messages.ts';

  /** Each reading starts a worker, so typing waits for a pause. */
  const typingMs = 400;

  let dialog: Dialog;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const words = $derived(markMessages.current.list);
  const { outcome } = $derived(draft);
  const list = $derived(outcome && 'learners' in outcome ? outcome : undefined);
  const before = $derived(books.open.learners);
  const leaving = $derived(list ? before.filter((each) => !findAgain(each, list.learners)) : []);
  const shown = $derived(
    list?.learners ?? (outcome || draft.encoding || draft.text.trim() ? [] : before),
  );

  function type(): void {
    draft.outcome = undefined;
    clearTimeout(timer);
    timer = setTimeout(() => void draft.readText(), typingMs);
  }

  function use(learners: readonly ListedLearner[]): void {
    void books.change({ learners });
    dialog.close();
  }
</script>

<Dialog
  class="marks-dialog"
  title={words.title(books.titleOf(books.open))}
  width={620}
  bind:this={dialog}
  onclose={() => (draft.isOpen = false)}
>
  <p>{words.about}</p>
  <p>
    <Button
      variant="outlined"
      size="medium"
      onclick={() => chooseFiles({}, ([file]) => file && draft.openFile(file))}
    >
      {words.choose}
    </Button>
  </p>
  <label class="field">
    {words.paste}
    <textarea rows="3" spellcheck="false" data-focus bind:value={draft.text} oninput={type}
    ></textarea>
  </label>
  {#if draft.encoding}
    <p>{words.chooseEncoding}</p>
    <EncodingSelect value={draft.encoding} onchoose={(chosen) => draft.chooseEncoding(chosen)} />
  {/if}
  <div role="status">
    {#if outcome && 'problem' in outcome}<p class="warning">
        {words.problems[outcome.problem]}
      </p>{/if}
    {#if shown.length > 0}<p><b>{(list ? words.found : words.current)(shown.length)}</b></p>{/if}
    {#each list?.notes.slice(0, 10) ?? [] as note, index (index)}
      <p class="warning">{words.notes[note.type]('text' in note ? note.text : '')}</p>
    {/each}
    {#if leaving.length > 0}
      <p class="warning">{words.leaving(shortList(leaving.map(({ name }) => name)))}</p>
    {/if}
  </div>
  {#if shown.length > 0}
    <table>
      <thead>
        <tr>
          {#each ['name', 'number', 'email'] as const as heading (heading)}
            <th scope="col">{markMessages.current.table[heading]}</th>
          {/each}
        </tr>
      </thead>
      <tbody>
        {#each shown as { key, name, id, email } (key)}
          <tr><td>{name}</td><td>{id}</td><td>{email}</td></tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#snippet footer()}
    {#if before.length > 0 && !list}
      <Button size="medium" onclick={() => use([])}>{words.remove}</Button>
    {/if}
    <Button
      variant="strong"
      size="medium"
      disabled={!list}
      onclick={() => list && use(list.learners)}
    >
      {before.length > 0 ? words.replace : words.use}
    </Button>
  {/snippet}
</Dialog>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 3px 8px 3px 0;
    border-bottom: 1px solid var(--hairline);
    text-align: left;
    overflow-wrap: anywhere;
  }
  th {
    color: var(--quiet);
    font-weight: 600;
  }
</style>
