/**
 * The part of systemd that a node needs: units that start at boot and restart on failure, each with
 * a journal. Its commands are `systemctl` and `journalctl` (systemd 252).
 */
import type { TimerHandle } from '../../kernel/index.ts';
import { Inbox } from '../processes/inbox.ts';
import { clearKernelState, startKernel, swapsPath } from '../kernel-facts/index.ts';
import type { Machine } from '../machine.ts';
import type { Process, OutputSink } from '../processes/process.ts';
import { type Program, take } from '../processes/program.ts';
import { type ActiveState, type JournalLine, Service } from './service.ts';
import { installSysrq } from '../kernel-facts/sysrq.ts';
import { loadUnit, type StartCommand, resolveStartCommand, type Unit } from './unit.ts';
import { findUnit, resolveAlias, setUnitEnabled, enabledUnits } from './unit-file.ts';
import { reportChange } from '../processes/command-tracer.ts';
import { reportNotSimulated } from '../notes/not-simulated.ts';
import { unitSettings } from './unit-settings.ts';
import { isNfs, readFstab } from '../files/fstab.ts';

const keptLines = 1_000;
/** Upstream's DefaultTimeoutStopSec. */
const stopTimeoutMs = 90_000;
const shutdownPollMs = 250;

/** PID 1. It only adopts orphans, and no signal ends it. */
const init: Program = {
  name: 'systemd',
  *main(process) {
    process.trap = () => true;
    yield* take(new Inbox());
    return 0;
  },
};

/** systemd's names for exit codes. Any other code is FAILURE. */
const exitNames: Readonly<Record<number, string>> = { 0: 'SUCCESS', 203: 'EXEC' };

type SystemdEvent =
  | { readonly type: 'restart'; readonly unit: string }
  | { readonly type: 'stop-timeout'; readonly unit: string }
  /** During a shutdown: time to check whether any process is still running. */
  | { readonly type: 'shutdown' };

/** Whether a machine stays off or reboots after it has shut down. */
export type ShutdownMode = 'off' | 'reboot';

interface Shutdown {
  readonly mode: ShutdownMode;
  /** When the remaining processes are killed, in simulated ms. */
  readonly killAt: number;
}

/** A machine's service manager. */
export class Systemd {
  readonly machine: Machine;
  readonly services = new Map<string, Service>();
  /** When each boot started, in ms since 1970. */
  readonly bootTimes: number[] = [];
  /** Callbacks for each new line in a journal. */
  readonly followers = new Set<() => void>();
  private readonly address: number;
  private shutdown: Shutdown | undefined;

  /** @param own units that have no files on the disk. */
  constructor(machine: Machine, own: readonly Unit[]) {
    this.machine = machine;
    this.address = machine.site.register(this);
    for (const name of enabledUnits(machine.files)) this.find(name);
    for (const unit of own) this.services.set(unit.name, new Service(unit, machine));
    machine.onBoot(() => this.boot());
    machine.onHalt(() => this.halt());
    if (machine.isOn) this.boot();
  }

  /** Looks up a service as `kubelet` or `kubelet.service`. Loads its files on first use. */
  find(name: string): Service | undefined {
    const own = resolveAlias(this.machine.files, name.replace(/\.service$/, ''));
    const known = this.services.get(own);
    if (known !== undefined) return known;
    const unit = loadUnit(this.machine.files, own);
    if (unit === undefined) return undefined;
    const service = new Service(unit, this.machine);
    this.services.set(own, service);
    return service;
  }

  /** Whether `find` would find a service. This changes nothing. */
  has(name: string): boolean {
    const own = name.replace(/\.service$/, '');
    return this.services.has(own) || loadUnit(this.machine.files, own) !== undefined;
  }

  /** Rereads all unit files. Running processes are not affected. */
  reload(): void {
    for (const [name, service] of this.services) {
      if (service.unit.source === undefined) continue;
      const unit = loadUnit(this.machine.files, name);
      if (JSON.stringify(unit) !== JSON.stringify(service.unit)) reportChange();
      if (unit !== undefined) service.unit = unit;
      else if (service.process?.isRunning !== true) this.services.delete(name);
    }
  }

