/** Somebody at the page: reads what it shows, types, waits for prompts, breaks things. */
import { parseFault } from '../../src/world/inputs/parse-fault.ts';
import { durationMs } from '../../src/session/player.ts';
import type { Director, Input, ViewUpdate } from '../../src/worker/protocol.ts';
import type { Step } from './scenario.ts';

/** A page with its cluster. */
export interface Page {
  readonly director: Pick<Director, 'act' | 'seek'>;
  /** Lets simulated time pass. */
  pass(ms: number): Promise<void>;
}

/** Simulated ms between two looks at the page, before somebody types, and the longest wait. */
const lookMs = 100;
const thinkMs = 1_500;
const patienceMs = 20 * 60_000;

export class Person {
  private readonly page: Page;
  private readonly prompts = new Map<string, boolean>();
  private openFiles: ViewUpdate['openFiles'] = [];
  private now = 0;
  /** When the world opened. */
  private openAt: number | undefined;
  /** What was read, the newest last: of each command its own. */
  private readonly outputs: string[] = [''];

  constructor(page: Page) {
    this.page = page;
  }

  /** The page shows something new. */
  see({ now, terminals, openFiles }: ViewUpdate): void {
    this.now = now;
    this.openAt ??= now;
    this.openFiles = openFiles ?? this.openFiles;
    for (const { terminal, text, isAtPrompt } of terminals) {
      this.prompts.set(terminal, isAtPrompt);
      this.outputs.push(`${this.outputs.pop() ?? ''}${text}`);
    }
  }

  /** Reads something else: a line that was asked, and the answer. */
  look(text: string): void {
    this.outputs.push(text);
  }

  /** Words with what stands on the screen in them. */
  filled(text: string): string {
    return text.replace(/\{\/(.*?)\/\}/g, (_all, pattern: string) => {
      for (const output of this.outputs.toReversed()) {
        // What was typed stands in the first line.
        const answer = output.slice(output.indexOf('\n') + 1);
        const [all, group = all] = new RegExp(pattern, 'm').exec(answer) ?? [];
        if (group !== undefined) return group;
      }
      throw new Error(`nothing on the screen is like ${pattern}:\n${this.outputs.join('\n---\n')}`);
    });
  }

  async do(step: Step): Promise<void> {
    const line = this.filled(step.line);
    const [, terminal = 'console', typed] = /^(\S+\/\d+)?\$ (.*)$/.exec(line) ?? [];
    const rest = line.slice(line.indexOf(' ') + 1);
    if (typed !== undefined) return this.command(terminal, typed, this.filled(step.text));
    await this.page.pass(thinkMs);
    switch (line.split(' ')[0]) {
      case '<':
        return this.answer(rest);
      case 'wait':
        return this.page.pass(durationMs(rest));
      case 'fault':
        return this.act({ type: 'fault', fault: parseFault(rest) });
      case 'write':
        return this.act({ type: 'file', path: rest, text: this.filled(step.text) });
      case 'edit':
        return this.edit(rest);
      case 'back':
        return this.page.director.seek(Math.max(this.openAt ?? 0, this.now - durationMs(rest)));
      default:
        throw new Error(`nobody knows how to do this: ${line}`);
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
    this.prompts.set(terminal, false);
    await this.act({ type: 'line', terminal, text });
    if (note === 'stays') return;
    if (note !== undefined) {
      await this.page.pass(durationMs(note.replace('^C after ', '')));
      await this.act({ type: 'interrupt', terminal });
    }
    await this.until(() => this.prompts.get(terminal) === true, text);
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
    await this.until(() => this.prompts.get('console') === true, 'the end of the editor');
  }

  private async until(isSo: () => boolean, what: string): Promise<void> {
    for (let waited = 0; !isSo(); waited += lookMs) {
      if (waited > patienceMs) throw new Error(`it does not come: ${what}`);
      await this.page.pass(lookMs);
    }
  }
}
