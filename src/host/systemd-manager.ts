/**
 * systemd, as far as a node needs it: units that start at boot and again when they fail, and a
 * journal for each. Its commands are `systemctl` and `journalctl` (systemd 252).
 */
import type { TimerHandle } from '../kernel/index.ts';
import { Inbox } from './inbox.ts';
import { clearKernelState, startKernel, swapsPath } from './kernel-facts/index.ts';
import type { Machine } from './machine.ts';
import type { Process, OutputSink } from './process.ts';
import { type Program, take } from './program.ts';
import { type ActiveState, type JournalLine, Service } from './service.ts';
import { obeySysrq } from './sysrq.ts';
import { loadUnit, type Start, startOf, type Unit } from './unit.ts';
import { findUnit, want, wantedUnits } from './unit-file.ts';

const keptLines = 1_000;
/** Upstream's DefaultTimeoutStopSec. */
const stopTimeoutMs = 90_000;
const shutdownLookMs = 250;

/** Process 1: it only takes what others leave behind, and no signal ends it. */
const init: Program = {
  name: 'systemd',
  *main(process) {
    process.trap = () => true;
    yield* take(new Inbox());
    return 0;
  },
};

/** What systemd calls the codes that it gives itself, and the two that mean the same everywhere. */
const exitNames: Readonly<Record<number, string>> = { 0: 'SUCCESS', 203: 'EXEC' };

type SystemdEvent =
  | { readonly type: 'restart'; readonly unit: string }
  | { readonly type: 'stop-timeout'; readonly unit: string }
  /** While it shuts down: a look at who is still there. */
  | { readonly type: 'shutdown' };

/** What a machine does when it has shut down. */
export type Ending = 'off' | 'reboot';

interface Shutdown {
  readonly ending: Ending;
  /** When who still runs is no longer asked, in simulated ms. */
  readonly killAt: number;
}

/** A machine's process 1. */
export class Systemd {
  readonly machine: Machine;
  readonly services = new Map<string, Service>();
  private readonly address: number;
  private shutdown: Shutdown | undefined;

  /** @param own units that have no files. */
  constructor(machine: Machine, own: readonly Unit[]) {
    this.machine = machine;
    this.address = machine.site.register(this);
    for (const name of wantedUnits(machine.files)) this.find(name);
    for (const unit of own) this.services.set(unit.name, new Service(unit, machine));
    machine.onBoot(() => this.boot());
    machine.onHalt(() => this.halt());
    if (machine.isOn) this.boot();
  }

  /** `kubelet`, `kubelet.service`; its files are read when it is first asked for. */
  find(name: string): Service | undefined {
    const own = name.replace(/\.service$/, '');
    const known = this.services.get(own);
    if (known !== undefined) return known;
    const unit = loadUnit(this.machine.files, own);
    if (unit === undefined) return undefined;
    const service = new Service(unit, this.machine);
    this.services.set(own, service);
    return service;
  }

  /** Reads all units' files again; what runs goes on as it was started. */
  reload(): void {
    for (const [name, service] of this.services) {
      if (service.unit.source === undefined) continue;
      const unit = loadUnit(this.machine.files, name);
      if (unit !== undefined) service.unit = unit;
      else if (service.process?.isRunning !== true) this.services.delete(name);
    }
  }

  /** Whether its files are no longer those that were read. */
  isChanged({ unit: { source }, fullName }: Service): boolean {
    if (source === undefined) return false;
    return findUnit(this.machine.files, fullName)?.version !== source.version;
  }

  /** Lets it start at boot, or no longer; returns the link that came or went, if one did. */
  enable(service: Service, isEnabled: boolean): string | undefined {
    if (service.isEnabled === isEnabled) return undefined;
    if (service.unit.source === undefined) service.unit = { ...service.unit, isEnabled };
    return want(this.machine.files, service.fullName, isEnabled);
  }

  /** A failed unit is an inactive one again, and may start as often as a new one. */
  forgive(service: Service): void {
    service.recentStarts.splice(0);
    service.result = undefined;
    if (service.state === 'failed') this.enter(service, 'inactive');
  }