  /** Whether a unit's files have changed since they were loaded. */
  isChanged({ unit: { source }, fullName }: Service): boolean {
    if (source === undefined) return false;
    return findUnit(this.machine.files, fullName)?.version !== source.version;
  }

  /** Enables or disables a service. Returns the link that was created or removed, if any. */
  enable(service: Service, isEnabled: boolean): string | undefined {
    if (service.isEnabled === isEnabled) return undefined;
    if (service.unit.source === undefined) service.unit = { ...service.unit, isEnabled };
    return setUnitEnabled(this.machine.files, service.fullName, isEnabled);
  }

  /** Makes a failed service inactive and resets its start limit, like `systemctl reset-failed`. */
  resetFailed(service: Service): void {
    service.recentStarts.splice(0);
    service.result = undefined;
    if (service.state === 'failed') this.enter(service, 'inactive');
  }

  /** @param wanting the services that caused this start. Units may want each other in a cycle. */
  start(service: Service, wanting: readonly Service[] = []): void {
    if (service.process?.isRunning || service.isActiveExited || wanting.includes(service)) return;
    for (const other of (service.unit.wants ?? []).flatMap((name) => this.find(name) ?? [])) {
      if (!other.unit.source?.isMasked) this.start(other, [...wanting, service]);
    }
    this.machine.site.cancel(service.restartTimer ?? noTimer);
    const { unit } = service;
    const start = resolveStartCommand(this.machine, unit);
    if (typeof start === 'string') return this.failMissingEnvironment(service);
    const title = `${service.fullName} - ${unit.description}`;
    this.log(service, unit.isOneshot ? `Starting ${title}...` : `Started ${title}.`);
    this.run(service, start);
    this.enter(service, 'active');
  }

  private run(service: Service, start: StartCommand): void {
    const { program, args, env, warning } = start;
    const process = this.machine.spawn({
      program,
      args,
      ...(env === undefined ? {} : { env }),
      stdout: this.sink(service, program.name),
      // The children of sshd are the user's own commands.
      limitNote:
        program.name === 'sshd'
          ? undefined
          : (message) => [
              'unitLimit',
              { unit: service.fullName, machine: this.machine.name, message },
            ],
    });
    service.process = process;
    service.result = undefined;
    reportNotSimulated(process, unitSettings, service.unit.ignored ?? [], service.fullName);
    service.lastPid = process.pid;
    if (warning !== undefined) {
      this.append(service, { source: `(${program.name})`, pid: process.pid, text: warning });
    }
    process.onExit((ended) => this.ended(service, ended));
  }

  /** Runs the ExecReload of a service whose own process has exited. */
  runReload(service: Service): Process | undefined {
    const { reloadArgs: args = [] } = service.unit;
    const start = resolveStartCommand(this.machine, { ...service.unit, args });
    if (typeof start === 'string') return undefined;
    const { program, args: words } = start;
    return this.machine.spawn({ program, args: words, stdout: this.sink(service, program.name) });
  }

  /** Stops a service with SIGTERM, and with SIGKILL after 90 s. */
  stop(service: Service, stopped: () => void): void {
    this.machine.site.cancel(service.restartTimer ?? noTimer);
    const { process } = service;
    const { stopArgs: args = [] } = service.unit;
    const stopCommand =
      service.isActiveExited &&
      args.length > 0 &&
      resolveStartCommand(this.machine, { ...service.unit, args });
    if (!process?.isRunning && typeof stopCommand !== 'object') {
      if (service.state !== 'failed') this.enter(service, 'inactive');
      return stopped();
    }
    service.stopped.push(stopped);
    this.log(service, `Stopping ${service.fullName} - ${service.unit.description}...`);
    this.enter(service, 'deactivating');
    const event: SystemdEvent = { type: 'stop-timeout', unit: service.unit.name };
    service.stopTimer = this.machine.site.after(stopTimeoutMs, this.address, event);
    if (typeof stopCommand === 'object') this.run(service, stopCommand);
    else process?.kill('SIGTERM');
  }

  /**
   * Stops all units and sends SIGTERM to all container processes. Any that still run after 90 s are
   * killed. Then the machine powers off, and on again for a reboot.
   */
  shutDown(mode: ShutdownMode): void {
    if (this.shutdown !== undefined) return;
    const { machine } = this;
    reportChange();
    this.shutdown = { mode, killAt: machine.site.now + stopTimeoutMs };
    for (const service of this.services.values()) this.stop(service, () => undefined);
    for (const process of this.inContainers()) process.kill('SIGTERM');
    this.scheduleShutdownCheck();
  }

