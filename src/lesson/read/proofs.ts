/** Parses the tests of a lesson: its solutions, and the wrong attempts that it must reject. */
import { faultForms, parseFault } from '../../world/inputs/parse-fault.ts';
import type { LearnerAction } from '../course.ts';
import type { Step } from '../lesson.ts';
import { resolveKindName, namespace } from '../goals/resources.ts';
import type { SourceLocation } from './problems.ts';
import type { ReadBeside } from './text.ts';
import type { YamlPart } from './yaml-part.ts';
import { readVisitorsAction } from './visitors-part.ts';

/** An action with its source location. */
export type PlacedAction = { readonly place: SourceLocation } & LearnerAction;

/** A typical wrong attempt at a step. */
export interface Reject {
  readonly place: SourceLocation;
  readonly step: string;
  readonly run: readonly PlacedAction[];
  /** Exactly the goals that it misses. */
  readonly fails: readonly string[];
  /** The hint that must appear automatically. */
  readonly hint: string | undefined;
}

export interface Proofs {
  /** The option of each step's prediction that must come true, if the author named it. */
  readonly outcomes?: Readonly<Record<string, string | undefined>>;
  /** The time limit of each step, in simulated ms. */
  readonly waits: Readonly<Record<string, number>>;
  /** Actions by solution and step. */
  readonly solutions: Readonly<Record<string, Readonly<Record<string, readonly PlacedAction[]>>>>;
  readonly rejects: Readonly<Record<string, Reject>>;
  /** The reasons for skipping gates of `lesson check`, by gate and subject. */
  readonly waivers: Readonly<
    Record<string, { readonly place: SourceLocation; readonly reason: string }>
  >;
}

/** Parses the solutions, and adds the correct answers to question-only steps. */
export function readSolutions(
  part: YamlPart,
  steps: readonly Step[],
  readBeside: ReadBeside,
): Proofs['solutions'] {
  return fromEntries(part.entries(), (solution) => {
    const actions = fromEntries(solution.entries(), (each) => readActions(each, readBeside));
    const { place } = solution;
    for (const { id, questions } of steps) {
      if (questions === undefined) continue;
      const answers = questions.map(({ id: quiz, answer }) => ({ place, quiz, choice: answer }));
      actions[id] = [...(actions[id] ?? []), ...answers];
    }
    return actions;
  });
}

export const readWaivers = (part: YamlPart): Proofs['waivers'] =>
  fromEntries(part.entries(), (reason) => ({ place: reason.place, reason: reason.text() }));

export function readRejects(part: YamlPart, readBeside: ReadBeside): Proofs['rejects'] {
  return fromEntries(part.entries(), (each) => readReject(each, readBeside));
}

function readReject(part: YamlPart, readBeside: ReadBeside): Reject {
  const [[step, wrong] = ['', part], ...more] = part.entries();
  if (step === '' || more.length > 0) {
    part.report(`${part.name} needs exactly one step, with the wrong attempt`);
  }
  const { run, fails, hint } = wrong.fields(['run', 'fails'], ['hint']);
  const goals = fails.items().map((goal) => goal.id());
  if (goals.length === 0) fails.report('fails must name the goals that this reject fails');
  return {
    place: wrong.place,
    step,
    run: readActions(run, readBeside),
    fails: goals,
    hint: hint?.id(),
  };
}

/** @param readBeside without it, `write` cannot take its text `from` a file. */
export const readActions = (part: YamlPart, readBeside?: ReadBeside): PlacedAction[] =>
  part.items().map((each) => readAction(each, readBeside));

