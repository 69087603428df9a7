/** Runs a release's hooks. Follows helm/helm pkg/action/hooks.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { type Info, itemsOf, metadataOf } from '../../kubectl/targets.ts';
import { messageOf, prefixErrors } from '../errors.ts';
import { timestamp } from '../timestamps.ts';
import type { Cluster } from './cluster.ts';
import { hookReadiness } from './readiness.ts';
import type { Release, ReleaseHook } from './release.ts';
import { waitUntilDeleted, waitUntilReady } from './wait.ts';

export interface HookOptions {
  readonly timeoutMs: number;
  readonly isServerSide: boolean;
  /** Whether `--wait` is on. Then Helm also waits until a deleted hook is gone. */
  readonly waits: boolean;
  readonly skipsHooks: boolean;
}

/** Returns the hooks of an event in the order in which they run: by weight, then by name. */
export const hooksOf = ({ hooks = [] }: Release, event: string): ReleaseHook[] =>
  hooks
    .filter(({ events }) => events.includes(event))
    .toSorted(
      (a, b) =>
        (a.weight ?? 0) - (b.weight ?? 0) || Number(a.name > b.name) - Number(a.name < b.name),
    );

export class HookRunner {
  private readonly cluster: Cluster;
  private readonly release: Release;
  private readonly options: HookOptions;
  /** The hooks that have ended, and whose delete policies have not been applied yet. */
  private readonly ended: ReleaseHook[] = [];

  constructor(cluster: Cluster, release: Release, options: HookOptions) {
    this.cluster = cluster;
    this.release = release;
    this.options = options;
  }

  /** Runs the hooks of an event until one fails, and then applies their delete policies. */
  *run(event: string): Coroutine {
    if (this.options.skipsHooks) return;
    try {
      for (const hook of hooksOf(this.release, event)) yield* this.runOne(hook, event);
    } catch (error) {
      yield* this.cleanUp();
      throw error;
    }
    yield* this.cleanUp();
  }

  /** Creates a hook's objects, and waits until they have finished. */
  *runOne(hook: ReleaseHook, event: string): Coroutine {
    const { cluster, options } = this;
    const now = () => timestamp(cluster.helm.nowMs);
    if (!hook.delete_policies?.length) hook.delete_policies = ['before-hook-creation'];
    yield* this.deleteIf(hook, 'before-hook-creation');
    const failure = `unable to build kubernetes object for ${event} hook ${hook.path}`;
    const infos = yield* cluster.build(hook.manifest, failure);
    const started_at = now();
    hook.last_run = { started_at, phase: 'Running' };
    yield* cluster.releases.record(this.release);
    let phase = 'Failed';
    let created: readonly Info[] = [];
    try {
      created = yield* prefixErrors(
        `warning: Hook ${event} ${hook.path} failed`,
        cluster.create(infos, { isServerSide: options.isServerSide }),
      );
      this.ended.unshift(hook);
      yield* waitUntilReady(cluster, created, options.timeoutMs, hookReadiness);
      phase = 'Succeeded';
    } finally {
      hook.last_run = { started_at, completed_at: now(), phase };
    }
  }

  /** Prints the logs of the hooks that have ended, and deletes them, if their policies say so. */
  *cleanUp(): Coroutine {
    for (const hook of this.ended.splice(0)) {
      const policy = hook.last_run.phase === 'Succeeded' ? 'hook-succeeded' : 'hook-failed';
      try {
        if (hook.output_log_policies?.includes(policy)) yield* this.printLogs(hook);
      } catch (error) {
        this.cluster.helm.printError(`error outputting logs for hook: ${messageOf(error)}\n`);
      }
      yield* this.deleteIf(hook, policy);
    }
  }

  private *deleteIf(hook: ReleaseHook, policy: string): Coroutine {
    // Deleting a definition would delete all its objects.
    if (hook.kind === 'CustomResourceDefinition' || !hook.delete_policies?.includes(policy)) return;
    const { cluster, options } = this;
    const failure = `unable to build kubernetes object for deleting hook ${hook.path}`;
    const infos = yield* cluster.build(hook.manifest, failure);
    yield* cluster.delete(infos);
    if (options.waits) yield* waitUntilDeleted(cluster, infos, options.timeoutMs);
  }

  private *printLogs({ kind, name, manifest, path }: ReleaseHook): Coroutine {
    if (kind !== 'Job' && kind !== 'Pod') return;
    const { kube, helm } = this.cluster;
    const [info] = yield* this.cluster.build(manifest, path);
    const pods = `/api/v1/namespaces/${info?.namespace ?? ''}/pods`;
    const query =
      kind === 'Job'
        ? { labelSelector: `job-name=${name}` }
        : { fieldSelector: `metadata.name=${name}` };
    for (const pod of itemsOf(yield* kube.request({ path: pods, query }))) {
      for (const container of (pod['spec'] as JsonObject)['containers'] as JsonObject[]) {
        const log = `${pods}/${metadataOf(pod).name}/log`;
        helm.printError(yield* readLog(this.cluster, log, String(container['name'])));
      }
    }
  }
}

/** Returns a container's log. @param path the path of the Pod's `log` subresource. */
export function* readLog({ kube }: Cluster, path: string, container?: string): Coroutine<string> {
  return String(yield* kube.rawRequest({ path, query: { container }, accept: '*/*' }));
}
