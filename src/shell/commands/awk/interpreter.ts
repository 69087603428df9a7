/** The awk interpreter: variables, fields and rules. */
import { workCosts } from '../../../host/cpu/work-budget.ts';
import { checkListLength, checkTextLength, Nesting, StepBudget } from '../../../kernel/limits.ts';
import type { Process } from '../../../host/index.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { posixToRegExpSource } from '../../../lib/posix-regexp.ts';
import type { AwkFunction, Expression, Rule, Script, Statement } from './ast.ts';
import { AwkStreams, splitRecords } from './streams.ts';
import {
  type Value,
  calculate,
  compare,
  comparisons,
  format,
  isTrue,
  mathFunctions,
  numberOf,
  textOf,
} from './values.ts';

/** The result of `next`, `exit`, `break`, `continue` or `return`. */
class Jump {
  readonly how: string;
  readonly value: Value;
  constructor(how: string, value?: Value) {
    this.how = how;
    this.value = value;
  }
}

/** The statement limit. A program that exceeds it is treated as an endless loop. */
const maxStatements = 5_000_000;
/** The depth of statements and expressions, through all function calls. */
const maxDepth = 800;
/** The cost of a print statement, counted in statements. */
const printCost = 8;
const elementCost = 2;

type Table = Map<string, Value>;
type Frame = Map<string, Value | Table>;

export class AwkInterpreter {
  status = 0;
  hasExited = false;
  readonly streams: AwkStreams;
  private readonly process: Process;
  private readonly script: Script;
  private readonly globals: Frame = new Map<string, Value | Table>([
    ['FS', ' '],
    ['RS', '\n'],
    ['OFS', ' '],
    ['ORS', '\n'],
    ['SUBSEP', '\x1c'],
    ['NR', 0],
    ['FNR', 0],
    ['NF', 0],
    ['FILENAME', ''],
    ['RSTART', 0],
    ['RLENGTH', -1],
  ]);
  private readonly nesting = new Nesting(maxDepth, 'levels of nesting');
  private frame: Frame | undefined;
  private line = '';
  private fields: string[] = [];
  private readonly ranges = new Set<Rule>();
  /** The remaining input records, for `getline`. */
  private records: Iterator<string, undefined> = [].values();
  /** The statement budget for BEGIN, END or one line. */
  private effort = new StepBudget(maxStatements);
  /** The statements that its workload has not paid for yet. */
  private uncharged = 0;

  constructor(process: Process, script: Script) {
    this.process = process;
    this.script = script;
    this.streams = new AwkStreams(process);
    const env = Object.entries(process.env).map(([name, given]) => [name, { given }] as const);
    this.globals.set('ENVIRON', new Map<string, Value>(env));
  }

  set(name: string, value: Value): void {
    this.globals.set(name, value);
  }

  /** Runs the BEGIN or END rules. */
  run(when: 'BEGIN' | 'END'): void {
    this.effort = new StepBudget(maxStatements);
    for (const rule of this.script.rules) {
      if (rule.when === when && rule.body !== undefined && this.runAction(rule.body)) return;
    }
  }

  /** Runs the rules on every record of a text. */
  feedAll(text: string, path: string): void {
    const records = splitRecords(text, textOf(this.get('RS'))).values();
    this.records = records;
    for (const record of records) if (!this.hasExited) this.feed(record, path);
  }

  private spend(statements = 1): void {
    this.effort.spend(statements);
    if ((this.uncharged += statements) < 1_000) return;
    this.process.charge(this.uncharged * workCosts.awkStatement);
    this.uncharged = 0;
  }

  private getline({ to, file }: Expression & { type: 'getline' }): number {
    const records =
      file === undefined
        ? this.records
        : this.streams.open(textOf(this.evaluate(file)), textOf(this.get('RS')));
    const given = records?.next().value;
    if (given === undefined) return records === undefined ? -1 : 0;
    if (file === undefined)
      for (const name of ['NR', 'FNR']) this.set(name, numberOf(this.get(name)) + 1);
    if (to === undefined) this.read(given);
    else this.assign(to, { given });
    return 1;
  }