function readAction(part: YamlPart, readBeside: ReadBeside | undefined): PlacedAction {
  const { place } = part;
  if (part.isText()) return { place, command: part.text() };
  const fields = new Map(part.entries());
  const [what] = fields.keys();
  if (fields.has('visitors')) return { place, visitors: readVisitorsAction(part) };
  if (what === 'wait') return { place, waitMs: part.fields(['wait']).wait.duration() };
  if (fields.has('from') && readBeside !== undefined) {
    const { write, from } = part.fields(['write', 'from']);
    return { place, write: write.text(), text: readBeside(from.text(), place) };
  }
  if (what === 'write' || what === 'text') {
    const { write, text } = part.fields(['write', 'text']);
    return { place, write: write.text(), text: text.rawText() };
  }
  if (what === 'vim') {
    const { vim, keys, same } = part.fields(['vim', 'keys', 'same']);
    const inVim = { command: vim.text(), keys: keys.items().map((each) => each.text()) };
    return { place, command: same.text(), inVim };
  }
  if (what === 'visit') return { place, ...readVisit(part) };
  if (what === 'answer') return { place, ...readAnswer(part) };
  if (!fields.has('do')) {
    part.report(
      'this is not a valid action: write a command, {do: FAULT, …}, {wait: 10s}, {write: FILE, text: …}, {visit: URL}, {visitors: svc/NAME} or {answer: GOAL, type: …}',
    );
    return { place, waitMs: 0 };
  }
  return { place, fault: readFault(part, fields) };
}

/** `{visit: URL, trust: true, submit: Sign in, fields: {user: jane, token: {from: token.txt}}}` */
function readVisit(part: YamlPart): Extract<LearnerAction, { readonly visit: string }> {
  const { visit, trust, submit, fields } = part.fields(['visit'], ['trust', 'submit', 'fields']);
  if (fields !== undefined && submit === undefined)
    fields.report('fields need submit: the label of the button that sends them');
  if (trust !== undefined && trust.data() !== true) trust.report('trust can only be true');
  const typed = fields?.entries().map(([name, value]) => {
    const isFile = typeof value.data() === 'object';
    return [name, isFile ? { from: value.fields(['from']).from.text() } : value.text()] as const;
  });
  return {
    visit: visit.text(),
    ...(trust && { isTrusted: true }),
    ...(submit && { submit: submit.text() }),
    ...(typed && { fields: Object.fromEntries(typed) }),
  };
}

/** `{answer: how-many, type: 4}` or `{answer: whose, click: pod/{stray}}` */
function readAnswer(part: YamlPart): Extract<LearnerAction, { readonly tell: string }> {
  const { answer, type, click } = part.fields(['answer'], ['type', 'click']);
  if ((type === undefined) === (click === undefined)) {
    part.report('an answer needs either type or click');
  }
  const tell = answer.id();
  if (click === undefined) return { tell, answer: type?.text() ?? '' };
  const [word = '', name = ''] = click.text().split('/');
  const kind = word === 'machine' ? word : resolveKindName(word);
  if (kind === undefined || name === '') {
    click.report('this cannot be clicked: write pod/{name}, deploy/web or machine/worker-1');
  }
  const isHere = kind !== 'machine' && kind !== 'Node';
  return { tell, answer: { kind: kind ?? '', name, ...(isHere ? { namespace } : {}) } };
}

/** Parses a fault into the syntax of `parseFault`. Problems are reported at `part`. */
export function readFault(part: YamlPart, fields: ReadonlyMap<string, YamlPart>): string {
  const words = formatFault(fields);
  const problem = faultProblem(words);
  if (problem !== undefined) part.report(problem);
  return words;
}

/** Converts `{do: stop-unit, unit: kubelet, machine: worker-1}` to `stop-unit worker-1 kubelet`. */
function formatFault(fields: ReadonlyMap<string, YamlPart>): string {
  const what = fields.get('do')?.text() ?? '';
  const form = faultForms.find((each) => each.startsWith(`${what} `)) ?? '';
  const names = form.toLowerCase().split(' ').slice(1);
  for (const [name, part] of fields) {
    if (name !== 'do' && form !== '' && !names.includes(name)) {
      part.report(`${what} does not accept "${name}": it needs ${names.join(' and ')}`);
    }
  }
  return [what, ...names.flatMap((name) => fields.get(name)?.text() ?? [])].join(' ');
}

/** Returns the error message for an invalid fault. Object names may appear in braces. */
export function faultProblem(words: string): string | undefined {
  try {
    parseFault(words);
    return undefined;
  } catch (problem) {
    return (problem as Error).message;
  }
}

function fromEntries<Value>(
  entries: readonly (readonly [string, YamlPart])[],
  read: (part: YamlPart) => Value,
): Record<string, Value> {
  return Object.fromEntries(entries.map(([name, part]) => [name, read(part)]));
}
