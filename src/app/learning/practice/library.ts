/** Loads exams, their tasks and the drills. A worker parses their files with a seed's values. */
import {
  drillSet,
  type Exam,
  type ExamEntry,
  paperOf,
  parseTaskName,
  type SourceFiles,
  type StoredPaper,
  type Task,
  type TaskName,
} from '../../../worker/for-lessons.ts';
import { runTask } from '../../state/connection/run-task.ts';
import { cachedExam } from './cached-exam.ts';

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

const keyOfExam = (id: string, seed: number, stored?: StoredPaper): string =>
  JSON.stringify([id, seed, stored && [stored.paper, stored.isRunning]]);

/**
 * Loads the exam of a new attempt, or with `stored` the exam as that attempt had it. Rejects if there
 * is no such exam, or if it cannot be downloaded.
 */
export function loadExam(id: string, seed: number, stored?: StoredPaper): Promise<Exam> {
  const key = keyOfExam(id, seed, stored);
  const parse = (): Promise<Exam> => parseExam(id, seed, stored);
  const exam =
    opened.get(key) ?? (stored?.isRunning ? cachedExam(key, parse) : parse()).then(addTasks);
  opened.set(key, exam);
  exam.catch(() => opened.delete(key));
  return exam;
}

/** The exam tasks that have been loaded, by their lesson id. */
const examTasks = new Map<string, Task>();

async function parseExam(id: string, seed: number, stored?: StoredPaper): Promise<Exam> {
  // An attempt that has just started has the paper that its start page loaded.
  const set = stored?.isRunning
    ? opened.get(keyOfExam(id, seed, { paper: stored.paper }))
    : undefined;
  const current = stored && (await (set ?? opened.get(keyOfExam(id, seed))));
  if (current && JSON.stringify(paperOf(current)) === JSON.stringify(stored?.paper)) return current;
  const [own, tasks] = await Promise.all([
    sources[`../../../../lessons/practice/exams/${id}.yaml`]?.(),
    taskFilesOf(id),
  ]);
  if (own === undefined) throw new Error(`there is no exam "${id}"`);
  // The worker does not need a result's sessions.
  const asked = stored && { paper: stored.paper, isRunning: stored.isRunning === true };
  return runTask('openExam', [{ ...own, ...tasks }, id, seed, asked]);
}

function addTasks(exam: Exam): Exam {
  // An attempt on an earlier release has that release's values in its tasks.
  if (exam.kubernetes === examEntries.find((entry) => entry.id === exam.id)?.kubernetes)
    for (const task of exam.tasks) examTasks.set(task.module.lesson.id, task);
  return exam;
}

/** Returns the files of the drills, or of the tasks that an exam may have. */
async function taskFilesOf(set: string): Promise<SourceFiles> {
  if (set === drillSet) return (await import('./drill-files.ts')).drillFiles;
  const hasTasks = examEntries.some(({ id, taskIds }) => id === set && taskIds.length > 0);
  return hasTasks ? (await import('./task-files.ts')).taskFiles : {};
}

const drills = new Map<string, Task>();

/** Loads several drills in one worker. */
async function loadDrills(names: readonly TaskName[]): Promise<readonly Task[]> {
  const keyOf = ({ id, seed }: TaskName): string => `${id} ${seed}`;
  const missing = names.filter((name) => !drills.has(keyOf(name)));
  if (missing.length > 0) {
    const { drillFiles } = await import('./drill-files.ts');
    const tasks = await runTask('openTasks', [drillFiles, missing]);
    for (const [i, name] of missing.entries()) drills.set(keyOf(name), tasks[i] as Task);
  }
  return names.map((name) => drills.get(keyOf(name)) as Task);
}

/** Whether a task or a drill has this lesson id. Rejects if the files cannot be downloaded. */
export async function hasTask(lessonId: string): Promise<boolean> {
  const name = parseTaskName(lessonId);
  if (name === undefined) return false;
  const files = await taskFilesOf(name.set);
  return `practice/${name.set === drillSet ? 'drills' : 'tasks'}/${name.id}.yaml` in files;
}

/** Loads the task that runs as the lesson with this id. Rejects if there is none. */
export async function loadTask(lessonId: string): Promise<Task> {
  const name = parseTaskName(lessonId);
  if (name === undefined) throw new Error(`there is no task "${lessonId}"`);
  if (name.set === drillSet) return (await loadDrills([name]))[0] as Task;
  if (!examTasks.has(lessonId)) {
    const [task] = await runTask('openTasks', [await taskFilesOf(name.set), [name]]);
    examTasks.set(lessonId, task as Task);
  }
  return examTasks.get(lessonId) as Task;
}
