/** Runs a small script of Python's. What it has beyond that ends it, with a sentence that names it. */
import { type Process, sleep } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import {
  type Block,
  type Expression,
  NotSimulated,
  parsePython,
  type Statement,
  type Value,
} from './syntax.ts';
import { int, isList, isTrue, operate, Raised, repr, str } from './values.ts';

/** So many rounds of loops take so long: one without an end must not stop the world. */
const roundsAtOnce = 500;
const restMs = 50;
const longestRange = 1_000_000;

/** `sys.exit`. */
class Exit extends Error {
  readonly value: Value;

  constructor(value: Value) {
    super();
    this.value = value;
  }
}

type Jump = 'break' | 'continue' | undefined;

class Script {
  private readonly process: Process;
  private readonly variables: Map<string, Value>;
  private readonly imports = new Map<string, string>();
  private rounds = 0;

  constructor(process: Process, argv: readonly string[]) {
    this.process = process;
    this.variables = new Map<string, Value>([
      ['sys.argv', argv],
      ['__name__', '__main__'],
    ]);
  }

  *block(statements: Block): Coroutine<Jump> {
    for (const statement of statements) {
      const jump = yield* this.statement(statement);
      if (jump !== undefined) return jump;
    }
    return undefined;
  }

  private *statement(one: Statement): Coroutine<Jump> {
    switch (one.type) {
      case 'import':
        if (!/^(os|sys|time|random|socket)\b/.test(one.name))
          throw new NotSimulated(`the module ${one.name}`);
        return void this.imports.set(one.as, one.name);
      case 'do':
        return void this.variables.set(one.to ?? '_', yield* this.value(one.value));
      case 'if':
        return yield* this.block(isTrue(yield* this.value(one.test)) ? one.body : one.otherwise);
      case 'while':
        while (isTrue(yield* this.value(one.test)))
          if ((yield* this.round(one.body)) === 'break') break;
        return undefined;
      case 'for':
        for (const item of itemsOf(yield* this.value(one.of))) {
          this.variables.set(one.name, item);
          if ((yield* this.round(one.body)) === 'break') break;
        }
        return undefined;
      default:
        return one.type;
    }
  }

  private *round(body: Block): Coroutine<Jump> {
    this.rounds += 1;
    if (this.rounds % roundsAtOnce === 0) yield* sleep(restMs);
    return yield* this.block(body);
  }

  /** A name as its module has it. */
  private meant(name: string): string {
    const [first = '', ...rest] = name.split('.');
    if (rest.length > 0 && !this.imports.has(first) && !this.variables.has(first))
      throw unknown(first);
    return [this.imports.get(first) ?? first, ...rest].join('.');
  }

  private *value(one: Expression | undefined): Coroutine<Value> {
    if (one === undefined || one.type === 'value') return one?.value ?? null;
    if (one.type === 'operation') return yield* this.operation(one.name, one.args);
    const name = this.meant(one.name);
    if (one.type === 'name') {
      const value = this.variables.get(name);
      if (value === undefined) throw /^\d|\./.test(name) ? new NotSimulated(name) : unknown(name);
      return value;
    }
    const args: Value[] = [];
    for (const arg of one.args) args.push(yield* this.value(arg));
    if (name !== 'time.sleep') return this.call(name, args);
    yield* sleep(Math.min(1e12, Number(args[0]) * 1000));
    return null;
  }

  private *operation(
    operator: string,
    [left, right, last]: readonly Expression[],
  ): Coroutine<Value> {
    if (operator === '[]' && left?.type === 'name' && this.meant(left.name) === 'os.environ') {
      const key = yield* this.value(right);
      const value = this.call('os.getenv', [key]);
      if (value === null) throw new Raised(`KeyError: ${repr(key)}`);
      return value;
    }
    const first = yield* this.value(left);
    if (operator === 'not') return !isTrue(first);
    if (operator === 'if') return yield* this.value(isTrue(first) ? right : last);
    if (operator === 'and' || operator === 'or')
      return isTrue(first) === (operator === 'or') ? first : yield* this.value(right);
    return operate(operator, first, yield* this.value(right));
  }

  private call(name: string, args: readonly Value[]): Value {
    const { env, site } = this.process;
    const [first = null, second = null] = args;
    const draw = (items: readonly Value[]) =>
      operate('[]', items, int(site.random.fraction() * items.length));
    switch (name) {
      case '[]':
        return args;
      case 'print':
        this.process.print(`${args.map(str).join(' ')}\n`);
        return null;
      case 'int':
        return int(first);
      case 'str':
        return str(first);
      case 'len':
        return BigInt(itemsOf(first).length);
      case 'range':
        return range(args.length === 1 ? [0n, first] : args);
      case 'exit':
      case 'sys.exit':
        throw new Exit(first);
      case 'sys.stdout.flush':
        return null;
      case 'os.getenv':
      case 'os.environ.get':
        return Object.entries(env).find(([key]) => key === first)?.[1] ?? second;
      case 'socket.gethostname':
        return env['HOSTNAME'] ?? '';
      case 'time.time':
        return site.clock / 1000;
      case 'random.random':
        return site.random.fraction();
      case 'random.randint':
        return draw(range([first, int(second) + 1n]));
      case 'random.choice':
        return draw(itemsOf(first));
      default:
        throw new NotSimulated(`${name}()`);
    }
  }
}

const unknown = (name: string) => new Raised(`NameError: name '${name}' is not defined`);

function itemsOf(value: Value): readonly Value[] {
  if (typeof value === 'string') return [...value];
  if (isList(value)) return value;
  throw new Raised(`TypeError: ${repr(value)} is not iterable`);
}

function range(args: readonly Value[]): Value[] {
  const [from = 0n, to = 0n, step = 1n] = args.map(int);
  const length = Math.ceil(Number(to - from) / Number(step));
  if (length > longestRange) throw new NotSimulated('a range of this length');
  return Array.from({ length }, (_, at) => from + BigInt(at) * step);
}

/** Gives the exit code. */
export function* runPython(
  process: Process,
  text: string,
  argv: readonly string[],
): Coroutine<number> {
  try {
    yield* new Script(process, argv).block(parsePython(text));
    return 0;
  } catch (problem) {
    if (problem instanceof Exit) {
      if (typeof problem.value !== 'string') return Number(problem.value) & 0xff;
      process.printError(`${problem.value}\n`);
    } else if (problem instanceof Raised)
      process.printError(`Traceback (most recent call last):\n${problem.message}\n`);
    else if (problem instanceof NotSimulated)
      process.printError(
        `This simulated Python runs small scripts only: it does not know ${problem.message}.\n`,
      );
    else throw problem;
    return 1;
  }
}
