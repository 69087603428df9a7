/**
 * Runs a release's hooks. The rules are those of helm/helm pkg/action/hooks.go.
 */
import type { Pod } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type Info, itemsOf } from '../../kubectl/targets.ts';
import { prefixErrors } from '../errors.ts';
import { timestamp } from '../timestamps.ts';
import { type Cluster, errorsOf } from './cluster.ts';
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

/** Runs the hooks of an event until one fails, and tidies up after them. */
export function* runHooks(
  cluster: Cluster,
  release: Release,
  event: string,
  options: HookOptions,
): Coroutine {
  if (options.skipsHooks) return;
  const runner = new HookRunner(cluster, release, options);
  // Not `finally`, which would also tidy up after Ctrl-C.
  try {
    yield* runner.run(event, hooksOf(release, event));
  } catch (error) {
    yield* runner.tidyUp();
    throw error;
  }
  yield* runner.tidyUp();
}

/** The queries that find the Pods of a hook, by its kind. */
const podQueries = new Map<string, (name: string) => Record<string, string>>([
  ['Job', (name) => ({ labelSelector: `job-name=${name}` })],
  ['Pod', (name) => ({ fieldSelector: `metadata.name=${name}` })],
]);

/** Runs hooks, and remembers those that it created, so that it can apply their policies later. */
export class HookRunner {
  private readonly cluster: Cluster;
  private readonly release: Release;
  private readonly options: HookOptions;
  private readonly created: ReleaseHook[] = [];

  constructor(cluster: Cluster, release: Release, options: HookOptions) {
    this.cluster = cluster;
    this.release = release;
    this.options = options;
  }

  *run(event: string, hooks: readonly ReleaseHook[]): Coroutine {
    for (const hook of hooks) {
      if (!hook.delete_policies?.length) hook.delete_policies = ['before-hook-creation'];
      if (isDeletedOn('before-hook-creation', hook)) yield* this.remove(hook);
      const infos = yield* this.objectsOf(hook, event);
      yield* this.track(hook, this.launch(hook, infos, event));
    }
  }

  /** Applies the policies for each created hook's outcome, the newest hook first. */
  *tidyUp(): Coroutine {
    for (const hook of this.created.toReversed()) {
      const outcome = hook.last_run.phase === 'Succeeded' ? 'hook-succeeded' : 'hook-failed';
      if (hook.output_log_policies?.includes(outcome)) {
        for (const message of yield* errorsOf(printLogs(this.cluster, hook)))
          this.cluster.helm.printError(`error outputting logs for hook: ${message}\n`);
      }
      if (isDeletedOn(outcome, hook)) yield* this.remove(hook);
    }
  }

  /** Runs `work`, and keeps its times and its outcome in the hook's `last_run`. */
  private *track(hook: ReleaseHook, work: Coroutine): Coroutine {
    const { helm, releases } = this.cluster;
    const started_at = timestamp(helm.nowMs);
    hook.last_run = { started_at, phase: 'Running' };
    yield* releases.record(this.release);
    let phase = 'Failed';
    try {
      yield* work;
      phase = 'Succeeded';
    } finally {
      hook.last_run = { started_at, completed_at: timestamp(helm.nowMs), phase };
    }
  }

  private *launch(hook: ReleaseHook, infos: readonly Info[], event: string): Coroutine {
    const { isServerSide, timeoutMs } = this.options;
    const creating = this.cluster.create(infos, { isServerSide });
    const running = yield* prefixErrors(`warning: Hook ${event} ${hook.path} failed`, creating);
    this.created.push(hook);
    yield* waitUntilReady(this.cluster, running, timeoutMs, hookReadiness);
  }

  private *remove(hook: ReleaseHook): Coroutine {
    const infos = yield* this.objectsOf(hook, 'deleting');
    yield* this.cluster.delete(infos);
    if (this.options.waits) yield* waitUntilDeleted(this.cluster, infos, this.options.timeoutMs);
  }

  private objectsOf({ manifest, path }: ReleaseHook, purpose: string): Coroutine<Info[]> {
    const failure = `unable to build kubernetes object for ${purpose} hook ${path}`;
    return this.cluster.build(manifest, failure);
  }
}

/** Whether a policy deletes a hook. A CRD always stays, since all its objects would go with it. */
const isDeletedOn = (policy: string, { kind, delete_policies = [] }: ReleaseHook): boolean =>
  kind !== 'CustomResourceDefinition' && delete_policies.includes(policy);

function* printLogs(cluster: Cluster, hook: ReleaseHook): Coroutine {
  const query = podQueries.get(hook.kind)?.(hook.name);
  if (query === undefined) return;
  const [first] = yield* cluster.build(hook.manifest, hook.path);
  const path = `/api/v1/namespaces/${first?.namespace}/pods`;
  const pods = itemsOf(yield* cluster.kube.request({ path, query })) as unknown as Pod[];
  for (const { metadata, spec } of pods) {
    for (const { name } of spec?.containers ?? [])
      cluster.helm.printError(yield* readLog(cluster, `${path}/${metadata.name}/log`, name));
  }
}

/** Returns a container's log. @param path the path of the Pod's `log` subresource. */
export function* readLog({ kube }: Cluster, path: string, container?: string): Coroutine<string> {
  return String(yield* kube.rawRequest({ path, query: { container }, accept: '*/*' }));
}
