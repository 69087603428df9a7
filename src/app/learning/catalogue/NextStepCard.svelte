<script lang="ts">
  /** The card with the next thing to do, the reason for it, and its button. */
  import type { CatalogueEntry } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { addressOfLesson } from '../../route/address.ts';
  import Button from '../../ui/Button.svelte';
  import { examEntries } from '../practice/library.ts';
  import CatalogueIcon from './CatalogueIcon.svelte';
  import Feature from './Feature.svelte';
  import { messages, titleOfPath } from './messages.ts';
  import type { LessonReason, NextStep } from './next-step.ts';
  import { statusOf } from './path.ts';
  import { followedPath } from './situation.svelte.ts';
  import { learner, linkTarget } from './state.svelte.ts';

  interface Card {
    readonly subject: CatalogueEntry | { title: string; about: string };
    readonly reason: string;
    readonly href: string;
    readonly isStarted?: boolean;
  }

  let { step }: { step: NextStep } = $props();

  const words = $derived(messages.current);
  const card = $derived(cardOf(step));
  const isFirst = $derived(step.is === 'lesson' && step.reason === 'first');

  function explain(reason: LessonReason, entry: CatalogueEntry): string {
    const status = statusOf(entry, learner);
    const path = followedPath();
    if (reason === 'path') return words.reasons.path(path ? titleOfPath(path) : '');
    return status.is === 'started' && status.stepsDone > 0
      ? `${words.reasons[reason]} · ${words.stepsDone(status.stepsDone, status.steps)}`
      : words.reasons[reason];
  }

  function cardOf(next: NextStep): Card {
    const { reasons, features } = words;
    switch (next.is) {
      case 'running-exam': {
        const exam = examEntries.find(({ id }) => id === next.examId);
        const title = exam?.title[i18n.lessonLanguage] ?? next.examId;
        const about =
          next.msLeft > 0 ? words.timeLeft(Math.ceil(next.msLeft / 60_000)) : words.timeIsUp;
        return {
          subject: { title, about },
          reason: reasons.exam,
          href: next.href,
          isStarted: true,
        };
      }
      case 'lesson':
        return {
          subject: next.entry,
          reason: explain(next.reason, next.entry),
          href: addressOfLesson(next.entry.id),
          isStarted: statusOf(next.entry, learner).is !== 'new',
        };
      case 'drills':
        return { subject: features.review, reason: reasons.drills, href: '#review' };
      case 'practice': {
        const { id, title, draw } = next.exam;
        const { about } = draw === undefined ? words.pathSteps.mock : features.practice;
        const subject = { title: title[i18n.lessonLanguage], about };
        return { subject, reason: reasons.practice, href: `#exam=${id}` };
      }
      case 'challenge':
        return {
          subject: next.entry,
          reason: reasons.challenge,
          href: addressOfLesson(next.entry.id),
        };
      case 'on-call':
        return { subject: features.onCall, reason: reasons.onCall, href: '#on-call' };
    }
  }
</script>

<Feature
  subject={card.subject}
  label={isFirst ? words.startHere : words.continueHere}
  note={card.reason}
>
  {#snippet children(titleId)}
    <Button
      variant="strong"
      size="big"
      href={card.href}
      target={'entry' in step ? linkTarget() : undefined}
      aria-describedby={titleId}
    >
      {card.isStarted ? words.resume : words.start}<CatalogueIcon name="arrow" />
    </Button>
  {/snippet}
</Feature>
