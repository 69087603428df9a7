/** Somebody at the keyboard of a fresh cluster: types, waits for the prompt, reads what is printed. */
import type { TraceSink } from '../kernel/index.ts';
import { parseFault } from '../world/inputs/parse-fault.ts';
import { type Input, type TimedInput, World, worldByName } from '../world/index.ts';
import { parseInterruption } from './interruption.ts';
import { parseGoDuration } from '../lib/go/duration.ts';

/** The most that a command may take: simulated time after which it is said to be running. */
const patienceMs = 20 * 60_000;
/** What stands for the prompt that did not come. */
export const stillRunning = '(still running)\n';

/** A shell's prompt, at the start of a line or behind what has printed no newline. */
const prompt =
  /(learner@[\w-]+|root@(control-plane(-\d)?|load-balancer|worker-\d+|\w+-node)):[^\n$#]*[$#] /g;

export interface PlayerOptions {
  readonly world: string;
  readonly seed: number;
  /** Milliseconds between 1970-01-01 UTC and the world's moment 0. */
  readonly epoch: number;
  /** Takes the trace, too. */
  readonly sink?: TraceSink;
}

/** One cluster, its terminals, and what they print. */
export class Player {
  readonly world: World;
  /** All that it has done to the world. */
  readonly inputs: TimedInput[] = [];
  private readonly printed = new Map<string, string>();
  private readonly prompts = new Map<string, boolean>();

  constructor({ world: name, seed, epoch, sink }: PlayerOptions) {
    const definition = worldByName(name);
    if (definition === undefined) throw new Error(`there is no world ${name}`);
    this.world = new World({
      definition,
      seed,
      epoch,
      sink: (entry) => {
        const { type, terminal, text } = entry.record as unknown as Record<string, string>;
        if (terminal !== undefined) {
          if (type === 'terminal') {
            this.printed.set(terminal, (this.printed.get(terminal) ?? '') + text);
          } else if (type === 'prompt') {
            this.prompts.set(terminal, entry.record['isAtPrompt'] === true);
          }
        }
        sink?.(entry);
      },
    });
    this.world.runUntil(definition.openAt);
    this.printed.clear();
  }

  /** Lets an input happen, now or later. */
  plan(timed: TimedInput): void {
    this.inputs.push(timed);
    this.world.enter(timed);
  }

  /** Lets simulated time pass. */
  advance(ms: number): void {
    this.world.runUntil(this.world.now + ms);
  }

  /**
   * @param patience simulated ms after which it is left running.
   * @returns what the terminal printed since the last command, the typed line and prompts aside.
   */
  command(terminal: string, typed: string, patience = patienceMs): string {
    const { world } = this;
    const staying = /^(.*?)\s+# stays$/.exec(typed)?.[1];
    const { text, afterMs } = parseInterruption(staying ?? typed);
    // What is printed meanwhile (by what runs in the background) stands before the answer.
    this.advance(1000);
    const before = this.take(terminal);
    this.plan({ at: world.now, input: { type: 'line', terminal, text } });
    if (staying !== undefined) return before + this.said(terminal);
    if (afterMs !== undefined) {
      const at = world.now + afterMs;
      this.plan({ at, input: { type: 'interrupt', terminal } });
    }
    const end = this.untilPrompt(terminal, patience);
    const output = this.take(terminal);
    const echoEnd = output.indexOf('\n') + 1;
    return `${before}${output.slice(echoEnd)}${end}`;
  }

  /** A line for the program that has the terminal, and what it says within a second. */
  answer(terminal: string, text: string): string {
    const before = this.take(terminal);
    const isKey = text === '^C';
    const input = isKey
      ? ({ type: 'interrupt', terminal } as const)
      : ({ type: 'line', terminal, text } as const);
    this.plan({ at: this.world.now, input });
    return before + this.said(terminal);
  }

  private said(terminal: string): string {
    this.advance(1000);
    const output = this.take(terminal);
    return output.slice(output.indexOf('\n') + 1);
  }

  /** Breaks or mends something: `power-off worker-1`. */
  fault(words: string): void {
    this.enter({ type: 'fault', fault: parseFault(words) });
  }

  /** Saves a file in the editor; a path without `/` in front begins in the learner's home. */
  write(path: string, text: string): void {
    this.enter({ type: 'file', path, text });
  }

  private enter(input: Input): void {
    this.plan({ at: this.world.now, input });
    this.advance(1);
  }

  private untilPrompt(terminal: string, patience: number): string {
    const { world } = this;
    const latest = world.now + patience;
    this.prompts.set(terminal, false);
    world.runUntil(world.now);
    while (this.prompts.get(terminal) !== true) {
      if (world.now >= latest) return stillRunning;
      world.runUntil(world.now + 20);
    }
    return '';
  }

  private take(terminal: string): string {
    const text = this.printed.get(terminal) ?? '';
    this.printed.set(terminal, '');
    return text.replace(prompt, '');
  }
}

/** `30s`, `5m`. */
export function durationMs(text: string): number {
  const ms = parseGoDuration(text);
  if (ms === undefined) throw new Error(`${text} is no duration`);
  return ms;
}
