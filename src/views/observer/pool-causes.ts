/** Remembers which change of the NodePool created or removed each machine, and what led to that change. */
import { isNodePool, type NodePool } from '../../api/node-pool.ts';
import type { ApiObject } from '../../api/object.ts';
import { isValidSpec } from '../../programs/cloud/node-pool/definition.ts';
import { isLeaving } from '../../programs/cloud/node-pool/plan.ts';
import { type CauseSource, causesOf } from '../queries/inspect/causes.ts';
import type { ChangeCause } from '../views.ts';

/** Writes, newest first. */
type Chain = readonly ChangeCause[];

interface MachineCauses {
  readonly creation: Chain;
  removal?: Chain;
  /** Its Node, once that is deleted. */
  node?: ApiObject;
}

export class PoolCauses {
  private pool: NodePool | undefined;
  private readonly machines = new Map<string, MachineCauses>();
  /** By zone: one chain for each machine that a change of the size has yet to create or remove. */
  private readonly toCreate = new Map<string, Chain[]>();
  private readonly toRemove = new Map<string, Chain[]>();
  private replacement: Chain = [];
  /** The causes of the Pod that led to the latest scale-up. */
  trigger: Chain = [];

  /** Returns the pool's writes that removed and created a machine, and their causes. */
  of(machine: string): Chain {
    const { removal = [], creation = [] } = this.machines.get(machine) ?? {};
    return [...removal, ...creation];
  }

  deletedNodeOf(machine: string): ApiObject | undefined {
    return this.machines.get(machine)?.node;
  }

  /** Call it after `observer.causes` has the write. */
  takeWrite(observer: CauseSource, object: ApiObject, isGone: boolean): void {
    const { name, uid } = object.metadata;
    const machine = object.kind === 'Node' && isGone ? this.machines.get(name) : undefined;
    if (machine) machine.node = object;
    const pool = object as NodePool;
    const write = isNodePool(object) ? observer.causes.get(uid)?.at(-1) : undefined;
    if (write === undefined || isGone || !isValidSpec(pool.spec)) return;
    const { because } = write;
    const isScaleUp = because?.[0] === '{} needs a new node: {} grows from {} to {}';
    const pod = isScaleUp ? observer.find('Pod', because[1]) : undefined;
    const named = { ...write, what: `${write.what} ${object.kind} ${name}` };
    this.poolWritten(pool, named, pod && causesOf(observer, pod, true));
  }

  /** @param trigger the causes of the Pod that this write adds a node for. */
  private poolWritten(pool: NodePool, write: ChangeCause, trigger: Chain | undefined): void {
    const before = this.pool;
    this.pool = pool;
    if (before === undefined) return;
    if (pool.metadata.generation !== before.metadata.generation)
      this.trigger = trigger ?? this.trigger;
    const chain = [write, ...(trigger ?? [])];
    if (pool.spec.revision !== before.spec.revision) this.replacement = chain;
    for (const zone of Object.keys({ ...before.spec.sizes, ...pool.spec.sizes })) {
      const growth = (pool.spec.sizes[zone] ?? 0) - (before.spec.sizes[zone] ?? 0);
      if (growth === 0) continue;
      const [same, opposite] =
        growth > 0 ? [this.toCreate, this.toRemove] : [this.toRemove, this.toCreate];
      same.set(zone, [
        ...(same.get(zone) ?? []),
        ...Array.from({ length: Math.abs(growth) }, () => chain),
      ]);
      opposite.delete(zone);
    }
    const earlier = before.status?.machines ?? [];
    const replacement = earlier.some(({ revision }) => revision !== pool.spec.revision)
      ? this.replacement
      : [];
    for (const machine of pool.status?.machines ?? []) {
      const { name, zone } = machine;
      const old = earlier.find((one) => one.name === name);
      const chainFrom = (open: Map<string, Chain[]>): Chain =>
        open.get(zone)?.shift() ?? replacement;
      if (old === undefined) this.machines.set(name, { creation: chainFrom(this.toCreate) });
      else if (isLeaving(machine) && !isLeaving(old))
        this.machines.set(name, {
          creation: [],
          ...this.machines.get(name),
          removal: chainFrom(this.toRemove),
        });
    }
  }

  /** Drops all writes so far. */
  conceal(): void {
    for (const map of [this.machines, this.toCreate, this.toRemove]) map.clear();
    this.replacement = this.trigger = [];
  }
}
