/**
 * Creates, replaces and removes tasks until they match their services. Follows moby/swarmkit's
 * manager/orchestrator, with its restart supervisor, updater and task reaper.
 */
import { restartDelayMs } from './protocol.ts';
import { acceptsTasks, meetsConstraints, schedule } from './scheduler.ts';
import {
  hasEnded,
  isWanted,
  nodeOf,
  type Service,
  type Store,
  type Task,
  tasksOf,
  type UpdateConfig,
  type UpdateStatus,
} from './store.ts';

/** The longest time that a new task waits for the one that it replaces to stop. */
const stopTimeoutMs = 60_000;
/** A new task that ends within this time counts as a failure of its update. */
export const monitorMs = 5_000;
/** The number of tasks that are kept for each slot. */
export const historyLimit = 5;

export const defaultUpdateConfig: UpdateConfig = {
  parallelism: 1,
  delayMs: 0,
  failureAction: 'pause',
};

export const isUpToDate = (task: Task, { spec }: Service): boolean =>
  JSON.stringify(task.template) === JSON.stringify(spec.template);

export const newUpdate = (isRollback: boolean, message: string, now: number): UpdateStatus => ({
  isRollback,
  startedAt: now,
  phase: 'started',
  message,
  taskIds: [],
});

/** Changes the store as far as is possible now. Returns the time of the next step, or Infinity. */
export function orchestrate(store: Store, now: number, newId: () => string): number {
  const pass = new OrchestratorPass(store, now, newId);
  for (const service of store.services) pass.reconcile(service);
  pass.reapTasks();
  return pass.nextAt;
}

class OrchestratorPass {
  nextAt = Infinity;
  private readonly store: Store;
  private readonly now: number;
  private readonly newId: () => string;

  constructor(store: Store, now: number, newId: () => string) {
    this.store = store;
    this.now = now;
    this.newId = newId;
  }

  reconcile(service: Service): void {
    this.checkUpdateFailure(service);
    if (service.spec.mode === 'replicated') this.scaleDown(service);
    for (const task of this.wanted(service)) this.restartIfLost(service, task);
    this.fillSlots(service);
    this.advanceUpdate(service);
    for (const task of this.wanted(service)) {
      if (task.nodeId === '') schedule(this.store, service, task, this.now);
      if (task.desiredState === 'ready' && this.mayStart(task)) task.desiredState = 'running';
    }
  }

  /** Deletes the tasks of removed slots once they have stopped, and each slot's oldest tasks. */
  reapTasks(): void {
    const { store } = this;
    const counts = new Map<string, number>();
    const isKept = (task: Task) => {
      const isOver = hasEnded(task.state) || task.nodeId === '';
      if (task.desiredState === 'remove') return !isOver && this.isNodeUp(task);
      if (task.state === 'orphaned') return isWanted(task);
      const key = `${task.serviceId} ${task.slot}`;
      const count = (counts.get(key) ?? 0) + 1;
      counts.set(key, count);
      return isWanted(task) || (task.nodeId !== '' && (count <= historyLimit || !isOver));
    };
    store.tasks = store.tasks.toReversed().filter(isKept).reverse();
  }

  private wanted(service: Service): Task[] {
    return tasksOf(this.store, service).filter(isWanted);
  }

  /** Whether a time has come. If not, the next pass is due by then. */
  private hasReached(time: number): boolean {
    if (time > this.now) this.nextAt = Math.min(this.nextAt, time);
    return time <= this.now;
  }

  private isNodeUp({ nodeId }: Task): boolean {
    return (nodeOf(this.store, nodeId)?.state ?? 'down') !== 'down';
  }

  private addTask(service: Service, slot: string, old?: Task, delayMs = 0): Task {
    const { name, template } = service.spec;
    const task: Task = {
      id: this.newId(),
      serviceId: service.id,
      slot,
      name: `${name}.${slot}`,
      template,
      startAt: this.now + delayMs,
      replaces: old?.id ?? '',
      nodeId: '',
      desiredState: 'ready',
      state: 'pending',
      error: '',
      changedAt: this.now,
    };
    if (old !== undefined) old.desiredState = 'shutdown';
    this.store.tasks.push(task);
    return task;
  }

  private mayStart({ startAt, replaces }: Task): boolean {
    if (!this.hasReached(startAt)) return false;
    const old = this.store.tasks.find(({ id }) => id === replaces);
    if (old === undefined || hasEnded(old.state) || !this.isNodeUp(old)) return true;
    return this.hasReached(startAt + stopTimeoutMs);
  }

