/**
 * Parses the expression in an action.
 *
 *     pipeline = [variable ["," variable] (":=" | "=")] command {"|" command} ["|"]
 *     command  = operand {space operand}
 *     operand  = (constant | "." | "nil" | variable | function | field | "(" pipeline ")") {field}
 */
import { checkNesting } from '../../kernel/limits.ts';
import { goQuote } from '../go/text.ts';
import { parseNumber, unquote } from './constants.ts';
import { type Scanner, type Token, keywords } from './scanner.ts';
import type { Command, Operand, Pipeline, Term } from './tree.ts';
import { type FunctionTable, GoInt, type Value } from './value.ts';

/** The place of a pipeline in its template. */
export interface Scope {
  readonly scanner: Scanner;
  readonly functions: FunctionTable;
  /** The known variables. A pipeline adds its targets. */
  readonly variables: string[];
  readonly depth: number;
}

const isVariable = ({ text }: Token): boolean => text[0] === '$';
const isField = ({ kind, text }: Token): boolean =>
  kind === 'word' && text[0] === '.' && text !== '.';
const isEnd = ({ text }: Token): boolean => text === '}}' || text === ')';
const isLiteral = ({ kind, text }: Term): boolean =>
  kind === 'constant' || kind === 'nil' || text === '.';

/**
 * Reads a pipeline up to its `}}` or `)`.
 * @param context the name of its place in errors.
 */
export function readPipeline(scope: Scope, context: string): Pipeline {
  const { scanner } = scope;
  const { offset } = scanner.peek();
  const { targets, sign } = readTargets(scope, context);
  let text = targets.length === 0 ? '' : `${targets.join(', ')} ${sign} `;
  const commands: Command[] = [];
  let open: (Command & { args: Operand[]; text: string }) | undefined;
  for (let token = scanner.peek(); !isEnd(token); token = scanner.peek()) {
    if (open === undefined) {
      const head = readOperand(scope, context);
      open = {
        offset: token.offset,
        text: head.text,
        head,
        args: [],
        isPiped: commands.length > 0,
      };
      commands.push(open);
    } else if (token.text === '|') {
      scanner.take();
      open = undefined;
    } else {
      const arg = token.followsSpace ? readOperand(scope, 'operand') : scanner.reject('operand');
      open.args.push(arg);
      open.text += ` ${arg.text}`;
    }
  }
  if (commands.length === 0) scanner.fail(`missing value for ${context}`);
  const stage = commands.findIndex(({ head, isPiped }) => isPiped && isLiteral(head.term)) + 1;
  if (stage > 0) scanner.fail(`non executable command in pipeline stage ${stage}`);
  for (const command of commands) text += command.isPiped ? ` | ${command.text}` : command.text;
  return { offset, text, targets, declares: sign === ':=', commands };
}

function readTargets(
  { scanner, variables }: Scope,
  context: string,
): { targets: string[]; sign: string } {
  const targets: string[] = [];
  while (isVariable(scanner.peek()) && /^(,|:?=)$/.test(scanner.peek(1).text)) {
    const [name, sign] = [scanner.take().text, scanner.take()];
    targets.push(name);
    variables.push(name);
    if (sign.text !== ',') return { targets, sign: sign.text };
    if (context !== 'range' || targets.length > 1)
      scanner.fail(`too many declarations in ${context}`, sign);
    if (!isVariable(scanner.peek()) && !isEnd(scanner.peek()))
      scanner.fail('range can only initialize variables');
  }
  return { targets, sign: ':=' };
}

function readOperand(scope: Scope, context: string): Operand {
  const { scanner } = scope;
  const term = termAt(scope) ?? scanner.reject(context);
  const fields = isField(scanner.take()) ? [term.text.slice(1)] : [];
  let { offset, text } = term;
  while (isField(scanner.peek()) && !scanner.peek().followsSpace) {
    if (isLiteral(term)) scanner.fail(`unexpected . after term ${goQuote(text)}`);
    const field = scanner.take();
    // Go gives the position of the second part for the whole.
    if (offset === term.offset) offset = field.offset;
    fields.push(field.text.slice(1));
    text += field.text;
  }
  return { offset, text, term, fields };
}

/** Returns the term that starts at the next token, if one does. Its last token stays unread. */
function termAt(scope: Scope): Term | undefined {
  const { scanner, functions, variables } = scope;
  const { kind, text, offset } = scanner.peek();
  const value = constantReaders[kind]?.(text, scanner);
  if (value !== undefined) return { kind: 'constant', offset, text, value };
  if (text === '(') {
    scanner.take();
    const inner = { scanner, functions, variables, depth: checkNesting(scope.depth + 1) };
    const pipeline = readPipeline(inner, 'parenthesized pipeline');
    return { kind: 'group', offset, text: `(${pipeline.text})`, pipeline };
  }
  if (kind !== 'word') return undefined;
  if (text[0] === '.') return { kind: 'dot', offset, text };
  if (text[0] === '$')
    return variables.includes(text)
      ? { kind: 'variable', offset, text }
      : scanner.fail(`undefined variable ${goQuote(text)}`);
  if (keywords.has(text)) return text === 'nil' ? { kind: 'nil', offset, text } : undefined;
  return Object.hasOwn(functions, text)
    ? { kind: 'function', offset, text }
    : scanner.fail(`function ${goQuote(text)} not defined`);
}

const constantReaders: Partial<Record<Token['kind'], (text: string, scanner: Scanner) => Value>> = {
  word: (text) => (text === 'true' || text === 'false' ? text === 'true' : undefined),
  string: (text, scanner) => unquote(text) ?? scanner.fail('invalid syntax'),
  character(text, scanner) {
    const [char, extra] = unquote(text) ?? '';
    if (extra !== undefined) scanner.fail(`malformed character constant: ${text}`);
    return new GoInt(char?.codePointAt(0) ?? scanner.fail('invalid syntax'));
  },
  number(text, scanner) {
    if (text.endsWith('i')) scanner.fail('complex numbers are not simulated in Kubarium');
    const problem = /^-?\d+$/.test(text) ? 'integer overflow' : 'illegal number syntax';
    return parseNumber(text) ?? scanner.fail(`${problem}: ${goQuote(text)}`);
  },
};
