/**
 * Runs a small Python script. An unsupported feature ends it with a message that names the feature.
 */
import { checkListLength, LimitError } from '../../kernel/limits.ts';
import { type Process, sleep } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { findSyntaxError, isUndefinedFunction } from './mistakes.ts';
import type { BufferedOutput } from './output.ts';
import {
  type Block,
  type Expression,
  UnsupportedPythonError,
  parsePython,
  type Statement,
  type PythonValue,
} from './syntax.ts';
import { int, isList, isTrue, applyPythonOperator, PythonError, repr, str } from './values.ts';
import { compute } from '../../host/cpu/compute.ts';
import { formatNote } from '../../lib/notes/format.ts';

/** Loops sleep after this many iterations, so that an endless loop cannot block the simulation. */
const iterationsPerPause = 500;
const pauseMs = 50;
const longestRange = 1_000_000;

const simulatedModule = /^(os|sys|time|random|socket)\b/;

/** `sys.exit`. */
class SystemExitError extends Error {
  readonly value: PythonValue;

  constructor(value: PythonValue) {
    super();
    this.value = value;
  }
}

type Jump = 'break' | 'continue' | undefined;

class Script {
  private readonly process: Process;
  private readonly output: BufferedOutput;
  private readonly variables: Map<string, PythonValue>;
  private readonly imports = new Map<string, string>();
  private rounds = 0;
  /** The size of the lists that were built since the last pause. */
  private builtItems = 0;

