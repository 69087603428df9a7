/**
 * Builds the syntax tree of a YAML document by recursive descent, for kubectl's reader and yq's.
 * The errors are those of go-yaml v2's parserc.go.
 *
 * The `yaml` package is not used for this: it is several times slower, and it accepts and rejects
 * other texts than kubectl does.
 */
import type { YamlError } from './errors.ts';
import { yamlError } from './source.ts';
import {
  type Block,
  type ScalarStyle,
  type Token,
  type TokenKind,
  type Tokens,
  topLevel,
} from './tokens.ts';

export class SyntaxNode {
  kind: 'scalar' | 'seq' | 'map' | 'alias' = 'scalar';
  /** A list in its map's column is `unindented`. The map in `[a: b]` is a `pair`. */
  style: ScalarStyle | 'block' | 'unindented' | 'flow' | 'pair' = 'plain';
  /** The text of a scalar, or the name of an alias. */
  text = '';
  tag: string | undefined;
  anchor: string | undefined;
  target: SyntaxNode | undefined;
  readonly entries: Entry[] = [];
  /** The first token of the content, if the node has any. */
  first: Token | undefined;
  /** The closing bracket of a collection, or the token after a block. */
  closer: Token | undefined;
}

/** An item of a list, or a pair of a map. */
export interface Entry {
  readonly first: Token;
  readonly key: SyntaxNode | undefined;
  readonly value: SyntaxNode;
  /** The line, from 0, at which a repeated key is reported. */
  readonly line: number;
}

/** The rules in which the readers differ. */
export interface Dialect {
  readonly grammar: 'kubectl' | 'yq';
  readonly resolveTag: (tag: Token) => string;
  /** Checks a node before its content is read. `depth` counts the collections around it. */
  readonly checkDepth: (depth: number, isCollection: boolean) => void;
  readonly checkKey?: (key: SyntaxNode) => void;
}

/** Creates the error for a missing token. As in kubectl, its line is one too low. */
export const expectedError = (what: string, found: Token): YamlError =>
  yamlError(`did not find expected ${what}`, found.line);

/**
 * A token's meaning in the current block: it is `outside`, it starts a deeper `list` or `map`, or
 * it means what its kind says. The start of an implicit key means `?`.
 */
type Role = TokenKind | 'outside' | 'list' | 'map';

/** A position of a node in the grammar. */
interface NodePosition {
  /** The roles before which the node may be left out. */
  readonly emptyBefore: readonly Role[];
  readonly allowsUnindentedList?: true;
}

const positions = {
  required: { emptyBefore: [] },
  document: { emptyBefore: ['---', '...', 'end', 'directive'] },
  yqDocument: { emptyBefore: ['---', '...', 'end'] },
  blockItem: { emptyBefore: ['-', 'outside'] },
  unindentedItem: { emptyBefore: ['-', '?', ':', 'outside'] },
  blockPair: { emptyBefore: ['?', ':', 'outside'], allowsUnindentedList: true },
  yqFlowValue: { emptyBefore: [',', ']', '}'] },
  yqKey: { emptyBefore: [':'] },
} satisfies Record<string, NodePosition>;

/** The block collections by their first role. The map around an unindented list checks its end. */
const blocks = {
  map: {
    kind: 'map',
    style: 'block',
    indicator: '?',
    position: positions.blockPair,
    expected: 'key',
  },
  list: {
    kind: 'seq',
    style: 'block',
    indicator: '-',
    position: positions.blockItem,
    expected: "'-' indicator",
  },
  '-': {
    kind: 'seq',
    style: 'unindented',
    indicator: '-',
    position: positions.unindentedItem,
    expected: undefined,
  },
} as const;

const brackets = {
  '[': {
    kind: 'seq',
    closer: ']',
    key: { emptyBefore: [':', ',', ']'] },
    value: { emptyBefore: [',', ']'] },
  },
  '{': {
    kind: 'map',
    closer: '}',
    key: { emptyBefore: [':', ',', '}'] },
    value: { emptyBefore: [',', '}'] },
  },
} as const;
type Brackets = (typeof brackets)['[' | '{'];

const isScalar = (role: Role): role is ScalarStyle => scalarStyles.has(role);
const scalarStyles = new Set<Role>(['plain', 'single', 'double', 'literal', 'folded']);

export class TreeBuilder {
  private readonly tokens: Tokens;
  private readonly dialect: Dialect;
  private readonly isYq: boolean;
  private readonly anchors = new Map<string, SyntaxNode>();
  private block: Block = topLevel;
  private depth = 0;

  constructor(tokens: Tokens, dialect: Dialect) {
    this.tokens = tokens;
    this.dialect = dialect;
    this.isYq = dialect.grammar === 'yq';
  }

  /** Reads an optional `---` and the root node. Throws the errors of the token after it too. */
  readDocument(): SyntaxNode {
    const afterMarker = this.isYq ? positions.yqDocument : positions.document;
    const root = this.readNode(this.accept('---') ? afterMarker : positions.required);
    this.tokens.peek();
    return root;
  }