  /** Runs the rules on one line. */
  feed(line: string, path: string): void {
    if (this.effort.isHalfSpent) this.effort = new StepBudget(maxStatements);
    this.read(line);
    this.set('NR', numberOf(this.get('NR')) + 1);
    this.set('FNR', this.get('FILENAME') === path ? numberOf(this.get('FNR')) + 1 : 1);
    this.set('FILENAME', path);
    for (const rule of this.script.rules) {
      if (typeof rule.when === 'string' || !this.matches(rule)) continue;
      if (rule.body === undefined) this.streams.print(`${this.line}${textOf(this.get('ORS'))}`);
      else if (this.runAction(rule.body)) return;
    }
  }

  /** Runs an action. Returns true if the remaining rules must be skipped for this line. */
  private runAction(body: Statement): boolean {
    const jump = this.execute(body);
    if (jump?.how !== 'exit') return jump?.how === 'next';
    this.hasExited = true;
    if (jump.value !== undefined) this.status = numberOf(jump.value);
    return true;
  }

  private matches(rule: Rule): boolean {
    const [from, to] = rule.when as readonly Expression[];
    if (from === undefined) return true;
    if (to === undefined) return this.test(from);
    const isWithin = this.ranges.has(rule) || this.test(from);
    if (!isWithin) return false;
    if (this.test(to)) this.ranges.delete(rule);
    else this.ranges.add(rule);
    return true;
  }

  private read(line: string): void {
    this.line = line;
    this.fields = this.split(line, textOf(this.get('FS')));
    this.globals.set('NF', this.fields.length);
  }

  private split(text: string, separator: string): string[] {
    if (text === '') return [];
    if (separator === ' ') return text.trim() === '' ? [] : text.trim().split(/\s+/);
    if (separator.length === 1 && separator !== '\\') return text.split(separator);
    return text.split(linearRegExp(posixToRegExpSource(separator, true)));
  }

  private test(value: Expression): boolean {
    return isTrue(this.evaluate(value));
  }

  private get(name: string): Value {
    const own = this.frame?.has(name) ? this.frame.get(name) : this.globals.get(name);
    return own instanceof Map ? undefined : own;
  }

  private table(name: string): Table {
    const frame = this.frame?.has(name) ? this.frame : this.globals;
    const known = frame.get(name);
    if (known instanceof Map) return known;
    const table: Table = new Map();
    frame.set(name, table);
    return table;
  }

  private store(table: Table, key: string, value: Value): void {
    if (table.size < checkListLength(table.set(key, value).size)) this.spend(elementCost);
  }

  private keyOf(keys: readonly Expression[]): string {
    return keys.map((key) => textOf(this.evaluate(key))).join(textOf(this.get('SUBSEP')));
  }

  private field(at: number): Value {
    const text = at === 0 ? this.line : this.fields[at - 1];
    return text === undefined ? undefined : { given: text };
  }

  private assign(to: Expression, value: Value): void {
    if (to.type === 'item') this.store(this.table(to.name), this.keyOf(to.keys), value);
    else if (to.type === 'field') this.setField(numberOf(this.evaluate(to.of)), textOf(value));
    else if (to.type === 'name') {
      (this.frame?.has(to.name) ? this.frame : this.globals).set(to.name, value);
      if (to.name === 'NF') {
        this.fields = Array.from(
          { length: checkListLength(numberOf(value)) },
          (_, at) => this.fields[at] ?? '',
        );
        this.line = this.fields.join(textOf(this.get('OFS')));
      }
    }
  }

  private setField(at: number, text: string): void {
    if (at === 0) return this.read(text);
    this.spend(Math.max(checkListLength(at), this.fields.length) >> 4);
    while (this.fields.length < at) this.fields.push('');
    this.fields[at - 1] = text;
    this.globals.set('NF', this.fields.length);
    this.line = this.fields.join(textOf(this.get('OFS')));
  }

  /** An error ends the program, so it need not restore the depth. */
  private evaluate(node: Expression): Value {
    this.nesting.enter();
    const value = this.valueOf(node);
    this.nesting.leave();
    if (typeof value === 'string') checkTextLength(value.length);
    return value;
  }

