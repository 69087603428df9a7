/** What the expressions of a lesson can look at, at the moment that history has come to. */
import type { ApiObject } from '../api/object.ts';
import type { ClusterState } from '../world/cluster-state.ts';
import { isPermitted } from '../world/permissions.ts';
import type { WatchedMachine } from '../world/watch-records.ts';
import type { CompiledLesson } from './compiled.ts';
import type { PermissionCheck } from './functions.ts';
import { machineValue } from './machine-value.ts';
import { kindOfVariable, resourceValue, resourcesOf } from './resources.ts';
import { type LookUp, machineKind, permissionsKey } from './scope.ts';
import { valueOf } from './values.ts';

type Values = Readonly<Record<string, unknown>>;

export class Variables {
  private readonly cluster: ClusterState;
  private readonly names: CompiledLesson['names'];
  /** Made for the present state; what has changed is made anew when it is looked at. */
  private readonly kept = new Map<string, unknown>();
  /** uid of the object that a name stands for: it keeps its name as long as it exists. */
  private readonly bound = new Map<string, string>();
  private readonly named = new Map<string, unknown>();
  /** Lines that were typed since the last step began. */
  private typed: readonly string[] = [];

  private readonly customKinds: readonly string[];
  /** The latest report of each machine, by name. */
  private readonly watched = new Map<string, WatchedMachine>();

  constructor(cluster: ClusterState, { names, customKinds }: CompiledLesson) {
    this.customKinds = customKinds;
    this.cluster = cluster;
    this.names = names;
    for (const { name } of names) this.named.set(name, null);
    for (const { name, judge } of names) this.named.set(name, this.nameNow(name, judge.value));
  }

  readonly lookUp: LookUp = (name) => {
    if (name === 'typed') return this.typed;
    if (this.named.has(name)) return this.named.get(name);
    if (name === permissionsKey) return this.can;
    if (name === 'files') return this.laptopFiles();
    if (name === 'containers') return this.containers();
    if (name === 'custom') return this.custom();
    let value = this.kept.get(name);
    if (value === undefined) {
      value = name === 'machines' ? this.machines() : resourceValue(name, this.objectsOf);
      this.kept.set(name, value);
    }
    return value;
  };

  /** A step begins: what it looks at has this moment as its `start`. */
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
    return (name) => (name === 'start' ? start : this.lookUp(name));
  }

  type(line: string): void {
    this.typed = [...this.typed, line];
  }

  /** Takes a machine's report; `change` must follow. */
  see(machine: WatchedMachine): void {
    this.watched.set(machine.name, machine);
    this.kept.delete('machines');
  }

  /** Something of a kind has changed. */
  change(kind: string): void {
    for (const name of this.kept.keys()) {
      if ((kindOfVariable(name) ?? machineKind) === kind) this.kept.delete(name);
    }
    for (const { name, judge } of this.names) {
      if (judge.kinds.has(kind)) this.named.set(name, this.nameNow(name, judge.value));
    }
  }

  /** What the names stand for, as they are written in a command. */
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
      this.customKinds.map((kind) => [kind, [...this.objectsOf(kind)].map(valueOf)]),
    );
  }

  private nameNow(name: string, evaluate: (lookUp: LookUp) => unknown): unknown {
    const known = this.cluster.objects.get(this.bound.get(name) ?? '');
    if (known !== undefined) return valueOf(known);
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

/** An object is called by its name; a text or a number stands for itself. */
function textOf(value: unknown): string | undefined {
  if (typeof value === 'string') return value === '' ? undefined : value;
  return typeof value === 'bigint' ? `${value}` : metadataOf(value)?.name;
}
