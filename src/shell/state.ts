import type { Process } from '../host/index.ts';
import type { FunctionDefinition } from './syntax.ts';
import { ShellArrays } from './arrays.ts';
import { Jobs } from './job-table.ts';
import { Traps } from './trap-table.ts';
import { changing, preset } from './special-variables.ts';
import { optionLetters } from './option-names.ts';

/** What a shell remembers between commands. */
export class ShellState {
  readonly variables: Map<string, string>;
  /** Those of the variables that are arrays; what has no index is the element 0. */
  readonly arrays = new ShellArrays();
  readonly readonly = new Set<string>();
  /** For each function that runs: how its local variables become again what they were. */
  readonly locals: Map<string, () => void>[] = [];
  readonly exported: Set<string>;
  readonly functions: Map<string, FunctionDefinition>;
  readonly aliases: Map<string, string>;
  /** $0, $1, … */
  parameters: readonly string[];
  status = 0;
  isBash = false;
  /** Somebody types at it, or at the shell that it is a subshell of. */
  isInteractive = false;
  /** Of the command that runs. */
  line = 1;
  /** How many loops run. */
  loops = 0;
  /** How many subshells deep it is. */
  subshells = 0;
  /** `$$` and `$SECONDS` are those of the shell itself, in its subshells too. */
  origin: Process | undefined;
  private lastWords: readonly string[] = [];
  /** What `SECONDS=…` has added. */
  private secondsAhead = 0;
  /** Those of `set -o` and `shopt` that are on. */
  readonly options = new Set<string>();
  /** A condition runs: what fails in it is no error. */
  isTested = false;
  /** `declare -n`: names that stand for other variables. */
  readonly references = new Map<string, string>();
  /** `declare -i`: what is assigned to them is calculated. */
  readonly integers = new Set<string>();
  /** `declare -l` and `-u`: what is assigned to them gets small letters, or capitals. */
  readonly lowers = new Set<string>();
  readonly uppers = new Set<string>();
  /** What `ulimit` was told, by its letter. */
  readonly limits = new Map<string, string>();
  readonly exportedFunctions = new Set<string>();
  lastBackground: number | undefined;
  /** Background processes, in the order they were started. */
  readonly jobs = new Jobs();
  readonly history: string[] = [];
  /** A subshell has none of its parent's. */
  readonly traps = new Traps();

  constructor(environment: Readonly<Record<string, string>>, parameters: readonly string[]) {
    this.variables = new Map(Object.entries(environment));
    this.exported = new Set(Object.keys(environment));
    this.functions = new Map();
    this.aliases = new Map();
    this.parameters = parameters;
  }

  /** A subshell's own copy. */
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
    copy.loops = this.loops;
    copy.subshells = this.subshells + 1;
    copy.isTested = this.isTested;
    copy.lastBackground = this.lastBackground;
    this.limits.forEach((value, letter) => copy.limits.set(letter, value));
    this.references.forEach((meant, name) => copy.references.set(name, meant));
    for (const set of ['options', 'integers', 'lowers', 'uppers', 'exportedFunctions'] as const)
      this[set].forEach((name) => copy[set].add(name));
    return copy;
  }

  /** What child processes get. */
  get environment(): Record<string, string> {
    const names = [...this.exported].filter((name) => this.variables.has(name));
    return Object.fromEntries(names.map((name) => [name, this.variables.get(name) ?? '']));
  }

  /** Of an array it is the element 0, or the one that `key` names. */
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

  /** Of a command that begins. What a trap runs is not remembered: it asks for what came before. */
  remember(words: readonly string[]): void {
    if (!this.traps.isActing) this.lastWords = words;
  }

  private get seconds(): number {
    const { origin, secondsAhead } = this;
    return secondsAhead + (origin === undefined ? 0 : (origin.site.now - origin.startedAt) / 1000);
  }

  /** The variable that a name stands for. */
  meant(name: string): string {
    return this.references.get(name) ?? name;
  }

  /** Makes a whole array out of elements with their keys. */
  setArray(name: string, elements: Iterable<readonly [string, string]>): void {
    this.arrays.create(name, this.arrays.isAssociative(name));
    this.variables.delete(name);
    for (const [key, value] of elements) this.set(name, value, key);
  }

  /** Takes a variable away, or one element of an array. */
  unset(name: string, key?: string): void {
    if (key !== undefined) this.arrays.delete(name, key);
    if (key !== undefined && key !== '0') return;
    this.variables.delete(name);
    if (key !== undefined) return;
    this.arrays.delete(name);
    this.exported.delete(name);
  }

  /** From here to the end of the function that runs, a variable is another one. */
  makeLocal(name: string): void {
    const frame = this.locals.at(-1);
    if (frame === undefined || frame.has(name)) return;
    const value = this.variables.get(name);
    const bringBack = this.arrays.shadow(name);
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
      bringBack?.();
    });
  }

  /** The elements of an array; a plain variable has one. */
  elements(name: string): readonly string[] {
    if (this.arrays.has(name)) return this.arrays.values(name);
    const value = this.variables.get(name);
    return value === undefined ? [] : [value];
  }

  /** The keys of those elements. */
  keys(name: string): readonly string[] {
    if (this.arrays.has(name)) return this.arrays.keys(name);
    return this.variables.has(name) ? ['0'] : [];
  }

  /** One element: by its name, or by a number that may count from the end. */
  element(name: string, key: string): string | undefined {
    if (!this.arrays.has(name))
      return key === '0' || key === '-1' ? this.variables.get(name) : undefined;
    return this.arrays.get(name, this.keyOf(name, key));
  }

  /** The key that a subscript means. */
  keyOf(name: string, subscript: string): string {
    if (this.arrays.isAssociative(name) || !subscript.startsWith('-')) return subscript;
    return String(this.arrays.nextIndex(name) + Number(subscript));
  }

  /** A variable's or special parameter's value; undefined when it is unset. */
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
        return this.joined(this.parameters.slice(1));
      case '_':
        return this.lastWords.at(-1);
      case 'BASH_COMMAND':
        return this.lastWords.join(' ');
      case 'SECONDS':
        return String(Math.floor(this.seconds + 1e-9));
      default:
        return (
          changing(name, this, process) ??
          this.variables.get(this.meant(name)) ??
          preset(name, this, process)
        );
    }
  }

  /** As `"$*"` joins: with the first letter of IFS. */
  joined(words: readonly string[]): string {
    return words.join((this.variables.get('IFS') ?? ' ').slice(0, 1));
  }
}
