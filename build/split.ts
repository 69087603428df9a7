/**
 * Decides which code of a bundle is needed at startup and which is deferred. Top-level declarations are
 * deferred whole. Inside those that stay, stubs replace the functions, blocks, expressions and constants that did not run.
 */
import { type Bundle, type Movable, type Reference, topLevelNames } from './bundle.ts';
import type { Constant } from './constants.ts';
import { declaredNames, isFunction, type Node, type Span, spansIn } from './syntax.ts';

/** Returns whether the code at an offset of the bundle ran. */
export type Coverage = (offset: number) => boolean;

/** Code that is placed in one file as a whole, except for its parts. */
export interface Unit {
  /** A function costs nothing to define. A value is evaluated when it is first read. */
  readonly kind: 'function' | 'value';
  readonly module: string;
  /** Its statements, or the function or value of a part. */
  readonly spans: readonly Span[];
  /** The top-level variables that it declares. A part has none. */
  readonly names: readonly string[];
  /** For a part: the code that its stub replaces. */
  readonly site?: Movable | Constant;
  /** The functions and constants in it that are deferred on their own, sorted by offset. */
  parts: readonly Unit[];
}

export interface SplitOptions {
  readonly constants: readonly Constant[];
  readonly coverage: Coverage;
  /** Returns whether a module must work while no chunk can be fetched. It gets no stubs. */
  readonly isEssential: (module: string) => boolean;
}

/** Characters. A shorter function compresses to little more than its stub. */
const minFunctionLength = 50;
/** Characters. A shorter value without dependencies stays if any startup code mentions it. */
const maxTrivialLength = 80;
/** Characters. The properties of a longer deferred value are loaded separately. */
const maxValueLength = 30_000;

export const lengthOf = (spans: readonly Span[]): number =>
  spans.reduce((sum, { start, end }) => sum + end - start, 0);

export class Split {
  readonly bundle: Bundle;
  /** The units of the first file. */
  readonly startup = new Set<Unit>();
  /** All other units that can be reached, in the order of the bundle. */
  readonly deferred: readonly Unit[];
  private readonly options: SplitOptions;
  private readonly owners = new Map<string, Unit>();
  private readonly references = new Map<Unit, readonly Reference[]>();

  constructor(bundle: Bundle, options: SplitOptions) {
    this.bundle = bundle;
    this.options = options;
    const units = topLevelUnits(bundle);
    for (const unit of units) for (const name of unit.names) this.owners.set(name, unit);
    for (const unit of units) if (isRoot(unit, bundle)) this.startup.add(unit);
    // Iterating over a Set also visits the elements that are added meanwhile.
    for (const unit of this.startup) {
      if (!options.isEssential(unit.module)) unit.parts = this.unusedParts(unit);
      for (const reference of this.referencesIn(unit)) {
        if (this.isNeededAtStartup(reference, unit)) this.startup.add(this.ownerOf(reference));
      }
    }
    const reachable = new Set(this.startup);
    for (const unit of reachable) {
      if (!this.startup.has(unit)) unit.parts = this.valueParts(unit);
      for (const part of unit.parts) reachable.add(part);
      for (const reference of this.referencesIn(unit)) reachable.add(this.ownerOf(reference));
    }
    this.deferred = [...reachable]
      .filter((unit) => !this.startup.has(unit))
      .toSorted((a, b) => startOf(a) - startOf(b));
  }

  ownerOf({ name }: Reference): Unit {
    return this.owners.get(name) as Unit;
  }

  /** Returns the references in a unit, without those in its parts. */
  referencesIn(unit: Unit): readonly Reference[] {
    let found = this.references.get(unit);
    if (found === undefined) {
      const inParts = new Set(unit.parts.flatMap((part) => this.referencesInSpans(part.spans)));
      found = this.referencesInSpans(unit.spans).filter((each) => !inParts.has(each));
      this.references.set(unit, found);
    }
    return found;
  }

  /** Returns the deferred units that a run with this coverage loads. */
  usedBy(coverage: Coverage): Unit[] {
    // Top-level values were evaluated once, at startup.
    const hasRun: Coverage = (offset) => coverage(offset) || this.options.coverage(offset);
    const used = new Set(this.startup);
    for (const unit of used) {
      for (const part of unit.parts) if (hasRun(entryOf(part))) used.add(part);
      for (const reference of this.referencesIn(unit)) {
        const owner = this.ownerOf(reference);
        if (hasRun(owner.kind === 'function' ? entryOf(owner) : reference.start)) used.add(owner);
      }
    }
    return [...used].filter((unit) => !this.startup.has(unit));
  }

