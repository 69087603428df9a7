import type { Site, TimerHandle } from '../kernel/index.ts';
import { type FileTable, Files } from './files.ts';
import { Process, type Spawn } from './process.ts';
import type { Program } from './program.ts';
import type { NetNamespace } from './socket.ts';

/** What a machine is made of. */
export interface MachineDescription {
  readonly name: string;
  /** What the stage calls it; not the cluster's business. */
  readonly role: 'control-plane' | 'worker' | 'workstation' | 'load-balancer';
  readonly ip: string;
  readonly mac: string;
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly diskBytes: number;
  /** What its disk holds when it is first switched on. */
  readonly disk: FileTable;
}

/** A server's address, if it has one, and why a call does not get there. */
export interface Reach {
  readonly ip?: string;
  readonly problem?: 'refused' | 'timeout';
}

/** How long a small server takes from its power button to systemd, at least and at most. */
const leastBootMs = 8_000;
const mostBootMs = 12_000;

/**
 * A simulated Linux computer: processes, files, a network stack, power. It knows no Kubernetes.
 * What runs at boot is the business of `boot` (systemd, set by the world).
 */
export class Machine {
  readonly site: Site;
  readonly hardware: MachineDescription;
  /** What its system sees of the hardware: a kernel can be told to leave some of it alone. */
  description: MachineDescription;
  readonly files: Files;
  readonly processes = new Map<number, Process>();
  /** What executable files can be (see executable.ts), by program name; the world fills it. */
  programs: ReadonlyMap<string, Program> = new Map();
  /** What lies at an address outside the world, for those who ask by its name. */
  web: (url: string) => string | undefined = () => undefined;
  /** Whether a server outside the world can be called from here; the world knows. */
  reach: (host: string) => Reach = () => ({});
  /** Its operating system runs. */
  isOn = false;
  /** How long its disk takes until what was written is safe. etcd's manual calls 1 ms good. */
  fsyncMs = 1;
  /** When it was last switched on, in simulated ms. */
  bootedAt = 0;
  /** The network namespace of the host itself; the network stack sets it. */
  net!: NetNamespace;
  private lastPid = 0;
  /** The way from the power button to the first process, while it is under way. */
  private starting: TimerHandle | undefined;
  private address: number | undefined;
  private readonly boots: ((machine: Machine) => void)[] = [];
  private readonly halts: ((machine: Machine) => void)[] = [];

  constructor(site: Site, description: MachineDescription) {
    this.site = site;
    this.hardware = description;
    this.description = description;
    this.files = new Files(description.disk, () => site.clock);
    for (const path of ['/tmp', '/run', '/root', '/etc', '/mnt', '/var/log', '/proc']) {
      this.files.makeDirectory(path);
    }
  }

  /** Hears of each process that has ended. */
  readonly reapListeners = new Set<(process: Process) => void>();

  get name(): string {
    return this.description.name;
  }

  /** What happens at every boot, in the order added. */
  onBoot(boot: (machine: Machine) => void): void {
    this.boots.push(boot);
  }

  /** What happens when the power goes, after all processes are gone. */
  onHalt(halt: (machine: Machine) => void): void {
    this.halts.push(halt);
  }

  /** Something happens in it, though its operating system may not run yet. */
  get hasPower(): boolean {
    return this.isOn || this.starting !== undefined;
  }

  /**
   * The power button: firmware, boot loader and kernel take their time before anything runs.
   * @param pauseMs for how long it does nothing at all before that.
   */
  powerUp(pauseMs = 0): void {
    if (this.hasPower) return;
    const { site } = this;
    const ms = pauseMs + site.random.between(leastBootMs, mostBootMs);
    site.trace({ type: 'power', machine: this.name, isOn: true, dueAt: site.now + ms });
    this.address ??= site.register(this);
    this.starting = site.after(ms, this.address, { type: 'booted' });
  }

  /** Called by the kernel only: the operating system is up. */
  receive(): void {
    this.starting = undefined;
    this.switchOn();
  }

  /** It runs, from one moment to the next: how a world begins. */
  switchOn(): void {
    if (this.isOn) return;
    this.isOn = true;
    this.bootedAt = this.site.now;
    this.lastPid = 0;
    this.site.trace({ type: 'power', machine: this.name, isOn: true });
    for (const boot of this.boots) boot(this);
  }

  /** The plug is pulled: nobody is asked, nothing is said on the wire. */
  switchOff(): void {
    if (this.starting !== undefined) {
      this.site.cancel(this.starting);
      this.starting = undefined;
      this.site.trace({ type: 'power', machine: this.name, isOn: false });
    }
    if (!this.isOn) return;
    this.isOn = false;
    for (const process of [...this.processes.values()]) process.end(137, 'SIGKILL');
    this.files.remove('/run');
    this.files.remove('/tmp');
    this.files.makeDirectory('/run');
    this.files.makeDirectory('/tmp');
    this.site.trace({ type: 'power', machine: this.name, isOn: false });
    for (const halt of this.halts) halt(this);
  }

  spawn(spawn: Spawn): Process {
    this.lastPid += 1;
    const process = new Process(this, this.lastPid, spawn);
    this.processes.set(process.pid, process);
    process.begin(spawn.setUpMs);
    return process;
  }

  /** A process by the PID that `viewer` knows: in a PID namespace its init is 1. */
  processByPid(pid: number, viewer: Process): Process | undefined {
    if (viewer.seesMachine) return this.processes.get(pid);
    for (const process of this.processes.values()) {
      if (process.pidNamespace === viewer.pidNamespace && process.visiblePid === pid)
        return process;
    }
    return undefined;
  }

  /** Called by the process only: it has ended. An init takes its whole namespace with it. */
  reap(process: Process): void {
    this.processes.delete(process.pid);
    for (const listener of this.reapListeners) listener(process);
    if (!process.isInit) return;
    for (const other of [...this.processes.values()]) {
      if (other.container === process.container) other.end(137, 'SIGKILL');
    }
  }
}
