/** Runs a sed script over input lines, with a pattern space and a hold space. */
import { checkTextLength, checkListLength } from '../../../kernel/limits.ts';
import { type Process, normalizePath } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { stepsPerLine } from '../../command.ts';
import { countSteps, throttle, countMatches } from '../../limits/step-limits.ts';
import { escapeText } from './escapes.ts';
import type { LineReader } from './lines.ts';
import type { Address, Command } from './script.ts';

type Outcome = 'next' | 'again' | 'quit';

export class SedInterpreter {
  status = 0;
  private readonly process: Process;
  private readonly commands: readonly Command[];
  private readonly isQuiet: boolean;
  private readonly print: (text: string) => void;
  /** The active address ranges, with each one's last line number if it is known. */
  private readonly ranges = new Map<Command, number>();
  private lines!: LineReader;
  private patternSpace = '';
  private holdSpace = '';
  private number = 0;
  private hasSubstituted = false;
  private after: string[] = [];

  // oxlint-disable-next-line max-params -- the inputs of a sed run
  constructor(
    process: Process,
    commands: readonly Command[],
    isQuiet: boolean,
    print: (text: string) => void,
  ) {
    this.process = process;
    this.commands = commands;
    this.isQuiet = isQuiet;
    this.print = print;
  }

  /** Processes all lines. Returns false if the script quit. */
  *run(lines: LineReader): Coroutine<boolean> {
    this.lines = lines;
    let reusesSpace = false;
    for (;;) {
      if (!reusesSpace) {
        const line = yield* lines.next();
        if (line === undefined) return true;
        this.patternSpace = line;
        this.number += 1;
      }
      const outcome = yield* this.cycle();
      if (outcome === 'quit') return false;
      reusesSpace = outcome === 'again';
    }
  }

  private *cycle(): Coroutine<Outcome> {
    for (let at = 0; at < this.commands.length; at++) {
      const command = this.commands[at] as Command;
      // The script may loop endlessly.
      const steps = stepsPerLine + checkTextLength(this.patternSpace.length) / 10_000;
      checkTextLength(this.holdSpace.length);
      if (countSteps(this.process, steps)) yield* throttle(this.process);
      if ((yield* this.matchesAddress(command)) === command.isNot) {
        if (command.name === '{') at = command.end;
        continue;
      }
      const to = yield* this.apply(command);
      if (typeof to === 'string') return to;
      if (to !== undefined) at = to;
    }
    this.endCycle(!this.isQuiet);
    return 'next';
  }

  private endCycle(isShown: boolean): void {
    const isOpen = this.lines.isUnterminated && this.after.length === 0;
    if (isShown) this.print(isOpen ? this.patternSpace : this.patternSpace + this.lines.end);
    for (const text of this.after.splice(0)) this.print(text);
  }

  private *matchesAddress(command: Command): Coroutine<boolean> {
    const { from, to } = command;
    if (from === undefined) return true;
    if (to === undefined) return yield* this.isAt(from);
    const last = this.ranges.get(command);
    if (last !== undefined) {
      const isOver =
        this.number >= last || (to.type !== 'line' && to.type !== 'more' && (yield* this.isAt(to)));
      if (isOver) this.ranges.delete(command);
      return this.number <= last;
    }
    const isFromZero = from.type === 'line' && from.number === 0 && this.number === 1;
    if (!isFromZero && !(yield* this.isAt(from))) return false;
    const end =
      to.type === 'line' ? to.number : to.type === 'more' ? this.number + to.count : Infinity;
    const isOver = end <= this.number || (isFromZero && (yield* this.isAt(to)));
    if (!isOver) this.ranges.set(command, end);
    return true;
  }

  private *isAt(address: Address): Coroutine<boolean> {
    switch (address.type) {
      case 'line':
        return this.number === address.number;
      case 'last':
        return yield* this.lines.isLast();
      case 'match':
        return countMatches(this.process, () => address.pattern.test(this.patternSpace));
      case 'step':
        return (
          this.number >= address.first &&
          (address.step === 0
            ? this.number === address.first
            : (this.number - address.first) % address.step === 0)
        );
      default:
        return false;
    }
  }

