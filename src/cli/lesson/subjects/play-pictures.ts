/** Plays a lesson's first solution, and collects each step's picture. */
import { firstSolution } from '../../../lesson/check/attempts.ts';
import type { PictureSubject, PredictionView, Step } from '../../../lesson/lesson.ts';
import type { LessonSource } from '../../../lesson/read/index.ts';
import { isPicture } from '../../../lesson/subject/subject-view.ts';
import { namesOneObject } from '../../../lesson/subject/target.ts';
import type { Picture } from '../../../lib/picture/picture.ts';
import { queryPicture } from '../../../views/pictures/query.ts';
import { existingFiles } from '../../../views/pictures/step-picture.ts';
import { HelpedLearner } from '../messages/helped-learner.ts';

export interface StepPictures {
  readonly step: Step;
  readonly subject: PictureSubject;
  readonly before: Picture;
  /** Right after the solution's last action. */
  readonly during: Picture;
  /** While the learner begins to read the explanation. */
  readonly after: Picture;
  /** The options' shapes before the action. */
  readonly picks: PredictionView['picks'];
  /** The subject's targets and files that never named anything. */
  readonly missing: readonly string[];
  /** The targets that name one object, by its uid. */
  readonly named: ReadonlyMap<string, string>;
}

const glanceMs = 3_000;

/** @param only the id of one step. By default, all steps that have a picture. */
export async function playPictures(source: LessonSource, only?: string): Promise<StepPictures[]> {
  const { steps } = source.lesson;
  const isWanted = ({ id, subject }: Step): boolean => isPicture(subject) && (only ?? id) === id;
  if (!steps.some(isWanted)) return [];
  const learner = new HelpedLearner(source);
  const all: StepPictures[] = [];
  learner.setUp();
  for (const step of steps.slice(0, steps.findLastIndex(isWanted) + 1)) {
    const pictures = await playStep(source, step, learner);
    if (pictures && isWanted(step)) all.push(pictures);
    learner.settle(source.proofs.waits[step.id] ?? 0);
  }
  return all;
}

async function playStep(
  source: LessonSource,
  step: Step,
  learner: HelpedLearner,
): Promise<StepPictures | undefined> {
  const { id, subject, predict } = step;
  const { observed } = learner;
  let missing = isPicture(subject) ? subject.of : [];
  const named = new Map<string, string>();
  const findTargets = (): void => {
    const scene = learner.progress.picturedStep?.scene;
    for (const target of missing.filter(namesOneObject))
      for (const { uid } of scene?.resolve(target) ?? []) if (uid) named.set(uid, target);
    missing = missing.filter(
      (target) =>
        !scene
          ?.resolve(target)
          .some(({ kind, name }) => kind !== 'machine' || observed.observer.machines.has(name)),
    );
  };
  let missingFiles = (isPicture(subject) && subject.files) || [];
  const findFiles = async (): Promise<void> => {
    const existing = missingFiles.length === 0 ? [] : await existingFiles(observed);
    missingFiles = missingFiles.filter((entry) => !existing.includes(entry));
  };
  const look = async (): Promise<Picture | undefined> => {
    await findFiles();
    findTargets();
    return (await queryPicture(observed, {}))?.picture;
  };
  learner.begin(id);
  observed.observer.serviceCalls.countFrom(learner.progress.picturedStep?.begunAt);
  learner.wait(glanceMs);
  const [before, picks] = [await look(), learner.view.prediction?.picks];
  for (const action of firstSolution(source)[id] ?? []) {
    learner.act([action]);
    await findFiles();
    findTargets();
  }
  const during = await look();
  learner.until(() => learner.isSolved, source.proofs.waits[id] ?? 0);
  learner.until(() => learner.isAnswered, predict?.afterMs ?? 0);
  learner.wait(glanceMs);
  const after = await look();
  if (!before || !during || !after || !isPicture(subject)) return undefined;
  return {
    step,
    subject,
    before,
    during,
    after,
    picks,
    missing: [...missing, ...missingFiles],
    named,
  };
}
