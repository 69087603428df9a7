/** Runs Orca on the current display, sends it keys, and prints what it says. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

const CUSTOMIZATIONS = 'orca-customizations.py';
const run = promisify(execFile);

export class Orca {
  readonly utterances: string[] = [];
  readonly #preferences = mkdtempSync(join(tmpdir(), 'kubarium-orca-'));
  readonly #process: ChildProcess;
  #activeAt = 0;
  #countAtKey = 0;
  /** Whether Orca has spoken since the last key. A key always stops the speech. */
  #hasSpoken = false;

  constructor() {
    copyFileSync(
      join(import.meta.dirname, CUSTOMIZATIONS),
      join(this.#preferences, CUSTOMIZATIONS),
    );
    const orca = spawn('orca', ['--user-prefs', this.#preferences], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    createInterface(orca.stdout).on('line', (line) => this.#take(line));
    this.#process = orca;
  }

  #take(line: string): void {
    if (line !== 'stop') this.#print(`    ${line}`);
    else if (this.#hasSpoken) this.#print('    (interrupted)');
    this.#hasSpoken = line.startsWith('say ');
    if (this.#hasSpoken) this.utterances.push(line.slice('say '.length));
  }

  #print(text: string): void {
    this.#activeAt = performance.now();
    console.log(`${(this.#activeAt / 1000).toFixed(1).padStart(5)} ${text}`);
  }

  async #send(command: 'key' | 'type', values: readonly string[]): Promise<void> {
    this.#print(`${command} ${values.join(' ')}`);
    this.#hasSpoken = false;
    this.#countAtKey = this.utterances.length;
    await run('xdotool', [command, '--delay', '40', '--', ...values]);
    this.#activeAt = performance.now();
    await this.waitForSilence(400);
  }

  /** Presses keys, named as in xdotool. */
  press = (...keys: string[]): Promise<void> => this.#send('key', keys);
  type = (text: string): Promise<void> => this.#send('type', [text]);

  /** Waits until Orca has been silent for `ms`, or gives up after ten times as long. */
  async waitForSilence(ms: number): Promise<void> {
    const end = performance.now() + 10 * ms;
    while (performance.now() < Math.min(end, this.#activeAt + ms)) await sleep(50);
  }

  /** Returns whether the speech since the last keys matches within `ms`. */
  async says(pattern: RegExp, ms: number): Promise<boolean> {
    const end = performance.now() + ms;
    while (!pattern.test(this.utterances.slice(this.#countAtKey).join(' '))) {
      if (performance.now() > end) return false;
      await sleep(100);
    }
    return true;
  }

  /** Waits until Orca passes letters to the page. In browse mode, they are its own commands. */
  async waitForFocusMode(): Promise<void> {
    await this.waitForSilence(800);
    const mode = this.utterances.findLast((text) => /^(Focus|Browse) mode/.test(text));
    if (mode?.startsWith('Focus') || (await this.says(/Focus mode/, 10_000))) return;
    await this.press('Insert+a');
  }

  stop(): void {
    this.#process.kill('SIGKILL');
    rmSync(this.#preferences, { recursive: true });
  }
}