  get isShuttingDown(): boolean {
    return this.shutdown !== undefined;
  }

  /** Called by the kernel only. */
  receive(event: SystemdEvent): void {
    if (event.type === 'shutdown') return this.finishShutdown();
    const service = this.services.get(event.unit);
    if (service === undefined) return;
    if (event.type === 'stop-timeout') return service.process?.kill('SIGKILL');
    if (service.state !== 'activating') return;
    service.restarts += 1;
    this.log(
      service,
      `${service.fullName}: Scheduled restart job, restart counter is at ${service.restarts}.`,
    );
    if (this.exceedsStartLimit(service)) {
      this.log(service, `${service.fullName}: Start request repeated too quickly.`);
      this.fail(service, 'exit-code');
    } else this.start(service);
  }

  /**
   * Whether a service has restarted too often and must not be restarted again (StartLimitBurst).
   */
  private exceedsStartLimit({ unit: { startLimit }, recentStarts }: Service): boolean {
    if (startLimit === undefined || startLimit.withinMs === 0) return false;
    const { now } = this.machine.site;
    recentStarts.push(now);
    while ((recentStarts[0] ?? now) < now - startLimit.withinMs) recentStarts.shift();
    return recentStarts.length >= startLimit.burst;
  }

  /** Fails a service whose environment file is missing. No process is started. */
  private failMissingEnvironment(service: Service): void {
    const missing = 'No such file or directory';
    this.log(service, `${service.fullName}: Failed to load environment files: ${missing}`);
    this.log(service, `${service.fullName}: Failed to run 'start' task: ${missing}`);
    this.fail(service, 'resources');
  }

  private fail(service: Service, result: string): void {
    const { fullName, unit } = service;
    this.log(service, `${fullName}: Failed with result '${result}'.`);
    this.log(service, `Failed to start ${fullName} - ${unit.description}.`);
    service.result = result;
    this.enter(service, 'failed');
  }

  private inContainers(): readonly Process[] {
    return [...this.machine.processes.values()].filter(({ container }) => container !== undefined);
  }

  private scheduleShutdownCheck(): void {
    const event: SystemdEvent = { type: 'shutdown' };
    this.machine.site.after(shutdownPollMs, this.address, event);
  }

  private finishShutdown(): void {
    const { machine, shutdown } = this;
    if (shutdown === undefined) return;
    const isQuiet =
      this.inContainers().length === 0 &&
      [...this.services.values()].every(({ process }) => process?.isRunning !== true);
    if (!isQuiet && machine.site.now < shutdown.killAt) return this.scheduleShutdownCheck();
    machine.switchOff();
    if (shutdown.mode === 'reboot') machine.powerUp();
  }

  private boot(): void {
    this.bootTimes.push(this.machine.site.clock);
    const { files } = this.machine;
    // A disk may already contain the kernel's state from a boot.
    if (files.read(swapsPath) === undefined) startKernel(this.machine);
    this.machine.spawn({ program: init, args: ['/sbin/init'], isInit: true });
    this.reload();
    for (const name of enabledUnits(this.machine.files)) this.find(name);
    for (const service of this.services.values()) {
      service.restarts = 0;
      if (service.isEnabled) this.start(service);
    }
    const mount = this.machine.programs.get('mount');
    if (mount !== undefined && readFstab(files).some(isNfs))
      this.machine.spawn({ program: mount, args: ['mount', '-a', '-t', 'nfs,nfs4'] });
  }

  private halt(): void {
    clearKernelState(this.machine.files);
    this.shutdown = undefined;
    for (const service of this.services.values()) {
      for (const timer of [service.restartTimer, service.stopTimer]) {
        if (timer !== undefined) this.machine.site.cancel(timer);
      }
      service.process = undefined;
      service.state = 'inactive';
      service.stopped.splice(0);
    }
  }

