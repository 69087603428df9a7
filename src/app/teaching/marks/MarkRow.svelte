<script lang="ts">
  /** One file in the marks table. On a narrow screen it is a card. */
  import { isSelecting } from '../../ui/focus.ts';
  import { minuteOf, oneLine, sanitize, type SetGroups } from '../../../worker/for-lessons.ts';
  import { isVerified } from '../../../worker/for-gradebook.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import type { MarkEntry } from './mark-book.svelte.ts';
  import FileNotes from './FileNotes.svelte';
  import { verifier } from './verifier.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { markMessages } from './messages.ts';
  import { noteMessages } from '../../learning/marking/note-messages.ts';

  interface Props {
    entry: MarkEntry;
    sets: SetGroups;
    onopen: () => void;
    onedit: () => void;
  }

  let { entry, sets, onopen, onedit }: Props = $props();

  const words = $derived(markMessages.current);
  const { row, module } = $derived(entry);
  const { mark, exam } = $derived(
    entry.state === 'done' ? row : { mark: undefined, exam: undefined },
  );
  const isUnverified = $derived((mark ?? exam) !== undefined && !isVerified(entry));
  const otherSet = $derived(sets.noteOn(exam?.setCode, noteMessages.current));
  const title = $derived(
    module?.words[i18n.lessonLanguage].title ?? entry.exam?.title[i18n.lessonLanguage],
  );
  const name = $derived(sanitize(row.name ?? '') || words.noName);
  const status = $derived(
    entry.state === 'done'
      ? words.notMarked
      : verifier.isReplaying(entry)
        ? words.replaying
        : words.waiting,
  );

  /** A click anywhere in the row opens it, unless it selects text. */
  function click({ target }: MouseEvent): void {
    if ((target as Element).closest('button')) return;
    if (title !== undefined && !isSelecting()) onopen();
  }
</script>

<tr class:opens={title !== undefined} onclick={click}>
  <th scope="row">
    {#if title !== undefined}<button onclick={onopen}>{name}</button>{:else if row.name}{name}{/if}
    <small>{oneLine(row.file)}</small>
  </th>
  <td class="lesson">
    {title ?? sanitize(row.lesson ?? '')}
    {#if exam?.setCode}<small class:warning={otherSet}>{words.set(exam.setCode)}</small>{/if}
  </td>
  <td class="steps" class:unverified={isUnverified}>
    {#if mark}
      {@const { points, maxPoints } = mark.score}
      <b>{words.count(points, maxPoints)}</b>
      <span class="bar"><i style:width="{(100 * points) / (maxPoints || 1)}%"></i></span>
    {:else if exam}
      <b>{words.count(exam.points, exam.maxPoints)}</b>
      <span class="bar"><i style:width="{exam.percent}%"></i></span>
      {#if exam.setCode}<small>{exam.percent}%</small>
      {:else}<small>{exam.percent}% · {exam.isPassed ? words.passed : words.notPassed}</small>{/if}
    {:else}<span class="quiet">{status}</span>{/if}
    {#if isUnverified}<small class="warning">{noteMessages.current.notVerified}</small>{/if}
  </td>
  <td class="labelled" data-label={words.questions}>
    {#if mark?.questions?.answered}{words.count(mark.questions.right, mark.questions.answered)}{/if}
  </td>
  <td class="labelled" data-label={words.handedIn}>{minuteOf(row)}</td>
  <td class="notes">
    {#if otherSet}<p class="warning">{otherSet}</p>{/if}
    <FileNotes {entry} />
  </td>
  <td class="edit"><Button icon="pencil" label={words.editFile} onclick={onedit} /></td>
</tr>

<style>
  tr {
    border-bottom: 1px solid var(--hairline);
  }
  .opens {
    cursor: pointer;
  }
  .opens:hover {
    background: color-mix(in srgb, var(--ink) 5%, transparent);
  }
  th,
  td {
    padding: 8px 10px;
    font-weight: inherit;
    text-align: left;
    vertical-align: baseline;
    overflow-wrap: anywhere;
  }
  th {
    width: 22%;
  }
  .lesson {
    width: 19%;
  }
  .notes {
    width: 29%;
    font-size: var(--type);
  }
  th button {
    min-height: 24px;
    padding: 0;
    color: var(--accent);
    font-weight: 620;
    text-align: left;
  }
  .opens:hover th button {
    text-decoration: underline;
  }
  small {
    display: block;
    font-size: var(--type-small);
  }
  small,
  .quiet,
  .notes {
    color: var(--quiet);
  }
  .warning {
    color: var(--warning);
  }
  .steps,
  .labelled {
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .bar {
    display: flex;
    width: 72px;
    height: 4px;
    margin-top: 5px;
    border-radius: 2px;
    background: var(--hairline);
    overflow: hidden;
  }
  i {
    background: var(--ready);
  }
  .unverified i {
    background: var(--warning);
  }
  @media (--tablet) {
    tr {
      display: grid;
      grid-template-columns: minmax(0, 1fr) auto;
      gap: 0 12px;
      padding: 10px 0;
    }
    tr > :is(th, td) {
      width: auto;
      padding: 0;
    }
    .steps {
      grid-area: 1 / 2;
    }
    .edit,
    .lesson,
    .labelled,
    .notes {
      grid-column: 1 / -1;
      width: auto;
    }
    .labelled {
      color: var(--quiet);
      font-size: var(--type);
    }
    .labelled:not(:empty)::before {
      content: attr(data-label);
      margin-right: 8px;
    }
  }
</style>