  /** @param wanting those for whose sake it is started: units may want each other. */
  start(service: Service, wanting: readonly Service[] = []): void {
    if (service.process?.isRunning || service.remains || wanting.includes(service)) return;
    for (const other of (service.unit.wants ?? []).flatMap((name) => this.find(name) ?? [])) {
      if (!other.unit.source?.isMasked) this.start(other, [...wanting, service]);
    }
    this.machine.site.cancel(service.restartTicket ?? neverTicket);
    const { unit } = service;
    const start = startOf(this.machine, unit);
    if (typeof start === 'string') return this.refuse(service);
    const title = `${service.fullName} - ${unit.description}`;
    this.note(service, unit.isOneshot ? `Starting ${title}...` : `Started ${title}.`);
    this.run(service, start);
    this.enter(service, 'active');
  }

  private run(service: Service, start: Start): void {
    const { program, args, env, told } = start;
    const process = this.machine.spawn({
      program,
      args,
      ...(env === undefined ? {} : { env }),
      stdout: this.sink(service, program.name),
    });
    service.process = process;
    service.result = undefined;
    service.lastPid = process.pid;
    if (told !== undefined) {
      this.append(service, { source: `(${program.name})`, pid: process.pid, text: told });
    }
    process.onExit((ended) => this.ended(service, ended));
  }

  /** SIGTERM, and SIGKILL after a minute and a half. */
  stop(service: Service, stopped: () => void): void {
    this.machine.site.cancel(service.restartTicket ?? neverTicket);
    const { process } = service;
    const { stopArgs: args = [] } = service.unit;
    const undoing =
      service.remains && args.length > 0 && startOf(this.machine, { ...service.unit, args });
    if (!process?.isRunning && typeof undoing !== 'object') {
      if (service.state !== 'failed') this.enter(service, 'inactive');
      return stopped();
    }
    service.stopped.push(stopped);
    this.note(service, `Stopping ${service.fullName} - ${service.unit.description}...`);
    this.enter(service, 'deactivating');
    const event: SystemdEvent = { type: 'stop-timeout', unit: service.unit.name };
    service.stopTicket = this.machine.site.after(stopTimeoutMs, this.address, event);
    if (typeof undoing === 'object') this.run(service, undoing);
    else process?.kill('SIGTERM');
  }

  /**
   * Stops all units and asks every container's processes to end; whoever still runs after a minute
   * and a half is killed. Then the power goes, and comes again for a reboot.
   */
  shutDown(ending: Ending): void {
    if (this.shutdown !== undefined) return;
    const { machine } = this;
    this.shutdown = { ending, killAt: machine.site.now + stopTimeoutMs };
    for (const service of this.services.values()) this.stop(service, () => undefined);
    for (const process of this.inContainers()) process.kill('SIGTERM');
    this.lookAgain();
  }

  /** Called by the kernel only. */
  receive(event: SystemdEvent): void {
    if (event.type === 'shutdown') return this.finishShutdown();
    const service = this.services.get(event.unit);
    if (service === undefined) return;
    if (event.type === 'stop-timeout') return service.process?.kill('SIGKILL');
    if (service.state !== 'activating') return;
    service.restarts += 1;
    this.note(
      service,
      `${service.fullName}: Scheduled restart job, restart counter is at ${service.restarts}.`,
    );
    if (this.isTooOften(service)) {
      this.note(service, `${service.fullName}: Start request repeated too quickly.`);
      this.fail(service, 'exit-code');
    } else this.start(service);
  }

  /** A unit that ends again and again is left alone after a while (StartLimitBurst). */
  private isTooOften({ unit: { startLimit }, recentStarts }: Service): boolean {
    if (startLimit === undefined || startLimit.withinMs === 0) return false;
    const { now } = this.machine.site;
    recentStarts.push(now);
    while ((recentStarts[0] ?? now) < now - startLimit.withinMs) recentStarts.shift();
    return recentStarts.length >= startLimit.burst;
  }

  /** A file of variables is missing: it does not come to a process. */
  private refuse(service: Service): void {
    const missing = 'No such file or directory';
    this.note(service, `${service.fullName}: Failed to load environment files: ${missing}`);
    this.note(service, `${service.fullName}: Failed to run 'start' task: ${missing}`);
    this.fail(service, 'resources');
  }

  private fail(service: Service, result: string): void {
    const { fullName, unit } = service;
    this.note(service, `${fullName}: Failed with result '${result}'.`);
    this.note(service, `Failed to start ${fullName} - ${unit.description}.`);
    service.result = result;
    this.enter(service, 'failed');
  }

  private inContainers(): readonly Process[] {
    return [...this.machine.processes.values()].filter(({ container }) => container !== undefined);
  }

