/**
 * A machine's container runtime: containerd with runc and its shims, as a kubelet sees it over CRI.
 * It holds the sandboxes, containers and images. They outlive the `containerd` process, because
 * each has its own shim, but calls fail while it is down. Follows containerd 2.1
 * internal/cri/server and cri-api pkg/apis/runtime/v1.
 */
import type { Machine } from '../machine.ts';
import type { Process } from '../processes/process.ts';
import { type Daemon, endOnSignal } from '../processes/program.ts';
import type { ContainerConfig, PodNetworks, SandboxConfig } from './config.ts';
import type { ContainerdConfig, RegistryConfig, RuntimeHandler } from './containerd/config.ts';
import { binaryProblem, taskProblem } from './containerd/oci-runtime.ts';
import { needsRequests, startRegistryPull } from './containerd/registry-pull.ts';
import { containerdRelease, defaultSandboxImage } from './containerd/releases.ts';
import { startedWith } from '../../lib/corrections.ts';
import { Container, type ContainerPort } from './container.ts';
import type { Credentials } from './distribution/credentials.ts';
import { type ExecOptions, startExec } from './exec.ts';
import type { Image } from './image.ts';
import { ImageStore } from './image-store.ts';
import { LogFiles } from './logs.ts';
import { freeMemory, sandboxMemoryProblem, tmpfsBytes } from './resources/oom-killer.ts';
import { normalizeReference } from './reference.ts';
import type { ImageRegistry } from './registry.ts';
import { type RuntimeResult, failure, success } from './runtime-error.ts';
import { type PullResult, startPull } from './pull.ts';
import { Sandbox } from './sandbox.ts';
import { dropRemovedStandIns } from './stand-ins.ts';
import { profileProblem } from './profiles.ts';
import { reportChange } from '../processes/command-tracer.ts';

export interface RuntimeOptions {
  readonly registry: ImageRegistry;
  readonly networks: PodNetworks;
  /** The download speed from registries, in bytes per second. */
  readonly bandwidth?: number;
}

/** A pull by another client than the CRI plugin. */
export interface PullOptions {
  readonly store: ImageStore;
  readonly hosts: RegistryConfig;
  /** The process that talks to the registries, if it is not containerd. */
  readonly process?: Process | undefined;
}

/** A Pod's sandboxes and containers, oldest first. */
export interface RuntimePod {
  readonly sandboxes: readonly Sandbox[];
  readonly containers: readonly Container[];
}

const noRecords: RuntimePod = { sandboxes: [], containers: [] };
const socketPath = '/run/containerd/containerd.sock';
const defaultBandwidth = 25_000_000;
/** The error for every call while `containerd` is not running. */
export const unavailable = failure(
  'Unavailable',
  'connection error: desc = "transport: Error while dialing: dial unix ' +
    '/run/containerd/containerd.sock: connect: connection refused"',
);

const runtimes = new WeakMap<Machine, ContainerRuntime>();

/** The machine's runtime, if it has one installed. */
export const runtimeOf = (machine: Machine): ContainerRuntime | undefined => runtimes.get(machine);

export class ContainerRuntime {
  readonly machine: Machine;
  readonly networks: PodNetworks;
  readonly registry: ImageRegistry;
  /** All sandboxes and containers by id, oldest first. */
  readonly sandboxes = new Map<string, Sandbox>();
  readonly containers = new Map<string, Container>();
  private readonly pods = new Map<string, RuntimePod>();
  /** The release of the `containerd` that ran last. */
  release = containerdRelease;
  hasSocket = false;
  /** The images of the namespace `k8s.io`, which is the only one that the CRI plugin uses. */
  readonly images = new ImageStore();
  readonly namespaces = new Map([['k8s.io', this.images]]);
  /** The configuration that containerd read when it started. */
  config: ContainerdConfig | undefined;
  private readonly logFiles = new LogFiles();
  private readonly bandwidth: number;
  private readonly listeners = new Set<(uid: string) => void>();
  private readonly upListeners = new Set<(isUp: boolean) => void>();
  private readonly memoryListeners = new Set<() => void>();
  private process: Process | undefined;
  /** Containers that exited while `containerd` was down. Only their shims know the exit status. */
  private readonly unseen = new Set<Container>();
  /** A function to abort each pull in progress. */
  private readonly pulls = new Set<() => void>();

  constructor(machine: Machine, { registry, networks, bandwidth }: RuntimeOptions) {
    this.machine = machine;
    this.registry = registry;
    this.networks = networks;
    this.bandwidth = bandwidth ?? defaultBandwidth;
    runtimes.set(machine, this);
    machine.files.mount('/var/log/pods', this.logFiles);
    machine.files.makeDirectory('/var/log/containers');
    dropRemovedStandIns(machine, this.images);
    machine.onHalt(() => this.handlePowerLoss());
  }

