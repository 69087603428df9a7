/** The current values of the variables that a lesson's expressions can read. */
import type { ApiObject } from '../api/object.ts';
import type { ImageBuildReport } from '../host/runtime/build-report.ts';
import type { ClusterState } from '../trace/cluster-state.ts';
import { isPermitted } from './permissions.ts';
import type { WatchedMachine } from '../trace/watch-records.ts';
import { buildValue } from './build-value.ts';
import type { CompiledLesson } from './compiled.ts';
import type { PermissionCheck } from './functions.ts';
import { machineValue } from './machine-value.ts';
import { kindOfVariable, resourceValue, resourcesOf } from './resources.ts';
import { type LookUp, machineKind, permissionsKey } from './scope.ts';
import { toCelObject } from './values.ts';

type Values = Readonly<Record<string, unknown>>;

export class Variables {
  private readonly cluster: ClusterState;
  private readonly names: CompiledLesson['names'];
  /** Cached values. A changed variable is recomputed when it is next read. */
  private readonly cache = new Map<string, unknown>();
  /** The uid bound to each name. An object keeps its name for as long as it exists. */
  private readonly bound = new Map<string, string>();
  private readonly named = new Map<string, unknown>();
  /** Lines that were typed since the last step began. */
  private typed: readonly string[] = [];
  /** The builds that have succeeded since the last step began, newest first. */
  private builds: readonly Values[] = [];
  /** Whether the latest typed `ssh` opened an interactive session. */
  private isSshInteractive = false;

  private readonly customKinds: readonly string[];
  /** The latest report of each machine, by name. */
  private readonly watched = new Map<string, WatchedMachine>();

  constructor(cluster: ClusterState, { names, customKinds }: CompiledLesson) {
    this.customKinds = customKinds;
    this.cluster = cluster;
    this.names = names;
    for (const { name } of names) this.named.set(name, null);
    for (const { name, expr } of names) this.named.set(name, this.resolveName(name, expr.value));
  }

  readonly lookUp: LookUp = (name) => {
    if (name === 'typed') return this.typed;
    if (this.named.has(name)) return this.named.get(name);
    if (name === permissionsKey) return this.can;
    if (name === 'files') return this.laptopFiles();
    if (name === 'containers') return this.containers();
    if (name === 'custom') return this.custom();
    if (name === 'builds') return this.builds;
    let value = this.cache.get(name);
    if (value === undefined) {
      value = name === 'machines' ? this.machines() : resourceValue(name, this.objectsOf);
      this.cache.set(name, value);
    }
    return value;
  };

  /** Starts a step. Returns a `LookUp` whose `start` is a snapshot of the current state. */
  begin(): LookUp {
    const objects = new Map<string, ApiObject[]>();
    for (const object of this.cluster.objects.values()) {
      const same = objects.get(object.kind);
      if (same === undefined) objects.set(object.kind, [object]);
      else same.push(object);
    }
    const start = Object.defineProperties(
      Object.fromEntries([
        ...['machines', 'files', 'containers', 'custom'].map((name) => [name, this.lookUp(name)]),
        ...this.named,
      ]),
      Object.getOwnPropertyDescriptors(resourcesOf((kind) => objects.get(kind) ?? [])),
    ) as Values;
    this.typed = [];
    this.builds = [];
    return (name) => (name === 'start' ? start : this.lookUp(name));
  }

  type(line: string): void {
    this.typed = [...this.typed, line];
    if (/\bssh\s/.test(line)) this.isSshInteractive = /\bssh(\s+-\w+)*\s+\S+$/.test(line);
  }

  /** Adds a program of an interactive ssh session to `typed`: the trace lacks that session's lines. */
  endRemoteProgram(args: readonly string[]): void {
    if (this.isSshInteractive) this.typed = [...this.typed, args.join(' ')];
  }

  /** Stores a build's report. The caller must call `change` next. */
  addBuild(report: ImageBuildReport): void {
    this.builds = [buildValue(report), ...this.builds];
  }

  /** Stores a machine's report. The caller must call `change` next. */
  updateMachine(machine: WatchedMachine): void {
    this.watched.set(machine.name, machine);
    this.cache.delete('machines');
  }

  /** Invalidates the values that depend on a kind. */
  change(kind: string): void {
    for (const name of this.cache.keys()) {
      if ((kindOfVariable(name) ?? machineKind) === kind) this.cache.delete(name);
    }
    for (const { name, expr } of this.names) {
      if (expr.kinds.has(kind)) this.named.set(name, this.resolveName(name, expr.value));
    }
  }

  /** The value of each name, as it is substituted into commands. */
  get texts(): Readonly<Record<string, string>> {
    const texts: Record<string, string> = {};
    for (const [name, value] of this.named) {
      const text = textOf(value);
      if (text !== undefined) texts[name] = text;
    }
    return texts;
  }

  private readonly objectsOf = (kind: string): Iterable<ApiObject> =>
    this.cluster.of(kind).values();

  private machines(): Values {
    return Object.fromEntries(
      [...this.cluster.hardware].map(([name, hardware]) => [
        name,
        machineValue(hardware, this.cluster.facts.get(name), this.watched.get(name)?.files),
      ]),
    );
  }

  private readonly can: PermissionCheck = (query) => isPermitted(this.cluster, query);

  private laptopFiles(): Values {
    return this.watched.get('laptop')?.files ?? {};
  }

  private containers(): Values[] {
    const machines = [...this.watched.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
    return machines.flatMap(({ name: node, containers }) =>
      containers.map(({ uid, ...container }) => ({
        ...container,
        node,
        labels: this.cluster.objects.get(uid)?.metadata.labels ?? {},
      })),
    );
  }

  private custom(): Values {
    return Object.fromEntries(
      this.customKinds.map((kind) => [kind, [...this.objectsOf(kind)].map(toCelObject)]),
    );
  }

  private resolveName(name: string, evaluate: (lookUp: LookUp) => unknown): unknown {
    const known = this.cluster.objects.get(this.bound.get(name) ?? '');
    if (known !== undefined) return toCelObject(known);
    const found = evaluate(this.lookUp);
    const value = (Array.isArray(found) ? (found as readonly unknown[])[0] : found) ?? null;
    this.bound.set(name, metadataOf(value)?.uid ?? '');
    return value;
  }
}

interface Metadata {
  readonly name: string;
  readonly uid: string;
}

const metadataOf = (value: unknown): Metadata | undefined =>
  (value as { readonly metadata?: Metadata } | null)?.metadata;

/** Returns an object's name, or a string or number as it is. */
function textOf(value: unknown): string | undefined {
  if (typeof value === 'string') return value === '' ? undefined : value;
  return typeof value === 'bigint' ? `${value}` : metadataOf(value)?.name;
}
