/**
 * Generates mutants: solutions with one deliberate error. A mutant that still solves the step shows
 * that the goals do not check something that the text asks for.
 */
import type { PlacedAction, LessonSource, SourceLocation } from '../read/index.ts';
import { compileLesson } from '../goals/compiled.ts';
import { startsReadOnly } from '../goals/earlier-command-rules.ts';
import { machineKind } from '../goals/pseudo-kinds.ts';
import { formatAction, type Attempt } from './attempts.ts';

export interface Mutant {
  readonly attempt: Attempt;
  /** Its name in waivers and in `lesson play`: `let-it-go/wrong-tag`. */
  readonly id: string;
  readonly place: SourceLocation;
  /** The value that was changed. Undefined if the mutant is wrong whatever the text says. */
  readonly value?: string;
  /** A description for error messages. */
  readonly what: string;
}

interface Change {
  readonly id: string;
  readonly value?: string;
  readonly what: string;
  readonly text: string;
}

/** Deletes every workload and Service. */
const deleteAll =
  'kubectl delete deployments,replicasets,statefulsets,daemonsets,jobs,pods,services --all --wait=false';

/** The kinds that `deleteAll` does not affect. */
const unaffectedKinds: ReadonlySet<string> = new Set([machineKind, 'Node', 'ConfigMap', 'Secret']);

export function mutantsOf({ lesson, proofs, places }: LessonSource): Mutant[] {
  const found = new Map<string, Mutant>();
  const add = (
    step: string,
    actions: readonly PlacedAction[],
    place: SourceLocation,
    change: Omit<Change, 'text'>,
  ) => {
    const attempt: Attempt = {
      step,
      actions,
      clicks: [],
      isExpected: (result) => !result.isSolved,
    };
    const { value, what } = change;
    let id = `${step}/${change.id}`;
    for (let number = 2; found.has(id); number++) id = `${step}/${change.id}-${number}`;
    found.set(id, { attempt, id, place, what, ...(value === undefined ? {} : { value }) });
  };
  for (const { id: step, goals } of compileLesson(lesson).steps) {
    if (!lesson.steps.some(({ id }) => id === step)) continue;
    for (const solution of Object.values(proofs.solutions)) {
      const actions = solution[step] ?? [];
      for (const [number, action] of actions.entries()) {
        if ('tell' in action && typeof action.answer === 'string') {
          const answer = /^\d+$/.test(action.answer) ? `${Number(action.answer) + 1}` : 'nothing';
          const what = `with the answer "${answer}"`;
          const changed = actions.with(number, { ...action, answer });
          add(step, changed, action.place, { id: 'wrong-answer', what });
        }
        if (!('command' in action) || startsReadOnly(action.command)) continue;
        const others = actions.filter((other) => other !== action && isDoing(other));
        if (others.length > 0) {
          const rest = actions.filter((other) => other !== action);
          add(step, rest, action.place, { id: 'drop', what: `without \`${action.command}\`` });
        }
        for (const change of changesOf(action.command)) {
          // The namespace of a helper object does not matter.
          if (change.id === 'wrong-namespace' && others.length > 0) continue;
          const changed = actions.with(number, { ...action, command: change.text });
          const isName = change.id === 'wrong-name' && change.value !== undefined;
          // Later commands use the new name too.
          const all = isName ? renamed(changed, number, change.value) : changed;
          add(step, all, action.place, change);
        }
      }
    }
    // If the step deletes something, the author's rejects cover deleting too much.
    const all = Object.values(proofs.solutions).flatMap((solution) => solution[step] ?? []);
    if (all.some((action) => formatAction(action).includes('kubectl delete '))) continue;
    // Skip goals that it cannot affect: playing it would cost a new world.
    if (goals.every(({ kinds }) => [...kinds].every((kind) => unaffectedKinds.has(kind)))) continue;
    const place = places.get(step) as SourceLocation;
    const what = `\`${deleteAll}\``;
    add(step, [{ place, command: deleteAll }], place, { id: 'delete-all', what });
  }
  return [...found.values()];
}

const renamed = (
  actions: readonly PlacedAction[],
  from: number,
  name: string,
): readonly PlacedAction[] =>
  actions.map((action, i) =>
    i > from && 'command' in action
      ? {
          ...action,
          command: action.command.replaceAll(new RegExp(`\\b${name}\\b`, 'g'), `my-${name}`),
        }
      : action,
  );

const isDoing = (action: PlacedAction): boolean =>
  'command' in action ? !startsReadOnly(action.command) : !('waitMs' in action);

function* changesOf(command: string): Generator<Change> {
  const change = (id: string, text: string, value?: string): Change => ({
    ...{ id, text, what: `\`${text}\`` },
    ...(value === undefined ? {} : { value }),
  });
  for (const [whole, before = '', count = ''] of command.matchAll(/(--replicas[= ])(\d+)/g)) {
    const number = Number(count);
    yield change('one-more', command.replace(whole, `${before}${number + 1}`), count);
    if (number > 0)
      yield change('one-less', command.replace(whole, `${before}${number - 1}`), count);
  }
  const [whole = '', before = '', name = ''] =
    /^(kubectl run |kubectl create [a-z]+ (?:[a-z]+ )?|.*--name=)([a-z][\w-]*)/.exec(command) ?? [];
  if (name !== '') yield change('wrong-name', command.replace(whole, `${before}my-${name}`), name);
  const [image = '', repository = '', tag = ''] =
    /([=/\w.-]+:)(\d+\.\d+)(?!\S*[\w])/.exec(command) ?? [];
  if (tag !== '') {
    const [major = '', minor = ''] = tag.split('.');
    const other = `${major}.${Number(minor) - 1}`;
    yield change('wrong-tag', command.replace(image, `${repository}${other}`), tag);
  }
  if (
    /^kubectl (run|create|apply|expose)\b/.test(command) &&
    !/ (-n|--namespace)\b/.test(command)
  ) {
    yield change('wrong-namespace', command.replace('kubectl', 'kubectl --namespace=kube-public'));
  }
}