  /** Called when the `containerd` process starts. The runtime is available until it exits. */
  start(process: Process, config: ContainerdConfig): Daemon {
    this.process = process;
    this.release = process.program.release ?? containerdRelease;
    this.hasSocket = true;
    this.machine.files.makeDirectory('/run/containerd');
    this.machine.files.write(socketPath, '', 0o660);
    this.config = config;
    this.unseen.clear();
    for (const container of this.containers.values()) container.recover();
    for (const listener of this.upListeners) listener(true);
    return {
      signal: endOnSignal(process),
      ended: () => {
        if (this.process === process) this.process = undefined;
        // A killed containerd leaves its socket behind.
        this.hasSocket = this.isUp || (this.machine.isOn && process.endedBy !== undefined);
        if (!this.hasSocket) this.machine.files.remove(socketPath);
        for (const abort of this.pulls) abort();
        for (const listener of this.upListeners) listener(false);
      },
    };
  }

  /** Whether the CRI plugin is enabled. */
  get hasCri(): boolean {
    return this.config?.hasCri ?? true;
  }

  /** The image of each Pod's pause container. */
  get sandboxImage(): string {
    return this.config?.sandboxImage ?? defaultSandboxImage(this.release);
  }

  /** The cgroup driver, for 1.x releases, which cannot report it to the kubelet. */
  get unreportedCgroupDriver(): string | undefined {
    if (!this.release.startsWith('1.')) return undefined;
    return this.config?.hasSystemdCgroup ? 'systemd' : 'cgroupfs';
  }

  get isUp(): boolean {
    return this.process?.isRunning ?? false;
  }

  /**
   * Calls back with a Pod's uid when its sandbox or a container changes. Returns an unsubscribe
   * function.
   */
  onChange(changed: (uid: string) => void): () => void {
    this.listeners.add(changed);
    return () => this.listeners.delete(changed);
  }

  /** Calls back when the runtime comes up or goes down. */
  onUp(changed: (isUp: boolean) => void): () => void {
    this.upListeners.add(changed);
    return () => this.upListeners.delete(changed);
  }

  /** The images on the machine. */
  get localImages(): readonly Image[] {
    return this.images.images;
  }

  /** Looks up a local image by name. */
  findImage(name: string): Image | undefined {
    return this.images.byName.get(normalizeReference(name) ?? name);
  }

  /** Looks up a local image by id: `sha256:…`, or the prefix that a table shows. */
  findImageByDigest(digest: string): Image | undefined {
    const digits = digest.replace(/^sha256:/, '');
    if (!/^[0-9a-f]{3,}$/.test(digits)) return undefined;
    return this.localImages.find((image) => image.digest.startsWith(`sha256:${digits}`));
  }

  /** Adds an image without pulling it, as if it came with the disk. */
  loadImage(image: Image): void {
    this.images.add(image);
  }

  removeImage(image: Image): void {
    this.images.remove(image);
  }

  /** Creates a sandbox with its network. */
  runPodSandbox(config: SandboxConfig, done: (outcome: RuntimeResult<Sandbox>) => void): void {
    if (!this.isUp) return done(unavailable);
    const problem = this.handlerProblem(config) ?? sandboxMemoryProblem(config.memoryLimitBytes);
    if (problem !== undefined) return done(failure('Unknown', problem));
    const image = this.sandboxImage;
    if (this.findImage(image) !== undefined) return this.makeSandbox(config, done);
    this.pullImage(image, (pulled) => {
      if (pulled.ok) return this.makeSandbox(config, done);
      const cause = `failed to pull image "${image}": ${pulled.error.message}`;
      done(failure(pulled.error.code, `failed to get sandbox image "${image}": ${cause}`));
    });
  }

  /** Returns the runtime handler that a sandbox names, or the default one. */
  handlerOf({ runtimeHandler }: SandboxConfig): RuntimeHandler | undefined {
    return this.config?.runtimes.get(runtimeHandler ?? this.config.defaultRuntime);
  }

  /** Returns why a sandbox's runtime handler cannot create it. */
  private handlerProblem(config: SandboxConfig): string | undefined {
    const handler = this.handlerOf(config);
    if (handler === undefined)
      return `failed to get sandbox runtime: no runtime for "${config.runtimeHandler}" is configured`;
    if (handler.optionsProblem !== undefined)
      return `failed to generate sandbox runtime options: ${handler.optionsProblem}`;
    return this.taskProblem(config, () => this.newId(`Sandbox ${config.namespace}/${config.name}`));
  }

