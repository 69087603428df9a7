/**
 * Turns a syntax tree into JSON. The rules are those of go-yaml v2's decode.go, and of
 * sigs.k8s.io/yaml's yaml.go.
 */
import { goNumber, goQuote } from '../go/text.ts';
import type { Json } from '../json.ts';
import { keepDigits } from '../long-integers.ts';
import { YamlError } from './errors.ts';
import { int64Of, type Scalar, scalarOf, taggedScalar } from './scalar.ts';
import { yamlError } from './source.ts';
import type { Entry, SyntaxNode } from './syntax-tree.ts';

export interface YamlOptions {
  /** Resolves plain scalars. Newer parsers accept fewer words as booleans. */
  readonly scalarOf?: (text: string) => Scalar;
  /** Collects a message for each duplicate key in a map. */
  readonly repeated?: string[];
  /** Whether to keep large integers exact for printing (see `long-integers.ts`). */
  readonly keepsDigits?: boolean;
}

type Atom = Scalar['value'] | bigint;

/** A value whose keys still have types. A list's keys are its indexes. */
type Value = Atom | Collection;
interface Collection {
  readonly isList: boolean;
  readonly members: Map<Atom, Value>;
}

const isCollection = (value: Value): value is Collection =>
  typeof value === 'object' && value !== null;

const isMergeKey = ({ kind, text, style, tag }: SyntaxNode): boolean =>
  text === '<<' &&
  kind === 'scalar' &&
  (tag === undefined ? style === 'plain' : tag === '!' || tag === 'tag:yaml.org,2002:merge');

/** The targets of the aliases through which a node was reached. */
type Trail = readonly SyntaxNode[];

export const jsonOfTree = (root: SyntaxNode, options: YamlOptions): Json =>
  toJson(new Expansion(options).evaluate(root, []));

/** Expands aliases and merges, within a limit: a few lines can stand for billions of nodes. */
class Expansion {
  private readonly options: YamlOptions;
  private written = 0;
  private copied = 0;

  constructor(options: YamlOptions) {
    this.options = options;
  }

  /** @param into the map that takes the pairs of a merged map. */
  evaluate(node: SyntaxNode, trail: Trail, into?: Collection): Value {
    const { target } = node;
    if (into === undefined || target === undefined) this.count(trail);
    if (target !== undefined) {
      if (trail.includes(target)) throw yamlError(`anchor '${node.text}' value contains itself`);
      return this.evaluate(target, [...trail, target], into);
    }
    if (node.kind === 'scalar') return atomOf(node, this.options);
    const result = into ?? { isList: node.kind === 'seq', members: new Map() };
    for (const entry of node.entries) this.add(entry, trail, result);
    return result;
  }

  private add({ key, value, line }: Entry, trail: Trail, into: Collection): void {
    if (key !== undefined && isMergeKey(key)) {
      const maps = value.kind === 'seq' ? value.entries.map((item) => item.value) : [value];
      for (const map of maps.reverse()) {
        if ((map.target ?? map).kind !== 'map')
          throw yamlError('map merge requires map or sequence of maps as the value');
        this.evaluate(map, trail, into);
      }
      return;
    }
    const name = key === undefined ? into.members.size : this.evaluate(key, trail);
    if (isCollection(name)) throw yamlError(`invalid map key: ${goSyntax(name)}`);
    if (into.members.has(name))
      this.options.repeated?.push(`line ${line + 1}: key ${goSyntax(name)} already set in map`);
    into.members.set(name, this.evaluate(value, trail));
  }

  private count(trail: Trail): void {
    if (trail.length === 0) this.written += 1;
    else this.copied += 1;
    if (this.written + this.copied > 1000 && this.copied > 99 * this.written)
      throw yamlError('document contains excessive aliasing');
  }
}

function atomOf({ tag, style, text }: SyntaxNode, options: YamlOptions): Atom {
  if (tag !== undefined) return taggedScalar(tag, text);
  if (style !== 'plain') return text;
  const { type, value } = (options.scalarOf ?? scalarOf)(text);
  const isRounded = type === 'int' && !Number.isSafeInteger(value);
  return isRounded && options.keepsDigits ? (int64Of(text) ?? value) : value;
}

function toJson(value: Value): Json {
  if (typeof value === 'bigint') return Number(value);
  if (typeof value === 'number' && !Number.isFinite(value))
    throw new YamlError(
      `json: unsupported value: ${value > 0 ? '+Inf' : value < 0 ? '-Inf' : 'NaN'}`,
    );
  if (!isCollection(value)) return value;
  const holder = (value.isList ? [] : {}) as Record<string, Json>;
  for (const [key, member] of value.members) {
    if (key === null)
      throw new YamlError(
        `unsupported map key of type: %!s(<nil>), key: <nil>, value: ${goSyntax(member)}`,
      );
    const name = typeof key === 'string' ? key : goSyntax(key);
    if (name === '__proto__')
      Object.defineProperty(holder, name, { writable: true, enumerable: true, configurable: true });
    holder[name] = toJson(member);
    if (typeof member === 'bigint') keepDigits(holder, name, member);
  }
  return holder;
}

/** Formats a value as Go's `%#v` does. */
function goSyntax(value: Value): string {
  if (typeof value === 'string') return goQuote(value);
  if (typeof value === 'number') return goNumber(value);
  if (!isCollection(value)) return String(value ?? 'interface {}(nil)');
  if (value.isList)
    return `[]interface {}{${Array.from(value.members.values(), goSyntax).join(', ')}}`;
  const pairs = Array.from(value.members, (pair) => pair.map(goSyntax).join(':'));
  return `map[interface {}]interface {}{${pairs.sort().join(', ')}}`;
}
