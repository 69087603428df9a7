/**
 * Counts what each workload costs the simulation, and slows the heaviest ones of a machine, so that
 * none stalls the clock. A unit is a fixed count, chosen to take about a microsecond of real time.
 *
 * Simplified (CPU and memory; note slowedWorkload): The programs of a machine can together start about 1,000 processes, or write
 * about 3,000 lines of log, in a second. Beyond that, the busiest workloads are slowed. A process uses one CPU while it is held back.
 */
import type { Ms, Site } from '../../kernel/index.ts';
import type { Cgroup } from './cgroup.ts';
import { type RunawayNoteId, showRunawayNote } from '../notes/runaway-note.ts';

/** The units that each kind of work costs. */
export const workCosts = {
  process: 150,
  /** A program continues after a wait. */
  resumption: 15,
  /** A command of the shell, or as much work in a filter. */
  step: 6,
  /** A write to a log, a terminal or a remote command's output. */
  write: 50,
  connection: 250,
  datagram: 80,
  /** A character of a file or an input that a command reads whole. */
  character: 0.015,
  /** A character that is hashed or archived. */
  byte: 0.06,
  /** An entry of a directory that a command lists. */
  file: 15,
  awkStatement: 0.5,
  /** The engine's call for one event, with its messages. */
  javaScriptTurn: 100,
  javaScriptStep: 0.01,
} as const;

/** A machine may use a fifth of real time. */
const unitsPerMs = 200;
/** The work that is free after a quiet time. Ordinary commands and start-ups stay below this. */
const burstUnits = 1_000_000;
/** A workload whose recent work is less than this counts as quiet. */
const quietUnits = 20_000;
/** A few long pauses cost less than many short ones. */
const minPauseMs = 20;
const maxPauseMs = 1_000;
/** A workload is named once it has been paused for this long without a quiet time. */
const namedAfterMs = 2_000;

/** The fields of a process that decide who pays for its work. */
interface WorkSource {
  readonly site: Site;
  readonly cgroup: Cgroup | undefined;
  readonly command: number;
  readonly isUsers: boolean;
  readonly program: { readonly name: string };
  readonly parent: { readonly workload: Workload | undefined } | undefined;
}

/** A sum that halves at each full second. */
class RecentWork {
  private units = 0;
  private second = 0;

  at(now: Ms): number {
    const second = Math.floor(now / 1000);
    for (; this.second < second && this.units >= 1; this.second += 1) this.units /= 2;
    this.second = second;
    return this.units;
  }

  set(now: Ms, units: number): void {
    this.second = Math.floor(now / 1000);
    this.units = units;
  }
}

export class WorkBudget {
  /** The workloads of containers that have a process, by name. */
  private readonly named = new Map<string, Workload>();
  /** The recent work of the busiest workload. */
  private readonly most = new RecentWork();
  /** The time by which the work so far is paid for. */
  private paidAt = 0;

  /** Returns the workload of a new process. The machine's own services have none. */
  workloadFor({ cgroup, parent, site, program, isUsers }: WorkSource): Workload | undefined {
    if (cgroup === undefined) {
      const isShell = isUsers || program.name === 'bash' || program.name === 'sh';
      return (
        parent?.workload ?? (isShell ? new Workload(`shell@${site.name}`, site, this) : undefined)
      );
    }
    const name = cgroup.workloadName;
    const workload = this.named.get(name) ?? new Workload(name, site, this);
    this.named.set(name, workload);
    return workload;
  }

  forget(workload: Workload): void {
    this.named.delete(workload.name);
  }

  /** @param recentUnits the recent work of the workload that spends the units. */
  spend(now: Ms, units: number, recentUnits: number): void {
    this.paidAt = Math.max(this.paidAt, now) + units / unitsPerMs;
    if (recentUnits > this.most.at(now)) this.most.set(now, recentUnits);
  }

  /** Returns the pause for a workload with this much recent work. Only the heavier ones get one. */
  pauseMs(now: Ms, recent: RecentWork): number {
    const overMs = this.paidAt - now - burstUnits / unitsPerMs;
    if (overMs <= 0 || recent.at(now) < Math.max(quietUnits, this.most.at(now) / 2)) return 0;
    return Math.min(maxPauseMs, Math.max(minPauseMs, Math.ceil(overMs)));
  }
}

/** The processes on one machine of a Pod's owner, of a container without a Pod, or of a shell. */
export class Workload {
  /** Such as `deployment/web`. */
  readonly name: string;
  processCount = 0;
  private readonly site: Site;
  private readonly budget: WorkBudget;
  private readonly recent = new RecentWork();
  /** When its current work began, and the typed command that it belongs to. */
  private readonly origin = { since: 0, command: 0 };
  /** The end of its pause, which all its processes share. */
  private pausedUntil = 0;
  private pausedMs = 0;
  private readonly shownNotes = new Set<string>();

  constructor(name: string, site: Site, budget: WorkBudget) {
    this.name = name;
    this.site = site;
    this.budget = budget;
  }

  add(process: WorkSource): void {
    this.processCount += 1;
    this.charge(process, workCosts.process);
  }

  remove(): void {
    this.processCount -= 1;
    if (this.processCount === 0) this.budget.forget(this);
  }

  charge({ site: { now }, command, cgroup }: WorkSource, units: number): void {
    const before = this.recent.at(now);
    if (before < quietUnits) {
      this.origin.since = cgroup?.causeOfWorkAt ?? now;
      this.origin.command = command;
      this.pausedMs = 0;
      if (this.shownNotes.size > 0) this.shownNotes.clear();
    }
    this.recent.set(now, before + units);
    this.budget.spend(now, units, before + units);
  }

  /** Returns the time for which its processes must wait. Lasting pauses name it in a note. */
  takePauseMs(): number {
    const { site, budget } = this;
    if (site.now < this.pausedUntil) return this.pausedUntil - site.now;
    const ms = budget.pauseMs(site.now, this.recent);
    if (ms === 0) return 0;
    this.pausedUntil = site.now + ms;
    this.pausedMs += ms;
    if (this.pausedMs > namedAfterMs) this.showNote('slowedWorkload');
    return ms;
  }

  /** Shows a note about it, with the offer to go back to before its work began. */
  showNote(id: RunawayNoteId): void {
    if (this.shownNotes.has(id)) return;
    this.shownNotes.add(id);
    showRunawayNote(this.site, id, { workload: this.name, ...this.origin });
  }
}
