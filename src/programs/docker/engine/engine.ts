/**
 * The container engine behind `docker` and `podman`: images, containers, networks and volumes. It
 * knows nothing of the command line. Its state stands for the data on the machine's disk, so it
 * survives the daemon and a power cycle. Follows moby 28's daemon package.
 *
 * Simplified (Docker): The client calls the engine on its own machine directly. There is no HTTP
 * API, and deleting /var/lib/docker deletes only the files of volumes and of Swarm.
 */
import {
  type Files,
  type Machine,
  parentOf,
  type Process,
  type Signal,
} from '../../../host/index.ts';
import { setParameter, startParameters } from '../../../host/kernel-facts/index.ts';
import { stackOf } from '../../../host/net/stack.ts';
import {
  Container,
  type ContainerSandbox,
  createRootFiles,
} from '../../../host/runtime/container.ts';
import type { Image } from '../../../host/runtime/image.ts';
import { standaloneContainersOf } from '../../../host/runtime/standalone.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { EngineContainer } from './container.ts';
import { EngineError, type Flavor } from './errors.ts';
import { newId, newName, validName } from './ids.ts';
import { EngineImageStore } from './image-store.ts';
import { Networks } from './networks.ts';
import type { ContainerSpec, MountSpec } from './spec.ts';
import { networkFiles, prepareRun, startError } from './start.ts';
import { Volumes } from './volumes.ts';
import { freeMemory } from '../../../host/runtime/resources/oom-killer.ts';
import { reportChange, withoutCommand } from '../../../host/processes/command-tracer.ts';

const defaultStopTimeoutMs = 10_000;
/** The delay before a restart doubles up to its limit, and starts over after a long run. */
const firstRestartDelayMs = 100;
const maxRestartDelayMs = 60_000;
const longRunMs = 10_000;
/** The number of runs whose logs a container keeps. */
const keptLogs = 50;
const firstRandomPort = 32_768;

/** The file that a node has while it is part of a swarm. */
export const swarmStatePath = '/var/lib/docker/swarm/docker-state';

/** The part of the daemon that runs while its machine is in a swarm: see programs/swarm. */
export interface SwarmMode {
  /** Returns the `Swarm` section of `docker info`. */
  describe(): { readonly text: string; readonly data: JsonObject };
  stop(): void;
}

const engines = new WeakMap<Machine, Map<string, Engine>>();

/** Returns a machine's engine if it has been used. Podman has one for each user. */
export const findEngine = (machine: Machine, flavor: Flavor, user = 'root'): Engine | undefined =>
  engines.get(machine)?.get(flavor === 'docker' ? flavor : `${flavor} ${user}`);

/** Returns a machine's engine, which is empty at first. */
export function engineOf(machine: Machine, flavor: Flavor, user = 'root'): Engine {
  const known = findEngine(machine, flavor, user);
  if (known !== undefined) return known;
  const all = engines.get(machine) ?? new Map<string, Engine>();
  const engine = withoutCommand(() => new Engine(machine, flavor, user));
  engines.set(machine, all.set(flavor === 'docker' ? flavor : `${flavor} ${user}`, engine));
  return engine;
}

export class Engine {
  readonly machine: Machine;
  readonly flavor: Flavor;
  /** Whether it is the Podman of another user than root. */
  readonly isRootless: boolean;
  readonly dataRoot: string;
  readonly images: EngineImageStore;
  readonly networks: Networks;
  readonly volumes: Volumes;
  /** The containers by id, oldest first. */
  readonly containers = new Map<string, EngineContainer>();
  /** The running `dockerd`. Podman has no daemon. */
  daemon: Process | undefined;
  swarm: SwarmMode | undefined;
  /** Set while the daemon stops its containers before it exits. */
  private isShuttingDown = false;
  private nextPort = firstRandomPort;
  private readonly address: number;

  constructor(machine: Machine, flavor: Flavor, user: string) {
    this.machine = machine;
    this.flavor = flavor;
    this.isRootless = flavor === 'podman' && user !== 'root';
    const podmanRoot = this.isRootless ? `/home/${user}/.local/share` : '/var/lib';
    this.dataRoot = flavor === 'docker' ? '/var/lib/docker' : `${podmanRoot}/containers/storage`;
    this.images = new EngineImageStore(flavor);
    this.networks = new Networks(machine, flavor);
    this.volumes = new Volumes(machine, this.dataRoot);
    this.address = machine.site.register(this);
    machine.onHalt(() => {
      for (const container of [...this.containers.values()]) {
        container.run?.handlePowerLoss(false);
        this.cancelRestart(container);
      }
    });
  }

