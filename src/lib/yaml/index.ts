/**
 * Parses YAML to JSON as Kubernetes does, with go-yaml v2 under sigs.k8s.io/yaml, including their
 * error messages.
 */
import { maxDepth } from '../depth.ts';
import type { Json } from '../json.ts';
import { decodeUri, splitTag } from './names.ts';
import { yamlError } from './source.ts';
import { expectedError, type SyntaxNode, TreeBuilder } from './syntax-tree.ts';
import { type Token, Tokens } from './tokens.ts';
import { jsonOfTree, type YamlOptions } from './values.ts';

export { YamlError } from './errors.ts';
export { type Scalar, scalarOf } from './scalar.ts';
export type { YamlOptions } from './values.ts';

const controlCharacter = /[\0-\x08\v\f\x0e-\x1f\x7f-\x84\x86-\x9f\ufffe\uffff]/;
const defaultPrefixes: Readonly<Record<string, string>> = {
  '': '',
  '!': '!',
  '!!': 'tag:yaml.org,2002:',
};

/** Parses the first document. Returns null if there is none. Throws a `YamlError`. */
export function readYaml(text: string, options: YamlOptions = {}): Json {
  const tree = readYamlTree(text);
  return tree === undefined ? null : jsonOfTree(tree, options);
}

/** Returns the syntax tree of the first document, if there is one. Throws a `YamlError`. */
export function readYamlTree(text: string): SyntaxNode | undefined {
  if (controlCharacter.test(text)) throw yamlError('control characters are not allowed');
  const tokens = new Tokens(text.replace(/^\ufeff/, ''));
  if (tokens.peek().kind === 'end') return undefined;
  const declared = readDirectives(tokens);
  const resolveTag = (tag: Token): string => {
    const [handle, suffix] = splitTag(tag.text);
    const prefix = declared.get(handle) ?? defaultPrefixes[handle];
    if (prefix === undefined) throw yamlError('found undefined tag handle', tag.line);
    return prefix + suffix;
  };
  const builder = new TreeBuilder(tokens, { grammar: 'kubectl', resolveTag, checkDepth });
  return builder.readDocument();
}

/** Reads the directives, and returns the prefix of each declared handle. `%YAML` has an entry too. */
function readDirectives(tokens: Tokens): ReadonlyMap<string, string> {
  const declared = new Map<string, string>();
  while (tokens.peek().kind === 'directive') {
    const { text, line } = tokens.take();
    const [name = '', argument = '', prefix = ''] = text.split(/[ \t]+/);
    const subject = name === '%TAG' ? argument : name;
    if (declared.has(subject)) throw yamlError(`found duplicate ${name} directive`, line);
    if (name === '%YAML' && !/^0?1\.0?1$/.test(argument))
      throw yamlError('found incompatible YAML document', line);
    declared.set(subject, decodeUri(prefix));
  }
  if (declared.size > 0 && tokens.peek().kind !== '---')
    throw expectedError('<document start>', tokens.peek());
  return declared;
}

function checkDepth(depth: number, isCollection: boolean): void {
  if (isCollection && depth >= maxDepth) throw yamlError(`exceeded max depth of ${maxDepth}`);
}
