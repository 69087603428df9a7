/**
 * Parses a challenge from `challenges/ID.yaml`: its setup, goals, hints and repairs, in the languages
 * of its title. The result is a lesson with one step.
 */
import type { Bilingual } from '../course.ts';
import type { Goal, Lesson } from '../lesson.ts';
import { plainText, sentencesIn } from '../plain-text.ts';
import type { Block, LessonWords, Span, StepWords } from '../words.ts';
import { readBilingual, readHint, readLines, readSentence } from './yaml-texts.ts';
import { expandManifest } from './challenge-manifest.ts';
import { SharedTemplates } from './challenge-shared.ts';
import { readWrongRepair } from './challenge-wrong.ts';
import { earlierGoalKey, earlierGoalParts } from './earlier-goals.ts';
import { readGoal } from './goal-part.ts';
import { bilingualFields, onlyLanguageOf } from './languages.ts';
import { readNames } from './lesson-file.ts';
import { parOf } from './par.ts';
import { type SourceLocation, Problems } from './problems.ts';
import { type PlacedAction, readActions, readWaivers } from './proofs.ts';
import type { LessonSource, ParseResult } from './read-lesson.ts';
import { readSetupRun } from './setup-part.ts';
import { readSyllabus, syllabusKeys } from './syllabus.ts';
import { openText, type ReadFile } from './text.ts';
import type { WordsFile } from './words-file.ts';
import { parseYamlFile, type YamlPart } from './yaml-part.ts';
import type { LessonLanguage } from '../../lib/languages.ts';
import { readWorld, worldKeys } from './world-part.ts';
import { readSetupVisitors } from './visitors-part.ts';

/** The id of the only step. */
const step = 'mend';
/** The hints, from the vaguest to the most specific. */
const hintIds = ['nudge', 'where-to-look', 'nearly-there'] as const;
const hintIdAt = (index: number): string => hintIds[index] ?? `hint-${index + 1}`;
const defaultWaitMs = 60_000;

/** Returns the path of a challenge's file. */
export const challengeFile = (id: string): string => `challenges/${id}.yaml`;

export function readChallenge(read: ReadFile, id: string): ParseResult<LessonSource> {
  const problems = new Problems();
  const file = challengeFile(id);
  const text = openText(read, file, problems);
  if (text === undefined) return { problems: problems.found };
  const value = new ChallengeParser(new SharedTemplates(read, problems), problems).read(
    id,
    parseYamlFile(file, text, problems),
  );
  return problems.found.length > 0 ? { problems: problems.found } : { value, problems: [] };
}

class ChallengeParser {
  private readonly shared: SharedTemplates;
  private readonly problems: Problems;
  private readonly places = new Map<string, SourceLocation>();
  private onlyLanguage: LessonLanguage | undefined;

  constructor(shared: SharedTemplates, problems: Problems) {
    this.shared = shared;
    this.problems = problems;
  }

  read(id: string, whole: YamlPart): LessonSource {
    const fields = whole.fields(
      ['minutes', 'title', 'complaint', 'symptom', 'goals', 'mended', 'repairs'],
      [
        ...syllabusKeys,
        'world',
        ...worldKeys,
        'hints',
        'wrong',
        'apply',
        'run',
        'visitors',
        'names',
        'wait',
        'waive',
        'earlierGoals',
      ],
    );
    const onlyLanguage = (this.onlyLanguage = onlyLanguageOf(fields.title));
    const at = (key: string, { place }: YamlPart): void => void this.places.set(key, place);
    for (const key of ['id', step]) at(key, whole);
    at('world', fields.world ?? whole);
    at('until', fields.symptom);
    at('solutions', fields.repairs);
    at('rejects', fields.wrong ?? whole);
    at(`${step}/done`, fields.mended);
    at('end', fields.mended);
    const goalParts = fields.goals.items();
    const goals = goalParts.map((part) => this.goal(part));
    const earlier = earlierGoalParts(fields.earlierGoals, goalParts).map((parts, i) =>
      parts.map((part) => this.goal(part, i + 1)),
    );
    const earlierGoals = earlier.map((edition) => edition.map(({ goal }) => goal));
    // An id that several editions have gets its newest text.
    const everyGoal = [...earlier.flat(), ...goals];
    const hints = fields.hints?.items() ?? [];
    if (hints.length !== hintIds.length)
      (fields.hints ?? whole).reportBreach(`a challenge needs ${hintIds.length} hints`);
    const said = hints.map((part, i) => {
      at(`${step}/hint/${hintIdAt(i)}`, part);
      return readHint(part, this.problems, onlyLanguage);
    });
    const wrong = (fields.wrong?.entries() ?? []).map((entry) => {
      const ids = goals.map(({ goal }) => goal.id);
      const repair = readWrongRepair(entry, ids, this.shared, onlyLanguage);
      this.places.set(`rejects/${repair.name}`, repair.place);
      this.places.set(`${step}/hint/${repair.name}`, repair.en.place);
      const why = {
        en: readLines(repair.en, this.problems),
        zh: readLines(repair.zh, this.problems),
      };
      return { ...repair, why };
    });
    const lesson: Lesson = {
      id,
      kind: 'challenge',
      ...readSyllabus(fields, this.places),
      minutes: fields.minutes.count(),
      world: readWorld(fields.world?.text() ?? 'three-nodes', 1, fields),
      setup: {
        apply: this.files(fields.apply?.items() ?? []),
        ...(fields.run === undefined ? {} : { run: readSetupRun(fields.run) }),
        until: fields.symptom.text(),
        ...(fields.visitors && { visitors: readSetupVisitors(fields.visitors) }),
      },
      names: fields.names === undefined ? {} : readNames(fields.names, this.places),
      steps: [
        {
          id: step,
          goals: goals.map(({ goal }) => goal),
          ...(earlierGoals.length > 0 && { earlierGoals }),
          hints: [
            ...hints.map((_, i) => ({ id: hintIdAt(i) })),
            ...wrong.map(({ name, when }) => ({ id: name, when })),
          ],
        },
      ],
    };
    const [title, complaint] = [
      readBilingual(fields.title, this.problems, onlyLanguage),
      readBilingual(fields.complaint, this.problems, onlyLanguage),
    ];
    const doneText = readBilingual(fields.mended, this.problems, onlyLanguage);
    const words = (language: LessonLanguage): LessonWords => {
      const stepWords: StepWords = {
        task: complaint[language],
        goals: Object.fromEntries(everyGoal.map(({ goal, said: all }) => [goal.id, all[language]])),
        hints: Object.fromEntries([
          ...said.map((all, i) => [hintIdAt(i), all[language]] as const),
          ...wrong.map(({ name, why }) => [name, why[language]] as const),
        ]),
        done: doneText[language],
        // A reason would give away the cause, so only a trial may have a text.
        fails: Object.fromEntries(everyGoal.map(({ goal, tried }) => [goal.id, tried[language]])),
        cues: {},
        notes: {},
      };
      return {
        title: plain(title[language]),
        about: plain(complaint[language]),
        steps: { [step]: stepWords },
        end: [],
      };
    };
    const both = { en: words('en'), zh: words('zh') };
    const { places } = this;
    const fileIn = (language: LessonLanguage): WordsFile => ({
      words: both[language],
      places,
      markdown: new Map(
        everyGoal.flatMap(({ goal, texts }) => [
          [`${step}/goal/${goal.id}`, texts[language].text()],
          [`${step}/fail/${goal.id}`, ''],
        ]),
      ),
    });
    const conditions = [...earlier, goals].map((edition) =>
      edition.map(({ condition }) => condition),
    );
    const solutions = this.repairs(fields.repairs);
    return {
      lesson,
      words: both,
      breaches: this.problems.breaches,
      ...(onlyLanguage && { onlyLanguage }),
      par: parOf({ solutions }),
      places,
      goalParts: new Map([[step, conditions]]),
      files: { en: fileIn('en'), zh: fileIn('zh') },
      proofs: {
        waits: { [step]: fields.wait?.duration() ?? defaultWaitMs },
        waivers: fields.waive === undefined ? {} : readWaivers(fields.waive),
        solutions,
        rejects: Object.fromEntries(
          wrong.map(({ name, place, run, misses }) => [
            name,
            { place, step, run, fails: misses, hint: name },
          ]),
        ),
      },
    };
  }

