/**
 * Parses the first YAML document into nodes. Like go-yaml v2 (parserc.go), it scans each token only
 * when needed, so it reports the same first error and ignores text after the document.
 */
import { maxDepth } from '../depth.ts';
import { parserError, YamlError } from './errors.ts';
import { Scanner, type Token, type TokenType } from './scanner.ts';

export interface ScalarNode {
  readonly type: 'scalar';
  readonly text: string;
  /** The full tag, such as `tag:yaml.org,2002:int`, or `''` for none. */
  readonly tag: string;
  /** Whether the scalar is unquoted, so that its type is resolved from its text. */
  readonly isPlain: boolean;
}
export interface ListNode {
  readonly type: 'list';
  readonly items: Node[];
}
export interface MapNode {
  readonly type: 'map';
  /** The entries, each with the zero-based line of its value. */
  readonly pairs: (readonly [key: Node, value: Node, line: number])[];
}
export interface AliasNode {
  readonly type: 'alias';
  readonly name: string;
  readonly node: Node;
}
export type Node = ScalarNode | ListNode | MapNode | AliasNode;

const defaultTags: readonly (readonly [string, string])[] = [
  ['!', '!'],
  ['!!', 'tag:yaml.org,2002:'],
];

/** Parses the first document. Returns undefined if there is none. */
export const parseFirstDocument = (text: string): Node | undefined => new Parser(text).document();

class Parser {
  private readonly scanner: Scanner;
  private readonly anchors = new Map<string, Node>();
  private readonly tags = new Map<string, string>();
  private depth = 0;

  constructor(text: string) {
    this.scanner = new Scanner(text);
  }

  document(): Node | undefined {
    if (this.is('stream-end')) return undefined;
    const isExplicit = this.is('directive', 'document-start');
    this.directives();
    if (!isExplicit) return this.endDocument(this.node(true, false));
    const { mark } = this.scanner.peek();
    if (!this.is('document-start')) {
      throw parserError(mark, 'did not find expected <document start>');
    }
    this.scanner.take();
    const isEmpty = this.is('directive', 'document-start', 'document-end', 'stream-end');
    return this.endDocument(isEmpty ? empty : this.node(true, false));
  }

  /** Scans one token after the document, as go-yaml does, and no more. */
  private endDocument(node: Node): Node {
    this.scanner.peek();
    return node;
  }

  private is(...types: readonly TokenType[]): boolean {
    return types.includes(this.scanner.peek().type);
  }

  private directives(): void {
    let hasVersion = false;
    while (this.is('directive')) {
      const { directive, mark } = this.scanner.take();
      if (directive?.type === 'version') {
        if (hasVersion) throw parserError(mark, 'found duplicate %YAML directive');
        if (directive.version !== '1.1') {
          throw parserError(mark, 'found incompatible YAML document');
        }
        hasVersion = true;
      } else if (directive !== undefined) {
        if (this.tags.has(directive.handle)) {
          throw parserError(mark, 'found duplicate %TAG directive');
        }
        this.tags.set(directive.handle, directive.prefix);
      }
    }
    for (const [handle, prefix] of defaultTags) {
      if (!this.tags.has(handle)) this.tags.set(handle, prefix);
    }
  }

  /** @param takesEntries whether a list may have the same indentation as its parent. */
  private node(isBlock: boolean, takesEntries: boolean): Node {
    const began = this.scanner.peek();
    if (began.type === 'alias') return this.alias(this.scanner.take());
    let anchor: string | undefined;
    let tag: Token | undefined;
    for (let i = 0; i < 2; i++) {
      if (anchor === undefined && this.is('anchor')) anchor = this.scanner.take().text;
      else if (tag === undefined && this.is('tag')) tag = this.scanner.take();
    }
    const known = tag === undefined ? '' : this.tagText(tag, began);
    const keep = <Kind extends Node>(node: Kind): Kind => {
      if (anchor !== undefined) this.anchors.set(anchor, node);
      return node;
    };
    const { type, mark } = this.scanner.peek();
    if (type === 'text') {
      const { text = '', isPlain = false } = this.scanner.take();
      const isImplicit = known === '!' || (known === '' && isPlain);
      return keep({ type: 'scalar', text, tag: known, isPlain: isImplicit });
    }
    if (takesEntries && type === 'entry') return this.nested(() => this.entries(keep(list())));
    if (type === '[') return this.nested(() => this.flowList(keep(list())));
    if (type === '{') return this.nested(() => this.flowMap(keep(map())));
    if (isBlock && type === 'block-sequence') {
      return this.nested(() => this.blockList(keep(list())));
    }
    if (isBlock && type === 'block-mapping') return this.nested(() => this.blockMap(keep(map())));
    if (anchor !== undefined || known !== '') {
      return keep({ type: 'scalar', text: '', tag: known, isPlain: known === '' });
    }
    throw parserError(mark, 'did not find expected node content', began.mark);
  }

