/** Turns the tokens of a JSONPath template into steps. */
import { pushAll } from '../../../kernel/lists.ts';
import type { Json } from '../../../lib/json.ts';
import { type Token, fail, tokenize, unquote } from './json-path-parse.ts';
import {
  type Step,
  chain,
  compareSides,
  newBudget,
  selectChildren,
  selectDescendants,
  selectItems,
  selectKey,
  selectSlice,
} from './json-path-steps.ts';

/** A text or an action. A `range` has a body, which runs once for each of its values. */
export interface Block {
  readonly find: Step;
  readonly body: readonly Block[] | undefined;
}

/** Compiles a template, and nests the blocks between each `range` and its `end`. */
export function compileBlocks(template: string, allowMissingKeys: boolean): readonly Block[] {
  const top: Block[] = [];
  const openBodies: Block[][] = [];
  for (const piece of compilePieces(template, allowMissingKeys)) {
    const blocks = openBodies.at(-1) ?? top;
    const isText = typeof piece === 'string';
    const find = isText ? emitText(piece) : chain(piece);
    const closes = !isText && piece.includes(end);
    const body = !isText && piece.includes(range) ? [] : undefined;
    if (closes && blocks === top) top.push({ find: strayEnd, body });
    else if (!closes || body) blocks.push({ find, body });
    if (body) openBodies.push(body);
    if (closes) openBodies.pop();
  }
  return top;
}

const range: Step = (input) => input;
const end: Step = () => [];
const strayEnd: Step = () => fail('not in range, nothing to end');
const replaceWith =
  (value: Json): Step =>
  (input) =>
    input.map(() => value);
const emitText =
  (text: string): Step =>
  (input, budget) => {
    budget.spend(1 + input.length);
    return [text];
  };

const keywords = new Map([
  ['range', range],
  ['end', end],
  ['true', replaceWith(true)],
  ['false', replaceWith(false)],
]);

/** Returns a template's texts, and the steps of each of its actions. */
function compilePieces(template: string, allowMissingKeys: boolean): (string | readonly Step[])[] {
  const pieces: (string | readonly Step[])[] = [];
  const steps: Step[] = [];
  for (const { type, text } of tokenize(template)) {
    if (type === 'descent' && steps.at(-1) === selectDescendants)
      fail('invalid multiple recursive descent');
    if (type === 'text') pieces.push(text);
    else if (type === 'close') pieces.push(steps.splice(0));
    else pushAll(steps, compilers[type](text, allowMissingKeys));
  }
  return pieces;
}

type Compiler = (text: string, allowMissingKeys: boolean) => readonly Step[];

/** Compiles an expression inside brackets, as if it were an action. */
const compileEmbedded: Compiler = (text, allowMissingKeys) =>
  compilePieces(`{${text}}`, allowMissingKeys)[0] as readonly Step[];

const compilers: Readonly<Record<Exclude<Token['type'], 'text' | 'close'>, Compiler>> = {
  key: (text, allowMissingKeys) => [
    text === '*' ? selectChildren : selectKey(text.replaceAll('\\', ''), allowMissingKeys),
  ],
  descent: (key, allowMissingKeys) => [
    selectDescendants,
    ...(key === '' ? [] : compilers.key(key, allowMissingKeys)),
  ],
  word: (text) => [keywords.get(text) ?? (() => fail(`unrecognized identifier ${text}`))],
  number: (text) =>
    Number.isNaN(Number(text)) ? fail(`cannot parse number ${text}`) : [replaceWith(Number(text))],
  string(text) {
    const value = unquote(text);
    return [() => [value]];
  },
  filter(text, allowMissingKeys) {
    const [, left = '', operator, right = ''] = /^([^!<>=]+)([!<>=]+)(.+)$/.exec(text) ?? [];
    const side = (source: string) => chain(compileEmbedded(source, allowMissingKeys));
    if (operator) return [selectItems(compareSides(side(left), operator, side(right)))];
    const find = chain(compileEmbedded(text, true));
    return [selectItems((item) => find([item], newBudget()).length > 0)];
  },
  bracket(text, allowMissingKeys) {
    const [, compile] =
      bracketForms.find(([form]) => form.test(text)) ?? fail(`invalid array index ${text}`);
    return compile(text, allowMissingKeys);
  },
};

const compileUnion: Compiler = (text, allowMissingKeys) => {
  const branches = text
    .split(',')
    .map((piece) => chain(compileEmbedded(`[${piece.replace(/^ +| +$/g, '')}]`, allowMissingKeys)));
  return [(input, budget) => branches.flatMap((branch) => branch(input, budget))];
};

/** The forms of the text between `[` and `]`. The first match wins. */
const bracketForms: readonly (readonly [RegExp, Compiler])[] = [
  [/^\*$/, () => [selectSlice([0, undefined])]],
  [
    /^-?\d*(?::-?\d*){0,2}$/,
    (text) => [selectSlice(text.split(':').map((part) => (part ? Number(part) : undefined)))],
  ],
  [/,/, compileUnion],
  [
    /^'[^']*'$/,
    (text, allowMissingKeys) => compileEmbedded(`.${text.slice(1, -1)}`, allowMissingKeys),
  ],
];
