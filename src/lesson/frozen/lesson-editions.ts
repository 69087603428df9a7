/** Gives a lesson or a challenge the goals, names and texts of its frozen editions. */
import type { LessonLanguage } from '../../lib/languages.ts';
import type { Bilingual } from '../course.ts';
import { hideableTypes } from '../goals/hideable-variables.ts';
import type { Goal, Lesson } from '../lesson.ts';
import { readParagraph } from '../read/blocks.ts';
import { earlierGoalKey } from '../read/earlier-goals.ts';
import { flowMap, flowText } from '../read/flow-yaml.ts';
import { readGoal } from '../read/goal-part.ts';
import { type LessonFile, readNames } from '../read/lesson-file.ts';
import { namesIn, withNames } from '../read/names.ts';
import type { Problems, SourceLocation } from '../read/problems.ts';
import type { ReadFile } from '../read/text.ts';
import type { WordsFile } from '../read/words-file.ts';
import { parseYamlFile, type YamlPart } from '../read/yaml-part.ts';
import type { GoalWords, LessonWords, Span } from '../words.ts';
import {
  openFrozenFiles,
  parseFrozenFile,
  type Unfrozen,
  type WrittenEdition,
} from './frozen-file.ts';
import type { EntryName } from './frozen-index.ts';
import { joinHistory } from './history.ts';
import { type Rename, renameInExpression, renameInGoal, variablesOf } from './name-uses.ts';

/** The keys of a frozen goal's Markdown: its text, and its `### fail`, in each language. */
const textKeys = ['en', 'zh', 'enFail', 'zhFail'] as const;

interface GoalWithTexts {
  readonly part: YamlPart;
  readonly goal: Goal;
  readonly texts: Readonly<Partial<Record<(typeof textKeys)[number], string | undefined>>>;
}

interface Edition {
  readonly written: WrittenEdition;
  readonly goals: readonly GoalWithTexts[];
  readonly names: Lesson['names'];
  readonly variables: ReadonlySet<string>;
}

interface Source extends LessonFile {
  readonly words: Bilingual<LessonWords>;
  readonly files: Bilingual<WordsFile>;
}

/** Returns the parts of a parsed lesson that its frozen files add to. */
export function readLessonEditions(
  read: ReadFile,
  entry: EntryName,
  source: Source,
  problems: Problems,
): Pick<Source, 'lesson' | 'words' | 'places'> & { readonly unfrozen?: Unfrozen | undefined } {
  const { lesson } = source;
  const releases = openFrozenFiles(read, entry, problems).map(({ file, text }) => {
    const { world, names, editions } = parseFrozenFile(parseYamlFile(file, text, problems));
    const defined = names ? readNames(names, new Map()) : {};
    const parse = (goals: readonly YamlPart[]): Edition =>
      editionOf(goals.map(readFrozenGoal), defined);
    return { world, editions: editions.map((each) => ({ ...each, parsed: parse(each.goals) })) };
  });
  if (problems.found.length > 0) return source;
  // An inserted step is frozen after those of earlier editions.
  const byEdition = lesson.steps.toSorted((a, b) => (a.edition ?? 1) - (b.edition ?? 1));
  const own = new Map(byEdition.map(({ id }) => [id, ownEditions(source, id)]));
  const { world, steps, unfrozen } = joinHistory(
    { world: lesson.world, steps: own },
    releases,
    source.places.get('world') as SourceLocation,
    problems,
  );
  const names = { ...lesson.names };
  const places = new Map(source.places);
  const stepWords = { en: { ...source.words.en.steps }, zh: { ...source.words.zh.steps } };
  const withEditions = lesson.steps.map((step) => {
    const earlier = (steps.get(step.id) ?? []).slice(0, -1).map((edition, i) => {
      for (const { goal, part } of edition.goals)
        places.set(earlierGoalKey(step.id, i + 1, goal.id), part.place);
      checkHiddenVariables(edition, source, problems);
      return { edition, rename: addNames(edition, names, places) };
    });
    if (earlier.length === 0) return step;
    for (const language of ['en', 'zh'] as const) {
      const today = stepWords[language][step.id];
      const earlierEditions = earlier.map(({ edition, rename }) =>
        wordsOf(edition, language, rename, problems),
      );
      if (today) stepWords[language][step.id] = { ...today, earlierEditions };
    }
    const earlierGoals = earlier.map(({ edition, rename }) =>
      edition.goals.map(({ goal }) => renameInGoal(goal, rename)),
    );
    return { ...step, earlierGoals };
  });
  const { en, zh } = source.words;
  return {
    lesson: { ...lesson, world, names, steps: withEditions },
    words: { en: { ...en, steps: stepWords.en }, zh: { ...zh, steps: stepWords.zh } },
    places,
    unfrozen,
  };
}

