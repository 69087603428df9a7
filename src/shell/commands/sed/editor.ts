/** Runs a script of sed's over lines: the pattern space, the hold space, and what goes out. */
import { type Process, normalizePath } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { stepsPerLine } from '../../command.ts';
import { countSteps, throttle } from '../../step-limits.ts';
import type { Lines } from './lines.ts';
import type { Address, Command } from './script.ts';

type Outcome = 'next' | 'again' | 'quit';

export class Editor {
  status = 0;
  private readonly process: Process;
  private readonly commands: readonly Command[];
  private readonly isQuiet: boolean;
  private readonly print: (text: string) => void;
  /** Ranges that have begun: the last line of each, where it is known. */
  private readonly ranges = new Map<Command, number>();
  private lines!: Lines;
  private space = '';
  private held = '';
  private number = 0;
  private hasSubstituted = false;
  private after: string[] = [];

  // oxlint-disable-next-line max-params -- what a run of sed is made of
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

  /** @returns false when the script has quit. */
  *run(lines: Lines): Coroutine<boolean> {
    this.lines = lines;
    let isKept = false;
    for (;;) {
      if (!isKept) {
        const line = yield* lines.next();
        if (line === undefined) return true;
        this.space = line;
        this.number += 1;
      }
      const outcome = yield* this.cycle();
      if (outcome === 'quit') return false;
      isKept = outcome === 'again';
    }
  }

  private *cycle(): Coroutine<Outcome> {
    for (let at = 0; at < this.commands.length; at++) {
      const command = this.commands[at] as Command;
      // A loop in the script may have no end.
      const steps = stepsPerLine + this.space.length / 10_000;
      if (countSteps(this.process, steps)) yield* throttle(this.process);
      if ((yield* this.isMeant(command)) === command.isNot) {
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
    const isOpen = this.lines.isOpen && this.after.length === 0;
    if (isShown) this.print(isOpen ? this.space : this.space + this.lines.end);
    for (const text of this.after.splice(0)) this.print(text);
  }

  private *isMeant(command: Command): Coroutine<boolean> {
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
        return address.pattern.test(this.space);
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

  /** Where to go on, or how the cycle ends; undefined: with the next command. */
  private *apply(command: Command): Coroutine<number | Outcome | undefined> {
    const { name, text } = command;
    switch (name) {
      case 's':
        return this.substitute(command);
      case 'd':
        this.endCycle(false);
        return 'next';
      case 'D': {
        const end = this.space.indexOf('\n');
        this.endCycle(false);
        this.space = this.space.slice(end + 1);
        return end < 0 ? 'next' : 'again';
      }
      case 'c':
        if (command.to === undefined || !this.ranges.has(command)) this.print(`${text}\n`);
        this.endCycle(false);
        return 'next';
      case 'n':
      case 'N':
        return yield* this.more(name === 'N');
      case 'q':
      case 'Q':
        this.status = Number(text || '0');
        this.endCycle(name === 'q' && !this.isQuiet);
        return 'quit';
      case 'b':
        return this.labelled(text);
      case 't':
      case 'T': {
        const isTaken = this.hasSubstituted === (name === 't');
        this.hasSubstituted = false;
        return isTaken ? this.labelled(text) : undefined;
      }
      default:
        this.simple(command);
        return undefined;
    }
  }

  private simple({ name, text }: Command): void {
    const { files, cwd } = this.process;
    if (name === 'p') this.print(this.space + this.lines.end);
    else if (name === 'P') this.print(`${this.space.split('\n')[0]}\n`);
    else if (name === '=') this.print(`${this.number}\n`);
    else if (name === 'l')
      this.print(
        `${this.space.replaceAll('\\', '\\\\').replaceAll('\t', '\\t').replaceAll('\n', '\\n')}$\n`,
      );
    else if (name === 'i') this.print(`${text}\n`);
    else if (name === 'a') this.after.push(`${text}\n`);
    else if (name === 'r') this.after.push(files.read(normalizePath(text, cwd)) ?? '');
    else if (name === 'w') files.append(normalizePath(text, cwd), `${this.space}\n`);
    else if (name === 'h') this.held = this.space;
    else if (name === 'H') this.held += `\n${this.space}`;
    else if (name === 'g') this.space = this.held;
    else if (name === 'G') this.space += `\n${this.held}`;
    else if (name === 'x') [this.space, this.held] = [this.held, this.space];
    else if (name === 'z') this.space = '';
    else if (name === 'y') this.space = [...this.space].map((c) => translated(c, text)).join('');
  }

  /** The next line: in place of this one, or behind it. */
  private *more(isJoined: boolean): Coroutine<Outcome | undefined> {
    if (yield* this.lines.isLast()) {
      this.endCycle(!this.isQuiet);
      return 'quit';
    }
    if (!isJoined) this.endCycle(!this.isQuiet);
    const line = (yield* this.lines.next()) ?? '';
    this.space = isJoined ? this.space + this.lines.end + line : line;
    this.number += 1;
    return undefined;
  }

  private substitute({ pattern, text, flags }: Command): undefined {
    if (pattern === undefined) return;
    const first = Number(/\d+/.exec(flags)?.[0] ?? 1);
    let count = 0;
    let isChanged = false;
    this.space = this.space.replace(pattern, (...found) => {
      count += 1;
      if (count < first || (count > first && !flags.includes('g'))) return found[0] as string;
      isChanged = true;
      return replaced(text, found as readonly string[]);
    });
    if (!isChanged) return;
    this.hasSubstituted = true;
    if (flags.includes('p')) this.print(this.space + this.lines.end);
  }

  private labelled(label: string): number {
    if (label === '') return this.commands.length;
    const at = this.commands.findIndex(({ name, text }) => name === ':' && text === label);
    return at < 0 ? this.commands.length : at;
  }
}

const translated = (c: string, lists: string): string => {
  const at = lists.slice(0, lists.length / 2).indexOf(c);
  return at < 0 ? c : (lists[at + lists.length / 2] ?? c);
};

/** `&` and `\1` with what was found, `\n`, and the letters that change the case of what follows. */
function replaced(template: string, found: readonly string[]): string {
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
    else put(letter === 'n' ? '\n' : letter === 't' ? '\t' : letter);
  }
  return result;
}
