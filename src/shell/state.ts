import type { Process } from '../host/index.ts';
import type { FunctionDefinition } from './syntax/syntax.ts';
import { ShellArrays } from './variables/arrays.ts';
import { JobTable } from './processes/job-table.ts';
import { Traps } from './builtins/trap-table.ts';
import { dynamicVariable, defaultVariable } from './variables/special-variables.ts';
import { optionLetters } from './builtins/option-names.ts';
import type { Role } from '../host/runtime/stand-in/scope.ts';

/** The shell's execution environment: variables, functions, options, jobs and traps. */
export class ShellState {
  readonly variables: Map<string, string>;
  /** The array variables. A reference without a subscript means element 0. */
  readonly arrays = new ShellArrays();
  readonly readonly = new Set<string>();
  /** For each running function, the callbacks that restore the variables its locals hide. */
  readonly locals: Map<string, () => void>[] = [];
  readonly exported: Set<string>;
  readonly functions: Map<string, FunctionDefinition>;
  readonly aliases: Map<string, string>;
  /** $0, $1, … */
  parameters: readonly string[];
  status = 0;
  isBash = false;
  /** Whether this shell, or the shell it is a subshell of, is interactive. */
  isInteractive = false;
  /** False after `set +H`. */
  expandsHistory = true;
  /** The line number of the running command. */
  line = 1;
  /** The number of enclosing loops. */
  loops = 0;
  /** In a stand-in, the role of the running command. */
  standInRole: Role | undefined;
  /** The subshell nesting depth. */
  subshells = 0;
  /** The top-level shell process. `$$` and `$SECONDS` refer to it, also in subshells. */
  origin: Process | undefined;
  private lastWords: readonly string[] = [];
  /** The offset that assignments to SECONDS have added. */
  private secondsAhead = 0;
  /** The enabled options of `set -o` and `shopt`. */
  readonly options = new Set<string>();
  /** Whether a condition is running, in which failures do not trigger `set -e` or the ERR trap. */
  isInCondition = false;
  /** `declare -n`: namerefs and their targets. */
  readonly references = new Map<string, string>();
  /** `declare -i`: variables whose assigned values are evaluated as arithmetic. */
  readonly integers = new Set<string>();
  /** `declare -l` and `-u`: variables whose values are converted to lower or upper case. */
  readonly lowers = new Set<string>();
  readonly uppers = new Set<string>();
  /** The limits set with `ulimit`, by option letter. */
  readonly limits = new Map<string, string>();
  readonly exportedFunctions = new Set<string>();
  lastBackground: number | undefined;
  /** Background processes, in the order they were started. */
  readonly jobs = new JobTable();
  /** The parent's jobs, which `jobs` lists in a command substitution or a pipeline. */
  parentJobs: JobTable | undefined;
  readonly history: string[] = [];
  /** A subshell does not inherit these. */
  readonly traps = new Traps();

  constructor(environment: Readonly<Record<string, string>>, parameters: readonly string[]) {
    this.variables = new Map(Object.entries(environment));
    this.exported = new Set(Object.keys(environment));
    this.functions = new Map();
    this.aliases = new Map();
    this.parameters = parameters;
  }

  /** Returns a copy for a subshell. */
  copy(): ShellState {
    const copy = new ShellState({}, this.parameters);
    this.variables.forEach((value, name) => copy.variables.set(name, value));
    this.exported.forEach((name) => copy.exported.add(name));
    copy.arrays.copyFrom(this.arrays);
    this.readonly.forEach((name) => copy.readonly.add(name));
    copy.history.push(...this.history);
    this.functions.forEach((body, name) => copy.functions.set(name, body));
    this.aliases.forEach((text, name) => copy.aliases.set(name, text));
    const { status, isBash, isInteractive, line, origin, secondsAhead, lastWords } = this;
    Object.assign(copy, { status, isBash, isInteractive, line, origin, secondsAhead, lastWords });
    copy.standInRole = this.standInRole;
    copy.loops = this.loops;
    // A subshell of a function ends before the function does, so it has nothing to restore.
    copy.locals.push(...this.locals.map(() => new Map<string, () => void>()));
    copy.subshells = this.subshells + 1;
    copy.isInCondition = this.isInCondition;
    copy.lastBackground = this.lastBackground;
    this.limits.forEach((value, letter) => copy.limits.set(letter, value));
    this.references.forEach((target, name) => copy.references.set(name, target));
    for (const set of ['options', 'integers', 'lowers', 'uppers', 'exportedFunctions'] as const)
      this[set].forEach((name) => copy[set].add(name));
    return copy;
  }

  /** The exported variables, which child processes inherit. */
  get environment(): Record<string, string> {
    const names = [...this.exported].filter((name) => this.variables.has(name));
    return Object.fromEntries(names.map((name) => [name, this.variables.get(name) ?? '']));
  }

