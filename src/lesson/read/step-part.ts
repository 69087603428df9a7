/** A step out of `lesson.yaml`: what is asked, what is to be reached, what helps, what happens. */
import type { Hint, Prediction, Step } from '../lesson.ts';
import { readGoal } from './goal-part.ts';
import type { Place } from './problems.ts';
import { readQuiz } from './quiz-part.ts';
import { readCue, readScriptedFault } from './scene-parts.ts';
import { readSetup } from './setup-part.ts';
import type { ReadBeside } from './text.ts';
import type { YamlPart } from './yaml-part.ts';

export type Places = Map<string, Place>;

/** Simulated time that a step's proof may take, unless the step says otherwise. */
const usualWaitMs = 60_000;

/** Keys that have no meaning in a question-only step. */
const taskKeys = ['goals', 'predict', 'quiz', 'open', 'faults', 'allow', 'deny'] as const;

export function readStep(
  part: YamlPart,
  places: Places,
  readBeside: ReadBeside,
): { step: Step; waitMs: number } {
  const fields = part.fields(
    ['id'],
    [...taskKeys, 'questions', 'edition', 'setup', 'hints', 'camera', 'wait'],
  );
  const id = fields.id.id();
  claim(places, id, fields.id, 'step');
  /** Reads what has an id; two of a name cannot be told apart. */
  const read = <Thing extends { readonly id: string }>(
    each: YamlPart,
    what: string,
    reader: (part: YamlPart) => Thing,
  ): Thing => {
    const thing = reader(each);
    claim(places, `${id}/${what}/${thing.id}`, each, what);
    return thing;
  };
  const predict = fields.predict && readPrediction(fields.predict, id, places);
  const goals = fields.goals?.items().map((each) => read(each, 'goal', readGoal)) ?? [];
  const questions = fields.questions?.items().map((each) => read(each, 'question', readQuiz));
  if (questions !== undefined) {
    for (const key of taskKeys) fields[key]?.complain(`a step with questions has no "${key}"`);
  }
  if (goals.length + (questions?.length ?? 0) === 0) {
    (fields.goals ?? part).complain(`step "${id}" needs at least one goal, or questions`);
  }
  const quiz = fields.quiz && read(fields.quiz, 'quiz', readQuiz);
  const faults = fields.faults?.items().map((each, number) => {
    places.set(`${id}/fault/${number}`, each.place);
    return readScriptedFault(each);
  });
  const camera = fields.camera?.items().map((each) => read(each, 'cue', readCue));
  const step = {
    id,
    ...(fields.edition && { edition: fields.edition.count() }),
    ...(fields.setup && { setup: readSetup(fields.setup, places, readBeside, `${id}/`) }),
    ...(fields.open && { open: fields.open.text() }),
    ...(questions && { questions }),
    ...(predict === undefined ? {} : { predict }),
    goals,
    hints: fields.hints?.items().map((each) => read(each, 'hint', readHint)) ?? [],
    ...(quiz === undefined ? {} : { quiz }),
    ...(camera === undefined ? {} : { camera }),
    ...(faults === undefined ? {} : { faults }),
    ...(fields.allow && { allow: fields.allow.items().map((each) => each.text()) }),
    ...(fields.deny && { deny: fields.deny.items().map((each) => each.text()) }),
  };
  return { step, waitMs: fields.wait?.duration() ?? usualWaitMs };
}

function readPrediction(part: YamlPart, step: string, places: Places): Prediction {
  const { id, done, after, options } = part.fields(['id', 'done', 'options'], ['after']);
  places.set(`${step}/predict`, id.place);
  places.set(`${step}/done`, done.place);
  const given = options.entries().map(([option, expression]) => {
    places.set(`${step}/option/${option}`, expression.place);
    return [option, expression.text()] as const;
  });
  if (given.length < 2) options.complain('a prediction needs at least two options');
  return {
    id: id.id(),
    done: done.text(),
    afterMs: after?.duration() ?? 0,
    options: Object.fromEntries(given),
  };
}

function readHint(part: YamlPart): Hint {
  const { id, when } = part.fields(['id'], ['when']);
  return { id: id.id(), ...(when === undefined ? {} : { when: when.text() }) };
}

/** Notes where something stands; two of a name cannot be told apart. */
function claim(places: Places, key: string, part: YamlPart, what: string): void {
  const first = places.get(key);
  if (first !== undefined) {
    part.complain(
      `there is a ${what} "${key.split('/').at(-1) ?? ''}" already, in line ${first.line}`,
    );
  } else places.set(key, part.place);
}
