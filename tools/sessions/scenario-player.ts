/** Plays a scenario's steps on a page. */
import { parseFault } from '../../src/world/inputs/parse-fault.ts';
import { durationMs } from '../../src/session/player.ts';
import type { Director, Input, ViewUpdate } from '../../src/worker/protocol.ts';
import type { Step } from './scenario.ts';
import type { Work } from '../../src/lib/work.ts';
import { ScriptedUser } from '../../src/session/scripted-user.ts';
import { finishAsync } from '../../src/cli/finish-async.ts';

/** A page with its cluster. */
export interface Page {
  readonly director: Pick<Director, 'act' | 'seek'>;
  /** Lets simulated time pass. */
  pass(ms: number): Promise<void>;
}

/** In simulated ms: the polling interval, the pause before typing, and the longest wait. */
const pollMs = 100;
const thinkMs = 1_500;
const timeoutMs = 20 * 60_000;

function* awaiting(promise: Promise<void>): Work {
  yield promise;
}

export class ScenarioPlayer {
  private readonly page: Page;
  private readonly user: ScriptedUser;
  /** The time that it has let pass. Rewinding does not change it. */
  private passedMs = 0;
  private openFiles: ViewUpdate['openFiles'] = [];
  private now = 0;
  /** When the world opened. */
  private openAt: number | undefined;
  /** The output of each command, oldest first. */
  private readonly outputs: string[] = [''];

  constructor(page: Page) {
    this.page = page;
    this.user = new ScriptedUser({
      now: () => this.passedMs,
      enter: (input) => awaiting(this.act(input)),
      advance: (ms) => {
        this.passedMs += ms;
        return awaiting(page.pass(ms));
      },
      pollMs,
    });
  }

  /** Handles an update of the page. */
  handleUpdate({ now, terminals, openFiles }: ViewUpdate): void {
    this.now = now;
    this.openAt ??= now;
    this.openFiles = openFiles ?? this.openFiles;
    for (const { terminal, text, isAtPrompt } of terminals) {
      this.user.terminal(terminal).isAtPrompt = isAtPrompt;
      this.outputs.push(`${this.outputs.pop() ?? ''}${text}`);
    }
  }

  /** Adds other output, such as an API request and its response. */
  addOutput(text: string): void {
    this.outputs.push(text);
  }

  /** Replaces each `{/pattern/}` in a text with its match in the most recent output. */
  fillPatterns(text: string): string {
    return text.replace(/\{\/(.*?)\/\}/g, (_all, pattern: string) => {
      for (const output of this.outputs.toReversed()) {
        // Skip the first line, which is the command itself.
        const answer = output.slice(output.indexOf('\n') + 1);
        const [all, group = all] = new RegExp(pattern, 'm').exec(answer) ?? [];
        if (group !== undefined) return group;
      }
      throw new Error(`no output matches ${pattern}:\n${this.outputs.join('\n---\n')}`);
    });
  }

  async do(step: Step): Promise<void> {
    const line = this.fillPatterns(step.line);
    const [, terminal = 'console', typed] = /^(\S+\/\d+)?\$ (.*)$/.exec(line) ?? [];
    const rest = line.slice(line.indexOf(' ') + 1);
    if (typed !== undefined) return this.command(terminal, typed, this.fillPatterns(step.text));
    await this.page.pass(thinkMs);
    switch (line.split(' ')[0]) {
      case '<':
        return this.answer(rest);
      case 'wait':
        return this.page.pass(durationMs(rest));
      case 'fault':
        return this.act({ type: 'fault', fault: parseFault(rest) });
      case 'stand-ins':
        return this.act({ type: 'stand-ins', images: rest.split(' ') });
      case 'write':
        return this.act({ type: 'file', path: rest, text: this.fillPatterns(step.text) });
      case 'edit':
        return this.edit(rest);
      case 'back':
        return this.page.director.seek(Math.max(this.openAt ?? 0, this.now - durationMs(rest)));
      default:
        throw new Error(`unknown step: ${line}`);
    }
  }

  private act(input: Input): Promise<void> {
    return this.page.director.act(input);
  }

  private async command(terminal: string, typed: string, more: string): Promise<void> {
    const [, first = typed, note] = /^(.*?)\s+# (\^C after \w+|stays)$/.exec(typed) ?? [];
    const text = more === '' ? first : `${first}\n${more.trimEnd()}`;
    await this.page.pass(thinkMs);
    this.outputs.push('');
    await finishAsync(this.user.type(text, terminal));
    if (note === 'stays') return;
    if (note !== undefined) {
      await this.page.pass(durationMs(note.replace('^C after ', '')));
      await this.act({ type: 'interrupt', terminal });
    }
    await this.until(() => this.user.terminal(terminal).isAtPrompt, text);
  }

  private async answer(text: string): Promise<void> {
    this.outputs.push('');
    const terminal = 'console';
    if (text === '^C') await this.act({ type: 'interrupt', terminal });
    else if (text === '^D') await this.act({ type: 'end-of-file', terminal });
    else await this.act({ type: 'line', terminal, text });
    await this.page.pass(thinkMs);
  }

  private async edit(change: string): Promise<void> {
    const [before = '', after = ''] = change.split(' -> ');
    await this.until(() => (this.openFiles ?? []).length > 0, 'an editor');
    const [file] = this.openFiles ?? [];
    if (file?.text.includes(before) !== true) throw new Error(`no ${before} in ${file?.text}`);
    const { machine, path, text } = file;
    await this.act({ type: 'edited', machine, path, text: text.replace(before, after) });
    await this.until(() => this.user.terminal().isAtPrompt, 'the end of the editor');
  }

  private async until(condition: () => boolean, what: string): Promise<void> {
    if (!(await finishAsync(this.user.waitUntil(condition, timeoutMs))))
      throw new Error(`timed out waiting for: ${what}`);
  }
}