  private ended(service: Service, process: Process): void {
    if (!this.machine.isOn || service.process !== process) return;
    const { unit } = service;
    this.machine.site.cancel(service.stopTimer ?? noTimer);
    const wasStopped = service.state === 'deactivating';
    const code = process.exitCode ?? 0;
    const isKilled = process.endedBy !== undefined;
    const isClean =
      code === 0 ||
      process.endedBy === 'SIGTERM' ||
      process.endedBy === 'SIGINT' ||
      process.endedBy === 'SIGHUP' ||
      process.endedBy === 'SIGPIPE';
    const status = isKilled
      ? `${code - 128}/${(process.endedBy ?? '').slice(3)}`
      : `${code}/${exitNames[code] ?? 'FAILURE'}`;
    service.lastExit = {
      code,
      text:
        `(code=${isKilled ? 'killed' : 'exited'}, ${isKilled ? 'signal' : 'status'}=` +
        `${isKilled ? (process.endedBy ?? '').slice(3) : status})`,
    };
    if (wasStopped) {
      this.log(service, `${service.fullName}: Deactivated successfully.`);
      this.log(service, `Stopped ${service.fullName} - ${unit.description}.`);
      this.enter(service, 'inactive');
      service.stopped.splice(0).forEach((stopped) => stopped());
      return;
    }
    if (isClean && unit.isOneshot)
      this.log(service, `Finished ${service.fullName} - ${unit.description}.`);
    if (isClean && unit.remainsAfterExit) return;
    if (!isClean || isKilled) {
      this.log(
        service,
        `${service.fullName}: Main process exited, ` +
          `code=${isKilled ? 'killed' : 'exited'}, status=${status}`,
      );
    }
    if (!isClean) {
      this.log(
        service,
        `${service.fullName}: Failed with result ` + `'${isKilled ? 'signal' : 'exit-code'}'.`,
      );
    } else {
      this.log(service, `${service.fullName}: Deactivated successfully.`);
    }
    const restarts =
      unit.restart === 'always' ||
      (unit.restart === 'on-failure' && !isClean) ||
      (unit.restart === 'on-abnormal' && !isClean && isKilled) ||
      (unit.restart === 'on-success' && isClean);
    if (!restarts) return this.enter(service, isClean ? 'inactive' : 'failed');
    this.enter(service, 'activating');
    const event: SystemdEvent = { type: 'restart', unit: unit.name };
    service.restartTimer = this.machine.site.after(unit.restartSec * 1000, this.address, event);
  }

  private enter(service: Service, state: ActiveState): void {
    if (service.state === state) return;
    reportChange();
    service.setState(state);
    this.machine.site.trace({
      type: 'unit',
      machine: this.machine.name,
      unit: service.unit.name,
      state,
      ...(state === 'activating'
        ? {
            dueAt: this.machine.site.now + service.unit.restartSec * 1000,
            lastLine: service.journal.findLast(({ source }) => source !== 'systemd'),
          }
        : {}),
    });
  }

  private log(service: Service, text: string): void {
    this.append(service, { source: 'systemd', pid: 1, text });
  }

  private append(service: Service, line: Omit<JournalLine, 'time'>): void {
    service.journal.push({ time: this.machine.site.clock, ...line });
    if (service.journal.length > keptLines) service.journal.shift();
    for (const follower of this.followers) follower();
  }

  private sink(service: Service, source: string): OutputSink {
    let rest = '';
    return {
      write: (text) => {
        const lines = (rest + text).split('\n');
        rest = lines.pop() ?? '';
        for (const line of lines) {
          this.append(service, { source, pid: service.lastPid, text: line });
        }
        return true;
      },
      end: () => undefined,
    };
  }
}

/** A placeholder timer. Cancelling it does nothing. */
const noTimer: TimerHandle = { at: 0, origin: 0, seq: 0, site: 0, to: -1, event: undefined };

const managers = new WeakMap<Machine, Systemd>();

/**
 * Installs systemd on a machine. Enabled units start at every boot.
 * @param own units in addition to those on the disk.
 */
export function installSystemd(machine: Machine, own: readonly Unit[] = []): Systemd {
  installSysrq(machine);
  const systemd = new Systemd(machine, own);
  managers.set(machine, systemd);
  return systemd;
}

/** Returns the machine's systemd, if it has one. */
export const systemdOf = (machine: Machine): Systemd | undefined => managers.get(machine);
