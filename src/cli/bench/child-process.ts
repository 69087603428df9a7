/** Runs Node programs as child processes, and measures their CPU time. */
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { UsageError } from '../command.ts';

/** The folder of the built command. */
export const builtFolder = path.dirname(fileURLToPath(import.meta.url));

export interface NodeJob {
  /** Node's arguments. */
  readonly args: readonly string[];
  readonly stdin?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The output that shows that the work was done. */
  readonly expected: RegExp;
  /** Defaults to 0. */
  readonly exitCode?: number;
  /** Receives all of standard error so far, whenever there is more. */
  readonly onStderr?: (soFar: string) => void;
}

export interface JobResult {
  /** User and system time of all threads, and of the processes that the job started. */
  readonly cpuSeconds: number;
  readonly stdout: string;
}

let pinning: readonly string[] | undefined;

/** Returns the words that pin a command to this process's last core. Empty without `taskset`. */
function pinToOneCore(): readonly string[] {
  if (pinning === undefined) {
    const { status, stdout } = spawnSync('taskset', ['-cp', String(process.pid)]);
    const core = status === 0 ? /(\d+)\s*$/.exec(stdout.toString())?.[1] : undefined;
    pinning = core === undefined ? [] : ['taskset', '-c', core];
  }
  return pinning;
}

/** Runs a job, on one core if possible. Throws if it fails or its output is not the expected one. */
export async function runJob(job: NodeJob): Promise<JobResult> {
  const { args, stdin, env, expected, exitCode = 0, onStderr } = job;
  // Node does not report a child's CPU time. The shell's `times` does, in its last line.
  const script = '"$@" 3>&-; code=$?; times >&3; exit $code';
  const child = spawn('sh', ['-c', script, 'sh', ...pinToOneCore(), process.execPath, ...args], {
    env: { ...process.env, ...env },
    stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
  });
  const ended = new Promise<number | null>((resolve, reject) => {
    child.once('close', resolve);
    child.once('error', () => reject(new UsageError('this benchmark needs a POSIX shell, sh', 1)));
  });
  child.stdin.on('error', () => undefined).end(stdin);
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (more: string) => {
    stderr += more;
    onStderr?.(stderr);
  });
  const [code, stdout, times] = await Promise.all([
    ended,
    text(child.stdout),
    text(child.stdio[3] as Readable),
  ]);
  if (code !== exitCode || !expected.test(stdout)) {
    const problem = code === exitCode ? `did not print ${expected}` : `exited with ${code}`;
    const output = `${stdout.slice(-500)}${stderr.slice(-1_500)}`;
    throw new UsageError(`node ${args.join(' ')} ${problem}:\n${output}`, 1);
  }
  const cpuSeconds = [...times.matchAll(/(\d+)m\s*([\d.,]+)s/g)]
    .slice(-2)
    .reduce((sum, [, m = '', s = '']) => sum + Number(m) * 60 + Number(s.replace(',', '.')), 0);
  return { cpuSeconds, stdout };
}

/**
 * Runs jobs at the same time on one core, so that changes in the computer's speed affect all alike.
 * Without `taskset`, runs them one after the other.
 */
export async function runSideBySide(jobs: readonly NodeJob[]): Promise<readonly JobResult[]> {
  if (pinToOneCore().length === 0) return runInTurn(jobs);
  const running = jobs.map(runJob);
  // No job may outlive the benchmark when another one fails.
  await Promise.allSettled(running);
  return Promise.all(running);
}

export async function runInTurn(jobs: readonly NodeJob[]): Promise<readonly JobResult[]> {
  const results: JobResult[] = [];
  for (const job of jobs) results.push(await runJob(job));
  return results;
}

/** Calls `use` with a new temporary folder, and deletes the folder afterwards. */
export async function withTemporaryFolder<T>(use: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubarium-bench-'));
  try {
    return await use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
