/** Checks an exam, a task or a drill by an id such as `exams/cka-1` or `drills/scale-up`. */
import type { Verdict } from '../../check/check.ts';
import type { ReadFile } from '../../read/index.ts';
import { drillSet, type TaskName } from '../exam.ts';
import { checkExam } from './check-exam.ts';
import { checkTask, type TaskCheckOptions } from './check-task.ts';

/** The folders in `practice`. Each id starts with one. */
export const practiceKinds = ['exams', 'tasks', 'drills'];

export const isPractice = (id: string): boolean =>
  practiceKinds.some((kind) => id.startsWith(`${kind}/`));

export function taskNameOf(path: string): Pick<TaskName, 'set' | 'id'> {
  const [kind = '', id = ''] = path.split('/');
  return { set: kind === 'drills' ? drillSet : kind, id };
}

export function checkPractice(read: ReadFile, id: string, options: TaskCheckOptions): Verdict {
  const name = taskNameOf(id);
  return name.set === 'exams'
    ? checkExam(read, name.id, options.isOwn)
    : checkTask(read, name, options);
}