  /** Returns the full manifests for the learner's home directory, each named after its object. */
  private files(parts: readonly YamlPart[]): Lesson['setup']['apply'] {
    const files = new Map<string, string>();
    for (const part of parts) {
      const isWritten = part.entries().some(([key]) => key === 'kind');
      const object = isWritten ? part.data() : this.shared.instantiate('objects', part).value;
      const { metadata } = object as { readonly metadata?: { readonly name?: string } };
      if (metadata?.name === undefined) {
        part.report('an object needs metadata with a name');
        continue;
      }
      const path = `${metadata.name}.yaml`;
      const before = files.get(path);
      files.set(path, `${before === undefined ? '' : `${before}---\n`}${expandManifest(object)}`);
    }
    return [...files].map(([path, text]) => ({ path, text }));
  }

  /** Parses a shared goal, `{ready: {of: web, count: 3}}`, or `{id: …, cel: …, en: …, zh: …}`. */
  private goal(
    part: YamlPart,
    earlierEdition?: number,
  ): {
    goal: Goal;
    condition: YamlPart;
    texts: Bilingual<YamlPart>;
    said: Bilingual<readonly Span[]>;
    /** The text that stands in place of its trial's commands. */
    tried: Bilingual<readonly Span[]>;
  } {
    const isOwn = part.entries().some(([key]) => key === 'id');
    const { name, value } = isOwn
      ? { name: '', value: part.data() }
      : this.shared.instantiate('goals', part);
    const { en, zh, fail, ...rest } = value as Record<string, unknown>;
    const condition = part.withData({ id: name, ...rest });
    const goal = readGoal(condition);
    const key = earlierEdition
      ? earlierGoalKey(step, earlierEdition, goal.id)
      : `${step}/goal/${goal.id}`;
    if (this.places.has(key)) part.report(`duplicate goal "${goal.id}"`);
    this.places.set(key, part.place);
    const said = bilingualFields(part.withData({ en, zh }), this.onlyLanguage);
    if (fail !== undefined && !('trial' in rest))
      part.report('in a challenge, only a goal with a trial may have "fail"');
    const tried =
      fail === undefined ? undefined : bilingualFields(part.withData(fail), this.onlyLanguage);
    return {
      goal,
      tried: {
        en: tried ? readSentence(tried.en, this.problems) : [],
        zh: tried ? readSentence(tried.zh, this.problems) : [],
      },
      condition,
      texts: said,
      said: { en: readSentence(said.en, this.problems), zh: readSentence(said.zh, this.problems) },
    };
  }

  /** Parses the correct repairs as solutions. */
  private repairs(part: YamlPart): LessonSource['proofs']['solutions'] {
    const all = part.items().map((repair, i): [string, Record<string, readonly PlacedAction[]>] => {
      const name = `repair-${i + 1}`;
      this.places.set(`solutions/${name}`, repair.place);
      return [name, { [step]: readActions(repair) }];
    });
    return Object.fromEntries(all);
  }
}

const plain = (blocks: readonly Block[]): string => plainText(sentencesIn(blocks).flat());
