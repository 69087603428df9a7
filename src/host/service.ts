/** One unit, alive: its state, its process, its journal. */
import type { TimerHandle } from '../kernel/index.ts';
import type { Machine } from './machine.ts';
import type { Process } from './process.ts';
import type { Unit } from './unit.ts';
import { isWanted } from './unit-file.ts';

export interface JournalLine {
  /** ms since 1970. */
  readonly time: number;
  readonly source: string;
  readonly pid: number;
  readonly text: string;
}

export type ActiveState = 'inactive' | 'active' | 'activating' | 'deactivating' | 'failed';

/** One unit, alive. */
export class Service {
  /** As its files were when they were last read. */
  unit: Unit;
  state: ActiveState = 'inactive';
  process: Process | undefined;
  /** When it came into its state, ms since 1970. */
  changedAt: number;
  lastExit: { readonly code: number; readonly text: string } | undefined;
  /** Why it failed, when it did not come to a process. */
  result: string | undefined;
  lastPid = 0;
  restarts = 0;
  /** When it was started again by itself, in simulated ms. */
  readonly recentStarts: number[] = [];
  readonly journal: JournalLine[] = [];
  readonly followers = new Set<() => void>();
  restartTicket: TimerHandle | undefined;
  stopTicket: TimerHandle | undefined;
  readonly stopped: (() => void)[] = [];

  private readonly machine: Machine;

  constructor(unit: Unit, machine: Machine) {
    this.unit = unit;
    this.machine = machine;
    this.changedAt = machine.site.clock;
  }

  /** Whether it starts at boot. */
  get isEnabled(): boolean {
    return this.unit.isEnabled ?? isWanted(this.machine.files, this.fullName);
  }

  /** It is active, though its process has ended (`RemainAfterExit`). */
  get remains(): boolean {
    return this.state === 'active' && this.process?.isRunning === false;
  }

  get fullName(): string {
    return `${this.unit.name}.service`;
  }
}
