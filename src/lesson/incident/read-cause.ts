/** Reads `incidents/causes/ID.yaml` with the variables of one place. */
import type { Bilingual } from '../course.ts';
import { fillVariables } from '../exam/read/variables.ts';
import type { SetupAction } from '../lesson.ts';
import type { Problems, SourceLocation } from '../read/problems.ts';
import { type PlacedAction, readActions } from '../read/proofs.ts';
import { readSetupRun } from '../read/setup-part.ts';
import { openText, type ReadFile } from '../read/text.ts';
import { parseYamlFile } from '../read/yaml-part.ts';
import { readBilingual, readHint } from '../read/yaml-texts.ts';
import type { Block } from '../words.ts';
import type { Variant } from './editions.ts';
import type { IncidentCause } from './incident.ts';

const hintCount = 3;

export interface CauseSource {
  readonly report: IncidentCause;
  readonly breaks: readonly SetupAction[];
  readonly repair: readonly PlacedAction[];
  readonly hints: readonly (Bilingual<readonly Block[]> & { readonly location: SourceLocation })[];
  readonly locations: Readonly<
    Record<'break' | 'repair' | 'lesson' | 'explanation', SourceLocation>
  >;
}

export function readCause(
  read: ReadFile,
  { cause, place }: Variant,
  variables: ReadonlyMap<string, string> | undefined,
  problems: Problems,
): CauseSource | undefined {
  const file = `incidents/causes/${cause}.yaml`;
  const template = openText(read, file, problems);
  if (template === undefined) return undefined;
  const values = new Map(variables).set('place', place);
  const text = fillVariables(file, template, values, `places.${place}`, problems);
  const fields = parseYamlFile(file, text, problems).fields(
    ['title', 'lesson', 'break', 'repair', 'hints', 'explanation'],
    ['challenge'],
  );
  const hints = fields.hints.items();
  if (hints.length !== hintCount) fields.hints.report(`a cause needs ${hintCount} hints`);
  const title = fields.title.fields(['en', 'zh']);
  const repair = readActions(fields.repair);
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
    repair,
    hints: hints.map((part) => ({ ...readHint(part, problems), location: part.place })),
    locations: {
      break: fields.break.place,
      repair: fields.repair.place,
      lesson: fields.lesson.place,
      explanation: fields.explanation.place,
    },
  };
}
