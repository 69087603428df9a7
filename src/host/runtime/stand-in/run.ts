/** One run of a stand-in's container. It applies the options of `standin`, whatever the command. */
import type { TimerHandle } from '../../../kernel/index.ts';
import type { Note } from '../../../lib/notes/format.ts';
import type { Files } from '../../files.ts';
import type { Machine } from '../../machine.ts';
import { showNote } from '../../not-simulated.ts';
import type { OutputSink, Process } from '../../process.ts';
import type { Programs } from '../executables.ts';
import type { Image } from '../image.ts';
import { familiarName } from '../reference.ts';
import {
  type StandInOptions,
  type StandInPlan,
  standInOptionsOf,
  onStandInOptions,
} from '../stand-ins.ts';
import { formatMicroTime } from '../../../kernel/calendar.ts';
import { containerPrograms } from '../added-commands.ts';

export const idleMemoryBytes = 1_000_000;
/** A script may call any number of missing programs. */
const maxReports = 50;

export class StandInRun {
  readonly machine: Machine;
  /** The full name of the image that it replaces. */
  readonly image: string;
  readonly plan: StandInPlan;
  readonly programs: Programs;
  /** The container's files, as root sees them. */
  readonly files: Files;
  options: StandInOptions;
  /** The container's first process. */
  main: Process | undefined;
  /** The process that answers in place of the application, once it has started. */
  application: Process | undefined;
  /** The simulated time at which the start delay ends. */
  readonly startsAt: number;
  /** The port of the first connection that it accepted. */
  firstPort: number | undefined;
  private readonly output: OutputSink;
  private readonly reported = new Set<string>();
  private isIntroduced = false;
  private address: number | undefined;
  private crashTimer: TimerHandle | undefined;

  constructor(
    machine: Machine,
    { image, files }: { readonly image: Image; readonly files: Files },
    plan: StandInPlan,
    output: OutputSink,
  ) {
    this.machine = machine;
    this.image = image.standInFor ?? '';
    this.programs = containerPrograms(image, machine);
    this.files = files;
    this.plan = plan;
    this.output = output;
    this.options = standInOptionsOf(machine, this.image) ?? {};
    this.startsAt = machine.site.now + (this.options.startDelayMs ?? 0);
  }

  /** The image's name as users write it. */
  get shortName(): string {
    return familiarName(this.image);
  }

  /** Whether its start delay is over. */
  get isStarted(): boolean {
    return this.plan.runsCommands
      ? this.machine.site.now >= this.startsAt
      : this.application !== undefined;
  }

  /** Applies the options and their later changes, until the container's first process exits. */
  followOptions(main: Process): void {
    const { machine, image } = this;
    this.main = main;
    // A container of a removed stand-in keeps its last options.
    const unsubscribe = onStandInOptions(machine, image, (options) =>
      this.apply(main, options, this.options),
    );
    main.onExit(() => {
      unsubscribe?.();
      if (this.crashTimer !== undefined) machine.site.cancel(this.crashTimer);
      if (this.address !== undefined) machine.site.unregister(this.address);
    });
    this.apply(main, standInOptionsOf(machine, image) ?? {}, {});
  }

  /** Called by the kernel when the crash is due. */
  receive(): void {
    this.crashTimer = undefined;
    this.log('Crashing with exit code 1 (--crash)');
    this.main?.end(1);
  }

  /** Says once in the container's log that this is a stand-in. */
  introduce(): void {
    if (this.isIntroduced) return;
    this.isIntroduced = true;
    this.log(`This is a stand-in for ${this.image}. The real application does not run.`);
  }

  /** Writes a line to the container's log, or to another output. */
  log(text: string, output = this.output): void {
    this.introduce();
    output.write(`${slashTime(this.machine.site.clock)} [stand-in] ${text}\n`);
  }

  /** Reports a difference from the real image once, in the container's log and in the console. */
  report(line: string, ...note: Note): void {
    if (this.reported.has(line) || this.reported.size >= maxReports) return;
    this.reported.add(line);
    this.log(line);
    showNote(this.machine, ...note);
  }

  /** Shows a kind of note once in the console, and leaves the container's log alone. */
  warn(...note: Note): void {
    if (!this.plan.runsCommands || this.reported.has(note[0])) return;
    this.reported.add(note[0]);
    showNote(this.machine, ...note);
  }

  private apply(main: Process, options: StandInOptions, before: StandInOptions): void {
    const { site } = this.machine;
    const { crashAfterMs, isNotReady, memoryBytes } = options;
    this.options = options;
    if (this.crashTimer !== undefined) site.cancel(this.crashTimer);
    this.crashTimer = undefined;
    if (crashAfterMs !== undefined) {
      this.address ??= site.register(this);
      const ms = Math.max(0, main.startedAt + crashAfterMs - site.now);
      this.crashTimer = site.after(ms, this.address, { type: 'crashed' });
    }
    if (isNotReady !== before.isNotReady)
      this.log(isNotReady ? 'Failing readiness probes (--not-ready)' : 'Passing readiness probes');
    if (memoryBytes === before.memoryBytes) return;
    const bytes = memoryBytes ?? idleMemoryBytes;
    this.log(`Using ${bytes} bytes of memory${memoryBytes === undefined ? '' : ' (--memory)'}`);
    main.cgroup?.memory.use(main, bytes);
  }
}

const slashTime = (clock: number): string =>
  formatMicroTime(clock).slice(0, 19).replaceAll('-', '/').replace('T', ' ');

/** Returns a command as one line of at most 200 characters. */
export function summarize(command: readonly string[]): string {
  const line = command
    .join(' ')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();
  return line.length > 200 ? `${line.slice(0, 197)}...` : line;
}