  private nextRole(): Role {
    const token = this.tokens.peek();
    const role = token.startsKey ? '?' : token.kind;
    if (token.brackets > 0 || token.endsKey) return role;
    const column = token.rule.endsBlocks ? topLevel.column : token.column;
    if (column <= this.block.column) return column < this.block.column ? 'outside' : role;
    if (role === '-') return 'list';
    return role === '?' || role === ':' ? 'map' : role;
  }

  /** Moves past an indicator if it is next. The text after it is read within the current block. */
  private accept(role: Role): boolean {
    if (this.nextRole() !== role) return false;
    const token = this.tokens.peek();
    // An implicit key has no indicator: its first token stays, as the start of the key's node.
    if (token.startsKey) token.startsKey = false;
    else this.tokens.take().block = this.block;
    return true;
  }

  private readNode(position: NodePosition): SyntaxNode {
    const node = new SyntaxNode();
    let role = this.nextRole();
    if (position.emptyBefore.includes(role)) return node;
    this.dialect.checkDepth(this.depth, false);
    let tag: Token | undefined;
    for (; role === 'anchor' || role === 'tag'; role = this.nextRole()) {
      const isRepeated = (role === 'tag' ? tag : node.anchor) !== undefined;
      if (isRepeated && !this.isYq) break;
      const token = this.tokens.take();
      if (role === 'tag') tag = token;
      else this.anchors.set((node.anchor = token.text), node);
    }
    node.tag = tag && this.dialect.resolveTag(tag);
    const isBare = tag === undefined && node.anchor === undefined;
    const first = this.tokens.peek();
    if (isScalar(role)) {
      node.style = role;
      node.text = this.tokens.take().text;
    } else if (role === 'alias' && isBare) {
      node.kind = 'alias';
      node.text = this.tokens.take().text;
      node.target = this.anchors.get(node.text);
      if (node.target === undefined) throw yamlError(`unknown anchor '${node.text}' referenced`);
    } else if (role === '[' || role === '{') this.readFlow(node, brackets[role]);
    else if (role === 'map' || role === 'list' || (role === '-' && position.allowsUnindentedList))
      this.readBlock(node, role);
    else if (isBare) throw expectedError('node content', first);
    else return node;
    node.first = first;
    return node;
  }

  private readKey(position: NodePosition): SyntaxNode {
    const key = this.readNode(this.isYq ? positions.yqKey : position);
    this.dialect.checkKey?.(key);
    return key;
  }

  private readBlock(node: SyntaxNode, role: keyof typeof blocks): void {
    const { kind, style, indicator, expected } = blocks[role];
    const position = this.isYq && kind === 'seq' ? positions.unindentedItem : blocks[role].position;
    const outer = this.block;
    let first = this.tokens.peek();
    node.kind = kind;
    node.style = style;
    this.dialect.checkDepth(this.depth++, true);
    this.block = { column: first.column, outer };
    for (; this.accept(indicator); first = this.tokens.peek()) {
      const key = kind === 'map' ? this.readKey(position) : undefined;
      if (key !== undefined) this.accept(':');
      const line = this.nextValueLine();
      node.entries.push({ first, key, value: this.readNode(position), line });
    }
    if (expected !== undefined && this.nextRole() !== 'outside')
      throw expectedError(expected, first);
    node.closer = first;
    this.block = outer;
    this.depth -= 1;
  }

  /** Returns the next token's line. Left of the block, the end of the text gets no extra line. */
  private nextValueLine(): number {
    const { kind, line, column } = this.tokens.peek();
    return kind === 'end' && column > 0 && column < this.block.column ? line - 1 : line;
  }

  private readFlow(node: SyntaxNode, syntax: Brackets): void {
    const opener = this.tokens.take();
    node.kind = syntax.kind;
    node.style = 'flow';
    this.dialect.checkDepth(this.depth++, true);
    while (this.nextRole() !== syntax.closer) {
      node.entries.push(
        syntax.kind === 'map' ? this.readFlowPair(syntax, opener) : this.readFlowItem(),
      );
      if (!this.accept(',')) break;
    }
    node.closer = this.tokens.peek();
    if (!this.accept(syntax.closer)) throw expectedError(`',' or '${syntax.closer}'`, node.closer);
    this.depth -= 1;
  }

  private readFlowItem(): Entry {
    const first = this.tokens.peek();
    const isPair = this.nextRole() === '?';
    const value = isPair ? new SyntaxNode() : this.readNode(positions.required);
    if (isPair) {
      value.kind = 'map';
      value.style = 'pair';
      value.entries.push(this.readFlowPair(brackets['['], first));
    }
    return { first, key: undefined, value, line: first.line };
  }

  private readFlowPair(syntax: Brackets, opener: Token): Entry {
    const first = this.tokens.peek();
    const allowsValue = this.accept('?') || this.isYq;
    const key = this.readKey(allowsValue ? syntax.key : positions.required);
    const { line } = allowsValue ? this.tokens.peek() : opener;
    const position = this.isYq ? positions.yqFlowValue : syntax.value;
    const value = allowsValue && this.accept(':') ? this.readNode(position) : new SyntaxNode();
    return { first, key, value, line };
  }
}