  private valueOf(node: Expression): Value {
    switch (node.type) {
      case 'number':
      case 'text':
        return node.value;
      case 'pattern':
        return node.pattern.test(this.line) ? 1 : 0;
      case 'name':
        return this.get(node.name);
      case 'field':
        return this.field(numberOf(this.evaluate(node.of)));
      case 'item': {
        const table = this.table(node.name);
        const key = this.keyOf(node.keys);
        if (!table.has(key)) this.store(table, key, undefined);
        return table.get(key);
      }
      case 'in':
        return this.table(node.name).has(this.keyOf(node.keys)) ? 1 : 0;
      case 'getline':
        return this.getline(node);
      case 'call':
        return this.call(node.name, node.args);
      case 'unary': {
        const inner = this.evaluate(node.of);
        return node.operator === '!'
          ? isTrue(inner)
            ? 0
            : 1
          : node.operator === '-'
            ? -numberOf(inner)
            : numberOf(inner);
      }
      case 'step': {
        const before = numberOf(this.evaluate(node.of));
        this.assign(node.of, before + node.by);
        return node.isAfter ? before : before + node.by;
      }
      case 'assign': {
        const given = this.evaluate(node.value);
        const next =
          node.operator === ''
            ? given
            : calculate(node.operator, numberOf(this.evaluate(node.to)), numberOf(given));
        this.assign(node.to, next);
        return next;
      }
      case 'choice':
        return this.evaluate(this.test(node.condition) ? node.yes : node.no);
      case 'binary':
        return this.binary(node);
    }
  }

  private binary({ operator, left, right }: Expression & { type: 'binary' }): Value {
    if (operator === '&&') return this.test(left) && this.test(right) ? 1 : 0;
    if (operator === '||') return this.test(left) || this.test(right) ? 1 : 0;
    if (operator === '~' || operator === '!~') {
      const isMatch = this.pattern(right).test(textOf(this.evaluate(left)));
      return isMatch === (operator === '~') ? 1 : 0;
    }
    const a = this.evaluate(left);
    const b = this.evaluate(right);
    if (operator === ' ') return textOf(a) + textOf(b);
    const isSo = comparisons[operator]?.(compare(a, b));
    return isSo === undefined ? calculate(operator, numberOf(a), numberOf(b)) : isSo ? 1 : 0;
  }

  private pattern(node: Expression, flags = ''): RegExp {
    if (node.type === 'pattern') return linearRegExp(node.pattern.source, flags);
    return linearRegExp(posixToRegExpSource(textOf(this.evaluate(node)), true), flags);
  }

  private call(name: string, args: readonly Expression[]): Value {
    const own = this.script.functions.get(name);
    if (own !== undefined) return this.invoke(own, args);
    const [first, second, third] = args;
    const text = (node: Expression | undefined) =>
      node === undefined ? this.line : textOf(this.evaluate(node));
    const number = (node: Expression | undefined) =>
      node === undefined ? 0 : numberOf(this.evaluate(node));
    switch (name) {
      case 'length': {
        if (first?.type === 'name') {
          const known = this.frame?.get(first.name) ?? this.globals.get(first.name);
          if (known instanceof Map) return known.size;
        }
        return text(first).length;
      }
      case 'substr': {
        const from = Math.round(number(second));
        const end = third === undefined ? Infinity : from + Math.round(number(third));
        return text(first).slice(Math.max(0, from - 1), Math.max(0, end - 1));
      }
      case 'index':
        return text(first).indexOf(text(second)) + 1;
      case 'tolower':
        return text(first).toLowerCase();
      case 'toupper':
        return text(first).toUpperCase();
      case 'sprintf':
        return format(
          text(first),
          args.slice(1).map((node) => this.evaluate(node)),
        );
      case 'split': {
        const separator =
          third === undefined
            ? textOf(this.get('FS'))
            : third.type === 'pattern'
              ? third.pattern.source
              : text(third);
        const pieces = this.split(text(first), separator);
        const table = this.table((second as { name: string }).name);
        table.clear();
        this.spend(checkListLength(pieces.length));
        pieces.forEach((given, at) => table.set(String(at + 1), { given }));
        return pieces.length;
      }
      case 'sub':
      case 'gsub':
        return this.substitute(name === 'gsub', args);
      case 'match': {
        const found = this.pattern(second as Expression).exec(text(first));
        this.set('RSTART', found === null ? 0 : found.index + 1);
        this.set('RLENGTH', found === null ? -1 : found[0].length);
        return found === null ? 0 : found.index + 1;
      }
      case 'rand':
        return this.process.random.below(1_000_000) / 1_000_000;
      case 'close':
        this.streams.close(text(first));
        return 0;
      case 'srand':
      case 'fflush':
        return 0;
      case 'systime':
        return Math.floor(this.process.site.clock / 1000);
      default: {
        const apply = mathFunctions[name];
        if (apply === undefined) throw new SyntaxError(`function ${name} not defined`);
        return apply(number(first), number(second));
      }
    }
  }

