/**
 * Typed access to a node of a YAML file. An invalid value is reported with its line, and parsing
 * continues with a neutral value. Callers must check the problems at the end.
 */
import {
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type Pair,
  parseDocument,
  YAMLMap,
} from 'yaml';
import { flowNode } from './flow-yaml.ts';
import { suggestName, type SourceLocation, type Problems } from './problems.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';

/** The syntax of ids, which appear permanently in links and headings. */
const slug = /^[a-z0-9]+(-[a-z0-9]+)*$/;

interface Source {
  readonly file: string;
  readonly lines: LineCounter;
  readonly document: Document;
  readonly problems: Problems;
}

/** Parses a file, and returns its root node. */
export function parseYamlFile(file: string, text: string, problems: Problems): YamlPart {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false });
  const source = { file, lines, document, problems };
  // Report only the first error; later ones often follow from it.
  const [first] = [...document.errors, ...document.warnings];
  if (first !== undefined) {
    const { line } = lines.linePos(first.pos[0]);
    const written = text.split('\n')[line - 1] ?? '';
    const advice = adviceFor(first.message, written);
    problems.add(
      { file, line },
      `this is not valid YAML: ${first.message.split('\n')[0]}${advice}`,
    );
    return new YamlPart(source, undefined, 'the file', 0, true);
  }
  return new YamlPart(source, document.contents, 'the file', 0);
}