  /** Whether it accepts requests. */
  get isUp(): boolean {
    if (this.flavor === 'podman') return this.machine.isOn;
    return this.daemon?.isRunning === true && !this.isShuttingDown;
  }

  /** Called when `dockerd` starts. Starts the containers whose restart policy asks for it. */
  restore(daemon: Process): void {
    this.daemon = daemon;
    this.isShuttingDown = false;
    this.networks.setUp();
    for (const container of [...this.containers.values()]) {
      const { spec, startedAt, isActive } = container;
      if (isActive || startedAt === undefined) continue;
      if (spec.restart?.name === 'always') container.isStoppedByUser = false;
      if (this.shouldRestart(container)) this.launch(container);
    }
  }

  /** Stops all containers, as `dockerd` does before it exits. */
  shutDown(done: () => void): void {
    this.isShuttingDown = true;
    this.swarm?.stop();
    const all = [...this.containers.values()];
    let running = 1;
    const stopped = () => (running -= 1) === 0 && done();
    for (const container of all) {
      this.cancelRestart(container);
      running += Number(container.run !== undefined);
      container.run?.stop(container.spec.stopTimeoutMs ?? defaultStopTimeoutMs, stopped);
    }
    stopped();
  }

  /** Looks up a container by its id, its name, or the start of its id. */
  find(name: string): EngineContainer | undefined {
    const all = [...this.containers.values()];
    const named =
      this.containers.get(name) ?? all.find((one) => one.name === name.replace(/^\//, ''));
    if (named !== undefined || name === '') return named;
    const [first, second] = all.filter(({ id }) => id.startsWith(name));
    if (second === undefined) return first;
    throw new EngineError(
      `multiple IDs found with provided prefix: ${name}`,
      `more than one result for container ID ${name}: container already exists`,
    );
  }

  get(name: string): EngineContainer {
    const found = this.find(name);
    if (found !== undefined) return found;
    throw new EngineError(
      `No such container: ${name}`,
      `no container with name or ID "${name}" found: no such container`,
    );
  }

  /** Returns the containers that were made from an image, including stopped ones. */
  containersOf(imageId: string): readonly EngineContainer[] {
    return [...this.containers.values()].filter(({ image }) => image.digest === imageId);
  }

  create(image: Image, spec: ContainerSpec): EngineContainer {
    const { site } = this.machine;
    if (spec.name !== undefined) this.checkName(spec.name);
    if (this.flavor === 'podman') this.networks.get(spec.network ?? 'default');
    const root = createRootFiles(image, () => site.clock);
    const name = spec.name ?? newName(site, (drawn) => !this.isNameUsed(drawn));
    const container = this.define(image, spec, root, name);
    root.write(this.flavor === 'docker' ? '/.dockerenv' : '/run/.containerenv', '');
    reportChange();
    this.containers.set(container.id, container);
    return container;
  }

  /** Makes a container over the given root files, without listing it. */
  define(image: Image, spec: ContainerSpec, root: Files, name: string): EngineContainer {
    const { site } = this.machine;
    const id = newId(site, `${this.flavor} container ${spec.name ?? ''}`);
    const definition = { id, spec, image, root, createdAt: site.clock };
    if (new EngineContainer({ ...definition, mounts: [] }, name).args.length === 0) {
      throw new EngineError(
        'no command specified',
        'no command or entrypoint provided, and no CMD or ENTRYPOINT from image',
      );
    }
    const mounts = this.registerMounts(image, spec.mounts ?? [], root);
    const container = new EngineContainer({ ...definition, mounts }, name);
    if (root.makeDirectory(container.workingDir) !== undefined)
      throw new EngineError(`Cannot mkdir: ${container.workingDir} is not a directory`);
    for (const path of networkFiles.filter((one) => root.entry(one) === undefined)) {
      root.makeDirectory(parentOf(path));
      root.write(path, '');
    }
    return container;
  }

  rename(container: EngineContainer, name: string): void {
    this.checkName(name);
    container.name = name;
  }

  /** Starts a container unless it runs, and waits until its process has started. */
  *start(container: EngineContainer): Coroutine {
    if (container.isActive) return;
    container.isStoppedByUser = false;
    container.restartCount = 0;
    container.restartDelayMs = 0;
    const { endedRuns } = container;
    this.launch(container);
    yield* container.until(() => container.status === 'running' || container.endedRuns > endedRuns);
    if (container.error !== undefined) throw container.error;
  }

  /** Sends the stop signal, and SIGKILL after the timeout. Waits until the container has exited. */
  *stop(container: EngineContainer, timeoutMs?: number): Coroutine {
    const { run } = container;
    this.requestStop(container, timeoutMs);
    yield* container.until(() => run === undefined || container.run !== run);
  }

  /** Like `stop`, but does not wait. */
  requestStop(container: EngineContainer, timeoutMs?: number): void {
    container.isStoppedByUser = true;
    this.cancelRestart(container);
    const graceMs = timeoutMs ?? container.spec.stopTimeoutMs ?? defaultStopTimeoutMs;
    container.run?.stop(graceMs, () => undefined);
  }

  /** Sends a signal to a container's first process. */
  kill(container: EngineContainer, signal: Signal): void {
    const { run, spec, image } = container;
    if (signal === 'SIGKILL' || signal === (spec.stopSignal ?? image.stopSignal)) {
      container.isStoppedByUser = true;
      this.cancelRestart(container);
    }
    if (run?.process !== undefined) run.process.kill(signal);
    else if (container.isStoppedByUser) run?.stop(0, () => undefined);
  }

  /** Kills a container if it runs, and deletes it. */
  remove(container: EngineContainer, removesVolumes: boolean): void {
    this.kill(container, 'SIGKILL');
    reportChange();
    this.containers.delete(container.id);
    container.isRemoved = true;
    for (const { type, source } of removesVolumes ? container.mounts : []) {
      const volume = type === 'volume' ? this.volumes.byName.get(source) : undefined;
      if (volume?.isAnonymous === true && this.usersOf(source).length === 0)
        this.volumes.remove(volume);
    }
    container.changed();
  }

  /** Returns the containers that mount a volume, including stopped ones. */
  usersOf(volume: string): readonly EngineContainer[] {
    return [...this.containers.values()].filter(({ mounts }) =>
      mounts.some(({ type, source }) => type === 'volume' && source === volume),
    );
  }

  freePort(): number {
    const { host } = stackOf(this);
    const used = [...host.listening, ...host.datagramSockets].map(({ port }) => port);
    do this.nextPort = this.nextPort > 60_999 ? firstRandomPort + 1 : this.nextPort + 1;
    while (used.includes(this.nextPort - 1));
    return this.nextPort - 1;
  }

  /** Called by the kernel when the delay before a restart is over. */
  receive({ id }: { readonly id: string }): void {
    const container = this.containers.get(id);
    if (container?.status !== 'restarting') return;
    container.restartTimer = undefined;
    if (this.isUp) this.launch(container);
    else this.cancelRestart(container);
  }

  private isNameUsed(name: string): boolean {
    return [...this.containers.values()].some((other) => other.name === name);
  }

  private checkName(name: string): void {
    if (!validName.test(name) && !(this.flavor === 'podman' && /^[a-zA-Z0-9]$/.test(name))) {
      throw new EngineError(
        `Invalid container name (${name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`,
        'running container create option: names must match [a-zA-Z0-9][a-zA-Z0-9_.-]*: invalid argument',
      );
    }
    if (!this.isNameUsed(name)) return;
    const { id } = this.get(name);
    throw new EngineError(
      `Conflict. The container name "/${name}" is already in use by container "${id}". You have to remove (or rename) that container to be able to reuse that name.`,
      `creating container storage: the container name "${name}" is already in use by ${id}. You have to remove that container to be able to reuse that name: that name is already in use, or use --replace to instruct Podman to do so.`,
    );
  }

  /** Checks the mounts, adds those of the image, and creates and fills their volumes. */
  private registerMounts(image: Image, own: readonly MountSpec[], root: Files): MountSpec[] {
    const targets = own.map(({ target }) => target);
    for (const [index, { type, source, target, createsSource }] of own.entries()) {
      if (targets.indexOf(target) !== index)
        throw new EngineError(
          `Duplicate mount point: ${target}`,
          `${target}: duplicate mount destination`,
        );
      if (type !== 'bind' || createsSource || this.machine.files.stat(source) !== undefined)
        continue;
      throw new EngineError(
        `invalid mount config for type "bind": bind source path does not exist: ${source}`,
        `statfs ${source}: no such file or directory`,
      );
    }
    const ofImage = (image.volumes ?? [])
      .filter((target) => !targets.includes(target))
      .map((target): MountSpec => ({ type: 'volume', source: '', target, isReadOnly: false }));
    return [...own, ...ofImage].map((mount) => {
      if (mount.type !== 'volume') return mount;
      const volume = this.volumes.ensure(mount.source);
      this.volumes.populate(volume, root, mount.target);
      return { ...mount, source: volume.name };
    });
  }

  private launch(container: EngineContainer): void {
    const { machine } = this;
    container.error = undefined;
    let prepared;
    try {
      prepared = prepareRun(this, container);
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
      return this.failStart(container, error);
    }
    if (!stackOf(this).forwards) {
      startParameters(machine.files);
      setParameter(machine.files, 'net.ipv4.ip_forward', '1');
    }
    const { sandbox, config, ports, release } = prepared;
    const { id, root, tty, spec } = container;
    const running = standaloneContainersOf(machine);
    const port = {
      machine,
      records: { containers: running, sandboxes: new Map() },
      memoryGrown: (cause: Container<ContainerSandbox>) =>
        freeMemory(
          [...running.values()],
          { scope: 'machine', limitBytes: machine.description.memoryBytes, cause },
          0,
        ),
      standalone: { root, tty, isBuildStep: spec.isBuildStep === true },
      changed: (run: Container<ContainerSandbox>) => {
        if (run.state === 'running') return this.handleStart(container);
        running.delete(id);
        release();
        run.remove();
        this.handleExit(container, run);
      },
    };
    const { stopSignal: value = container.image.stopSignal } = spec;
    const image = Object.create(container.image, { stopSignal: { value } }) as Image;
    const run: Container<ContainerSandbox> = new Container(port, id, sandbox, config, image, () =>
      run.start(() => undefined),
    );
    run.log.watch((stream, text) => container.watchers.forEach((watch) => watch(stream, text)));
    running.set(id, run);
    container.run = run;
    container.ports = ports;
    container.logs.push(run.log);
    container.logs.splice(0, container.logs.length - keptLogs);
  }

  private handleStart(container: EngineContainer): void {
    container.status = 'running';
    container.startedAt = this.machine.site.clock;
    container.exitCode = 0;
    container.isOomKilled = false;
    container.changed();
  }

  private handleExit(container: EngineContainer, { end }: Container<ContainerSandbox>): void {
    const { site } = this.machine;
    container.run = undefined;
    container.ports = [];
    container.tty.isAtPrompt = false;
    if (end?.reason === 'StartError')
      return this.failStart(container, startError(end.message, container.args));
    container.status = 'exited';
    container.exitCode = end?.exitCode ?? 0;
    container.isOomKilled = end?.reason === 'OOMKilled';
    container.finishedAt = site.clock;
    if (this.isUp && this.shouldRestart(container)) {
      const wasLong = site.clock - (container.startedAt ?? 0) >= longRunMs;
      const doubled = wasLong ? 0 : Math.min(maxRestartDelayMs, 2 * container.restartDelayMs);
      container.restartDelayMs = doubled || firstRestartDelayMs;
      container.restartCount += 1;
      container.status = 'restarting';
      const event = { id: container.id };
      container.restartTimer = site.after(container.restartDelayMs, this.address, event);
    }
    this.endRun(container);
  }

  private failStart(container: EngineContainer, error: EngineError): void {
    container.error = error;
    container.exitCode = error.exitCode ?? 128;
    if (container.status === 'restarting') container.status = 'exited';
    this.endRun(container);
  }

  private endRun(container: EngineContainer): void {
    container.endedRuns += 1;
    container.changed();
    if (container.spec.isAutoRemoved === true && !container.isKept) this.remove(container, true);
  }

  private shouldRestart(container: EngineContainer): boolean {
    const { spec, isStoppedByUser, exitCode, restartCount } = container;
    const { name = 'no', maxRetries = 0 } = spec.restart ?? {};
    if (name === 'no' || isStoppedByUser) return false;
    return name !== 'on-failure' || (exitCode !== 0 && restartCount < (maxRetries || Infinity));
  }

  private cancelRestart(container: EngineContainer): void {
    if (container.restartTimer === undefined) return;
    this.machine.site.cancel(container.restartTimer);
    container.restartTimer = undefined;
    container.status = 'exited';
    container.changed();
  }
}
