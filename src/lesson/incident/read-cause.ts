/** Reads `incidents/causes/ID.yaml` with the variables of one place. */
import type { Bilingual } from '../course.ts';
import { fillVariables } from '../exam/read/variables.ts';
import type { Expression, SetupAction } from '../lesson.ts';
import type { Problems, SourceLocation } from '../read/problems.ts';
import { type PlacedAction, readActions } from '../read/proofs.ts';
import { readSetupRun } from '../read/setup-part.ts';
import { openText, type ReadFile } from '../read/text.ts';
import { parseYamlFile, type YamlPart } from '../read/yaml-part.ts';
import { readBilingual, readHint } from '../read/yaml-texts.ts';
import type { Block } from '../words.ts';
import type { Variant } from './editions.ts';
import type { IncidentCause } from './incident.ts';
import type { Shop } from './read-shop.ts';
import { readException } from '../read/review-part.ts';

const hintCount = 3;

/** Another valid repair, or a wrong attempt. */
export interface NamedAttempt {
  readonly name: string;
  readonly run: readonly PlacedAction[];
  readonly location: SourceLocation;
}

interface Release {
  /** kubectl's arguments for the workload. */
  readonly of: string;
  /** The change-cause. */
  readonly note: string;
  /** Further time after the harmless release that follows. */
  readonly waitMs: number;
}

export interface CauseSource {
  readonly report: IncidentCause;
  readonly breaks: readonly SetupAction[];
  /** Set if the break changes a Pod template. */
  readonly release: Release | undefined;
  /** True once the cause itself is gone. */
  readonly fixed: Expression;
  /** The side effects of undoing the break, which a repair may have. */
  readonly allowed: readonly string[];
  readonly repair: readonly PlacedAction[];
  readonly otherRepairs: readonly NamedAttempt[];
  /** Workarounds, after which visitors are served and the cause remains. */
  readonly wrong: readonly NamedAttempt[];
  readonly hints: readonly (Bilingual<readonly Block[]> & { readonly location: SourceLocation })[];
  readonly locations: Readonly<
    Record<'break' | 'fixed' | 'repair' | 'lesson' | 'explanation', SourceLocation>
  >;
}

export function readCause(
  read: ReadFile,
  { cause, place }: Variant,
  { variables, expressions }: Shop,
  problems: Problems,
): CauseSource | undefined {
  const file = `incidents/causes/${cause}.yaml`;
  const template = openText(read, file, problems);
  if (template === undefined) return undefined;
  const values = new Map(variables.get(place)).set('place', place);
  for (const [name, expression] of expressions)
    values.set(name, expression.replaceAll('__place__', place).replaceAll('\n', ' '));
  const text = fillVariables(file, template, values, `places.${place}`, problems);
  const fields = parseYamlFile(file, text, problems).fields(
    ['title', 'lesson', 'break', 'fixed', 'repair', 'hints', 'explanation'],
    ['challenge', 'release', 'allow', 'repairs', 'wrong'],
  );
  const hints = fields.hints.items();
  if (hints.length !== hintCount) fields.hints.report(`a cause needs ${hintCount} hints`);
  const title = fields.title.fields(['en', 'zh']);
  const repair = readActions(fields.repair);
  const release = fields.release?.fields(['of', 'note'], ['wait']);
  return {
    report: {
      id: cause,
      place,
      title: { en: title.en.text(), zh: title.zh.text() },
      explanation: readBilingual(fields.explanation, problems),
      repair: repair.map(({ place: _, ...action }) => action),
      lesson: fields.lesson.id(),
      ...(fields.challenge && { challenge: fields.challenge.id() }),
    },
    breaks: readSetupRun(fields.break),
    release: release && {
      of: release.of.text(),
      note: release.note.text(),
      waitMs: release.wait?.duration() ?? 0,
    },
    fixed: fields.fixed.text(),
    allowed: fields.allow?.items().map((part) => readException(part)) ?? [],
    repair,
    otherRepairs: readAttempts(fields.repairs),
    wrong: readAttempts(fields.wrong),
    hints: hints.map((part) => ({ ...readHint(part, problems), location: part.place })),
    locations: {
      break: fields.break.place,
      fixed: fields.fixed.place,
      repair: fields.repair.place,
      lesson: fields.lesson.place,
      explanation: fields.explanation.place,
    },
  };
}

const readAttempts = (part: YamlPart | undefined): NamedAttempt[] =>
  (part?.entries() ?? []).map(([name, each]) => ({
    name,
    run: readActions(each),
    location: each.place,
  }));
