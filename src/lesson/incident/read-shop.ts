/** Reads `incidents/shop.yaml`: the healthy shop, and the goals and texts of every incident. */
import type { Bilingual } from '../course.ts';
import type { LessonWorld } from '../lesson-world.ts';
import type { Goal, Setup, Visitors } from '../lesson.ts';
import { expandManifest } from '../read/challenge-manifest.ts';
import { earlierGoalKey } from '../read/earlier-goals.ts';
import { readGoal } from '../read/goal-part.ts';
import type { Problems, SourceLocation } from '../read/problems.ts';
import { readSetup } from '../read/setup-part.ts';
import { openText, type ReadFile } from '../read/text.ts';
import { readSetupVisitors } from '../read/visitors-part.ts';
import { readWorld, worldKeys } from '../read/world-part.ts';
import { parseYamlFile, type YamlPart } from '../read/yaml-part.ts';
import { readHint, readSentence } from '../read/yaml-texts.ts';
import type { Block, Span } from '../words.ts';
import { incidentStep } from './incident.ts';

const file = 'incidents/shop.yaml';
const textKeys = ['title', 'about', 'task', 'twoCauses', 'otherCause', 'done'] as const;

export interface Shop {
  readonly world: LessonWorld;
  readonly setup: Setup;
  readonly visitors: Visitors;
  readonly minutesPerCause: number;
  /** How long visitors are served before the break, in the step's first edition. */
  readonly healthyMs: number;
  /** True when the learner is called. */
  readonly alert: string;
  /** How long the goals may take after the repair. */
  readonly waitMs: number;
  readonly goals: readonly (Bilingual<readonly Span[]> & { readonly goal: Goal })[];
  readonly causeGoalText: Bilingual<readonly Span[]>;
  readonly safeguardGoalText: Bilingual<readonly Span[]>;
  /** The goals in their author's syntax, for exam tasks. */
  readonly written: Readonly<Record<'goals' | 'causeGoal' | 'safeguardGoal', YamlPart>>;
  /** Parts of expressions that the causes share, by name. They may contain `__place__`. */
  readonly expressions: ReadonlyMap<string, string>;
  /** The variables of each place. */
  readonly variables: ReadonlyMap<string, ReadonlyMap<string, string>>;
  readonly texts: Readonly<Record<(typeof textKeys)[number], Bilingual<readonly Block[]>>>;
  readonly locations: ReadonlyMap<string, SourceLocation>;
}

export function readShop(read: ReadFile, problems: Problems): Shop | undefined {
  const text = openText(read, file, problems);
  if (text === undefined) return undefined;
  const whole = parseYamlFile(file, text, problems);
  const fields = whole.fields(
    [
      'minutes',
      'objects',
      'setup',
      'visitors',
      'healthy',
      'alert',
      'wait',
      'goals',
      'causeGoal',
      'safeguardGoal',
      'expressions',
      'places',
      ...textKeys,
    ],
    worldKeys,
  );
  const locations = new Map([
    ['world', whole.place],
    [incidentStep, fields.task.place],
    [`${incidentStep}/until`, fields.alert.place],
  ]);
  const setup = readSetup(
    fields.setup,
    locations,
    (path, from) => openText(read, `incidents/${path}`, problems, from) ?? '',
  );
  const goalText = (part: YamlPart): Bilingual<readonly Span[]> => {
    const { en, zh } = part.fields(['en', 'zh']);
    return { en: readSentence(en, problems), zh: readSentence(zh, problems) };
  };
  const goals = fields.goals.items().map((part) => {
    const { en, zh, ...condition } = Object.fromEntries(
      part.entries().map(([key, value]) => [key, value.data()]),
    );
    const goal = readGoal(part.withData(condition));
    locations.set(`${incidentStep}/goal/${goal.id}`, part.place);
    locations.set(earlierGoalKey(incidentStep, 1, goal.id), part.place);
    return { goal, ...goalText(part.withData({ en, zh })) };
  });
  return {
    world: readWorld('three-nodes', 1, fields),
    setup: { ...setup, run: [{ command: createCommand(fields.objects) }, ...(setup.run ?? [])] },
    visitors: readSetupVisitors(fields.visitors),
    minutesPerCause: fields.minutes.count(),
    healthyMs: fields.healthy.duration(),
    alert: fields.alert.text(),
    waitMs: fields.wait.duration(),
    goals,
    written: fields,
    causeGoalText: goalText(fields.causeGoal),
    safeguardGoalText: goalText(fields.safeguardGoal),
    expressions: new Map(fields.expressions.entries().map(([name, part]) => [name, part.text()])),
    variables: new Map(
      fields.places
        .entries()
        .map(([place, part]) => [
          place,
          new Map(part.entries().map(([name, value]) => [name, value.text()])),
        ]),
    ),
    texts: Object.fromEntries(
      textKeys.map((key) => [key, readHint(fields[key], problems)]),
    ) as Shop['texts'],
    locations,
  };
}

/** Creates the objects without a file or a last-applied annotation, which the learner could just apply again. */
export function createCommand(objects: YamlPart): string {
  const manifests = objects.items().map((part) => expandManifest(part.data()));
  return `kubectl create -f - <<'EOF'\n${manifests.join('---\n')}EOF`;
}
