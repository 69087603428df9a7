<script lang="ts">
  /** The notes on one file's mark. */
  import { copyNote, domainsOf, duplicateNote, minutesUsed } from '../../../worker/for-lessons.ts';
  import MarkNotes from '../../learning/marking/MarkNotes.svelte';
  import { noteMessages } from '../../learning/marking/note-messages.ts';
  import { reviewWords } from '../../learning/review/messages.ts';
  import { describeVerdict } from '../../locales/describe-review.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import type { MarkEntry } from './mark-book.svelte.ts';
  import { markMessages } from './messages.ts';
  import { explainProblem } from './problems.ts';

  interface Props {
    entry: MarkEntry;
    /** Whether the missed goals follow, which say more than the ids of steps. */
    hasDetails?: boolean;
  }

  let { entry, hasDetails = false }: Props = $props();

  const words = $derived(markMessages.current);
  const { mark, exam } = $derived<Partial<MarkEntry['row']>>(
    entry.state === 'done' ? entry.row : {},
  );
  const comparison = $derived((mark ?? exam)?.comparison);
  const copies = $derived(copyNote(entry.row, noteMessages.current));
  const duplicates = $derived(duplicateNote(entry.row, noteMessages.current));

  /** A step of an earlier edition keeps its id. */
  const numberOfStep = (step: string): number | string =>
    (entry.module?.lesson.steps.findIndex(({ id }) => id === step) ?? -1) + 1 || step;
</script>

{#if entry.problem}<p class="warning">{explainProblem(entry.problem)}</p>{/if}
{#if comparison}<MarkNotes {comparison} />{/if}
{#if copies}<p class="warning">{copies}</p>{/if}
{#if duplicates}<p>{duplicates}</p>{/if}
{#if mark?.isGivenUp}<p class="warning">{words.gaveUp}</p>
{:else if mark?.missing.length && !(hasDetails && mark.missed.length > 0)}<p>
    {words.missing(mark.missing.map(numberOfStep).join(', '))}
  </p>{/if}
{#if !hasDetails && typeof mark?.review === 'object' && mark.review.verdict !== 'clean'}
  <p class="warning">{describeVerdict(mark.review, reviewWords.current)}</p>
{/if}
{#if !hasDetails && mark?.help.used.length}<p>{words.usedHelp}</p>{/if}
{#if mark?.earlierEdition}<p>{words.earlierEdition(mark.earlierEdition)}</p>{/if}
{#if exam}
  <p>{words.attempt(exam.isPractice, minutesUsed(exam), exam.seed)}</p>
  <p>
    {domainsOf(exam)
      .map(
        (domain) =>
          `${domain.title[i18n.lessonLanguage]}\u00a0${domain.points}/${domain.maxPoints}`,
      )
      .join(' · ')}
  </p>
{/if}

<style>
  p {
    margin: 0;
  }
  .warning {
    color: var(--warning);
  }
</style>
