/** Whatever reason the simulation gives for a write, the page can say in Chinese. */
import { readFileSync, readdirSync } from 'node:fs';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { plainReasons, reasonInEnglish } from '../src/app/words/reasons.en.ts';
import { reasonInChinese } from '../src/app/words/reasons.ts';

const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((file) => /^(k8s|shell\/kubectl\/commands|world)\/.*\.ts$/.test(file))
  .filter((file) => !/test\.ts$|testing\.ts$/.test(file))
  .map((file) =>
    ts.createSourceFile(file, readFileSync(`src/${file}`, 'utf8'), ts.ScriptTarget.Latest, true),
  );

/** More than names and signs: a file's path is none. */
const isSentence = (text: string): boolean => / /.test(text) && !/^(NAME\W*)+$/.test(text);

/** The API's own condition texts are shown as the API has them. */
const isOfTheApi = (reason: string): boolean => /\bHPA\b|^scaling is /.test(reason);

/** Functions that take a reason, and as which of their arguments. */
const takers = new Map<string, number>();
for (const file of files) {
  walk(file, (node) => {
    if (!ts.isFunctionLike(node)) return;
    const place = node.parameters.findIndex(({ name }) => name.getText() === 'because');
    const { parent } = node;
    const name = node.name ?? (ts.isVariableDeclaration(parent) ? parent.name : undefined);
    if (place >= 0 && name !== undefined) takers.set(name.getText(), place);
  });
}

const reasons = new Set(files.flatMap((file) => reasonsIn(file)));

it('finds the reasons', () => {
  expect(reasons.size).toBeGreaterThan(100);
  expect(reasons).toContain('NAME wants NAME replicas');
});

it.each([...reasons].toSorted())('%s', (reason) => {
  expect(reasonInChinese(reason)).toMatch(/\p{Script=Han}/u);
});

it('rewords only reasons that the simulation gives', () => {
  const sources = files.map(({ text }) => text).join('\n');
  const unknown = Object.keys(plainReasons).filter(
    (pattern) =>
      !reasons.has(pattern.replaceAll('{}', 'NAME')) &&
      !pattern.split('{}').every((part) => sources.includes(part)),
  );
  expect(unknown).toEqual([]);
});

it.each([
  ['no sign of life from worker-1 for 50 s', 'no heartbeat from worker-1 for 50 seconds'],
  ['web wants 1 replicas', 'web wants 1 replica'],
  ['kubectl apply -f web.yaml', 'kubectl apply -f web.yaml'],
])('shows "%s" as "%s"', (because, shown) => {
  expect(reasonInEnglish(because)).toBe(shown);
});

function reasonsIn(file: ts.SourceFile): string[] {
  const found: string[] = [];
  walk(file, (node) => {
    if (ts.isPropertyAssignment(node) || ts.isVariableDeclaration(node)) {
      if (node.name.getText() === 'because') found.push(...textsOf(node.initializer));
    }
    // kubectl's own functions of the same names print.
    if (!ts.isCallExpression(node) || !file.fileName.startsWith('k8s/')) return;
    const place = takers.get(node.expression.getText().split('.').at(-1) ?? '');
    if (place !== undefined) found.push(...textsOf(node.arguments[place]));
  });
  return found.filter((text) => isSentence(text) && !isOfTheApi(text));
}

/** What an expression can say, with NAME for whatever is filled in. */
function textsOf(node: ts.Expression | undefined): string[] {
  if (node === undefined) return [];
  if (ts.isStringLiteralLike(node)) return [node.text];
  if (ts.isTemplateExpression(node)) {
    return [
      node.head.text + node.templateSpans.map(({ literal }) => `NAME${literal.text}`).join(''),
    ];
  }
  if (ts.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse].flatMap(textsOf);
  if (ts.isParenthesizedExpression(node)) return textsOf(node.expression);
  if (!ts.isBinaryExpression(node)) return [];
  const rest = textsOf(node.right);
  if (node.operatorToken.kind !== ts.SyntaxKind.PlusToken) return rest;
  return textsOf(node.left).flatMap((start) => rest.map((end) => start + end));
}

function walk(node: ts.Node, visit: (node: ts.Node) => void): void {
  visit(node);
  ts.forEachChild(node, (child) => walk(child, visit));
}
