<script lang="ts">
  /** Chooses the gradebook and its plan, and creates, renames or deletes one. */
  import { askToConfirm } from '../../ui/ask-to-confirm.ts';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import Popover from '../../ui/Popover.svelte';
  import { books, findPlan, knownPlans, newBook } from './books.svelte.ts';
  import { classListDraft } from './class-list-draft.svelte.ts';
  import { markMessages } from './messages.ts';
  import { deleteBook } from './store.ts';

  let naming = $state<'create' | 'rename'>();
  let name = $state('');
  const words = $derived(markMessages.current);
  const { open } = $derived(books);
  const isStored = $derived(books.all.includes(open));
  const plans = $derived([
    ...knownPlans(),
    ...(open.plan && !findPlan(open.plan.id) ? [open.plan] : []),
  ]);

  function choosePlan(id: string): void {
    const plan = plans.find((each) => each.id === id);
    void books.change({ plan: plan && { id, title: plan.title } });
  }

  function ask(action: 'create' | 'rename'): void {
    name = action === 'rename' ? books.titleOf(open) : '';
    naming = action;
  }

  function saveName(): void {
    const title = name.trim();
    void (naming === 'rename' ? books.change({ title }) : books.save(newBook({ title })));
  }

  async function remove(): Promise<void> {
    const book = open;
    if (await askToConfirm(words.deleteBook, words.confirmDelete(books.titleOf(book))))
      await deleteBook(book.id);
  }
</script>

<div class="bar">
  <label>
    <span>{words.book}</span>
    <select value={open.id} onchange={({ currentTarget }) => books.select(currentTarget.value)}>
      {#each isStored ? books.all : [open] as book (book.id)}
        <option value={book.id}>{books.titleOf(book)}</option>
      {/each}
    </select>
  </label>
  <Popover label={words.bookMenu} icon="more" side="below">
    <button class="item" onclick={() => ask('create')}>{words.newBook}…</button>
    <button class="item" onclick={() => ask('rename')}>{words.renameBook}…</button>
    {#if isStored}<button class="item" onclick={remove}>{words.deleteBook}…</button>{/if}
  </Popover>
  <label>
    <span>{words.plan}</span>
    <select
      value={open.plan?.id ?? ''}
      onchange={({ currentTarget }) => choosePlan(currentTarget.value)}
    >
      <option value="">{words.noPlan}</option>
      {#each plans as { id, title } (id)}<option value={id}>{title}</option>{/each}
    </select>
  </label>
  <Button variant="outlined" size="medium" onclick={() => classListDraft.open()}>
    {words.classList(open.learners.length)}
  </Button>
</div>
{#if naming}
  <Confirm
    title={naming === 'create' ? words.newBook : words.renameBook}
    onconfirm={saveName}
    onclose={() => (naming = undefined)}
  >
    <div class="marks-dialog">
      <label class="field">
        {words.bookName}<input maxlength="80" data-focus bind:value={name} />
      </label>
    </div>
  </Confirm>
{/if}

<style>
  .bar,
  label:not(.field) {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-width: 0;
  }
  .bar {
    flex-wrap: wrap;
  }
  span {
    color: var(--quiet);
    font-size: var(--type);
    white-space: nowrap;
  }
  select {
    width: 200px;
    text-overflow: ellipsis;
  }
</style>