  private alias({ text: name = '' }: Token): AliasNode {
    const node = this.anchors.get(name);
    if (node === undefined) throw new YamlError(`yaml: unknown anchor '${name}' referenced`);
    return { type: 'alias', name, node };
  }

  private tagText({ tag, mark }: Token, began: Token): string {
    const { handle = '', suffix = '' } = tag ?? {};
    if (handle === '') return suffix;
    const prefix = this.tags.get(handle);
    if (prefix !== undefined) return prefix + suffix;
    throw parserError(mark, 'found undefined tag handle', began.mark);
  }

  private nested(read: () => Node): Node {
    this.depth += 1;
    if (this.depth > maxDepth) throw new YamlError(`yaml: exceeded max depth of ${maxDepth}`);
    const node = read();
    this.depth -= 1;
    return node;
  }

  private blockList(node: ListNode): ListNode {
    const { mark: began } = this.scanner.take();
    while (this.is('entry')) {
      this.scanner.take();
      node.items.push(this.is('entry', 'block-end') ? empty : this.node(true, false));
    }
    this.expect('block-end', "did not find expected '-' indicator", began);
    return node;
  }

  private entries(node: ListNode): ListNode {
    while (this.is('entry')) {
      this.scanner.take();
      const isEmpty = this.is('entry', 'key', 'value', 'block-end');
      node.items.push(isEmpty ? empty : this.node(true, false));
    }
    return node;
  }

  private blockMap(node: MapNode): MapNode {
    const { mark: began } = this.scanner.take();
    while (this.is('key')) {
      this.scanner.take();
      const key = this.blockPart();
      if (this.is('value')) this.scanner.take();
      const { line } = this.scanner.peek().mark;
      node.pairs.push([key, this.blockPart(), line]);
    }
    this.expect('block-end', 'did not find expected key', began);
    return node;
  }

  private blockPart(): Node {
    return this.is('key', 'value', 'block-end') ? empty : this.node(true, true);
  }

  private flowList(node: ListNode): ListNode {
    const { mark: began } = this.scanner.take();
    while (!this.is(']')) {
      if (node.items.length > 0) {
        this.expect(',', "did not find expected ',' or ']'", began);
        if (this.is(']')) break;
      }
      node.items.push(this.is('key') ? this.pair() : this.node(false, false));
    }
    this.scanner.take();
    return node;
  }

  /** Parses a single pair in a flow list: `[a: b]` is a list of one map. */
  private pair(): MapNode {
    this.scanner.take();
    const key = this.is('value', ',', ']') ? empty : this.node(false, false);
    return { type: 'map', pairs: [this.flowPair(key, ']')] };
  }

  private flowMap(node: MapNode): MapNode {
    const { mark: began } = this.scanner.take();
    while (!this.is('}')) {
      if (node.pairs.length > 0) {
        this.expect(',', "did not find expected ',' or '}'", began);
        if (this.is('}')) break;
      }
      if (this.is('key')) {
        this.scanner.take();
        const key = this.is('value', ',', '}') ? empty : this.node(false, false);
        node.pairs.push(this.flowPair(key, '}'));
      } else node.pairs.push([this.node(false, false), empty, began.line]);
    }
    this.scanner.take();
    return node;
  }

  private flowPair(key: Node, end: TokenType): MapNode['pairs'][number] {
    const { line } = this.scanner.peek().mark;
    if (!this.is('value')) return [key, empty, line];
    this.scanner.take();
    return [key, this.is(',', end) ? empty : this.node(false, false), line];
  }

  private expect(type: TokenType, problem: string, began: Token['mark']): void {
    const token = this.scanner.peek();
    if (token.type !== type) throw parserError(token.mark, problem, began);
    this.scanner.take();
  }
}

const empty: ScalarNode = { type: 'scalar', text: '', tag: '', isPlain: true };
const list = (): ListNode => ({ type: 'list', items: [] });
const map = (): MapNode => ({ type: 'map', pairs: [] });
