/**
 * YAML as every program of Kubernetes reads it: go-yaml v2 under sigs.k8s.io/yaml, which makes JSON of
 * it. What is wrong with a text is said in their words.
 */
import { goNumber, goQuote } from '../go/text.ts';
import { keepDigits } from '../long-integers.ts';
import type { Json } from '../json.ts';
import { type AliasNode, firstNode, type MapNode, type Node } from './nodes.ts';
import { YamlProblem } from './problem.ts';
import { int64Of, type Scalar, scalarOf, taggedScalar } from './scalar.ts';

export { YamlProblem } from './problem.ts';
export { type Scalar, scalarOf } from './scalar.ts';

export interface YamlReading {
  /** What plain texts stand for; newer readers take fewer words for booleans. */
  readonly scalarOf?: (text: string) => Scalar;
  /** Gets a sentence for each key that stands twice in one map. */
  readonly repeated?: string[];
  /** Long whole numbers can be printed exactly (`long-integers.ts`). */
  readonly keepsDigits?: boolean;
}

/** The first document of a text; null when there is none. Throws a `YamlProblem`. */
export function readYaml(text: string, reading: YamlReading = {}): Json {
  if (forbidden.test(text)) throw new YamlProblem('yaml: control characters are not allowed');
  const node = firstNode(text.startsWith('\ufeff') ? text.slice(1) : text);
  return node === undefined ? null : jsonOf(new Decoder(reading).value(node));
}

const forbidden = /[\0-\x08\v\f\x0e-\x1f\x7f-\x84\x86-\x9f\ufffe\uffff]/;

/** Keys are no texts yet: `1` and `"1"` are two. */
type Value =
  string | number | bigint | boolean | null | readonly Value[] | ReadonlyMap<Value, Value>;

/** So much of a text may come out of aliases, once there is a lot of it. */
const aliasShare = 0.99;

class Decoder {
  private count = 0;
  private aliased = 0;
  private readonly open = new Set<Node>();
  private readonly reading: YamlReading;

  constructor(reading: YamlReading) {
    this.reading = reading;
  }

  value(node: Node): Value {
    this.counted();
    if (node.type === 'alias') return this.behind(node, (target) => this.value(target));
    if (node.type === 'scalar') {
      const { tag, text, isPlain } = node;
      if (tag !== '') return taggedScalar(tag, text);
      if (!isPlain) return text;
      const { type, value } = (this.reading.scalarOf ?? scalarOf)(text);
      const isLong = type === 'int' && !Number.isSafeInteger(value) && this.reading.keepsDigits;
      return (isLong ? int64Of(text) : undefined) ?? value;
    }
    if (node.type === 'list') return node.items.map((item) => this.value(item));
    const map = new Map<Value, Value>();
    this.addTo(map, node);
    return map;
  }

  /** A few lines can stand for billions. */
  private counted(): void {
    this.count += 1;
    if (this.open.size > 0) this.aliased += 1;
    if (this.aliased > 100 && this.count > 1000 && this.aliased > aliasShare * this.count) {
      throw new YamlProblem('yaml: document contains excessive aliasing');
    }
  }

  /** What an alias stands for: never itself. */
  private behind<Made>({ name, node }: AliasNode, make: (node: Node) => Made): Made {
    if (this.open.has(node)) {
      throw new YamlProblem(`yaml: anchor '${name}' value contains itself`);
    }
    this.open.add(node);
    const made = make(node);
    this.open.delete(node);
    return made;
  }

  /** What comes later counts, be it the map's own or merged into it. */
  private addTo(map: Map<Value, Value>, { pairs }: MapNode): void {
    for (const [key, value, line] of pairs) {
      if (isMerge(key)) {
        this.merge(map, value);
        continue;
      }
      const name = this.value(key);
      if (typeof name === 'object' && name !== null) {
        throw new YamlProblem(`yaml: invalid map key: ${shown(name)}`);
      }
      if (map.has(name)) {
        this.reading.repeated?.push(`line ${line + 1}: key ${shown(name)} already set in map`);
      }
      map.set(name, this.value(value));
    }
  }

  private merge(map: Map<Value, Value>, node: Node): void {
    // Earlier ones win.
    for (const each of node.type === 'list' ? node.items.toReversed() : [node]) {
      if (each.type === 'alias') this.behind(each, (target) => this.mergeOne(map, target));
      else this.mergeOne(map, each);
    }
  }

  private mergeOne(map: Map<Value, Value>, node: Node): void {
    this.counted();
    if (node.type === 'map') return this.addTo(map, node);
    throw new YamlProblem('yaml: map merge requires map or sequence of maps as the value');
  }
}

const isMerge = (node: Node): boolean =>
  node.type === 'scalar' && node.text === '<<' && (node.isPlain || node.tag.endsWith(':merge'));

/** As JSON has it: keys are texts, and numbers are finite. */
function jsonOf(value: Value): Json {
  if (typeof value === 'number' && !Number.isFinite(value)) {
    const name = Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
    throw new YamlProblem(`json: unsupported value: ${name}`);
  }
  if (typeof value === 'bigint') return Number(value);
  if (typeof value !== 'object' || value === null) return value;
  const json = collectionOf(value);
  value.forEach((inner: Value, key: Value) => {
    if (typeof inner === 'bigint') keepDigits(json, keyOf(key), inner);
  });
  return json;
}

function collectionOf(value: Value & object): Json & object {
  if (Array.isArray(value)) return (value as readonly Value[]).map(jsonOf);
  const entries = [...(value as ReadonlyMap<Value, Value>)].map(([key, inner]) => {
    if (key !== null) return [keyOf(key), jsonOf(inner)] as const;
    throw new YamlProblem(
      `unsupported map key of type: %!s(<nil>), key: <nil>, value: ${shown(inner)}`,
    );
  });
  return Object.fromEntries(entries);
}

const keyOf = (key: Value): string => (typeof key === 'number' ? goNumber(key) : String(key));

/** Go's `%#v`. */
function shown(value: Value): string {
  if (value === null) return 'interface {}(nil)';
  if (typeof value === 'string') return goQuote(value);
  if (typeof value === 'number') return goNumber(value);
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value)) return `[]interface {}{${value.map(shown).join(', ')}}`;
  const entries = [...(value as ReadonlyMap<Value, Value>)].map(
    ([key, inner]) => `${shown(key)}:${shown(inner)}`,
  );
  return `map[interface {}]interface {}{${entries.sort().join(', ')}}`;
}