/** Returns the editions that the lesson's own files have for a step. */
function ownEditions({ lesson, goalParts, files }: Source, step: string): Edition[] {
  const withTexts = (part: YamlPart): GoalWithTexts => {
    const goal = readGoal(part);
    const [en, zh, enFail, zhFail] = ['goal', 'fail'].flatMap((kind) =>
      [files.en, files.zh].map(({ markdown }) => markdown?.get(`${step}/${kind}/${goal.id}`)),
    );
    return { part, goal, texts: { en, zh, enFail, zhFail } };
  };
  return (goalParts?.get(step) ?? [[]]).map((parts) =>
    editionOf(parts.map(withTexts), lesson.names),
  );
}

function readFrozenGoal(part: YamlPart): GoalWithTexts {
  const fields = new Map(part.entries());
  const texts = Object.fromEntries(textKeys.map((key) => [key, fields.get(key)?.rawText()]));
  const condition = part.without(textKeys);
  return { part: condition, goal: readGoal(condition), texts };
}

function editionOf(goals: readonly GoalWithTexts[], defined: Lesson['names']): Edition {
  const inTexts = goals.flatMap(({ texts }) => namesIn(Object.values(texts).join(' ')));
  const variables = variablesOf(
    goals.map(({ goal }) => goal),
    inTexts,
    defined,
  );
  const used = Object.entries(defined).filter(([name]) => variables.has(name));
  const written = {
    goals: goals.map(({ part, goal, texts }) => ({
      id: goal.id,
      yaml: flowMap([
        ...part.entries().map(([key, value]) => [key, value.toFlow()] as const),
        ...Object.entries(texts).flatMap(([key, text]) =>
          text === undefined ? [] : [[key, flowText(text)] as const],
        ),
      ]),
    })),
    names: Object.fromEntries(used.map(([name, expression]) => [name, flowText(expression)])),
  };
  return { written, goals, names: Object.fromEntries(used), variables };
}

/**
 * Adds each name of an edition that the lesson now lacks or defines differently, as `NAME_1`,
 * `NAME_2` and so on. An author's names have no underscore.
 */
function addNames(
  edition: Edition,
  names: Record<string, string>,
  places: Map<string, SourceLocation>,
): Rename {
  const aliases = new Map<string, string>();
  const rename: Rename = (name) => aliases.get(name) ?? name;
  for (const [name, written] of Object.entries(edition.names)) {
    const expression = renameInExpression(written, rename);
    if (names[name] === expression) continue;
    let number = 1;
    while ((names[`${name}_${number}`] ?? expression) !== expression) number++;
    const alias = `${name}_${number}`;
    aliases.set(name, alias);
    names[alias] = expression;
    places.set(`names/${alias}`, edition.goals[0]?.part.place as SourceLocation);
  }
  return rename;
}

/** Reports a new name that would hide a built-in variable from an edition's goals. */
function checkHiddenVariables(
  { variables, names }: Edition,
  { places }: Source,
  problems: Problems,
): void {
  for (const name of Object.keys(hideableTypes)) {
    const place = places.get(`names/${name}`);
    if (place && variables.has(name) && !(name in names))
      problems.add(place, `frozen goals use the built-in variable "${name}": choose another name`);
  }
}

function wordsOf(
  { goals, names }: Edition,
  language: LessonLanguage,
  rename: Rename,
  problems: Problems,
): GoalWords {
  const braced = Object.fromEntries(Object.keys(names).map((name) => [name, `{${rename(name)}}`]));
  const spansOf = (key: (typeof textKeys)[number]): Record<string, Span[]> =>
    Object.fromEntries(
      goals.flatMap(({ goal, part: { place }, texts: { [key]: text } }) =>
        text === undefined
          ? []
          : [[goal.id, readParagraph([{ text: withNames(text, braced), place }], problems)]],
      ),
    );
  return { goals: spansOf(language), fails: spansOf(`${language}Fail`) };
}
