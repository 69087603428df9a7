/**
 * Groups deferred code into chunks. Every program and add-on has its own chunks. Within these and within
 * the rest, code that the same everyday commands use goes together; other code is grouped by folder.
 */
import { posix } from 'node:path';
import { lengthOf, libraryOf, type Unit } from './split.ts';

export interface Chunk {
  /** Its program or add-on, or `core`. Longer names would add over 1 kB to the first file. */
  readonly name: string;
  readonly units: readonly Unit[];
}

/** Sizes are in characters of unminified code. Four or five of them make one gzipped byte. */
const maxLength = 20_000;
/** A smaller folder shares its parent's chunks. */
const minLength = 4_000;
/** Two groups are merged if all commands together then load less unneeded code than this. */
const maxWaste = 24_000;
/** A program with more chunks is not prefetched whole. */
const maxHintedChunks = 10;

/** Returns the folder of the program or add-on that a module belongs to, or `core`. */
const areaOf = ({ module }: Unit): string =>
  /^src\/((?:programs|addons)\/[^/]+)\//.exec(module)?.[1] ?? 'core';

const pathOf = ({ module }: Unit): string => {
  const library = libraryOf(module);
  return library === undefined ? module.replace(/^src\//, '') : `npm/${library}/index.js`;
};

const sizeOf = (units: readonly Unit[]): number =>
  units.reduce((sum, { spans, parts }) => {
    return sum + lengthOf(spans) - lengthOf(parts.flatMap((part) => part.spans));
  }, 0);

/** @param usage for each profiled command, the deferred units that it uses. */
export function groupIntoChunks(
  units: readonly Unit[],
  usage: readonly ReadonlySet<Unit>[],
): Chunk[] {
  const chunks = [...groupBy(units, areaOf)].flatMap(([area, own]) => {
    const isCommon = (unit: Unit): boolean => usage.some((used) => used.has(unit));
    const common = groupByUsage(own.filter(isCommon), usage);
    const rare = own.filter((unit) => !isCommon(unit));
    return [...common, ...groupByFolder(area === 'core' ? '' : area, rare)];
  });
  const order = new Map(units.map((unit, index) => [unit, index]));
  return chunks.map((own) => ({
    name: areaOf(own[0] as Unit).replace('/', '.'),
    units: own.toSorted((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0)),
  }));
}

/** Returns, for the name of each program or add-on that has a few chunks, the indexes of these. */
export function programHints(chunks: readonly Chunk[]): Record<string, number[]> {
  const areas = chunks.map(({ units }) => areaOf(units[0] as Unit));
  const hints = [...new Set(areas)]
    .filter((area) => area !== 'core')
    .map(
      (area) =>
        [posix.basename(area), areas.flatMap((own, i) => (own === area ? [i] : []))] as const,
    );
  return Object.fromEntries(
    hints.filter(([, { length }]) => length > 1 && length <= maxHintedChunks),
  );
}

/** Groups units by the commands that use them, then merges groups while that wastes few bytes. */
function groupByUsage(units: readonly Unit[], usage: readonly ReadonlySet<Unit>[]): Unit[][] {
  const usersOf = (unit: Unit): number[] => usage.flatMap((used, i) => (used.has(unit) ? [i] : []));
  let groups = [...groupBy(units, (unit) => usersOf(unit).join()).values()].map((own) => ({
    units: own,
    size: sizeOf(own),
    users: usersOf(own[0] as Unit),
  }));
  type Group = (typeof groups)[number];
  /** Returns what the users of `a` would load without needing it, if `b` were merged into `a`. */
  const waste = (a: Group, b: Group): number =>
    a.users.filter((user) => !b.users.includes(user)).length * b.size;
  for (;;) {
    let best: readonly [Group, Group] | undefined;
    let least = maxWaste;
    for (const [index, a] of groups.entries()) {
      for (const b of groups.slice(0, index)) {
        const cost = waste(a, b) + waste(b, a);
        if (cost < least) [best, least] = [[a, b], cost];
      }
    }
    if (best === undefined) return groups.flatMap((group) => pack(group.units));
    const [a, b] = best;
    const users = [...new Set([...a.users, ...b.users])];
    const merged = { units: [...a.units, ...b.units], size: a.size + b.size, users };
    groups = [...groups.filter((group) => group !== a && group !== b), merged];
  }
}

/** Gives each subfolder its own chunks, unless it is small. */
function groupByFolder(folder: string, units: readonly Unit[]): Unit[][] {
  const subfolderOf = (unit: Unit): string => {
    const [name = ''] = posix.relative(`/${folder}`, posix.dirname(`/${pathOf(unit)}`)).split('/');
    return name;
  };
  const chunks: Unit[][] = [];
  const remaining: Unit[] = [];
  for (const [name, own] of groupBy(units, subfolderOf)) {
    if (name === '' || sizeOf(own) < minLength) remaining.push(...own);
    else chunks.push(...groupByFolder(posix.join(folder, name), own));
  }
  return [...pack(remaining), ...chunks];
}

/** Fills chunks of similar size file by file, in alphabetical order. A large file is divided. */
function pack(units: readonly Unit[]): Unit[][] {
  const total = sizeOf(units);
  const target = total / Math.ceil(total / maxLength);
  const pieces = [...groupBy(units, pathOf)]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([, own]) => (sizeOf(own) > maxLength ? own.map((unit) => [unit]) : [own]));
  const packs: Unit[][] = [];
  let size = Infinity;
  for (const piece of pieces) {
    if (size + sizeOf(piece) / 2 > target) {
      packs.push([]);
      size = 0;
    }
    packs.at(-1)?.push(...piece);
    size += sizeOf(piece);
  }
  return packs;
}

function groupBy(units: readonly Unit[], keyOf: (unit: Unit) => string): Map<string, Unit[]> {
  const groups = new Map<string, Unit[]>();
  for (const unit of units) {
    const key = keyOf(unit);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)?.push(unit);
  }
  return groups;
}