  /** Runs a command. Returns a jump target, the cycle's outcome, or undefined to continue. */
  private *apply(command: Command): Coroutine<number | Outcome | undefined> {
    const { name, text } = command;
    switch (name) {
      case 's':
        return countMatches(this.process, () => this.substitute(command));
      case 'd':
        this.endCycle(false);
        return 'next';
      case 'D': {
        const end = this.patternSpace.indexOf('\n');
        this.endCycle(false);
        this.patternSpace = this.patternSpace.slice(end + 1);
        return end < 0 ? 'next' : 'again';
      }
      case 'c':
        if (command.to === undefined || !this.ranges.has(command)) this.print(`${text}\n`);
        this.endCycle(false);
        return 'next';
      case 'n':
      case 'N':
        return yield* this.nextLine(name === 'N');
      case 'q':
      case 'Q':
        this.status = Number(text || '0');
        this.endCycle(name === 'q' && !this.isQuiet);
        return 'quit';
      case 'b':
        return this.findLabel(text);
      case 't':
      case 'T': {
        const isTaken = this.hasSubstituted === (name === 't');
        this.hasSubstituted = false;
        return isTaken ? this.findLabel(text) : undefined;
      }
      default:
        this.simple(command);
        return undefined;
    }
  }

  private simple({ name, text }: Command): void {
    const { files, cwd } = this.process;
    if (name === 'p') this.print(this.patternSpace + this.lines.end);
    else if (name === 'P') this.print(`${this.patternSpace.split('\n')[0]}\n`);
    else if (name === '=') this.print(`${this.number}\n`);
    else if (name === 'l') this.print(`${escapeText(this.patternSpace)}$\n`);
    else if (name === 'i') this.print(`${text}\n`);
    else if (name === 'a') this.after.push(`${text}\n`);
    else if (name === 'r') this.after.push(files.read(normalizePath(text, cwd)) ?? '');
    else if (name === 'w') files.append(normalizePath(text, cwd), `${this.patternSpace}\n`);
    else if (name === 'h') this.holdSpace = this.patternSpace;
    else if (name === 'H') this.holdSpace += `\n${this.patternSpace}`;
    else if (name === 'g') this.patternSpace = this.holdSpace;
    else if (name === 'G') this.patternSpace += `\n${this.holdSpace}`;
    else if (name === 'x')
      [this.patternSpace, this.holdSpace] = [this.holdSpace, this.patternSpace];
    else if (name === 'z') this.patternSpace = '';
    else if (name === 'y')
      this.patternSpace = [...this.patternSpace].map((c) => translated(c, text)).join('');
  }

  /** `n` and `N`: replaces the pattern space with the next line, or appends that line. */
  private *nextLine(isJoined: boolean): Coroutine<Outcome | undefined> {
    if (yield* this.lines.isLast()) {
      this.endCycle(!this.isQuiet);
      return 'quit';
    }
    if (!isJoined) this.endCycle(!this.isQuiet);
    const line = (yield* this.lines.next()) ?? '';
    this.patternSpace = isJoined ? this.patternSpace + this.lines.end + line : line;
    this.number += 1;
    return undefined;
  }

  private substitute({ pattern, text, flags }: Command): undefined {
    if (pattern === undefined) return;
    const first = Number(/\d+/.exec(flags)?.[0] ?? 1);
    let count = 0;
    let isChanged = false;
    this.patternSpace = this.patternSpace.replace(pattern, (...found) => {
      count = checkListLength(count + 1);
      if (count < first || (count > first && !flags.includes('g'))) return found[0] as string;
      isChanged = true;
      return expandReplacement(text, found as readonly string[]);
    });
    if (!isChanged) return;
    this.hasSubstituted = true;
    if (flags.includes('p')) this.print(this.patternSpace + this.lines.end);
  }

  private findLabel(label: string): number {
    if (label === '') return this.commands.length;
    const at = this.commands.findIndex(({ name, text }) => name === ':' && text === label);
    return at < 0 ? this.commands.length : at;
  }
}

const translated = (c: string, lists: string): string => {
  const at = lists.slice(0, lists.length / 2).indexOf(c);
  return at < 0 ? c : (lists[at + lists.length / 2] ?? c);
};

/** Expands a replacement: `&`, back-references, newline escapes and case conversions. */
function expandReplacement(template: string, found: readonly string[]): string {
  if (!/[\\&]/.test(template)) return template;
  let result = '';
  let mode = '';
  let once = '';
  const put = (text: string) => {
    if (text === '') return;
    const whole = mode === 'U' ? text.toUpperCase() : mode === 'L' ? text.toLowerCase() : text;
    const [head = '', rest] = [whole[0], whole.slice(1)];
    result += (once === 'u' ? head.toUpperCase() : once === 'l' ? head.toLowerCase() : head) + rest;
    once = '';
  };
  for (const [token] of template.matchAll(/\\[\s\S]|[^\\]/g)) {
    const letter = token.slice(1);
    if (token === '&') put(found[0] ?? '');
    else if (letter === '') put(token);
    else if (/\d/.test(letter)) put(String(found[Number(letter)] ?? ''));
    else if (/[ULE]/.test(letter)) mode = letter === 'E' ? '' : letter;
    else if (/[ul]/.test(letter)) once = letter;
    else put(letter === 'n' ? '\n' : letter);
  }
  return result;
}
