import type { CheckOutcome } from '../../../lesson/check/findings.ts';
import { isOwnWork } from '../../../lesson/check/house-rules.ts';
import { digest, type PlayCache } from '../../../lesson/check/play-cache.ts';
import { lastTaskOf } from '../../../lesson/check/play-habits.ts';
import { firstSolution } from '../../../lesson/check/attempts.ts';
import { readLesson } from '../../../lesson/read/index.ts';
import type { CheckedFolder } from '../check-entry.ts';
import { checkSubjects, explanationLengths } from './check-subjects.ts';
import { playPictures } from './play-pictures.ts';

/** Runs G19, unless it has passed with the same steps and solution. An empty recording notes that. */
export async function runSubjectGate(
  folder: CheckedFolder,
  id: string,
  step: string | undefined,
  cache: PlayCache,
): Promise<CheckOutcome> {
  const { value: source } = readLesson(folder.read, id);
  if (source === undefined) return { problems: [] };
  const { lesson, proofs } = source;
  const steps = lesson.steps.map((each) => [
    { ...each, hints: [] },
    explanationLengths(source, each.id),
  ]);
  const key = digest(
    'subjects',
    { ...lesson, steps },
    firstSolution(source),
    proofs.waits,
    Object.keys(proofs.waivers),
    step,
  );
  if (cache.find(key).length > 0) return { problems: [] };
  const only =
    step === 'last' && !lesson.steps.some((each) => each.id === step)
      ? lastTaskOf(source)?.id
      : step;
  const outcome = checkSubjects(source, await playPictures(source, only), {
    isOwn: isOwnWork(folder.read, folder.courses, id),
    isPartial: step !== undefined,
  });
  if (outcome.problems.length === 0 && outcome.warnings === undefined) {
    cache.store(key, [
      { lessonHash: key, recording: { objects: [], hardware: [], facts: [], items: [] } },
    ]);
    cache.save();
  }
  return outcome;
}
