/**
 * A place in a YAML file that is read with care: whatever is not as it should be is told with its
 * line, and reading goes on with a neutral value. Whoever reads must look at the problems at the end.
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
} from 'yaml';
import { nearest, type Place, type Problems } from './problems.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';

/** How ids are written: they stand in links and headings for good. */
const slug = /^[a-z0-9]+(-[a-z0-9]+)*$/;

interface Source {
  readonly file: string;
  readonly lines: LineCounter;
  readonly document: Document;
  readonly problems: Problems;
}

/** The whole of a file. */
export function parseYamlFile(file: string, text: string, problems: Problems): YamlPart {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false });
  const source = { file, lines, document, problems };
  // The first one is the cause; what follows it is often its echo.
  const [first] = [...document.errors, ...document.warnings];
  if (first !== undefined) {
    const { line } = lines.linePos(first.pos[0]);
    const written = text.split('\n')[line - 1] ?? '';
    const advice = adviceFor(first.message, written);
    problems.add({ file, line }, `this is no YAML: ${first.message.split('\n')[0]}${advice}`);
    return new YamlPart(source, undefined, 'the file', 0, true);
  }
  return new YamlPart(source, document.contents, 'the file', 0);
}

/** YAML's reader says what it met; this is what people did. */
function adviceFor(message: string, line: string): string {
  if (/[=!<>]=|![\w(]|\[["']/.test(line)) return "; put expressions in 'single quotes'";
  return /indent|mapping/i.test(message)
    ? '; look at the spaces in front of this line and the next'
    : '';
}

export class YamlPart {
  /** What it is called in sentences: `goals`, `the file`. */
  readonly name: string;
  private readonly source: Source;
  private readonly node: Node | null | undefined;
  private readonly offset: number;
  /** That it is missing has been told. */
  private readonly isTold: boolean;

  constructor(
    source: Source,
    node: Node | null | undefined,
    name: string,
    offset: number,
    isTold = false,
  ) {
    this.source = source;
    this.node = isAlias(node) ? node.resolve(source.document) : node;
    this.name = name;
    this.offset = offset;
    this.isTold = isTold;
  }

  get place(): Place {
    const { file, lines } = this.source;
    return { file, line: Math.max(1, lines.linePos(this.offset).line) };
  }

  complain(cause: string): void {
    if (!this.isTold) this.source.problems.add(this.place, cause);
  }

  /** The text as it is written: `true` and `1.30` are texts, too. */
  text(): string {
    if (isScalar(this.node) && this.node.value !== null) {
      const { value, source } = this.node;
      const text = typeof value === 'string' ? value : (source ?? String(value));
      if (text.trim() !== '') return text.trim();
    }
    this.complain(`${this.name} must be a text`);
    return '';
  }

  /** Returns the text with its surrounding white space; it may be empty. */
  rawText(): string {
    const value = this.data();
    return typeof value === 'string' ? value : this.text();
  }

  /** Returns the text, and complains if it is none of the known ones. */
  oneOf<Known extends string>(known: readonly Known[]): Known {
    const text = this.text() as Known;
    if (text !== '' && !known.includes(text)) {
      const hint = nearest(text, known) || `: there are ${known.join(', ')}`;
      this.complain(`there is no ${this.name} "${text}"${hint}`);
    }
    return text;
  }

  id(): string {
    const text = this.text();
    if (text !== '' && !slug.test(text)) {
      this.complain(`"${text}" is no id: write small letters, digits and hyphens (like-this)`);
    }
    return text;
  }

  /** A whole number. */
  count(): number {
    const value = isScalar(this.node) ? this.node.value : undefined;
    if (typeof value === 'number' && Number.isInteger(value) && value >= 0) return value;
    this.complain(`${this.name} must be a whole number`);
    return 0;
  }

  /** `10s`, `7m`, in ms. */
  duration(): number {
    const text = this.text();
    const ms = parseGoDuration(text);
    if (ms !== undefined && ms >= 0) return ms;
    if (text !== '') this.complain(`"${text}" is no duration: write 10s or 5m`);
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
    this.complain(`${this.name} must be a list`);
    return [];
  }

  /** What a map has, by names that the author chose. */
  entries(): [string, YamlPart][] {
    if (isMap(this.node)) {
      return this.node.items.map((pair) => {
        const { key, value } = pair as Pair<Node, Node | null>;
        const name = isScalar(key) ? String(key.value) : '';
        return [name, this.part(value, name, key)];
      });
    }
    this.complain(`${this.name} must have names with values (name: value)`);
    return [];
  }

  /** What a map has, by names that are ours. */
  fields<Needed extends string, Free extends string = never>(
    needed: readonly Needed[],
    free: readonly Free[] = [],
  ): Record<Needed, YamlPart> & Partial<Record<Free, YamlPart>> {
    const known: readonly string[] = [...needed, ...free];
    const found: Record<string, YamlPart> = {};
    for (const [name, part] of this.entries()) {
      if (known.includes(name)) found[name] = part;
      else {
        const hint = nearest(name, known) || `: there are ${known.join(', ')}`;
        part.complain(`${this.name} has no "${name}"${hint}`);
      }
    }
    for (const name of needed) {
      if (found[name] !== undefined) continue;
      if (isMap(this.node)) this.complain(`${this.name} needs "${name}"`);
      found[name] = new YamlPart(this.source, undefined, name, this.offset, true);
    }
    return found as Record<Needed, YamlPart> & Partial<Record<Free, YamlPart>>;
  }

  /** Other data in this place. */
  of(data: unknown): YamlPart {
    return new YamlPart(this.source, this.source.document.createNode(data), this.name, this.offset);
  }

  /** Plain data. */
  data(): unknown {
    return this.node?.toJS(this.source.document);
  }

  /** @param at what stands at its beginning: a value that has a name begins with that. */
  private part(node: Node | null, name: string, at = node): YamlPart {
    return new YamlPart(this.source, node, name, at?.range?.[0] ?? this.offset);
  }
}
