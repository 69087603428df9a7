/** A loaded systemd service: its state, process and journal. */
import type { TimerHandle } from '../../kernel/index.ts';
import type { Machine } from '../machine.ts';
import type { Process } from '../processes/process.ts';
import type { Unit } from './unit.ts';
import { isUnitEnabled } from './unit-file.ts';

export interface JournalLine {
  /** ms since 1970. */
  readonly time: number;
  readonly source: string;
  /** Zero for the kernel. */
  readonly pid: number;
  readonly text: string;
  /** The level of syslog, if the sender has given one. */
  readonly priority?: number;
}

export type ActiveState = 'inactive' | 'active' | 'activating' | 'deactivating' | 'failed';

const keptStates = 100;

export class Service {
  /** The unit's definition, as last read from its files. */
  unit: Unit;
  state: ActiveState = 'inactive';
  process: Process | undefined;
  /** When it entered its current state, in ms since 1970. */
  changedAt: number;
  lastExit: { readonly code: number; readonly text: string } | undefined;
  /** The failure result, if it failed before a process was started. */
  result: string | undefined;
  lastPid = 0;
  restarts = 0;
  /** The times of recent automatic restarts, in simulated ms. */
  readonly recentStarts: number[] = [];
  readonly journal: JournalLine[] = [];

  restartTimer: TimerHandle | undefined;
  stopTimer: TimerHandle | undefined;
  readonly stopped: (() => void)[] = [];

  private readonly machine: Machine;
  /** Its recent states, for pictures. */
  private readonly earlier: { readonly state: ActiveState; readonly until: number }[] = [];

  constructor(unit: Unit, machine: Machine) {
    this.unit = unit;
    this.machine = machine;
    this.changedAt = machine.site.clock;
  }

  setState(state: ActiveState): void {
    const until = this.machine.site.clock;
    if (this.earlier.push({ state: this.state, until }) > keptStates) this.earlier.shift();
    this.state = state;
    this.changedAt = until;
  }

  /** Returns its state at a time in ms since 1970, as far as it is remembered. */
  stateAt(time: number): ActiveState {
    return this.earlier.find(({ until }) => until >= time)?.state ?? this.state;
  }

  /** Whether it starts at boot. */
  get isEnabled(): boolean {
    return this.unit.isEnabled ?? isUnitEnabled(this.machine.files, this.fullName);
  }

  /** Whether it is active although its process has exited (`RemainAfterExit`). */
  get isActiveExited(): boolean {
    return this.state === 'active' && this.process?.isRunning === false;
  }

  get fullName(): string {
    return `${this.unit.name}.service`;
  }
}
