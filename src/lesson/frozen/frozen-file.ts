/**
 * Reads and writes `released/RELEASE/KIND/ID.yaml`: the editions that a release added to one entry.
 * Goals have their authors' syntax there, so the same parsers validate them.
 */
import type { LessonWorld } from '../lesson-world.ts';
import { goalIdOf } from '../read/earlier-goals.ts';
import { flowText } from '../read/flow-yaml.ts';
import type { Problems } from '../read/problems.ts';
import { openText, type ReadFile } from '../read/text.ts';
import type { YamlPart } from '../read/yaml-part.ts';
import {
  checksumOf,
  type EntryName,
  frozenPath,
  readIndex,
  restoreAdvice,
} from './frozen-index.ts';
import { formatWorld, readFrozenWorld } from './frozen-world.ts';

/** One edition of a step's goals. Each value is a line of YAML, so equal editions have equal texts. */
export interface WrittenEdition {
  /** The goals with their texts, in order. */
  readonly goals: readonly { readonly id: string; readonly yaml: string }[];
  /** The `names` of a lesson that these goals use. */
  readonly names?: Readonly<Record<string, string>>;
  /** The `vary` of a task that these goals use. */
  readonly vary?: Readonly<Record<string, string>>;
  /** The `wait` of a task. */
  readonly wait?: string;
  /** The `repair` of a task. */
  readonly repair?: true;
}

/** The part of an entry that the next freeze writes. */
export interface Unfrozen {
  readonly world: LessonWorld;
  readonly editions: readonly (WrittenEdition & {
    readonly step: string;
    readonly number: number;
  })[];
}

export interface FrozenFile extends Partial<Record<'names' | 'vary' | 'wait', YamlPart>> {
  readonly world: LessonWorld;
  readonly editions: readonly FrozenEdition[];
}

export interface FrozenEdition {
  readonly step: string;
  readonly number: number;
  readonly part: YamlPart;
  readonly goals: readonly YamlPart[];
}

/** Returns the intact frozen files of an entry, the oldest first, and reports the others. */
export function openFrozenFiles(
  read: ReadFile,
  entry: EntryName,
  problems: Problems,
): { readonly file: string; readonly text: string }[] {
  return readIndex(read, problems).flatMap((line) => {
    if (line.entry !== entry) return [];
    const file = frozenPath(line);
    const text = read(file) && openText(read, file, problems);
    if (text !== undefined && checksumOf(text) === line.checksum) return [{ file, text }];
    const state = read(file) === undefined ? 'is missing' : 'has been changed';
    problems.add({ file, line: 1 }, `this frozen file ${state}: ${restoreAdvice}`);
    return [];
  });
}

export function parseFrozenFile(whole: YamlPart): FrozenFile {
  const { world, editions, ...rest } = whole.fields(
    ['world'],
    ['names', 'vary', 'wait', 'repair', 'editions'],
  );
  let above: readonly YamlPart[] = [];
  const parsed = editions?.entries().map(([key, part]) => {
    const [step = '', number] = key.split('/');
    // An id alone stands for that goal of the edition above.
    above = part
      .items()
      .map(
        (item) => (item.isText() && above.find((goal) => goalIdOf(goal) === item.text())) || item,
      );
    return { step, number: Number(number), part, goals: above };
  });
  return { ...rest, world: readFrozenWorld(world), editions: parsed ?? [] };
}

export function formatFrozenFile({ world, editions }: Unfrozen): string {
  const section = (key: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [`${key}:`, ...lines.map((line) => `  ${line}`)];
  const definitions = (key: 'names' | 'vary'): string[] => {
    const all = new Map(editions.flatMap((edition) => Object.entries(edition[key] ?? {})));
    return section(
      key,
      [...all].map(([name, value]) => `${flowText(name)}: ${value}`),
    );
  };
  const goalLines = editions.flatMap(({ step, number, goals }, i) => [
    `${step}/${number}:${goals.length === 0 ? ' []' : ''}`,
    ...goals.map(({ id, yaml }) => {
      const isRepeated = editions[i - 1]?.goals.some((above) => above.yaml === yaml);
      return `- ${isRepeated ? flowText(id) : yaml}`;
    }),
  ]);
  const { wait, repair } = editions[0] ?? {};
  return [
    '# Written by `kubarium lesson freeze`. Do not edit.',
    `world: ${formatWorld(world)}`,
    ...definitions('names'),
    ...definitions('vary'),
    ...(wait === undefined ? [] : [`wait: ${wait}`]),
    ...(repair ? ['repair: true'] : []),
    ...section('editions', goalLines),
    '',
  ].join('\n');
}
