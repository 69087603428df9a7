/** Checks a lesson's references: names in braces, and the steps, goals and hints in its tests. */
import { clusterNamesOf, worldByName } from '../../world/definition.ts';
import { actionText } from '../course.ts';
import type { Lesson, Step } from '../lesson.ts';
import { isPicture } from '../subject/subject-view.ts';
import { parseFileTarget } from '../subject/file-target.ts';
import { parseTarget } from '../subject/target.ts';
import { keyedEditions } from './earlier-goals.ts';
import type { LessonFile } from './lesson-file.ts';
import { namesIn } from './names.ts';
import { suggestName, type SourceLocation, type Problems } from './problems.ts';
import type { PlacedAction } from './proofs.ts';

export function checkReferences({ lesson, proofs, places }: LessonFile, problems: Problems): void {
  const known = (place: SourceLocation, what: string, id: string, ids: readonly string[]): void => {
    if (!ids.includes(id)) problems.add(place, `unknown ${what} "${id}"${suggestName(id, ids)}`);
  };
  const steps = lesson.steps.map(({ id }) => id);
  for (const step of lesson.steps) {
    checkNeeds(step, places, problems);
    checkStep(step, lesson.names, places, problems);
    checkPictureKeys(step, lesson, places, problems);
  }
  const checkActions = (actions: readonly PlacedAction[], id: string): void => {
    const asking = lesson.steps
      .filter((step) => step.id === id)
      .flatMap(({ goals }) => goals.flatMap((goal) => (goal.answer === undefined ? [] : goal.id)));
    for (const action of actions) {
      checkNames(actionText(action), action.place, lesson.names, problems);
      if ('tell' in action) known(action.place, 'question', action.tell, asking);
    }
  };
  for (const [name, solution] of Object.entries(proofs.solutions)) {
    const place = places.get(`solutions/${name}`) as SourceLocation;
    for (const step of Object.keys(solution)) known(place, 'step', step, steps);
    const missing = steps.filter((step) => solution[step] === undefined);
    if (missing.length > 0) {
      problems.add(place, `solution "${name}" has no actions for ${missing.join(', ')}`);
    }
    for (const [step, actions] of Object.entries(solution)) checkActions(actions, step);
  }
  for (const { place, step: id, run, fails, hint } of Object.values(proofs.rejects)) {
    known(place, 'step', id, steps);
    checkActions(run, id);
    const step = lesson.steps.find((each) => each.id === id);
    if (step === undefined) continue;
    if (step.lastEdition !== undefined)
      problems.add(place, `step "${id}" is retired, so its wrong attempts are not played`);
    for (const goal of fails)
      known(
        place,
        'goal',
        goal,
        step.goals.map((each) => each.id),
      );
    if (hint === undefined) continue;
    const automaticHints = step.hints
      .filter(({ when }) => when !== undefined)
      .map((each) => each.id);
    if (step.hints.some((each) => each.id === hint) && !automaticHints.includes(hint)) {
      problems.add(place, `hint "${hint}" cannot be triggered: it has no "when"`);
    } else known(place, 'hint', hint, automaticHints);
  }
}

/** Checks that each goal needs only goals above it, in every edition. */
function checkNeeds(step: Step, places: LessonFile['places'], problems: Problems): void {
  for (const goals of keyedEditions(step)) {
    const ids = goals.map(({ goal }) => goal.id);
    for (const [i, { goal, key }] of goals.entries()) {
      const before = ids.slice(0, i);
      for (const need of goal.needs ?? []) {
        if (before.includes(need)) continue;
        const cause = ids.includes(need)
          ? 'must be listed before it'
          : `does not exist${suggestName(need, before)}`;
        const place = places.get(key) as SourceLocation;
        problems.add(place, `goal "${goal.id}" needs "${need}", which ${cause}`);
      }
    }
  }
}

/** Checks a step's references to objects. */
function checkStep(
  { id: step, subject, faults = [] }: Step,
  names: Readonly<Record<string, string>>,
  places: LessonFile['places'],
  problems: Problems,
): void {
  for (const { cue, follow = '', highlight } of subject?.focus ?? []) {
    const place = places.get(`${step}/cue/${cue}`) as SourceLocation;
    for (const target of [follow, ...highlight]) checkNames(target, place, names, problems);
  }
  for (const [i, fault] of faults.entries()) {
    checkNames(
      actionText(fault),
      places.get(`${step}/fault/${i}`) as SourceLocation,
      names,
      problems,
    );
  }
}

/** Checks the targets in `subject`, `outline` and `pick`, and that the last two have a picture. */
function checkPictureKeys(
  { id, subject, outlines = {}, predict }: Step,
  lesson: Lesson,
  places: LessonFile['places'],
  problems: Problems,
): void {
  const check = (
    key: string,
    targets: readonly string[],
    place = subjectPlace(places, id),
  ): void => {
    if (!isPicture(subject) && targets.length > 0)
      problems.add(
        place,
        `"${key}" needs a picture: give step "${id}" a subject such as {of: pods}`,
      );
    for (const target of targets) checkTarget(target, place, lesson, problems);
  };
  if (isPicture(subject) && !subject.isKept && !subject.isDerived)
    check('subject', [
      ...subject.of,
      ...(subject.files ?? []).map((each) => parseFileTarget(each).place),
    ]);
  const clusters = (isPicture(subject) ? subject.of : [])
    .map(parseTarget)
    .flatMap((target) =>
      typeof target === 'string' || target.kind === 'machine'
        ? []
        : [target.cluster ?? worldByName(lesson.world.name)?.clusters?.[0]?.name],
    );
  if (new Set(clusters).size > 1 && !(isPicture(subject) && subject.form === 'compare'))
    problems.add(
      subjectPlace(places, id),
      'a picture shows one cluster: give all targets the same --cluster',
    );
  for (const [goal, targets] of Object.entries(outlines)) {
    const place = places.get(`${id}/outline/${goal}`);
    if (place) check('outline', targets, place);
  }
  check('pick', Object.values(predict?.pick ?? {}).flat(), places.get(`${id}/pick`));
}

function checkTarget(
  text: string,
  place: SourceLocation,
  lesson: Lesson,
  problems: Problems,
): void {
  checkNames(text, place, lesson.names, problems);
  const [target, world] = [parseTarget(text), worldByName(lesson.world.name)];
  if (typeof target === 'string' || world === undefined || namesIn(text).length > 0) return;
  const expect = (noun: string, name: string | undefined, known: readonly string[]): void => {
    if (name !== undefined && !known.includes(name))
      problems.add(
        place,
        `the world ${world.name} has no ${noun} "${name}"${suggestName(name, known)}`,
      );
  };
  expect('cluster', target.cluster, clusterNamesOf(world));
  if (target.kind === 'machine')
    expect(
      'machine',
      target.name,
      world.machines.map(({ name }) => name),
    );
}

/** Returns where a step's subject is declared, or else the step's location. */
export const subjectPlace = (places: LessonFile['places'], step: string): SourceLocation =>
  (places.get(`${step}/subject`) ??
    places.get('/subject') ??
    places.get(step) ??
    places.get('id')) as SourceLocation;

/** Reports each name in braces that the lesson does not define. */
export function checkNames(
  text: string,
  place: SourceLocation,
  names: Readonly<Record<string, string>>,
  problems: Problems,
): void {
  for (const name of namesIn(text)) {
    if (Object.hasOwn(names, name)) continue;
    const hint = suggestName(name, Object.keys(names)) || ': define it under `names`';
    problems.add(place, `unknown name {${name}}${hint}`);
  }
}
