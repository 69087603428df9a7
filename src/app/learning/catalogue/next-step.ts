/** Decides the one thing that a learner should do next. */
import type { ExamEntry } from '../../../worker/for-lessons.ts';
import type { CatalogueEntry } from '../../../worker/protocol.ts';
import type { SuggestedStep } from '../suggested-steps.ts';
import { type LearningPath, mockExamsIn, practiceSetsIn } from './learning-paths.ts';
import { type Contents, type Learner, nextLesson, statusOf } from './path.ts';

export interface Situation {
  readonly contents: Pick<Contents, 'path' | 'challenges'>;
  readonly learner: Learner;
  /** The ids of the finished lessons, the latest last. */
  readonly finished: readonly string[];
  readonly followed: LearningPath | undefined;
  readonly suggested: readonly SuggestedStep[];
  /** The lessons from packs. */
  readonly added: readonly CatalogueEntry[];
  readonly hasDueDrills: boolean;
}

export type LessonReason =
  | 'unfinished'
  | 'weakTopic'
  | 'path'
  | 'added'
  | 'first'
  | 'following'
  | 'newSteps';

export type NextStep =
  | Extract<SuggestedStep, { is: 'running-exam' }>
  | { readonly is: 'lesson'; readonly reason: LessonReason; readonly entry: CatalogueEntry }
  | { readonly is: 'drills' }
  | { readonly is: 'practice'; readonly exam: ExamEntry }
  | { readonly is: 'challenge'; readonly entry: CatalogueEntry }
  | { readonly is: 'on-call' };

export function nextStep(situation: Situation): NextStep {
  const { contents, learner, suggested, hasDueDrills } = situation;
  const challenge = contents.challenges.find(({ id }) => !learner.isFinished(id));
  return (
    suggested.find((step) => step.is === 'running-exam') ??
    lessonStep('unfinished', unfinishedLesson(situation)) ??
    lessonStep('weakTopic', weakTopicLesson(situation)) ??
    stepOnPath(situation) ??
    stepInCatalogue(situation) ??
    (hasDueDrills ? { is: 'drills' } : undefined) ??
    (challenge ? { is: 'challenge', entry: challenge } : { is: 'on-call' })
  );
}

/** Returns the next step for places that offer only lessons: running exams and drills are ignored. */
export function nextLessonStep(
  situation: Omit<Situation, 'hasDueDrills'>,
): Extract<NextStep, { is: 'lesson' }> | undefined {
  const suggested = situation.suggested.filter((step) => step.is !== 'running-exam');
  const step = nextStep({ ...situation, suggested, hasDueDrills: false });
  return step.is === 'lesson' ? step : undefined;
}

const lessonStep = (
  reason: LessonReason,
  entry: CatalogueEntry | undefined,
): NextStep | undefined => entry && { is: 'lesson', reason, entry };

/**
 * Returns the open lesson or a started one. An abandoned lesson does not interrupt a learner who follows
 * another path, or who has just finished a lesson elsewhere.
 */
function unfinishedLesson(situation: Situation): CatalogueEntry | undefined {
  const { contents, learner, followed, added } = situation;
  const all = [...added, ...contents.path];
  const open = all.find(({ id }) => id === learner.open);
  if (open && !learner.isFinished(open.id)) return open;
  if (open && !followed) return undefined;
  const next = nextLesson(followed?.lessons ?? all, learner);
  return next && statusOf(next, learner).is === 'started' ? next : undefined;
}

const weakTopicLesson = ({ contents, learner, suggested }: Situation): CatalogueEntry | undefined =>
  suggested
    .filter((step) => step.is === 'weak-topic')
    .flatMap(({ lessonId }) => contents.path.filter(({ id }) => id === lessonId))
    .find(({ id }) => !learner.isFinished(id));

function stepOnPath({ followed, learner, added }: Situation): NextStep | undefined {
  // A pack's lesson leads to the next one of the pack.
  if (!followed || unfinishedAfter(added, learner.open, learner)) return undefined;
  const entry = nextLesson(followed.lessons, learner);
  if (entry && !learner.isFinished(entry.id)) return lessonStep('path', entry);
  const exam = practiceSetsIn(followed.exams)[0] ?? mockExamsIn(followed.exams)[0];
  return exam && { is: 'practice', exam };
}

function stepInCatalogue({ contents, learner, finished, added }: Situation): NextStep | undefined {
  const { path } = contents;
  const latest = finished.findLast((id) => path.some((entry) => entry.id === id));
  const left = nextLesson(path, learner);
  const reason = left && learner.isFinished(left.id) ? 'newSteps' : 'following';
  return (
    lessonStep('following', unfinishedAfter(path, learner.open, learner)) ??
    lessonStep('added', unfinishedAfter(added, learner.open, learner)) ??
    lessonStep(
      'added',
      added.find(({ id }) => !learner.isFinished(id)),
    ) ??
    lessonStep('following', unfinishedAfter(path, latest, learner)) ??
    lessonStep(latest === undefined ? 'first' : reason, left)
  );
}

function unfinishedAfter(
  lessons: readonly CatalogueEntry[],
  id: string | undefined,
  learner: Learner,
): CatalogueEntry | undefined {
  const at = lessons.findIndex((entry) => entry.id === id);
  return at < 0 ? undefined : lessons.slice(at + 1).find((entry) => !learner.isFinished(entry.id));
}
