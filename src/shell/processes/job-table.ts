/** The job table: a shell's background processes, as `jobs` lists them. */
import type { Process, Signal } from '../../host/index.ts';

/** One pipeline or list in the background. */
export interface Job {
  /** As in `%1`. */
  readonly number: number;
  readonly processes: readonly Process[];
  /** The command's text, without the `&`. */
  readonly text: string;
}

export const isRunning = ({ processes }: Job) => processes.some((process) => process.isRunning);

/** Returns the job's last process, whose exit status is the job's. */
export const lastProcess = ({ processes }: Job) => processes.at(-1) as Process;

/** bash's descriptions of the signals that end processes. */
const signalDescriptions: Readonly<Record<Signal, string>> = {
  SIGHUP: 'Hangup',
  SIGINT: 'Interrupt',
  SIGQUIT: 'Quit',
  SIGKILL: 'Killed',
  SIGUSR1: 'User defined signal 1',
  SIGPIPE: 'Broken pipe',
  SIGTERM: 'Terminated',
};

/** A shell's background jobs, in the order in which they were started. */
export class JobTable {
  private list: readonly Job[] = [];

  get all(): readonly Job[] {
    return this.list;
  }

  copy(): JobTable {
    const copy = new JobTable();
    copy.list = this.list;
    return copy;
  }

  add(processes: readonly Process[], text: string): Job {
    const job = { number: (this.list.at(-1)?.number ?? 0) + 1, processes, text };
    this.list = [...this.list, job];
    return job;
  }

  remove(job: Job): void {
    this.list = this.list.filter((other) => other !== job);
  }

  /** Finds a job by job spec (`%1`, `%%`, `%-`, `%kubectl`) or by PID. */
  find(word: string): Job | undefined {
    if (!word.startsWith('%')) {
      const pid = Number(word);
      return this.list.find(({ processes }) => processes.some((process) => process.pid === pid));
    }
    const name = word.slice(1);
    if (/^[%+]?$/.test(name)) return this.list.at(-1);
    if (name === '-') return this.list.at(-2) ?? this.list.at(-1);
    if (/^\d+$/.test(name)) return this.list.find(({ number }) => number === Number(name));
    return this.list.findLast(({ text }) => text.startsWith(name));
  }

  /**
   * Formats a job's status line.
   * @param hasPid true for `jobs -l`.
   */
  line(job: Job, hasPid = false): string {
    const mark = job === this.list.at(-1) ? '+' : job === this.list.at(-2) ? '-' : ' ';
    const pid = hasPid ? `${String(lastProcess(job).pid).padStart(5)} ` : ' ';
    const end = isRunning(job) ? ' &' : '';
    return `[${job.number}]${mark} ${pid}${stateOf(job).padEnd(24)}${job.text}${end}\n`;
  }

  /** Removes the finished jobs and returns their status lines. */
  reapFinished(): string {
    const ended = this.list.filter((job) => !isRunning(job));
    const lines = ended.map((job) => this.line(job)).join('');
    for (const job of ended) this.remove(job);
    return lines;
  }
}

function stateOf(job: Job): string {
  if (isRunning(job)) return 'Running';
  const { endedBy, exitCode = 0 } = lastProcess(job);
  if (endedBy !== undefined) return signalDescriptions[endedBy];
  return exitCode === 0 ? 'Done' : `Exit ${exitCode}`;
}
