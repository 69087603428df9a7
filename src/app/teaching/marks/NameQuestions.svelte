<script lang="ts">
  /** Asks who the senders are that the class list does not identify, and lists the earlier answers. */
  import { keyOfSender, type Sender } from '../../../worker/for-gradebook.ts';
  import { oneLine, sanitize } from '../../../worker/for-lessons.ts';
  import Button from '../../ui/Button.svelte';
  import { books } from './books.svelte.ts';
  import { nameWithNumber } from './labels.ts';
  import LearnerSelect from './LearnerSelect.svelte';
  import { markBook } from './mark-book.svelte.ts';
  import { markMessages } from './messages.ts';
  import { deleteFiles, stores, valuesIn } from './store.ts';
  import { askToConfirm } from '../../ui/ask-to-confirm.ts';

  let root: HTMLElement;
  const words = $derived(markMessages.current.names);
  const { learners } = $derived(books.open);
  const { questions } = $derived(markBook.roster);
  const senders = $derived(
    new Map(markBook.files.map(({ sender }) => [keyOfSender(sender), sender])),
  );
  const answers = $derived(
    valuesIn(stores.owners, markBook.id).filter(
      ({ of }) => senders.has(of) && !questions.some(({ senderKey }) => senderKey === of),
    ),
  );

  const typedBy = ({ name = '', id = '' }: Sender): string =>
    sanitize(`${name} ${id}`) || markMessages.current.noName;

  /** The pressed button goes away, so the focus moves to the list. */
  function answer(...decision: Parameters<typeof markBook.assign>): void {
    markBook.assign(...decision);
    root.focus({ preventScroll: true });
  }

  async function remove(senderKey: string): Promise<void> {
    const files = markBook.files.filter(({ sender }) => keyOfSender(sender) === senderKey);
    const book = markBook.id;
    if (await askToConfirm(words.remove, words.confirmRemove(files.length)))
      await deleteFiles(book, files);
  }
</script>

<div class="names" tabindex="-1" bind:this={root}>
  <p class="quiet">{questions.length > 0 ? words.about : words.none}</p>
  <ul>
    {#each questions as { senderKey, sender, match, learner } (senderKey)}
      <li>
        <div>
          <b>{words.whoIs(typedBy(sender))}</b>
          <small class="quiet">{words.why[match.is === 'unclear' ? match.why : 'unlisted']}</small>
          <small class="quiet">{oneLine(sender.path)}</small>
        </div>
        <div class="choices">
          {#each match.is === 'unclear' ? match.candidates.slice(0, match.why === 'similar' ? 3 : undefined) : [] as key (key)}
            {@const candidate = learners.find((each) => each.key === key)}
            {#if candidate}
              <Button variant="outlined" size="medium" onclick={() => answer(senderKey, candidate)}>
                {nameWithNumber(candidate)}
              </Button>
            {/if}
          {/each}
          <LearnerSelect
            label={words.another}
            action={markMessages.current.assign}
            {learners}
            onchoose={(chosen) => answer(senderKey, chosen)}
          />
          <Button onclick={() => answer(senderKey, learner)}>{words.ownRow}</Button>
          <Button variant="danger" onclick={() => remove(senderKey)}>{words.remove}</Button>
        </div>
      </li>
    {/each}
  </ul>
  {#if answers.length > 0}
    <h2>{words.answers}</h2>
    <ul>
      {#each answers as { of, learner } (of)}
        <li>
          <div>{typedBy(senders.get(of) as Sender)} → {nameWithNumber(learner)}</div>
          <Button variant="underlined" onclick={() => answer(of, undefined)}>
            {words.askAgain}
          </Button>
        </li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  .names {
    padding: var(--s3) 0;
    outline: none;
    font-size: 14px;
  }
  h2 {
    margin-top: var(--s6);
    font-size: var(--type-large);
  }
  ul {
    margin: var(--s2) 0;
    padding: 0;
  }
  li,
  .choices {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
  }
  li {
    padding: 10px 0;
    border-top: 1px solid var(--hairline);
  }
  li > :first-child {
    flex: 1 1 280px;
    overflow-wrap: anywhere;
  }
  .choices {
    min-width: 0;
  }
  .choices > :global(.medium) {
    max-width: 100%;
    height: auto;
    min-height: 34px;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  small {
    display: block;
    font-size: var(--type);
  }
</style>
