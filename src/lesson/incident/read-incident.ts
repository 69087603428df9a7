/** Builds an incident as a challenge: the lesson's setup starts the shop, and its step's setup breaks it. */
import { incidentCodeOf, parseIncidentId } from '../../lib/incident-name.ts';
import type { LessonLanguage } from '../../lib/languages.ts';
import type { Lesson } from '../lesson.ts';
import { plainText, sentencesIn } from '../plain-text.ts';
import { parOf } from '../read/par.ts';
import { Problems } from '../read/problems.ts';
import type { PlacedAction, Proofs, Reject } from '../read/proofs.ts';
import type { LessonSource, ParseResult } from '../read/read-lesson.ts';
import type { ReadFile } from '../read/text.ts';
import type { Block, LessonWords, StepWords } from '../words.ts';
import { editionsFile, readEditions } from './editions.ts';
import { causeGoal, incidentStep, safeguardGoal } from './incident.ts';
import { type CauseSource, readCause } from './read-cause.ts';
import { readShop, type Shop } from './read-shop.ts';
import { readSurroundings, type Surroundings } from './read-surroundings.ts';
import { selectVariants } from './selection.ts';
import { buildStepEditions } from './step-editions.ts';

export interface IncidentSource extends LessonSource {
  /** In the order of their repair. The one that struck last comes first, because it may hide the other. */
  readonly causes: readonly CauseSource[];
  readonly shop: Shop;
  readonly surroundings: Surroundings;
}

/** @param id see `selectVariants`. */
export function readIncident(read: ReadFile, id: string): ParseResult<IncidentSource> {
  const problems = new Problems();
  const variants = selectVariants(readEditions(read, problems), id);
  const shop = readShop(read, problems);
  const surroundings = readSurroundings(read, id, problems);
  if (shop === undefined || surroundings === undefined || problems.found.length > 0)
    return { problems: problems.found };
  if (typeof variants === 'string')
    return { problems: [{ file: editionsFile, line: 1, cause: variants }] };
  const causes = variants
    .toReversed()
    .flatMap((each) => readCause(read, each, shop, problems) ?? []);
  if (problems.found.length > 0) return { problems: problems.found };
  const words = { en: wordsOf(id, shop, causes, 'en'), zh: wordsOf(id, shop, causes, 'zh') };
  const places = new Map(shop.locations);
  for (const [i, { location }] of causes.flatMap(({ hints }) => hints).entries())
    places.set(`${incidentStep}/hint/${hintId(i)}`, location);
  for (const { locations } of causes)
    places.set(`${incidentStep}/goal/${causeGoal}`, locations.fixed);
  const others = otherAttemptsOf(causes);
  const solutions = { repair: { [incidentStep]: causes.flatMap(({ repair }) => repair) } };
  const value: IncidentSource = {
    lesson: lessonOf(id, shop, surroundings, causes),
    words,
    par: parOf({ solutions }),
    places,
    files: { en: { words: words.en, places }, zh: { words: words.zh, places } },
    proofs: {
      waits: { [incidentStep]: shop.waitMs },
      waivers: {},
      solutions: { ...solutions, ...others.solutions },
      rejects: others.rejects,
    },
    causes,
    shop,
    surroundings,
  };
  return { value, problems: [] };
}

/** Returns the causes' named attempts. In a pair, a name starts with its cause, and the other cause is repaired. */
function otherAttemptsOf(causes: readonly CauseSource[]): Pick<Proofs, 'solutions' | 'rejects'> {
  const solutions: Record<string, Proofs['solutions'][string]> = {};
  const rejects: Record<string, Reject> = {};
  for (const cause of causes) {
    const prefix = causes.length > 1 ? `${cause.report.id}-` : '';
    const complete = (run: readonly PlacedAction[]): PlacedAction[] =>
      causes.flatMap((each) => (each === cause ? run : each.repair));
    for (const { name, run } of cause.otherRepairs)
      solutions[prefix + name] = { [incidentStep]: complete(run) };
    for (const { name, run, location: place } of cause.wrong)
      rejects[prefix + name] = {
        place,
        step: incidentStep,
        run: complete(run),
        fails: [causeGoal],
        hint: undefined,
      };
  }
  return { solutions, rejects };
}

const hintId = (index: number): string => `hint-${index + 1}`;

function lessonOf(
  id: string,
  shop: Shop,
  surroundings: Surroundings,
  causes: readonly CauseSource[],
): Lesson {
  return {
    id,
    kind: 'challenge',
    minutes: shop.minutesPerCause * causes.length,
    world: shop.world,
    setup: shop.setup,
    names: {},
    steps: [
      {
        id: incidentStep,
        subject: { show: 'application' },
        ...buildStepEditions(id, shop, surroundings, causes.toReversed()),
        hints: causes.flatMap(({ hints }) => hints).map((_, i) => ({ id: hintId(i) })),
      },
    ],
  };
}

function wordsOf(
  id: string,
  { texts, goals, causeGoalText, safeguardGoalText }: Shop,
  causes: readonly CauseSource[],
  language: LessonLanguage,
): LessonWords {
  const text = (key: keyof Shop['texts']): readonly Block[] => texts[key][language];
  const plain = (key: keyof Shop['texts']): string => plainText(sentencesIn(text(key)).flat());
  const hints = causes.flatMap((cause, i) =>
    cause.hints.map((hint, j) => [
      ...(i > 0 && j === 0 ? text('otherCause') : []),
      ...hint[language],
    ]),
  );
  const goalTexts = {
    ...Object.fromEntries(goals.map((each) => [each.goal.id, each[language]])),
    [causeGoal]: causeGoalText[language],
    [safeguardGoal]: safeguardGoalText[language],
  };
  const step: StepWords = {
    task: [...text('task'), ...(causes.length > 1 ? text('twoCauses') : [])],
    goals: goalTexts,
    // An empty text replaces the reason, which could give away the cause.
    fails: Object.fromEntries(Object.keys(goalTexts).map((goal) => [goal, []])),
    hints: Object.fromEntries(hints.map((blocks, i) => [hintId(i), blocks])),
    done: text('done'),
    cues: {},
    notes: {},
  };
  const name = parseIncidentId(id);
  const title = `${plain('title')} ${name === undefined ? id : incidentCodeOf(name)}`;
  return { title, about: plain('about'), steps: { [incidentStep]: step }, end: [] };
}
