/**
 * Parses YAML to JSON as Kubernetes does, with go-yaml v2 under sigs.k8s.io/yaml, including their
 * error messages.
 */
import { goNumber, goQuote } from '../go/text.ts';
import { keepDigits } from '../long-integers.ts';
import type { Json } from '../json.ts';
import { type AliasNode, parseFirstDocument, type MapNode, type Node } from './parser.ts';
import { YamlError } from './errors.ts';
import { int64Of, type Scalar, scalarOf, taggedScalar } from './scalar.ts';

export { YamlError } from './errors.ts';
export { type Scalar, scalarOf } from './scalar.ts';

export interface YamlOptions {
  /** Resolves plain scalars. Newer parsers accept fewer words as booleans. */
  readonly scalarOf?: (text: string) => Scalar;
  /** Collects a message for each duplicate key in a map. */
  readonly repeated?: string[];
  /** Whether to keep large integers exact for printing (see `long-integers.ts`). */
  readonly keepsDigits?: boolean;
}

/** Parses the first document. Returns null if there is none. Throws a `YamlError`. */
export function readYaml(text: string, options: YamlOptions = {}): Json {
  if (forbidden.test(text)) throw new YamlError('yaml: control characters are not allowed');
  const node = parseFirstDocument(text.startsWith('\ufeff') ? text.slice(1) : text);
  return node === undefined ? null : jsonOf(new Decoder(options).value(node));
}

const forbidden = /[\0-\x08\v\f\x0e-\x1f\x7f-\x84\x86-\x9f\ufffe\uffff]/;

/** A decoded value. Keys are not strings yet, so `1` and `"1"` are different keys. */
type Value =
  | string
  | number
  | bigint
  | boolean
  | null
  | readonly Value[]
  | ReadonlyMap<Value, Value>;

/** The maximum share of a large document's nodes that may come from aliases. */
const aliasShare = 0.99;

class Decoder {
  private count = 0;
  private aliased = 0;
  private readonly open = new Set<Node>();
  private readonly options: YamlOptions;

  constructor(options: YamlOptions) {
    this.options = options;
  }

  value(node: Node): Value {
    this.countNode();
    if (node.type === 'alias') return this.resolveAlias(node, (target) => this.value(target));
    if (node.type === 'scalar') {
      const { tag, text, isPlain } = node;
      if (tag !== '') return taggedScalar(tag, text);
      if (!isPlain) return text;
      const { type, value } = (this.options.scalarOf ?? scalarOf)(text);
      const isLong = type === 'int' && !Number.isSafeInteger(value) && this.options.keepsDigits;
      return (isLong ? int64Of(text) : undefined) ?? value;
    }
    if (node.type === 'list') return node.items.map((item) => this.value(item));
    const map = new Map<Value, Value>();
    this.addTo(map, node);
    return map;
  }

  /**
   * Counts a node and rejects excessive aliasing, with which a few lines can expand to billions.
   */
  private countNode(): void {
    this.count += 1;
    if (this.open.size > 0) this.aliased += 1;
    if (this.aliased > 100 && this.count > 1000 && this.aliased > aliasShare * this.count) {
      throw new YamlError('yaml: document contains excessive aliasing');
    }
  }

  /** Calls `make` on an alias's target. Rejects an anchor that contains itself. */
  private resolveAlias<Made>({ name, node }: AliasNode, make: (node: Node) => Made): Made {
    if (this.open.has(node)) {
      throw new YamlError(`yaml: anchor '${name}' value contains itself`);
    }
    this.open.add(node);
    const made = make(node);
    this.open.delete(node);
    return made;
  }

  /** Adds the pairs to `map`. A later key wins, whether it is the map's own or merged. */
  private addTo(map: Map<Value, Value>, { pairs }: MapNode): void {
    for (const [key, value, line] of pairs) {
      if (isMerge(key)) {
        this.merge(map, value);
        continue;
      }
      const name = this.value(key);
      if (typeof name === 'object' && name !== null) {
        throw new YamlError(`yaml: invalid map key: ${formatGoValue(name)}`);
      }
      if (map.has(name)) {
        this.options.repeated?.push(
          `line ${line + 1}: key ${formatGoValue(name)} already set in map`,
        );
      }
      map.set(name, this.value(value));
    }
  }

  private merge(map: Map<Value, Value>, node: Node): void {
    // In a list of merged maps, earlier ones win.
    for (const each of node.type === 'list' ? node.items.toReversed() : [node]) {
      if (each.type === 'alias') this.resolveAlias(each, (target) => this.mergeOne(map, target));
      else this.mergeOne(map, each);
    }
  }

  private mergeOne(map: Map<Value, Value>, node: Node): void {
    this.countNode();
    if (node.type === 'map') return this.addTo(map, node);
    throw new YamlError('yaml: map merge requires map or sequence of maps as the value');
  }
}

const isMerge = (node: Node): boolean =>
  node.type === 'scalar' && node.text === '<<' && (node.isPlain || node.tag.endsWith(':merge'));

/** Converts to JSON: keys become strings, and numbers must be finite. */
function jsonOf(value: Value): Json {
  if (typeof value === 'number' && !Number.isFinite(value)) {
    const name = Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
    throw new YamlError(`json: unsupported value: ${name}`);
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
    throw new YamlError(
      `unsupported map key of type: %!s(<nil>), key: <nil>, value: ${formatGoValue(inner)}`,
    );
  });
  return Object.fromEntries(entries);
}

const keyOf = (key: Value): string => (typeof key === 'number' ? goNumber(key) : String(key));

/** Formats a value like Go's `%#v`. */
function formatGoValue(value: Value): string {
  if (value === null) return 'interface {}(nil)';
  if (typeof value === 'string') return goQuote(value);
  if (typeof value === 'number') return goNumber(value);
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value)) return `[]interface {}{${value.map(formatGoValue).join(', ')}}`;
  const entries = [...(value as ReadonlyMap<Value, Value>)].map(
    ([key, inner]) => `${formatGoValue(key)}:${formatGoValue(inner)}`,
  );
  return `map[interface {}]interface {}{${entries.sort().join(', ')}}`;
}