  private referencesInSpans(spans: readonly Span[]): Reference[] {
    return spans.flatMap((span) => spansIn(this.bundle.references, span));
  }

  private isNeededAtStartup(reference: Reference, from: Unit): boolean {
    const { coverage, isEssential } = this.options;
    const owner = this.ownerOf(reference);
    if (isEssential(from.module) && isEssential(owner.module)) return true;
    if (owner.kind === 'function') return coverage(entryOf(owner));
    // Its only reference is its own name in the declaration.
    const isTrivial =
      lengthOf(owner.spans) <= maxTrivialLength && this.referencesInSpans(owner.spans).length === 1;
    return isTrivial || coverage(reference.start);
  }

  private unusedParts({ spans, module }: Unit): Unit[] {
    const { constants, coverage } = this.options;
    const sites = spans.flatMap((span) => [
      ...spansIn(this.bundle.movables, span).filter(
        ({ node }) => lengthOf([node]) >= minFunctionLength && !coverage(node.start),
      ),
      ...spansIn(constants, span).filter(({ start }) => !coverage(start)),
    ]);
    return outermost(sites).map((site) => partAt(site, module));
  }

  /**
   * Returns the constants of a deferred value that load separately: all of a large value, and those of a
   * catalogue entry that building the catalogue does not read, such as an image's files.
   */
  private valueParts({ kind, spans, module }: Unit): Unit[] {
    if (kind !== 'value' || libraryOf(module)) return [];
    const { constants, coverage } = this.options;
    const isLarge = lengthOf(spans) > maxValueLength;
    if (!isLarge && !/^src\/(images|addons)\//.test(module)) return [];
    const sites = spans.flatMap((span) => spansIn(constants, span));
    return outermost(sites.filter(({ start }) => isLarge || !coverage(start))).map((site) =>
      partAt(site, module),
    );
  }
}

const startOf = ({ spans }: Unit): number => (spans[0] as Span).start;

/** Returns an offset whose coverage shows whether a function was called or a constant was read. */
function entryOf({ site, spans }: Unit): number {
  if (site !== undefined) return 'node' in site ? site.node.start : site.start;
  return (declaredFunction(spans[0] as Node) as Node).start;
}

const partAt = (site: Movable | Constant, module: string): Unit => ({
  kind: 'node' in site ? 'function' : 'value',
  module,
  spans: ['node' in site ? site.node : site.value],
  names: [],
  site,
  parts: [],
});

function outermost<T extends Span>(spans: readonly T[]): T[] {
  const found: T[] = [];
  for (const span of spans.toSorted((a, b) => a.start - b.start)) {
    if (span.start >= (found.at(-1)?.end ?? 0)) found.push(span);
  }
  return found;
}

/** Returns the name of the npm package that a module belongs to. */
export const libraryOf = (module: string): string | undefined =>
  /.*node_modules\/(?:@[^/]+\/)?([^/]+)/.exec(module)?.[1];

/**
 * Makes a unit of each statement. A library is one unit: its statements depend on their order, and none
 * of the worker's libraries has an effect outside itself.
 */
function topLevelUnits({ statements, references, moduleAt }: Bundle): Unit[] {
  const objects = new Set(references.filter(({ use }) => use === 'object').map(({ name }) => name));
  const groups = new Map<Node | string, Node[]>();
  for (const statement of statements) {
    if (/^(Import|Export)/.test(statement.type)) {
      throw new Error('the worker must be one script: replace import() by a static import');
    }
    const key = libraryOf(moduleAt(statement.start)) ?? statement;
    groups.set(key, [...(groups.get(key) ?? []), statement]);
  }
  return [...groups.values()].map((spans) => {
    const first = spans[0] as Node;
    const names = [...new Set(spans.flatMap(topLevelNames))];
    const isPlainFunction =
      spans.length === 1 && declaredFunction(first) && !names.some((name) => objects.has(name));
    const kind = isPlainFunction ? 'function' : 'value';
    return { kind, module: moduleAt(first.start), spans, names, parts: [] };
  });
}

/** Returns the function of `function f() {}` or `const f = () => {}`. */
function declaredFunction(statement: Node): Node | undefined {
  if (isFunction(statement)) return statement;
  const declarators = (statement['declarations'] ?? []) as Node[];
  const init = declarators.length === 1 ? (declarators[0]?.['init'] as Node | null) : null;
  return init && isFunction(init) ? init : undefined;
}

/** Returns whether a unit always stays: a statement with an effect, or a variable that changes. */
const isRoot = ({ module, spans, names }: Unit, { mutable }: Bundle): boolean =>
  libraryOf(module) === undefined &&
  (declaredNames(spans[0] as Node).length === 0 || names.some((name) => mutable.has(name)));
