/**
 * Makes the worker's classes smaller in ways that a minifier cannot, because they need TypeScript's
 * modifiers. Real `#private` members would not do: the build moves unused methods out of their class.
 */
import { parseSync, type Plugin } from 'vite';
import { childrenOf, type Node } from './syntax.ts';

export const compactClasses = (): Plugin => ({
  name: 'compact-classes',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: { id: { include: /\/src\/.*\.ts$/, exclude: /node_modules/ }, code: /\bclass / },
    handler: (code) => ({ code: compactClassesIn(code), map: null }),
  },
});

/**
 * Renames each private member that its class uses only as `this.name`, and drops the declaration of
 * each read-only field that the constructor assigns.
 */
export function compactClassesIn(source: string): string {
  const { program } = parseSync('module.ts', source);
  const edits = classesIn(program as unknown as Node).flatMap((each) => [
    ...removalsIn(each),
    ...renamesIn(each),
  ]);
  let result = '';
  let copied = 0;
  for (const { node, text } of edits.toSorted((a, b) => a.node.start - b.node.start)) {
    if (node.start < copied) continue;
    result += source.slice(copied, node.start) + text;
    copied = node.end;
  }
  return result + source.slice(copied);
}

/** Returns the classes without a base class. In the others, two members could get the same name. */
const classesIn = (node: Node): Node[] =>
  node.type === 'ClassDeclaration' && node['superClass'] === null
    ? [node]
    : childrenOf(node).flatMap(classesIn);

const nameOf = (node: unknown): string => String((node as Node | undefined)?.['name']);

interface Edit {
  readonly node: Node;
  readonly text: string;
}

const removalsIn = (declaration: Node): Edit[] =>
  childrenOf(declaration['body'] as Node)
    .filter(({ readonly, value, optional }) => readonly === true && value === null && !optional)
    .map((node) => ({ node, text: '' }));

function renamesIn(declaration: Node): Edit[] {
  const members = childrenOf(declaration['body'] as Node);
  const uses = new Map<string, Node[]>();
  for (const { accessibility, kind, key } of members) {
    if (accessibility !== 'private' || kind === 'constructor') continue;
    uses.set(nameOf(key), [...(uses.get(nameOf(key)) ?? []), key as Node]);
  }
  const visit = (node: Node, isOwnThis: boolean): void => {
    if (node.type === 'MemberExpression') {
      const isOnThis = isOwnThis && (node['object'] as Node).type === 'ThisExpression';
      if (node['computed'] === true) {
        if (isOnThis) uses.clear();
      } else if (isOnThis) uses.get(nameOf(node['property']))?.push(node['property'] as Node);
      // Without types, `other.name` may be the same member of another instance.
      else uses.delete(nameOf(node['property']));
    } else if (node.type === 'CallExpression') {
      // `Object.assign(this, …)` and its like use members by their names.
      const isReflection = nameOf((node['callee'] as Node)['object']) === 'Object';
      if (isReflection && (node['arguments'] as Node[])[0]?.type === 'ThisExpression') uses.clear();
    } else if (node.type === 'ObjectPattern') {
      for (const { key } of node['properties'] as Node[]) uses.delete(nameOf(key));
    }
    const keepsThis = !/^(Function|Class)(Declaration|Expression)$/.test(node.type);
    for (const child of childrenOf(node)) visit(child, isOwnThis && keepsThis);
  };
  for (const member of members) {
    const parts = childrenOf(
      member.type === 'MethodDefinition' ? (member['value'] as Node) : member,
    );
    for (const part of parts) visit(part, true);
  }
  return [...uses.values()].flatMap((nodes, index) =>
    nodes.map((node) => ({ node, text: `_${index.toString(36)}` })),
  );
}