/** Returns a suggestion for the likely cause of a YAML syntax error. */
function adviceFor(message: string, line: string): string {
  if (/[=!<>]=|![\w(]|\[["']/.test(line)) return "; put expressions in 'single quotes'";
  return /indent|mapping/i.test(message) ? '; check the indentation of this line and the next' : '';
}

export class YamlPart {
  /** The node's name in error messages: `goals`, `the file`. */
  readonly name: string;
  private readonly source: Source;
  private readonly node: Node | null | undefined;
  private readonly offset: number;
  /** Whether the node is missing and that has already been reported. */
  private readonly isReported: boolean;

  constructor(
    source: Source,
    node: Node | null | undefined,
    name: string,
    offset: number,
    isReported = false,
  ) {
    this.source = source;
    this.node = isAlias(node) ? node.resolve(source.document) : node;
    this.name = name;
    this.offset = offset;
    this.isReported = isReported;
  }

  get place(): SourceLocation {
    const { file, lines } = this.source;
    return { file, line: Math.max(1, lines.linePos(this.offset).line) };
  }

  report(cause: string): void {
    if (!this.isReported) this.source.problems.add(this.place, cause);
  }

  /** Reports the breach of a house rule, such as a quota. */
  reportBreach(cause: string): void {
    this.source.problems.addBreach(this.place, cause);
  }

  /** Returns a scalar as it is written: `true` and `1.30` are strings too. */
  text(): string {
    if (isScalar(this.node) && this.node.value !== null) {
      const { value, source } = this.node;
      const text = typeof value === 'string' ? value : (source ?? String(value));
      if (text.trim() !== '') return text.trim();
    }
    this.report(`${this.name} must be a string`);
    return '';
  }

  /** Returns the text with its surrounding white space; it may be empty. */
  rawText(): string {
    const value = this.data();
    return typeof value === 'string' ? value : this.text();
  }

  /** Returns the text, and reports it if it is not one of the known values. */
  oneOf<Known extends string>(known: readonly Known[], noun: string = this.name): Known {
    const text = this.text() as Known;
    if (text !== '' && !known.includes(text)) {
      const hint = suggestName(text, known) || `; available: ${known.join(', ')}`;
      this.report(`unknown ${noun} "${text}"${hint}`);
    }
    return text;
  }

  id(): string {
    const text = this.text();
    if (text !== '' && !slug.test(text)) {
      this.report(
        `"${text}" is not a valid id: use lowercase letters, digits and hyphens (like-this)`,
      );
    }
    return text;
  }

  /** Returns a non-negative integer. */
  count(): number {
    const value = isScalar(this.node) ? this.node.value : undefined;
    if (typeof value === 'number' && Number.isInteger(value) && value >= 0) return value;
    this.report(`${this.name} must be a whole number`);
    return 0;
  }

  /** Returns a duration such as `10s` or `7m`, in ms. */
  duration(): number {
    const text = this.text();
    const ms = parseGoDuration(text);
    if (ms !== undefined && ms >= 0) return ms;
    if (text !== '') this.report(`"${text}" is not a valid duration: write 10s or 5m`);
    return 0;
  }

  isText(): boolean {
    return isScalar(this.node);
  }

  isList(): boolean {
    return isSeq(this.node);
  }

  items(): YamlPart[] {
    if (isSeq(this.node)) {
      return this.node.items.map((item) =>
        this.part(item as Node | null, `an item of ${this.name}`),
      );
    }
    this.report(`${this.name} must be a list`);
    return [];
  }

  /** Returns the entries of a map with arbitrary keys. */
  entries(): [string, YamlPart][] {
    if (isMap(this.node)) {
      return this.node.items.map((pair) => {
        const { key, value } = pair as Pair<Node, Node | null>;
        const name = isScalar(key) ? String(key.value) : '';
        return [name, this.part(value, name, key)];
      });
    }
    this.report(`${this.name} must be a mapping (name: value)`);
    return [];
  }

  /** Returns the value of one key, if this is a map that has it. */
  get(key: string): YamlPart | undefined {
    return isMap(this.node) ? this.entries().find(([name]) => name === key)?.[1] : undefined;
  }

  /** Returns the fields of a map with fixed keys. Reports unknown and missing ones. */
  fields<RequiredKey extends string, OptionalKey extends string = never>(
    required: readonly RequiredKey[],
    optional: readonly OptionalKey[] = [],
  ): Record<RequiredKey, YamlPart> & Partial<Record<OptionalKey, YamlPart>> {
    const known: readonly string[] = [...required, ...optional];
    const found: Record<string, YamlPart> = {};
    for (const [name, part] of this.entries()) {
      if (known.includes(name)) found[name] = part;
      else {
        const hint = suggestName(name, known) || `; available: ${known.join(', ')}`;
        part.report(`${this.name} has an unknown field "${name}"${hint}`);
      }
    }
    for (const name of required) {
      if (found[name] !== undefined) continue;
      if (isMap(this.node)) this.report(`${this.name} needs "${name}"`);
      found[name] = new YamlPart(this.source, undefined, name, this.offset, true);
    }
    return found as Record<RequiredKey, YamlPart> & Partial<Record<OptionalKey, YamlPart>>;
  }

  /** Returns a node with other data at the same location. */
  withData(data: unknown): YamlPart {
    return new YamlPart(this.source, this.source.document.createNode(data), this.name, this.offset);
  }

  /** Returns a mapping without some of its keys. */
  without(keys: readonly string[]): YamlPart {
    if (!isMap(this.node)) return this;
    const rest = new YAMLMap();
    rest.items = this.node.items.filter(({ key }) => !keys.includes(String(key)));
    return new YamlPart(this.source, rest, this.name, this.offset);
  }

  /** Returns a mapping with further fields, whose problems are reported at another node. */
  withFields(fields: Readonly<Record<string, unknown>>, at: YamlPart): YamlPart {
    const all = this.source.document.createNode(fields, {
      aliasDuplicateObjects: false,
    }) as YAMLMap;
    if (isMap(this.node)) all.items.unshift(...this.node.items);
    return new YamlPart(this.source, all, this.name, at.offset);
  }

  /** Returns the node as one line of YAML. */
  toFlow(): string {
    return flowNode(this.node, this.source.document);
  }

  /** Returns the node as plain JavaScript data. */
  data(): unknown {
    return this.node?.toJS(this.source.document);
  }

  /** @param at the node that gives the location: for a map value, its key. */
  private part(node: Node | null, name: string, at = node): YamlPart {
    return new YamlPart(this.source, node, name, at?.range?.[0] ?? this.offset);
  }
}
