/** Estimates from a lesson's solution how it uses the files in the home folder. */
import { actionText, type Solutions } from '../../lesson/course.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { type FileUse, topOf } from './kept-files.ts';

const handWritten = /\.(ya?ml|json|sh|html|conf)$|Dockerfile/;
const createsFolder = /\b(git clone|helm create|helm pull)\b/;
/** Matches `.` as an argument, in JSON. */
const readsHome = / \.\/?[ "]/;

/** @param index the step that starts again. */
export function fileUse(lesson: Lesson, index: number, solution: Solutions[number]): FileUse {
  const actions = lesson.steps.slice(index).map(({ id }) => solution[id] ?? []);
  const commands = actions.flat().flatMap((action) => ('command' in action ? action.command : []));
  // Earlier steps count too: a kubeconfig may refer to a key that no later command names.
  const text = JSON.stringify([lesson, solution]);
  return {
    isTask(path) {
      const first = actions[0]?.find((action) =>
        'write' in action ? action.write === path : actionText(action).includes(topOf(path)),
      );
      return first !== undefined && 'write' in first;
    },
    // After `cd`, commands use a folder without naming it.
    isNeeded: (path) => path.includes('/') || text.includes(path) || readsHome.test(text),
    isOutput(path) {
      if (path.includes('/'))
        return commands.some((each) => createsFolder.test(each) && each.includes(topOf(path)));
      return !handWritten.test(path) && commands.some((each) => outputsOf(each).includes(path));
    },
  };
}

const outputsOf = (command: string): string[] =>
  [...command.matchAll(/(?:> *|\btee (?:-a )?|-(?:key)?out )(?:~\/)?([\w.-]+)/g)].map(
    ([, path = '']) => path,
  );