  /** Replaces a task that has ended, or whose node is down, drained or no longer suitable. */
  private restartIfLost(service: Service, task: Task): void {
    const isGlobal = service.spec.mode === 'global';
    if (task.nodeId === '' && !isGlobal) return;
    const node = nodeOf(this.store, isGlobal ? task.slot : task.nodeId);
    const isDrained = node?.availability === 'drain';
    const isNodeLost =
      node === undefined || node.state === 'down' || isDrained || !meetsConstraints(node, service);
    if (isNodeLost && isGlobal) task.desiredState = 'shutdown';
    // Waiting for the task's own delay prevents a tight loop when its image does not exist.
    else if ((isNodeLost || hasEnded(task.state)) && this.hasReached(task.startAt))
      this.addTask(service, task.slot, task, isDrained ? 0 : restartDelayMs);
  }

  /** Removes slots that do not run first, then those of the nodes that have the most. */
  private scaleDown(service: Service): void {
    const tasks = this.wanted(service).sort((a, b) => Number(a.slot) - Number(b.slot));
    const ranked = tasks
      .map((task, index) => {
        const rank = tasks.slice(0, index).filter(({ nodeId }) => nodeId === task.nodeId).length;
        return { slot: task.slot, rank: task.state === 'running' ? rank : tasks.length };
      })
      .sort((a, b) => a.rank - b.rank);
    const removed = new Set(ranked.slice(service.spec.replicas).map(({ slot }) => slot));
    for (const task of tasksOf(this.store, service))
      if (removed.has(task.slot)) task.desiredState = 'remove';
  }

  private fillSlots(service: Service): void {
    const used = new Set(this.wanted(service).map(({ slot }) => slot));
    if (service.spec.mode === 'global') {
      for (const node of this.store.nodes)
        if (!used.has(node.id) && acceptsTasks(node) && meetsConstraints(node, service))
          this.addTask(service, node.id);
      return;
    }
    for (let slot = 1; used.size < service.spec.replicas; slot++) {
      if (!used.has(String(slot))) this.addTask(service, String(slot));
      used.add(String(slot));
    }
  }

  private updatedTasks(service: Service): Task[] {
    return this.wanted(service).filter(({ id }) => service.update?.taskIds.includes(id));
  }

  private configOf({ spec, update }: Service): UpdateConfig {
    return update?.isRollback === true ? defaultUpdateConfig : spec.updateConfig;
  }

  private checkUpdateFailure(service: Service): void {
    const { update, previousSpec } = service;
    const { failureAction } = this.configOf(service);
    if (update?.phase !== 'started' || failureAction === 'continue') return;
    const failed = this.updatedTasks(service).find(
      ({ state, changedAt, runningAt = changedAt }) =>
        hasEnded(state) && changedAt - runningAt <= monitorMs,
    );
    if (failed === undefined) return;
    const cause = `due to failure or early termination of task ${failed.id}`;
    if (failureAction === 'rollback' && previousSpec !== undefined) {
      service.spec = previousSpec;
      service.previousSpec = undefined;
      service.update = newUpdate(true, `update rolled back ${cause}`, this.now);
      return;
    }
    update.phase = 'paused';
    update.message = `${update.isRollback ? 'rollback' : 'update'} paused ${cause}`;
  }

  /** Replaces the next outdated tasks. Each stops before its replacement starts. */
  private advanceUpdate(service: Service): void {
    const outdated = this.wanted(service).filter((task) => !isUpToDate(task, service));
    if (outdated.length > 0) service.update ??= newUpdate(false, 'update in progress', this.now);
    const { update } = service;
    if (update?.phase !== 'started') return;
    const { parallelism, delayMs } = this.configOf(service);
    const updated = this.updatedTasks(service);
    const isSettled = ({ runningAt }: Task, ms: number) =>
      runningAt !== undefined && this.hasReached(runningAt + ms);
    const busy = updated.filter((task) => !isSettled(task, delayMs)).length;
    // Tasks that do not run go first, so that a rollback stops no working task before it has to.
    const next = outdated
      .sort((a, b) => Number(a.state === 'running') - Number(b.state === 'running'))
      .slice(0, parallelism === 0 ? Infinity : Math.max(0, parallelism - busy));
    for (const old of next) update.taskIds.push(this.addTask(service, old.slot, old).id);
    if (outdated.length > 0 || !updated.every((task) => isSettled(task, delayMs + monitorMs)))
      return;
    update.phase = 'completed';
    update.completedAt = this.now;
    update.message = `${update.isRollback ? 'rollback' : 'update'} completed`;
  }
}
