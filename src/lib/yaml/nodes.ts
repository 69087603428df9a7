/**
 * The first document of a text as nodes. Each token is asked for when it is needed and not before, as
 * go-yaml v2 does (parserc.go): so the first mistake that is told is the same, and what stands behind
 * the document is not looked at.
 */
import { depthMost } from '../depth.ts';
import { parseProblem, YamlProblem } from './problem.ts';
import { Scanner, type Token, type TokenType } from './scanner.ts';

export interface ScalarNode {
  readonly type: 'scalar';
  readonly text: string;
  /** As written out: `tag:yaml.org,2002:int`; `''` for none. */
  readonly tag: string;
  /** Without quotes, the text tells what it is. */
  readonly isPlain: boolean;
}
export interface ListNode {
  readonly type: 'list';
  readonly items: Node[];
}
export interface MapNode {
  readonly type: 'map';
  /** With the line of the value, counted from 0. */
  readonly pairs: (readonly [key: Node, value: Node, line: number])[];
}
export interface AliasNode {
  readonly type: 'alias';
  readonly name: string;
  readonly node: Node;
}
export type Node = ScalarNode | ListNode | MapNode | AliasNode;

const usualTags: readonly (readonly [string, string])[] = [
  ['!', '!'],
  ['!!', 'tag:yaml.org,2002:'],
];

/** Undefined when there is no document. */
export const firstNode = (text: string): Node | undefined => new Parser(text).document();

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
    if (!isExplicit) return this.ended(this.node(true, false));
    const { mark } = this.scanner.peek();
    if (!this.is('document-start')) {
      throw parseProblem(mark, 'did not find expected <document start>');
    }
    this.scanner.take();
    const isEmpty = this.is('directive', 'document-start', 'document-end', 'stream-end');
    return this.ended(isEmpty ? empty : this.node(true, false));
  }

  /** The token behind a document is looked at, no more. */
  private ended(node: Node): Node {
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
        if (hasVersion) throw parseProblem(mark, 'found duplicate %YAML directive');
        if (directive.version !== '1.1') {
          throw parseProblem(mark, 'found incompatible YAML document');
        }
        hasVersion = true;
      } else if (directive !== undefined) {
        if (this.tags.has(directive.handle)) {
          throw parseProblem(mark, 'found duplicate %TAG directive');
        }
        this.tags.set(directive.handle, directive.prefix);
      }
    }
    for (const [handle, prefix] of usualTags) {
      if (!this.tags.has(handle)) this.tags.set(handle, prefix);
    }
  }

  /** @param takesEntries whether a list may stand as far left as what it belongs to. */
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
      const tells = known === '!' || (known === '' && isPlain);
      return keep({ type: 'scalar', text, tag: known, isPlain: tells });
    }
    if (takesEntries && type === 'entry') return this.inner(() => this.entries(keep(list())));
    if (type === '[') return this.inner(() => this.flowList(keep(list())));
    if (type === '{') return this.inner(() => this.flowMap(keep(map())));
    if (isBlock && type === 'block-sequence') {
      return this.inner(() => this.blockList(keep(list())));
    }
    if (isBlock && type === 'block-mapping') return this.inner(() => this.blockMap(keep(map())));
    if (anchor !== undefined || known !== '') {
      return keep({ type: 'scalar', text: '', tag: known, isPlain: known === '' });
    }
    throw parseProblem(mark, 'did not find expected node content', began.mark);
  }

  private alias({ text: name = '' }: Token): AliasNode {
    const node = this.anchors.get(name);
    if (node === undefined) throw new YamlProblem(`yaml: unknown anchor '${name}' referenced`);
    return { type: 'alias', name, node };
  }

  private tagText({ tag, mark }: Token, began: Token): string {
    const { handle = '', suffix = '' } = tag ?? {};
    if (handle === '') return suffix;
    const prefix = this.tags.get(handle);
    if (prefix !== undefined) return prefix + suffix;
    throw parseProblem(mark, 'found undefined tag handle', began.mark);
  }

  private inner(read: () => Node): Node {
    this.depth += 1;
    if (this.depth > depthMost) throw new YamlProblem('yaml: exceeded max depth of 10000');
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

  /** `[a: b]` is a list of one map. */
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
    if (token.type !== type) throw parseProblem(token.mark, problem, began);
    this.scanner.take();
  }
}

const empty: ScalarNode = { type: 'scalar', text: '', tag: '', isPlain: true };
const list = (): ListNode => ({ type: 'list', items: [] });
const map = (): MapNode => ({ type: 'map', pairs: [] });