  private taskProblem(config: SandboxConfig, id: () => string): string | undefined {
    const handler = this.handlerOf(config);
    return this.process && handler && taskProblem(this.process, handler, id);
  }

  private makeSandbox(
    config: SandboxConfig,
    done: (outcome: RuntimeResult<Sandbox>) => void,
  ): void {
    const port = {
      machine: this.machine,
      networks: this.networks,
      release: this.release,
      changed: this.sandboxChanged,
    };
    const sandbox: Sandbox = new Sandbox(
      port,
      this.newId(`Sandbox ${config.namespace}/${config.name}`),
      config,
      (outcome) => {
        // A sandbox that failed to start is removed without notifying listeners.
        if (!outcome.ok) this.removePodSandbox(sandbox.id);
        done(outcome);
      },
    );
    this.sandboxes.set(sandbox.id, sandbox);
    const { sandboxes, containers } = this.recordsOf(config.uid);
    this.pods.set(config.uid, { sandboxes: [...sandboxes, sandbox], containers });
  }

  stopPodSandbox(id: string, done: (outcome: RuntimeResult<undefined>) => void): void {
    if (!this.isUp) return done(unavailable);
    const sandbox = this.sandboxes.get(id);
    if (sandbox === undefined) return done(success(undefined));
    // As CRI specifies, running containers are killed without a grace period.
    for (const container of this.containersOf(id)) container.stop(0, () => undefined);
    sandbox.stop(() => done(success(undefined)));
  }

  /** Removes a stopped sandbox and its containers. */
  removePodSandbox(id: string): void {
    for (const container of this.containersOf(id)) this.removeContainer(container.id);
    const sandbox = this.sandboxes.get(id);
    if (sandbox === undefined) return;
    sandbox.remove();
    this.sandboxes.delete(id);
    const { uid } = sandbox.config;
    const { sandboxes, containers } = this.recordsOf(uid);
    const rest = sandboxes.filter((other) => other !== sandbox);
    if (rest.length === 0 && containers.length === 0) this.pods.delete(uid);
    else this.pods.set(uid, { sandboxes: rest, containers });
  }

  /** Pulls an image as the CRI plugin does. With `options`, the caller stores the image itself. */
  pullImage(
    name: string,
    done: (outcome: RuntimeResult<PullResult>) => void,
    options?: PullOptions,
    credentials?: Credentials,
  ): void {
    const { registry, bandwidth, config } = this;
    if (this.process === undefined || config === undefined || !this.isUp) return done(unavailable);
    const { store = this.images, hosts = config.registry, process = this.process } = options ?? {};
    const request = { name, process, registry, hosts, store, bandwidth, credentials };
    const abort = (needsRequests(request) ? startRegistryPull : startPull)(request, (outcome) => {
      this.pulls.delete(abort);
      if (outcome.ok && options === undefined) this.loadImage(outcome.value.image);
      done(outcome);
    });
    this.pulls.add(abort);
  }

  createContainer(
    sandboxId: string,
    config: ContainerConfig,
    done: (outcome: RuntimeResult<Container>) => void,
  ): void {
    if (!this.isUp) return done(unavailable);
    const sandbox = this.sandboxes.get(sandboxId);
    if (sandbox === undefined || !sandbox.isReady) {
      return done(failure('Unknown', `failed to find sandbox id "${sandboxId}": not found`));
    }
    const image = this.findImage(config.image);
    if (image === undefined) {
      return done(failure('NotFound', `failed to get image "${config.image}": not found`));
    }
    const problem = profileProblem(this.machine.files, config.security);
    if (problem !== undefined) return done(failure('Unknown', problem));
    const { machine, memoryGrown } = this;
    const port = { machine, records: this, changed: this.containerChanged, memoryGrown };
    const { namespace, name } = sandbox.config;
    const id = this.newId(`Container ${namespace}/${name}/${config.name}`);
    const container = new Container(port, id, sandbox, config, image, done);
    this.containers.set(container.id, container);
    const { uid } = sandbox.config;
    const { sandboxes, containers } = this.recordsOf(uid);
    this.pods.set(uid, { sandboxes, containers: [...containers, container] });
    this.logFiles.add(logPath(container), container.log);
    this.machine.files.link(logLink(container), `/var/log/pods${logPath(container)}`);
  }

  startContainer(id: string, done: (outcome: RuntimeResult<Container>) => void): void {
    const container = this.containers.get(id);
    if (!this.isUp) return done(unavailable);
    if (container === undefined) return done(notFound(id));
    container.start(
      done,
      this.taskProblem(container.sandbox.config, () => id),
    );
  }