  /** Sets a variable. For an array, sets the element `key`, or element 0. */
  set(name: string, text: string, key?: string): void {
    if (name === 'SECONDS') this.secondsAhead += Number(text) - this.seconds || 0;
    const lower = this.lowers.has(name) ? text.toLowerCase() : text;
    const value = this.uppers.has(name) ? text.toUpperCase() : lower;
    const plain = this.arrays.has(name) ? undefined : this.variables.get(name);
    if (key !== undefined && plain !== undefined) this.arrays.set(name, '0', plain);
    if (key !== undefined || this.arrays.has(name)) this.arrays.set(name, key ?? '0', value);
    if (key === undefined || key === '0') this.variables.set(name, value);
    if (key === undefined && this.options.has('allexport')) this.exported.add(name);
  }

  /**
   * Records the current command for `$_` and BASH_COMMAND. A trap sees the command that triggered
   * it.
   */
  recordCommand(words: readonly string[]): void {
    if (!this.traps.isInErrTrap) this.lastWords = words;
  }

  private get seconds(): number {
    const { origin, secondsAhead } = this;
    return secondsAhead + (origin === undefined ? 0 : (origin.site.now - origin.startedAt) / 1000);
  }

  /** Resolves a nameref to the name of its target. */
  resolveNameref(name: string): string {
    return this.references.get(name) ?? name;
  }

  /** Replaces an array with the given keys and values. */
  setArray(name: string, elements: Iterable<readonly [string, string]>): void {
    this.arrays.create(name, this.arrays.isAssociative(name));
    this.variables.delete(name);
    for (const [key, value] of elements) this.set(name, value, key);
  }

  /** Unsets a variable, or one element of an array. */
  unset(name: string, key?: string): void {
    if (key !== undefined) this.arrays.delete(name, key);
    if (key !== undefined && key !== '0') return;
    this.variables.delete(name);
    if (key !== undefined) return;
    this.arrays.delete(name);
    this.exported.delete(name);
  }

  /** Makes a variable local to the running function. */
  makeLocal(name: string): void {
    const frame = this.locals.at(-1);
    if (frame === undefined || frame.has(name)) return;
    const value = this.variables.get(name);
    const restore = this.arrays.shadow(name);
    this.variables.delete(name);
    const attributes = [this.integers, this.lowers, this.uppers];
    const outer = attributes.filter((attribute) => attribute.delete(name));
    frame.set(name, () => {
      for (const attribute of [...attributes, this.references, this.readonly])
        attribute.delete(name);
      for (const attribute of outer) attribute.add(name);
      this.arrays.delete(name);
      if (value === undefined) this.variables.delete(name);
      else this.variables.set(name, value);
      restore?.();
    });
  }

  /** Returns the elements of an array. A scalar variable counts as one element. */
  elements(name: string): readonly string[] {
    if (this.arrays.has(name)) return this.arrays.values(name);
    const value = this.variables.get(name);
    return value === undefined ? [] : [value];
  }

  /** Returns the keys of an array. */
  keys(name: string): readonly string[] {
    if (this.arrays.has(name)) return this.arrays.keys(name);
    return this.variables.has(name) ? ['0'] : [];
  }

  /** Returns an array element by key or index. A negative index counts from the end. */
  element(name: string, key: string): string | undefined {
    if (!this.arrays.has(name))
      return key === '0' || key === '-1' ? this.variables.get(name) : undefined;
    return this.arrays.get(name, this.keyOf(name, key));
  }

  /** Converts a subscript to a key, resolving negative indexes. */
  keyOf(name: string, subscript: string): string {
    if (this.arrays.isAssociative(name) || !subscript.startsWith('-')) return subscript;
    return String(this.arrays.nextIndex(name) + Number(subscript));
  }

  /** Returns the value of a variable or special parameter, or undefined if it is unset. */
  get(name: string, process: Process): string | undefined {
    if (/^\d+$/.test(name)) return this.parameters[Number(name)];
    switch (name) {
      case '?':
        return String(this.status);
      case '$':
        return String((this.origin ?? process).visiblePid);
      case '#':
        return String(this.parameters.length - 1);
      case '!':
        return this.lastBackground === undefined ? '' : String(this.lastBackground);
      case '-':
        return optionLetters(this.options) + (this.isInteractive ? 'i' : '');
      case '@':
        return this.parameters.slice(1).join(' ');
      case '*':
        return this.joinWithIfs(this.parameters.slice(1));
      case '_':
        return this.lastWords.at(-1);
      case 'BASH_COMMAND':
        return this.lastWords.join(' ');
      case 'SECONDS':
        return String(Math.floor(this.seconds + 1e-9));
      default:
        return (
          dynamicVariable(name, this, process) ??
          this.variables.get(this.resolveNameref(name)) ??
          defaultVariable(name, this, process)
        );
    }
  }

  /** Joins words as `"$*"` does, with the first character of IFS. */
  joinWithIfs(words: readonly string[]): string {
    return words.join((this.variables.get('IFS') ?? ' ').slice(0, 1));
  }
}
