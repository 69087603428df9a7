/** Builds an incident as a challenge: the lesson's setup starts the shop, and its step's setup breaks it. */
import { incidentCodeOf, parseIncidentId } from '../../lib/incident-name.ts';
import type { LessonLanguage } from '../../lib/languages.ts';
import type { Lesson } from '../lesson.ts';
import { plainText, sentencesIn } from '../plain-text.ts';
import { parOf } from '../read/par.ts';
import { Problems } from '../read/problems.ts';
import type { LessonSource, ParseResult } from '../read/read-lesson.ts';
import type { ReadFile } from '../read/text.ts';
import type { Block, LessonWords, StepWords } from '../words.ts';
import { editionsFile, readEditions } from './editions.ts';
import { incidentStep } from './incident.ts';
import { type CauseSource, readCause } from './read-cause.ts';
import { readShop, type Shop } from './read-shop.ts';
import { selectVariants } from './selection.ts';

/** The time between the break and the earliest alert, so that the chart shows the symptom. */
const alertDelayMs = 10_000;

export interface IncidentSource extends LessonSource {
  /** In the order of their repair. The one that struck last comes first, because it may hide the other. */
  readonly causes: readonly CauseSource[];
  readonly shop: Shop;
}

/** @param id see `selectVariants`. */
export function readIncident(read: ReadFile, id: string): ParseResult<IncidentSource> {
  const problems = new Problems();
  const variants = selectVariants(readEditions(read, problems), id);
  const shop = readShop(read, problems);
  if (shop === undefined || problems.found.length > 0) return { problems: problems.found };
  if (typeof variants === 'string')
    return { problems: [{ file: editionsFile, line: 1, cause: variants }] };
  const causes = variants
    .toReversed()
    .flatMap((each) => readCause(read, each, shop.variables.get(each.place), problems) ?? []);
  if (problems.found.length > 0) return { problems: problems.found };
  const words = { en: wordsOf(id, shop, causes, 'en'), zh: wordsOf(id, shop, causes, 'zh') };
  const places = new Map(shop.locations);
  for (const [i, { location }] of causes.flatMap(({ hints }) => hints).entries())
    places.set(`${incidentStep}/hint/${hintId(i)}`, location);
  const solutions = { repair: { [incidentStep]: causes.flatMap(({ repair }) => repair) } };
  const value: IncidentSource = {
    lesson: lessonOf(id, shop, causes),
    words,
    par: parOf({ solutions }),
    places,
    files: { en: { words: words.en, places }, zh: { words: words.zh, places } },
    proofs: { waits: { [incidentStep]: shop.waitMs }, waivers: {}, solutions, rejects: {} },
    causes,
    shop,
  };
  return { value, problems: [] };
}

const hintId = (index: number): string => `hint-${index + 1}`;

function lessonOf(id: string, shop: Shop, causes: readonly CauseSource[]): Lesson {
  const run = [
    { visitors: shop.visitors },
    // With its id, a session cannot count for another incident that has the same cause.
    { command: `: ${id}` },
    // The checker finds a failed command by the script's exit code.
    { command: 'set -e' },
    { waitMs: shop.healthyMs },
    ...causes.toReversed().flatMap(({ breaks }) => breaks),
    { waitMs: alertDelayMs },
  ];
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
        pane: 'application',
        setup: { apply: [], run, until: shop.alert },
        goals: shop.goals.map(({ goal }) => goal),
        hints: causes.flatMap(({ hints }) => hints).map((_, i) => ({ id: hintId(i) })),
      },
    ],
  };
}

function wordsOf(
  id: string,
  { texts, goals }: Shop,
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
  const step: StepWords = {
    task: [...text('task'), ...(causes.length > 1 ? text('twoCauses') : [])],
    goals: Object.fromEntries(goals.map((each) => [each.goal.id, each[language]])),
    // An empty text replaces the reason, which could give away the cause.
    fails: Object.fromEntries(goals.map(({ goal }) => [goal.id, []])),
    hints: Object.fromEntries(hints.map((blocks, i) => [hintId(i), blocks])),
    done: text('done'),
    cues: {},
    notes: {},
  };
  const name = parseIncidentId(id);
  const title = `${plain('title')} ${name === undefined ? id : incidentCodeOf(name)}`;
  return { title, about: plain('about'), steps: { [incidentStep]: step }, end: [] };
}