  /** Sends SIGTERM or the image's stop signal, and SIGKILL after `graceMs`. */
  stopContainer(
    id: string,
    graceMs: number,
    done: (outcome: RuntimeResult<undefined>) => void,
  ): void {
    if (!this.isUp) return done(unavailable);
    const container = this.containers.get(id);
    if (container === undefined) return done(notFound(id));
    container.stop(graceMs, () => done(success(undefined)));
  }

  removeContainer(id: string): void {
    const container = this.containers.get(id);
    if (container === undefined) return;
    if (container.state === 'running') container.process?.kill('SIGKILL');
    container.remove();
    this.logFiles.drop(logPath(container));
    this.machine.files.remove(logLink(container));
    reportChange();
    this.containers.delete(id);
    const { uid } = container.sandbox.config;
    const { sandboxes, containers } = this.recordsOf(uid);
    this.pods.set(uid, {
      sandboxes,
      containers: containers.filter((other) => other !== container),
    });
  }

  /** Starts a process in a container's namespaces. */
  exec(id: string, execution: ExecOptions): RuntimeResult<Process> {
    if (!this.isUp) return unavailable;
    const container = this.containers.get(id);
    if (container === undefined) return notFound(id);
    const handler = this.handlerOf(container.sandbox.config);
    const problem = this.process && handler && binaryProblem(this.process, handler);
    if (problem !== undefined)
      return failure('Unknown', `failed to exec in container: OCI runtime exec failed: ${problem}`);
    return startExec(this.machine, container, execution);
  }

  /** Returns a Pod's sandboxes and containers. */
  recordsOf(uid: string): RuntimePod {
    return this.pods.get(uid) ?? noRecords;
  }

  /** The uids of all Pods that have a sandbox or a container. */
  get podUids(): readonly string[] {
    return [...this.pods.keys()];
  }

  private containersOf(sandboxId: string): readonly Container[] {
    const uid = this.sandboxes.get(sandboxId)?.config.uid ?? '';
    return this.recordsOf(uid).containers.filter(({ sandbox }) => sandbox.id === sandboxId);
  }

  private readonly memoryGrown: ContainerPort['memoryGrown'] = (grown, cause) => {
    const { config, sandbox } = grown;
    const isCorrected = startedWith(this.machine, 'resourceModel');
    if (cause === 'start' && !isCorrected) return;
    const enforce = (
      containers: readonly Container[],
      scope: 'pod' | 'machine',
      limitBytes: number,
    ): void =>
      freeMemory(
        containers,
        { scope, limitBytes, cause: grown },
        isCorrected ? tmpfsBytes(containers) : 0,
      );
    if (config.podMemoryLimitBytes !== undefined)
      enforce(this.containersOf(sandbox.id), 'pod', config.podMemoryLimitBytes);
    // A node fills slowly with new containers, so the kubelet evicts before the kernel kills.
    if (cause === 'start') return;
    enforce([...this.containers.values()], 'machine', this.machine.description.memoryBytes);
    for (const listener of this.memoryListeners) listener();
  };

  /** Calls back when a process has allocated memory. Returns an unsubscribe function. */
  onMemoryChange(changed: () => void): () => void {
    this.memoryListeners.add(changed);
    return () => this.memoryListeners.delete(changed);
  }

  private readonly sandboxChanged = (sandbox: Sandbox): void => this.changed(sandbox.config.uid);

  private readonly containerChanged = (container: Container): void => {
    if (!this.isUp) this.unseen.add(container);
    this.changed(container.sandbox.config.uid);
  };

  private changed(uid: string): void {
    for (const listener of this.listeners) listener(uid);
  }

  private handlePowerLoss(): void {
    for (const container of this.containers.values())
      container.handlePowerLoss(this.unseen.has(container));
    for (const sandbox of this.sandboxes.values()) sandbox.handlePowerLoss();
  }

  private newId(of: string): string {
    const { site } = this.machine;
    const random = site.randomFor('id', of);
    let id = '';
    for (let i = 0; i < 8; i++) id += random.next().toString(16).padStart(8, '0');
    return site.choices.choose(`id ${of}`, id);
  }
}

const notFound = (id: string) =>
  failure('NotFound', `an error occurred when try to find container "${id}": not found`);

/** Returns a container's log path, relative to /var/log/pods. */
function logPath({ config, sandbox }: Container): string {
  const { namespace, name, uid } = sandbox.config;
  return `/${namespace}_${name}_${uid}/${config.name}/${config.attempt}.log`;
}

/** Returns the path of the kubelet's link to a container's log, which log collectors use. */
function logLink({ config, id, sandbox }: Container): string {
  const { namespace, name } = sandbox.config;
  return `/var/log/containers/${name}_${namespace}_${config.name}-${id}.log`;
}
