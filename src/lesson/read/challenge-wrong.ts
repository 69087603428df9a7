/**
 * Parses a challenge's wrong repairs. Each has a sentence that explains why it does not work, which
 * is shown to a learner who tries it.
 */
import type { Expression } from '../lesson.ts';
import type { SharedTemplates } from './challenge-shared.ts';
import { bilingualFields } from './languages.ts';
import type { SourceLocation } from './problems.ts';
import { type PlacedAction, readActions } from './proofs.ts';
import type { YamlPart } from './yaml-part.ts';
import type { LessonLanguage } from '../../lib/languages.ts';

export interface WrongRepair {
  readonly name: string;
  readonly place: SourceLocation;
  readonly run: readonly PlacedAction[];
  /** Goals that are not met afterwards. */
  readonly misses: readonly string[];
  /** True when the learner has tried it. */
  readonly when: Expression;
  /** The explanation of why it does not work. */
  readonly en: YamlPart;
  readonly zh: YamlPart;
}

/**
 * Parses a wrong repair. `NAME: [actions]` misses every goal; `NAME: {run: [actions], misses:
 * [goals]}` misses the listed ones. The explanation is given inline, or under the same name in
 * `shared.yaml`.
 */
export function readWrongRepair(
  [name, part]: readonly [string, YamlPart],
  goals: readonly string[],
  { advice }: SharedTemplates,
  onlyLanguage: LessonLanguage | undefined,
): WrongRepair {
  const own = part.isList() ? undefined : part.fields(['run'], ['misses', 'when', 'en', 'zh']);
  const misses = own?.misses?.items().map((goal) => goal.id()) ?? goals;
  const unknown = misses.find((goal) => !goals.includes(goal));
  if (unknown !== undefined) own?.misses?.report(`unknown goal "${unknown}"`);
  const inline = own?.when ?? own?.en ?? own?.zh;
  const shared = inline === undefined ? advice.get(name) : undefined;
  if (inline === undefined && shared === undefined) {
    const known = [...advice.keys()].join(', ');
    part.report(
      `"${name}" needs when, en and zh to explain why it does not help; shared.yaml defines them for ${known}`,
    );
  }
  const why =
    shared ?? (inline === undefined ? part.withData({ when: 'false', en: '…', zh: '…' }) : part);
  const { when } = why.fields(['when'], ['en', 'zh', 'run', 'misses']);
  const { en, zh } = bilingualFields(why, onlyLanguage, ['when', 'run', 'misses']);
  return {
    ...{ name, place: part.place, run: readActions(own?.run ?? part), misses },
    ...{ when: when.text(), en, zh },
  };
}
