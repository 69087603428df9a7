/**
 * Parses a YAML stream into nodes with their styles and comments.
 *
 * Simplified (Text tools): `yq` reports a syntax error with its line but without its column. It
 * keeps all comments, but may attach one to a different key than the real yq does.
 */
import { splitTag } from '../../lib/yaml/names.ts';
import {
  type Dialect,
  expectedError,
  type SyntaxNode,
  TreeBuilder,
} from '../../lib/yaml/syntax-tree.ts';
import { Tokens } from '../../lib/yaml/tokens.ts';
import { Comments } from './comments.ts';
import { NotSimulatedError } from './errors.ts';
import {
  addItem,
  checkNodeDepth,
  collection,
  type Node,
  scalar,
  stringNode,
  type Style,
} from './node.ts';

const dialect: Dialect = {
  grammar: 'yq',
  resolveTag: ({ text }) => splitTag(text).join(''),
  checkDepth: checkNodeDepth,
  checkKey({ kind }) {
    if (kind === 'seq' || kind === 'map')
      throw new NotSimulatedError('a list or a map as a key (as in `{{ … }}`)');
  },
};

const styles: Readonly<Record<SyntaxNode['style'], Style>> = {
  plain: '',
  block: '',
  unindented: '',
  flow: 'flow',
  pair: 'flow',
  single: 'single',
  double: 'double',
  literal: 'literal',
  folded: 'folded',
};

const leadingLines = /^(?:(?:[^\S\n]*(?:#.*)?|---[^\S\n]*)(?:\n|$))*/;

/** Yields the documents of a text. Throws a YamlError. */
export function* readYamlDocuments(source: string): Iterable<Node> {
  const whole = source.replace(/^\ufeff/, '').replaceAll('\r\n', '\n');
  const leading = leadingLines.exec(whole)?.[0] ?? '';
  if (leading === whole) {
    if (leading !== '') yield { ...scalar(''), leading };
    return;
  }
  const body = whole.slice(leading.length).replace(/\0.*/s, '');
  // The leading lines stay as empty ones, for the line numbers in errors.
  const text = leading.replaceAll(/[^\n]+/g, '') + body;
  const tokens = new Tokens(text);
  const builder = new TreeBuilder(tokens, dialect);
  const comments = new Comments(text, tokens.peek());
  const anchored = new Map<SyntaxNode, Node>();
  for (let isFirst = true; ; isFirst = false) {
    while (tokens.peek().kind === '...') tokens.take();
    const next = tokens.peek();
    if (next.kind === 'end') return;
    if (next.kind === 'directive') throw new NotSimulatedError('a YAML directive');
    if (next.kind !== '---' && !isFirst) throw expectedError('<document start>', next);
    const root = convert(builder.readDocument(), comments, anchored);
    comments.advanceTo(tokens.peek());
    root.foot = comments.take()?.trimEnd();
    if (isFirst && leading !== '') root.leading = leading;
    yield root;
  }
}

/** Converts a syntax tree in reading order, and gives each node its comments. */
function convert(syntax: SyntaxNode, comments: Comments, anchored: Map<SyntaxNode, Node>): Node {
  const { style, first, closer, tag, anchor, target } = syntax;
  const node = createNode(syntax);
  node.style = styles[style] || (tag === undefined ? '' : 'tagged');
  node.tag = tag ?? node.tag;
  if (anchor !== undefined) anchored.set(syntax, Object.assign(node, { anchor }));
  if (target !== undefined) node.target = anchored.get(target);
  for (const entry of syntax.entries) {
    comments.advanceTo(entry.first);
    const head =
      entry.key === undefined && entry.value.style === 'pair' ? undefined : comments.take();
    const key = entry.key && convert(entry.key, comments, anchored);
    const item = addItem(node, convert(entry.value, comments, anchored), key);
    if (head !== undefined) (key ?? item).head = head;
  }
  if (first === undefined || style === 'unindented') return node;
  comments.advanceTo(closer ?? first);
  const last = node.items.at(-1);
  if (style === 'block' && last) (last.key ?? last).foot = comments.takeFoot(first.column);
  else comments.lineOwner = node;
  if (style === 'literal' || style === 'folded') node.line = comments.inHeader(first);
  return node;
}

function createNode({ kind, style, text }: SyntaxNode): Node {
  if (kind === 'alias') return { ...scalar(text, ''), kind };
  if (kind !== 'scalar') return collection(kind);
  if (style !== 'plain') return stringNode(text);
  return text === '<<' ? scalar(text, '!!merge') : scalar(text);
}
