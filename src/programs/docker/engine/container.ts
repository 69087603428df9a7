/** A container of Docker or Podman. Unlike one in a Pod, it keeps its files when it starts again. */
import { type Files, Inbox, type Process, take, type Tty } from '../../../host/index.ts';
import { configOf } from '../../../host/runtime/built-image.ts';
import type { Container, ContainerSandbox } from '../../../host/runtime/container.ts';
import type { Image } from '../../../host/runtime/image.ts';
import type { ContainerLog, LogStream } from '../../../host/runtime/logs.ts';
import type { Coroutine, TimerHandle } from '../../../kernel/index.ts';
import type { EngineError } from './errors.ts';
import { shortId } from './ids.ts';
import type { ContainerSpec, MountSpec, PortBinding } from './spec.ts';

export type ContainerStatus = 'created' | 'running' | 'restarting' | 'exited';

/** A container's terminal. It tells an attached terminal whether a shell waits at its prompt. */
export class ContainerTty implements Tty {
  columns = 80;
  foreground: readonly Process[] = [];
  status = 0;
  private attached: Tty | undefined;
  private isPrompting = false;

  get screen(): string | undefined {
    return this.attached?.screen;
  }

  get isAtPrompt(): boolean {
    return this.isPrompting;
  }

  set isAtPrompt(isAtPrompt: boolean) {
    this.isPrompting = isAtPrompt;
    if (this.attached === undefined) return;
    this.attached.status = this.status;
    this.attached.isAtPrompt = isAtPrompt;
  }

  /** Connects a client's terminal, or disconnects the current one. */
  attach(terminal: Tty | undefined): void {
    if (this.attached !== undefined) this.attached.isAtPrompt = false;
    this.attached = terminal;
    if (terminal === undefined) return;
    this.columns = terminal.columns;
    terminal.isAtPrompt = this.isPrompting;
  }
}

/** The parts of a container that never change. */
export interface ContainerDefinition {
  readonly id: string;
  readonly spec: ContainerSpec;
  readonly image: Image;
  /** The image's files with the container's changes, without any mounts. */
  readonly root: Files;
  /** The mounts of the spec and of the image's `VOLUME`s. Each volume has its name here. */
  readonly mounts: readonly MountSpec[];
  readonly createdAt: number;
}

export class EngineContainer {
  readonly id: string;
  readonly spec: ContainerSpec;
  readonly image: Image;
  readonly root: Files;
  readonly mounts: readonly MountSpec[];
  /** In ms since 1970, like the other times. */
  readonly createdAt: number;
  name: string;
  status: ContainerStatus = 'created';
  startedAt: number | undefined;
  finishedAt: number | undefined;
  exitCode = 0;
  isOomKilled = false;
  /** Why the latest start failed. */
  error: EngineError | undefined;
  restartCount = 0;
  /** Whether a user has stopped it, which suspends its restart policy. */
  isStoppedByUser = false;
  isRemoved = false;
  /** Set during `restart`, so that `--rm` does not remove it when it stops. */
  isKept = false;
  /** The number of runs that have ended or failed to start. */
  endedRuns = 0;
  /** The current run, from its start to its end. */
  run: Container<ContainerSandbox> | undefined;
  /** The ports that are published now. */
  ports: readonly PortBinding[] = [];
  /** The logs of its latest runs, oldest first. */
  readonly logs: ContainerLog[] = [];
  readonly tty = new ContainerTty();
  /** The attached clients, which get the output of every run. */
  readonly watchers = new Set<(stream: LogStream, text: string) => void>();
  readonly listeners = new Set<() => void>();
  restartDelayMs = 0;
  restartTimer: TimerHandle | undefined;

  constructor(definition: ContainerDefinition, name: string) {
    this.id = definition.id;
    this.spec = definition.spec;
    this.image = definition.image;
    this.root = definition.root;
    this.mounts = definition.mounts;
    this.createdAt = definition.createdAt;
    this.name = name;
  }

  get entrypoint(): readonly string[] {
    return this.spec.entrypoint ?? this.image.entrypoint;
  }

  get command(): readonly string[] {
    const { command = [], entrypoint } = this.spec;
    return command.length > 0 || entrypoint !== undefined ? command : this.image.command;
  }

  /** The arguments of its first process. */
  get args(): readonly string[] {
    return [...this.entrypoint, ...this.command];
  }

  get hostname(): string {
    return this.spec.hostname ?? shortId(this.id);
  }

  get user(): string {
    return this.spec.user ?? this.image.user;
  }

  get workingDir(): string {
    return this.spec.workingDir ?? this.image.workingDir;
  }

  get labels(): Readonly<Record<string, string>> {
    return { ...configOf(this.image).labels, ...this.spec.labels };
  }

  /** The ports that the image, `--expose` and `--publish` name, such as `80/tcp`. */
  get exposedPorts(): readonly string[] {
    const { ports = [], exposedPorts = [] } = this.spec;
    const published = ports.map(({ containerPort, protocol }) => `${containerPort}/${protocol}`);
    return [...new Set([...configOf(this.image).exposedPorts, ...exposedPorts, ...published])];
  }

  /** Its address on its network, while it runs. */
  get ip(): string | undefined {
    const net = this.run?.sandbox.net;
    return net?.name === 'host' ? undefined : net?.ip;
  }

  /** Whether it runs, or will run again by its restart policy. */
  get isActive(): boolean {
    return this.run !== undefined || this.status === 'restarting';
  }

  /** Tells the listeners that the state has changed. */
  changed(): void {
    for (const listener of [...this.listeners]) listener();
  }

  /** Waits until a condition on the container's state holds. */
  *until(holds: () => boolean): Coroutine {
    if (holds()) return;
    const done = new Inbox<true>();
    const listener = () => holds() && done.push(true);
    this.listeners.add(listener);
    try {
      yield* take(done);
    } finally {
      this.listeners.delete(listener);
    }
  }
}
