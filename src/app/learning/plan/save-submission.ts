/** Saves the one file with the learner's work on all tasks of a plan. */
import {
  type CoursePlan,
  maxSubmittedWork,
  type PlanTask,
  tasksOf,
} from '../../../worker/for-plans.ts';
import { saver } from '../../state/sessions/saver.ts';
import { download } from '../../ui/download.ts';
import type { ExamAttempt } from '../parts.ts';
import { createResult, fileNameParts } from '../progress/result-file.ts';
import { fitSubmission } from './fit-submission.ts';
import { planHistory } from './plan-history.ts';
import { earnedPoints, loadPlanWork } from './task-work.ts';
import { withNeededFiles } from '../../state/sharing/shared-files.ts';

export interface SavedSubmission {
  readonly fileName: string;
  /** The points of the work when it was saved. */
  readonly points: number;
  /** The tasks with work that is missing, because the file would be too large. */
  readonly tooLarge: readonly PlanTask[];
  /** The tasks with work that is missing, because their lesson could not be loaded. */
  readonly unloaded: readonly PlanTask[];
}

export async function saveSubmission(
  plan: CoursePlan,
  name: string,
  learnerId: string,
): Promise<SavedSubmission> {
  await saver.saveNow();
  const work = await loadPlanWork(plan);
  const tasks = [...tasksOf(plan), ...plan.retired];
  const pieces: { task: PlanTask; text: string }[] = [];
  const unloaded = new Set<PlanTask>();
  for (const task of tasks) {
    const { results = [], attempts = [] } = work.get(task.id) ?? {};
    for (const best of results) {
      const result = await createResult(name, best);
      if (result === undefined) unloaded.add(task);
      else pieces.push({ task, text: result.text });
    }
    for (const { file } of firstAndBest(attempts))
      pieces.push({ task, text: JSON.stringify(await withNeededFiles({ ...file, name })) });
  }
  const at = new Date().toISOString();
  const { id, revision, title } = plan;
  const attempts = [...work.values()]
    .flatMap((each) => each.attempts)
    .map(({ file }) => ({ exam: file.exam, seed: file.seed, at: file.at }))
    .slice(0, maxSubmittedWork);
  const head = { plan: { id, revision, title }, name, learnerId, at, attempts };
  const { text, leftOut } = fitSubmission(
    { format: 'kubarium-submission', version: 1, ...head },
    pieces,
  );
  const fileName = `${[name, title].map(shortFileName).join('-')}.json`;
  download(fileName, text);
  const tooLarge = new Set(leftOut.map(({ task }) => task));
  const sent = tasks.filter((task) => !tooLarge.has(task) && !unloaded.has(task));
  const stamps = Object.fromEntries(sent.map((task) => [task.id, work.get(task.id)?.stamp]));
  planHistory.addHandIn(id, { at, stamps });
  const points = earnedPoints(work, tasksOf(plan));
  return { fileName, points, tooLarge: [...tooLarge], unloaded: [...unloaded] };
}

const shortFileName = (text: string): string =>
  [...fileNameParts(text).join('-')].slice(0, 36).join('') || 'kubarium';

function firstAndBest(attempts: readonly ExamAttempt[]): ExamAttempt[] {
  const [best] = attempts.toSorted((a, b) => (b.share ?? 0) - (a.share ?? 0));
  return attempts.filter((attempt, index) => index === 0 || attempt === best);
}
