/**
 * The file of `--save`. It is replaced atomically, and only by a history that continues the one in
 * it. Any other content is first copied to a file with a date in its name.
 */
import type { Stats } from 'node:fs';
import { constants, copyFile, readFile, realpath, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { isSessionProblem, parseSession, type SessionFile } from '../session/session-file.ts';
import { UsageError } from './command.ts';
import { describeSystemError } from './files.ts';
import { ownerOnly, replaceFile } from './replace-file.ts';

/** Real ms between saves: after new inputs, and while only time passes. */
const busyIntervalMs = 1_000;
const quietIntervalMs = 5_000;
/** A large session is saved less often, so that saving takes at most this share of the time. */
const maxShareOfTime = 0.05;

export class SaveFile {
  private file: string;
  private readonly mode: number;
  /** The file as this process last wrote it. */
  private written: Stats | undefined;
  /** Why the last save went to the temporary folder. */
  private failure: string | undefined;
  private lastSave = { at: performance.now(), tookMs: 0, inputCount: 0 };

  /** @param mode that of a new file. An existing one keeps its own. */
  constructor(file: string, mode = 0o666) {
    this.file = file;
    this.mode = mode;
  }

  /** Saves an unfinished history, unless the last save is recent. */
  async saveIfDue(inputCount: number, session: () => SessionFile): Promise<void> {
    const { lastSave, failure } = this;
    const at = performance.now();
    const intervalMs = inputCount === lastSave.inputCount ? quietIntervalMs : busyIntervalMs;
    if (at - lastSave.at < Math.max(intervalMs, lastSave.tookMs / maxShareOfTime)) return;
    await this.write(session(), false);
    this.lastSave = { at, tookMs: performance.now() - at, inputCount };
    if (this.failure !== undefined && failure === undefined) warn(this.failure);
  }

  /** Saves the finished history. If the file cannot be written, saves it elsewhere and throws. */
  async finish(session: SessionFile): Promise<void> {
    await this.write(session, true);
    if (this.failure !== undefined) throw new UsageError(this.failure, 1);
  }

  private async write(session: SessionFile, isLast: boolean): Promise<void> {
    const text = `${JSON.stringify(session)}\n`;
    try {
      const found = await stat(this.file).catch(() => undefined);
      if (found === undefined || found.isFile()) await this.replace(text, found, isLast);
      // A pipe or a device, such as /dev/stdout, gets the session once.
      else if (isLast || found.isDirectory()) await writeFile(this.file, text);
      this.failure = undefined;
    } catch (problem) {
      const other = path.join(tmpdir(), `kubarium-session-${process.pid}.json`);
      const outcome = await replaceFile(other, text, ownerOnly).then(
        () => `saved to ${other} instead`,
        () => 'the session is not saved',
      );
      this.failure = `cannot write ${this.file}: ${describeSystemError(problem)}; ${outcome}`;
    }
  }

  private async replace(text: string, found: Stats | undefined, isLast: boolean): Promise<void> {
    const { file, written } = this;
    if (found !== undefined && written !== undefined && found.mtimeMs !== written.mtimeMs) {
      this.file = await datedName(file, new Date());
      warn(`another program has changed ${file}, so this session is now saved in ${this.file}`);
      return await this.replace(text, undefined, isLast);
    }
    if (found !== undefined && written === undefined && found.size > 0) {
      const earlier = await readFile(file, 'utf8');
      if (!continues(text, earlier)) {
        // The same script runs again, and has not come as far yet.
        if (!isLast && continues(earlier, text)) return;
        const copy = await datedName(file, found.mtime);
        await copyFile(file, copy, constants.COPYFILE_EXCL);
        warn(`the earlier content of ${file} is kept in ${copy}`);
      }
    }
    await replaceFile(
      found ? await realpath(this.file) : this.file,
      text,
      found?.mode ?? this.mode,
    );
    this.written = await stat(this.file);
  }
}

/** Whether one session file has everything that another has. */
function continues(laterText: string, earlierText: string): boolean {
  const [later, earlier] = [parseSession(laterText), parseSession(earlierText)];
  if (isSessionProblem(later) || isSessionProblem(earlier)) return false;
  const startOf = ({ inputs, until: _until, record: _record, ...rest }: SessionFile): object => ({
    ...rest,
    inputs: inputs.slice(0, earlier.inputs.length),
  });
  return later.until >= earlier.until && isDeepStrictEqual(startOf(later), startOf(earlier));
}

/** Returns a free name such as `class.2027-01-04.json`, or else `class.2027-01-04.2.json`. */
async function datedName(file: string, date: Date): Promise<string> {
  const { dir, name, ext } = path.parse(file);
  const day = date.toLocaleDateString('sv');
  for (let count = 1; ; count++) {
    const dated = path.join(dir, `${name}.${day}${count > 1 ? `.${count}` : ''}${ext}`);
    if ((await stat(dated).catch(() => undefined)) === undefined) return dated;
  }
}

const warn = (message: string): void => console.error(`kubarium: ${message}`);
