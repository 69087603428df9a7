/**
 * Solutions with one thing wrong in them, made by machine. What the text asks for must be judged: a
 * mutant that solves the step all the same shows a goal that looks away.
 */
import type { PlacedAction, LessonSource, SourceLocation } from '../read/index.ts';
import { compileLesson } from '../compiled.ts';
import { isReadOnlyCommand } from '../read-only-commands.ts';
import { machineKind } from '../scope.ts';
import { textOfAction, type Way } from './ways.ts';

export interface Mutant {
  readonly way: Way;
  /** `let-it-go/wrong-tag`: so it is waived, and played. */
  readonly id: string;
  readonly place: SourceLocation;
  /** What was changed; undefined: it is wrong whatever the text says. */
  readonly value?: string;
  /** In plain words. */
  readonly what: string;
}

interface Change {
  readonly id: string;
  readonly value?: string;
  readonly what: string;
  readonly text: string;
}

/** Everything that people make. */
const sweep =
  'kubectl delete deployments,replicasets,statefulsets,daemonsets,jobs,pods,services --all --wait=false';

/** What that cannot touch. */
const unswept: ReadonlySet<string> = new Set([machineKind, 'Node', 'ConfigMap', 'Secret']);

export function mutantsOf({ lesson, proofs, places }: LessonSource): Mutant[] {
  const found = new Map<string, Mutant>();
  const add = (
    step: string,
    actions: readonly PlacedAction[],
    place: SourceLocation,
    change: Omit<Change, 'text'>,
  ) => {
    const way: Way = { step, actions, clicks: [], isExpected: (seen) => !seen.isSolved };
    const { value, what } = change;
    let id = `${step}/${change.id}`;
    for (let number = 2; found.has(id); number++) id = `${step}/${change.id}-${number}`;
    found.set(id, { way, id, place, what, ...(value === undefined ? {} : { value }) });
  };
  for (const { id: step, goals } of compileLesson(lesson).steps) {
    for (const solution of Object.values(proofs.solutions)) {
      const actions = solution[step] ?? [];
      for (const [number, action] of actions.entries()) {
        if ('tell' in action && typeof action.answer === 'string') {
          const answer = /^\d+$/.test(action.answer) ? `${Number(action.answer) + 1}` : 'nothing';
          const what = `with "${answer}" for an answer`;
          const changed = actions.with(number, { ...action, answer });
          add(step, changed, action.place, { id: 'wrong-answer', what });
        }
        if (!('command' in action) || isReadOnlyCommand(action.command)) continue;
        const others = actions.filter((other) => other !== action && isDoing(other));
        if (others.length > 0) {
          const rest = actions.filter((other) => other !== action);
          add(step, rest, action.place, { id: 'drop', what: `without \`${action.command}\`` });
        }
        for (const change of changesOf(action.command)) {
          // Where a helper stands is its own business.
          if (change.id === 'wrong-namespace' && others.length > 0) continue;
          const changed = actions.with(number, { ...action, command: change.text });
          const isName = change.id === 'wrong-name' && change.value !== undefined;
          // Whoever gives something another name calls it so from then on.
          const all = isName ? renamed(changed, number, change.value) : changed;
          add(step, all, action.place, change);
        }
      }
    }
    // Where something is to be deleted, to delete too much is for the wrong ways of its author.
    const all = Object.values(proofs.solutions).flatMap((solution) => solution[step] ?? []);
    if (all.some((action) => textOfAction(action).includes('kubectl delete '))) continue;
    // Goals about machines alone do not care, and to try it would cost a world.
    if (goals.every(({ kinds }) => [...kinds].every((kind) => unswept.has(kind)))) continue;
    const place = places.get(step) as SourceLocation;
    const what = `\`${sweep}\``;
    add(step, [{ place, command: sweep }], place, { id: 'delete-all', what });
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
  'command' in action ? !isReadOnlyCommand(action.command) : !('waitMs' in action);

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