  private substitute(isGlobal: boolean, [pattern, by, target]: readonly Expression[]): number {
    let count = 0;
    const to: Expression = target ?? { type: 'field', of: { type: 'number', value: 0 } };
    const template = textOf(this.evaluate(by as Expression));
    const next = textOf(this.evaluate(to)).replace(
      this.pattern(pattern as Expression, isGlobal ? 'g' : ''),
      (found) => {
        count = checkListLength(count + 1);
        return template.replaceAll(/\\\\|\\&|&/g, (token) =>
          token === '&' ? found : token.slice(1),
        );
      },
    );
    if (count > 0) this.assign(to, next);
    return count;
  }

  private invoke({ params, body }: AwkFunction, args: readonly Expression[]): Value {
    const frame: Frame = new Map();
    params.forEach((param, at) => {
      const arg = args[at];
      const known =
        arg?.type === 'name'
          ? (this.frame?.get(arg.name) ?? this.globals.get(arg.name))
          : undefined;
      frame.set(
        param,
        known instanceof Map ? known : arg === undefined ? undefined : this.evaluate(arg),
      );
    });
    const before = this.frame;
    this.frame = frame;
    const jump = this.execute(body);
    this.frame = before;
    return jump?.value;
  }

  private execute(statement: Statement): Jump | undefined {
    this.spend();
    this.nesting.enter();
    const jump = this.perform(statement);
    this.nesting.leave();
    return jump;
  }

  private perform(statement: Statement): Jump | undefined {
    switch (statement.type) {
      case 'system':
        this.streams.start(textOf(this.evaluate(statement.command)));
        return undefined;
      case 'do':
        this.evaluate(statement.value);
        return undefined;
      case 'block':
        for (const node of statement.body) {
          const jump = this.execute(node);
          if (jump !== undefined) return jump;
        }
        return undefined;
      case 'print':
      case 'printf':
        this.spend(printCost);
        return this.print(statement);
      case 'if': {
        const branch = this.test(statement.condition) ? statement.yes : statement.no;
        return branch === undefined ? undefined : this.execute(branch);
      }
      case 'loop':
        return this.loop(statement);
      case 'each':
        for (const key of [...this.table(statement.of).keys()]) {
          this.assign({ type: 'name', name: statement.name }, { given: key });
          const jump = this.execute(statement.body);
          if (jump?.how === 'break') break;
          if (jump !== undefined && jump.how !== 'continue') return jump;
        }
        return undefined;
      case 'delete':
        if (statement.keys === undefined) this.table(statement.name).clear();
        else this.table(statement.name).delete(this.keyOf(statement.keys));
        return undefined;
      case 'leave':
        return new Jump(
          statement.how,
          statement.value === undefined ? undefined : this.evaluate(statement.value),
        );
    }
  }

  private loop({
    first,
    condition,
    step,
    body,
    isDoWhile: isLate,
  }: Statement & { type: 'loop' }): Jump | undefined {
    if (first !== undefined) this.execute(first);
    for (
      let isFirst = isLate === true;
      isFirst || condition === undefined || this.test(condition);
      isFirst = false
    ) {
      const jump = this.execute(body);
      if (jump?.how === 'break') return undefined;
      if (jump !== undefined && jump.how !== 'continue') return jump;
      if (step !== undefined) this.execute(step);
    }
    return undefined;
  }

  private print({ type, items, to }: Statement & { type: 'print' | 'printf' }): undefined {
    const values = items.map((item) => this.evaluate(item));
    const text =
      type === 'printf'
        ? format(textOf(values[0]), values.slice(1))
        : (items.length === 0 ? this.line : values.map(textOf).join(textOf(this.get('OFS')))) +
          textOf(this.get('ORS'));
    if (to === undefined) this.streams.print(text);
    else this.streams.write(to.operator, textOf(this.evaluate(to.path)), text);
  }
}