  constructor(output: BufferedOutput, argv: readonly string[]) {
    this.output = output;
    this.process = output.process;
    this.variables = new Map<string, PythonValue>([
      ['sys.argv', argv],
      ['sys.stdout', '<stdout>'],
      ['sys.stderr', '<stderr>'],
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
        if (!simulatedModule.test(one.name))
          throw new UnsupportedPythonError(`the module ${one.name}`);
        return void this.imports.set(one.as, one.name);
      case 'do':
        return void this.variables.set(one.to ?? '_', yield* this.value(one.value));
      case 'if':
        return yield* this.block(isTrue(yield* this.value(one.test)) ? one.body : one.otherwise);
      case 'while':
        while (isTrue(yield* this.value(one.test)))
          if ((yield* this.runIteration(one.body)) === 'break') break;
        return undefined;
      case 'for':
        for (const item of itemsOf(yield* this.value(one.of))) {
          this.variables.set(one.name, item);
          if ((yield* this.runIteration(one.body)) === 'break') break;
        }
        return undefined;
      default:
        return one.type;
    }
  }

  private *runIteration(body: Block): Coroutine<Jump> {
    this.rounds += 1;
    if (this.rounds % iterationsPerPause === 0 || this.builtItems > longestRange) {
      this.builtItems = 0;
      yield* compute(this.process, pauseMs);
    }
    return yield* this.block(body);
  }

  /** Resolves an imported name to its full name in its module. */
  private resolveName(name: string): string {
    const [first = '', ...rest] = name.split('.');
    if (rest.length > 0 && !this.imports.has(first) && !this.variables.has(first))
      throw nameError(first);
    return [this.imports.get(first) ?? first, ...rest].join('.');
  }

  private *value(one: Expression | undefined): Coroutine<PythonValue> {
    if (one === undefined || one.type === 'value') return one?.value ?? null;
    if (one.type === 'operation') return yield* this.operation(one.name, one.args);
    const name = this.resolveName(one.name);
    if (one.type === 'name') {
      const value = this.variables.get(name);
      if (value === undefined)
        throw /^\d|\./.test(name) ? new UnsupportedPythonError(name) : nameError(name);
      return value;
    }
    if (name === 'print') return yield* this.print(one.args);
    const args: PythonValue[] = [];
    for (const arg of one.args) args.push(yield* this.value(arg));
    if (name !== 'time.sleep') {
      const result = this.call(name, args);
      if (isList(result)) this.builtItems += result.length;
      return result;
    }
    yield* sleep(Math.min(1e12, Number(args[0]) * 1000));
    return null;
  }

  private *print(args: readonly Expression[]): Coroutine<PythonValue> {
    const words: string[] = [];
    const keywords = new Map<string, PythonValue>();
    for (const arg of args) {
      if (arg.type === 'operation' && /^[a-z]+=$/.test(arg.name))
        keywords.set(arg.name, yield* this.value(arg.args[0]));
      else words.push(str(yield* this.value(arg)));
    }
    const text = `${words.join(' ')}\n`;
    if (keywords.get('file=') === '<stderr>') this.process.writeError(text);
    else this.output.write(text, isTrue(keywords.get('flush=') ?? false));
    return null;
  }

  private *operation(
    operator: string,
    [left, right, last]: readonly Expression[],
  ): Coroutine<PythonValue> {
    if (
      operator === '[]' &&
      left?.type === 'name' &&
      this.resolveName(left.name) === 'os.environ'
    ) {
      const key = yield* this.value(right);
      const value = this.call('os.getenv', [key]);
      if (value === null) throw new PythonError(`KeyError: ${repr(key)}`);
      return value;
    }
    const first = yield* this.value(left);
    if (operator === 'not') return !isTrue(first);
    if (operator === 'if') return yield* this.value(isTrue(first) ? right : last);
    if (operator === 'and' || operator === 'or')
      return isTrue(first) === (operator === 'or') ? first : yield* this.value(right);
    return applyPythonOperator(operator, first, yield* this.value(right));
  }

  private call(name: string, args: readonly PythonValue[]): PythonValue {
    const { env, site } = this.process;
    const [first = null, second = null] = args;
    const draw = (items: readonly PythonValue[]) =>
      applyPythonOperator('[]', items, int(this.process.random.fraction() * items.length));
    switch (name) {
      case '[]':
        return args;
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
        throw new SystemExitError(first);
      case 'sys.stdout.flush':
        this.output.flush();
        return null;
      case 'os.getenv':
      case 'os.environ.get':
        return Object.entries(env).find(([key]) => key === first)?.[1] ?? second;
      case 'socket.gethostname':
        return env['HOSTNAME'] ?? '';
      case 'time.time':
        return site.clock / 1000;
      case 'random.random':
        return this.process.random.fraction();
      case 'random.randint':
        return draw(range([first, int(second) + 1n]));
      case 'random.choice':
        return draw(itemsOf(first));
      default:
        throw isUndefinedFunction(name) ? nameError(name) : new UnsupportedPythonError(`${name}()`);
    }
  }
}

const nameError = (name: string) => new PythonError(`NameError: name '${name}' is not defined`);

function itemsOf(value: PythonValue): readonly PythonValue[] {
  if (typeof value === 'string') return checkListLength(value.length) === 0 ? [] : [...value];
  if (isList(value)) return value;
  throw new PythonError(`TypeError: ${repr(value)} is not iterable`);
}

function range(args: readonly PythonValue[]): PythonValue[] {
  const [from = 0n, to = 0n, step = 1n] = args.map(int);
  const length = Math.ceil(Number(to - from) / Number(step));
  if (length > longestRange) throw new UnsupportedPythonError('a range of this length');
  return Array.from({ length }, (_, at) => from + BigInt(at) * step);
}

/** Matches the usual ways to allocate much memory, such as `bytearray(n)` and `' ' * 10**8`. */
const memoryFiller = /\b(bytearray|urandom)\(|["'\]] ?\*[ (]*([\d_]{6}|\w+ ?\*)/;

/** Whether a script has only the syntax and the imports that are simulated, or a mistake that Python reports. */
export function isSimulatedPython(text: string): boolean {
  try {
    return parsePython(text).every(
      (one) => one.type !== 'import' || simulatedModule.test(one.name),
    );
  } catch (problem) {
    return problem instanceof PythonError || findSyntaxError(text) !== undefined;
  }
}

/** Runs a script and returns its exit code. */
export function* runPython(
  output: BufferedOutput,
  text: string,
  argv: readonly string[],
): Coroutine<number> {
  const { process } = output;
  try {
    yield* new Script(output, argv).block(parsePython(text));
    output.flush();
    return 0;
  } catch (problem) {
    output.flush();
    const isUnsimulated =
      problem instanceof UnsupportedPythonError || problem instanceof LimitError;
    if (isUnsimulated && memoryFiller.test(text))
      process.printError(
        "kubarium: Python's memory is not simulated. To fill memory, use stress --vm 1 --vm-bytes SIZE\n",
      );
    if (problem instanceof SystemExitError) {
      if (typeof problem.value !== 'string') return Number(problem.value) & 0xff;
      process.writeError(`${problem.value}\n`);
    } else if (problem instanceof PythonError)
      process.writeError(`Traceback (most recent call last):\n${problem.message}\n`);
    else if (problem instanceof UnsupportedPythonError) {
      const mistake = findSyntaxError(text);
      if (mistake !== undefined) process.writeError(`SyntaxError: ${mistake}\n`);
      else process.printError(`${formatNote('pythonFeature', { what: problem.message })}\n`);
    } else throw problem;
    return 1;
  }
}