  private lookAgain(): void {
    const event: SystemdEvent = { type: 'shutdown' };
    this.machine.site.after(shutdownLookMs, this.address, event);
  }

  private finishShutdown(): void {
    const { machine, shutdown } = this;
    if (shutdown === undefined) return;
    const isQuiet =
      this.inContainers().length === 0 &&
      [...this.services.values()].every(({ process }) => process?.isRunning !== true);
    if (!isQuiet && machine.site.now < shutdown.killAt) return this.lookAgain();
    machine.switchOff();
    if (shutdown.ending === 'reboot') machine.powerUp();
  }

  private boot(): void {
    const { files } = this.machine;
    // A disk may come with what a boot has left there.
    if (files.read(swapsPath) === undefined) startKernel(this.machine);
    this.machine.spawn({ program: init, args: ['/sbin/init'], isInit: true });
    this.reload();
    for (const name of wantedUnits(this.machine.files)) this.find(name);
    for (const service of this.services.values()) {
      service.restarts = 0;
      if (service.isEnabled) this.start(service);
    }
  }

  private halt(): void {
    clearKernelState(this.machine.files);
    this.shutdown = undefined;
    for (const service of this.services.values()) {
      for (const ticket of [service.restartTicket, service.stopTicket]) {
        if (ticket !== undefined) this.machine.site.cancel(ticket);
      }
      service.process = undefined;
      service.state = 'inactive';
      service.stopped.splice(0);
    }
  }

  private ended(service: Service, process: Process): void {
    if (!this.machine.isOn || service.process !== process) return;
    const { unit } = service;
    this.machine.site.cancel(service.stopTicket ?? neverTicket);
    const wasAsked = service.state === 'deactivating';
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
    if (wasAsked) {
      this.note(service, `${service.fullName}: Deactivated successfully.`);
      this.note(service, `Stopped ${service.fullName} - ${unit.description}.`);
      this.enter(service, 'inactive');
      service.stopped.splice(0).forEach((stopped) => stopped());
      return;
    }
    if (isClean && unit.isOneshot)
      this.note(service, `Finished ${service.fullName} - ${unit.description}.`);
    if (isClean && unit.remainsAfterExit) return;
    if (!isClean || isKilled) {
      this.note(
        service,
        `${service.fullName}: Main process exited, ` +
          `code=${isKilled ? 'killed' : 'exited'}, status=${status}`,
      );
    }
    if (!isClean) {
      this.note(
        service,
        `${service.fullName}: Failed with result ` + `'${isKilled ? 'signal' : 'exit-code'}'.`,
      );
    } else {
      this.note(service, `${service.fullName}: Deactivated successfully.`);
    }
    const restarts =
      unit.restart === 'always' ||
      (unit.restart === 'on-failure' && !isClean) ||
      (unit.restart === 'on-abnormal' && !isClean && isKilled) ||
      (unit.restart === 'on-success' && isClean);
    if (!restarts) return this.enter(service, isClean ? 'inactive' : 'failed');
    this.enter(service, 'activating');
    const event: SystemdEvent = { type: 'restart', unit: unit.name };
    service.restartTicket = this.machine.site.after(unit.restartSec * 1000, this.address, event);
  }

  private enter(service: Service, state: ActiveState): void {
    if (service.state === state) return;
    service.state = state;
    service.changedAt = this.machine.site.clock;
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

  private note(service: Service, text: string): void {
    this.append(service, { source: 'systemd', pid: 1, text });
  }

  private append(service: Service, line: Omit<JournalLine, 'time'>): void {
    service.journal.push({ time: this.machine.site.clock, ...line });
    if (service.journal.length > keptLines) service.journal.shift();
    for (const follower of service.followers) follower();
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

/** Stands for no ticket: calling it off does nothing. */
const neverTicket: TimerHandle = { at: 0, origin: 0, seq: 0, site: 0, to: -1, event: undefined };

const managers = new WeakMap<Machine, Systemd>();

/**
 * Gives a machine its process 1; what is enabled starts at every boot.
 * @param own units besides those whose files lie on the disk.
 */
export function installSystemd(machine: Machine, own: readonly Unit[] = []): Systemd {
  obeySysrq(machine);
  const systemd = new Systemd(machine, own);
  managers.set(machine, systemd);
  return systemd;
}

/** The machine's process 1, if it has one. */
export const systemdOf = (machine: Machine): Systemd | undefined => managers.get(machine);
