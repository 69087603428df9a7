/** Loads exams, their tasks and the drills. A worker parses their files with a seed's values. */
import {
  drillSet,
  type Exam,
  type ExamEntry,
  parseTaskName,
  type SourceFiles,
  type Task,
  type TaskName,
} from '../../../worker/for-lessons.ts';
import { runTask } from '../../state/run-task.ts';

const PARSE_LIMIT_MS = 120_000;

const entries = import.meta.glob<ExamEntry>('../../../../lessons/practice/exams/*.yaml', {
  query: '?list',
  import: 'default',
  eager: true,
});
const sources = import.meta.glob<SourceFiles>('../../../../lessons/practice/exams/*.yaml', {
  import: 'default',
});

export const examEntries: readonly ExamEntry[] = Object.values(entries);

const opened = new Map<string, Promise<Exam>>();

/** Rejects if there is no such exam, or if it cannot be downloaded. */
export function loadExam(id: string, seed: number): Promise<Exam> {
  const key = `${id} ${seed}`;
  const exam = opened.get(key) ?? parseExam(id, seed);
  opened.set(key, exam);
  exam.catch(() => opened.delete(key));
  return exam;
}

async function parseExam(id: string, seed: number): Promise<Exam> {
  const files = await sources[`../../../../lessons/practice/exams/${id}.yaml`]?.();
  if (files === undefined) throw new Error(`there is no exam "${id}"`);
  return await runTask('openExam', [files, id, seed], PARSE_LIMIT_MS);
}

const drills = new Map<string, Task>();

/** Loads several drills in one worker. */
export async function loadDrills(names: readonly TaskName[]): Promise<readonly Task[]> {
  const keyOf = ({ id, seed }: TaskName): string => `${id} ${seed}`;
  const missing = names.filter((name) => !drills.has(keyOf(name)));
  if (missing.length > 0) {
    const { drillFiles } = await import('./drill-files.ts');
    const tasks = await runTask('openTasks', [drillFiles, missing], PARSE_LIMIT_MS);
    for (const [i, name] of missing.entries()) drills.set(keyOf(name), tasks[i] as Task);
  }
  return names.map((name) => drills.get(keyOf(name)) as Task);
}

/** Whether a task or a drill has this lesson id. Rejects if the files cannot be downloaded. */
export async function hasTask(lessonId: string): Promise<boolean> {
  const name = parseTaskName(lessonId);
  if (name === undefined) return false;
  const files =
    name.set === drillSet
      ? (await import('./drill-files.ts')).drillFiles
      : await sources[`../../../../lessons/practice/exams/${name.set}.yaml`]?.();
  return Object.keys(files ?? {}).some((path) => path.endsWith(`s/${name.id}.yaml`));
}

/** Loads the task that runs as the lesson with this id. Rejects if there is none. */
export async function loadTask(lessonId: string): Promise<Task> {
  const name = parseTaskName(lessonId);
  const tasks =
    name &&
    (name.set === drillSet
      ? await loadDrills([name])
      : (await loadExam(name.set, name.seed)).tasks);
  const task = tasks?.find(({ id }) => id === name?.id);
  if (task === undefined) throw new Error(`there is no task "${lessonId}"`);
  return task;
}
