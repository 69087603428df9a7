/**
 * Parses Go's template syntax in one pass over its actions. Each action adds a statement to the open
 * section, opens a section or closes one. The rules are those of Go's text/template/parse/parse.go.
 */
import { checkNesting } from '../../kernel/limits.ts';
import { goQuote } from '../go/text.ts';
import { unquote } from './constants.ts';
import { type Scope, readPipeline } from './pipeline-parser.ts';
import { Scanner } from './scanner.ts';
import {
  type Block,
  type Jump,
  type Source,
  type Statement,
  type Template,
  isBlank,
} from './tree.ts';
import type { FunctionTable } from './value.ts';

/** A list of statements whose `end` has not been read. */
interface Section extends Scope {
  readonly statements: Statement[];
  readonly owner: Block | { readonly kind: 'define' | 'block' | 'source'; readonly name: string };
  readonly isInLoop: boolean;
  /** The section that continues after the `end`, and the number of variables that it knows. */
  readonly exit: { readonly section: Section; readonly variableCount: number } | undefined;
}

/**
 * Parses a text. Returns the templates that it defines, and itself under the name of the source.
 * Throws a TemplateError.
 */
export function parse(source: Source, functions: FunctionTable): ReadonlyMap<string, Template> {
  const scanner = new Scanner(source);
  const templates = new Map<string, Template>();
  const register = ({ owner, statements }: Section, offset: number): void => {
    if (!('name' in owner)) return;
    const template = { name: owner.name, source, body: statements };
    const earlier = templates.get(owner.name);
    if (earlier === undefined || isBlank(earlier)) templates.set(owner.name, template);
    else if (!isBlank(template))
      scanner.fail(`template: multiple definition of template ${goQuote(owner.name)}`, { offset });
  };

  const top: Section = {
    scanner,
    functions,
    variables: ['$'],
    depth: 0,
    statements: [],
    owner: { kind: 'source', name: source.name },
    isInLoop: false,
    exit: undefined,
  };
  let section = top;
  for (;;) {
    const text = scanner.readText();
    if (text !== '') section.statements.push(text);
    const { offset } = scanner;
    if (offset === source.text.length) break;
    if (!scanner.readAction()) continue;

    const keyword = scanner.peek().text;
    if (keyword !== 'define') scanner.actionStart = offset;
    else if (section !== top) scanner.reject('command');
    const transition = transitions.get(keyword);
    if (transition === undefined) {
      section.statements.push({ kind: 'action', pipeline: readPipeline(section, 'command') });
      continue;
    }
    scanner.take();
    const next = transition(section);
    if (keyword === 'end') register(section, scanner.peek().offset);
    section = next;
  }
  if (section !== top) scanner.fail('unexpected EOF', scanner);
  register(top, scanner.offset);
  return templates;
}

/** For each keyword: reads the rest of its action, and returns the section that is open then. */
const transitions = new Map<string, (section: Section) => Section>([
  ['if', (section) => openBlock(section, 'if')],
  ['with', (section) => openBlock(section, 'with')],
  ['range', (section) => openBlock(section, 'range')],
  ['else', openElse],
  ['end', closeSection],
  ['break', (section) => addJump(section, 'break')],
  ['continue', (section) => addJump(section, 'continue')],
  ['define', (section) => readNamedClause(section, 'define')],
  ['template', (section) => readNamedClause(section, 'template')],
  ['block', (section) => readNamedClause(section, 'block')],
]);

const exitTo = (section: Section): Section['exit'] => ({
  section,
  variableCount: section.variables.length,
});

function requireClose(scanner: Scanner, context: string): void {
  if (scanner.peek().kind !== 'close') scanner.reject(context);
}

function openBlock(section: Section, kind: Block['kind'], exit = exitTo(section)): Section {
  const owner: Block = { kind, pipeline: readPipeline(section, kind), body: [], otherwise: [] };
  section.statements.push(owner);
  const depth = checkNesting(section.depth + 1);
  const isInLoop = section.isInLoop || kind === 'range';
  return { ...section, depth, statements: owner.body, owner, isInLoop, exit };
}

function openElse(section: Section): Section {
  const { scanner, owner, exit } = section;
  const { text: next } = scanner.peek();
  if (next !== 'if' && next !== 'with') requireClose(scanner, 'else');
  if (exit === undefined) return scanner.fail('unexpected {{else}}');
  if ('name' in owner) return scanner.fail(`unexpected {{else}} in ${owner.kind} clause`);
  if (section.statements === owner.otherwise) scanner.fail('expected end; found {{else}}');
  const branch = { ...section, statements: owner.otherwise, isInLoop: exit.section.isInLoop };
  if (next === '}}') return branch;
  if (next !== owner.kind) scanner.reject('input');
  scanner.take();
  // The inner block shares the exit, so that one `end` closes both.
  return openBlock(branch, owner.kind, exit);
}

function closeSection({ scanner, exit }: Section): Section {
  requireClose(scanner, 'end');
  const { section, variableCount } = exit ?? scanner.fail('unexpected {{end}}');
  section.variables.length = variableCount;
  return section;
}

function addJump(section: Section, jump: Jump): Section {
  requireClose(section.scanner, `{{${jump}}}`);
  if (!section.isInLoop) section.scanner.fail(`{{${jump}}} outside {{range}}`);
  section.statements.push({ kind: 'jump', jump });
  return section;
}

/** Reads a clause with a name: `template` invokes it, `define` defines it, and `block` does both. */
function readNamedClause(section: Section, kind: 'template' | 'define' | 'block'): Section {
  const { scanner } = section;
  const context = `${kind} clause`;
  if (scanner.peek().kind !== 'string') scanner.reject(context);
  const name = unquote(scanner.peek().text) ?? scanner.fail('invalid syntax');
  const { offset } = scanner.take();
  if (kind === 'define') requireClose(scanner, context);
  else {
    const hasData = kind === 'block' || scanner.peek().kind !== 'close';
    const pipeline = hasData ? readPipeline(section, context) : undefined;
    const text = `{{template ${JSON.stringify(name)}${pipeline ? ` ${pipeline.text}` : ''}}}`;
    section.statements.push({ kind: 'invocation', offset, text, name, pipeline });
  }
  if (kind === 'template') return section;
  return {
    ...section,
    variables: ['$'],
    depth: checkNesting(section.depth + 1),
    statements: [],
    owner: { kind, name },
    isInLoop: false,
    exit: exitTo(section),
  };
}
