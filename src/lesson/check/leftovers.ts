/** The harmless objects that people create while they debug, and do not delete. */
import type { ApiObject } from '../../api/object.ts';
import type { Deployment, Pod } from '../../api/types.gen.ts';
import type { Ms } from '../../kernel/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { Input } from '../../world/index.ts';

/** The time that leftover Pods get to start. */
export const leftoverStartMs: Ms = 15_000;
/** Above the run numbers of setups, and below those of test commands. */
export const leftoverRun = 900_000;
const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'Pod'];
const maxImitated = 2;

interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels?: JsonObject };
  readonly spec?: JsonObject;
}

export class Leftovers {
  private readonly words: ReadonlySet<string>;
  private readonly remaining: string;
  /** The objects that were sent, as `NAMESPACE/NAME`. */
  private readonly sent = new Set<string>();

  /**
   * @param text the task and its solution, which name the namespaces and objects that they use.
   * @param remaining the commands that are still to come, which the leftovers must not block.
   */
  constructor(text: string, remaining = '') {
    this.words = new Set(text.match(/[a-z0-9][a-z0-9-]*/g));
    this.remaining = remaining;
  }

  /** Returns a script that creates the leftovers that were not sent yet, if any. It may fail. */
  nextInput(cluster: ClusterState): Input | undefined {
    const documents: string[] = [];
    for (const namespace of this.namespacesIn(cluster)) {
      for (const manifest of this.manifestsFor(cluster, namespace)) {
        const key = `${namespace}/${manifest.metadata.name}`;
        if (this.sent.has(key)) continue;
        this.sent.add(key);
        documents.push(
          JSON.stringify({ ...manifest, metadata: { ...manifest.metadata, namespace } }),
        );
      }
    }
    if (documents.length === 0) return undefined;
    const stdin = `{"apiVersion": "v1", "kind": "List", "items": [${documents.join()}]}`;
    const script = 'kubectl create --request-timeout=5s -f -';
    return { type: 'script', run: leftoverRun, script, stdin };
  }

  /** Returns the task's namespaces, except those in which leftovers would use up a quota. */
  private namespacesIn(cluster: ClusterState): string[] {
    if (/create (resource)?quota|ResourceQuota/.test(this.remaining)) return [];
    return [...cluster.of('Namespace').values()]
      .map(({ metadata }) => metadata.name)
      .filter((name) => name === 'default' || this.words.has(name))
      .filter((name) => objectsIn(cluster, 'ResourceQuota', name).length === 0);
  }

  private manifestsFor(cluster: ClusterState, namespace: string): Manifest[] {
    const imitated = workloadKinds
      .flatMap((kind) => objectsIn(cluster, kind, namespace))
      .filter(({ metadata }) => this.words.has(metadata.name) && !metadata.ownerReferences?.length)
      .slice(0, maxImitated)
      .map((object) => ({ name: object.metadata.name, container: idle(containerNameOf(object)) }));
    const runningPods = [
      pod(this.unused('nginx'), { name: 'nginx', image: 'nginx' }),
      ...imitated.map(({ name, container }) => pod(this.unused(`${name}-test`), container)),
    ];
    const service = this.unused('test-svc');
    return [
      pod(this.unused('tmp'), busybox('tmp', 'true'), 'Never'),
      pod(this.unused('tmp-failed'), busybox('tmp-failed', 'false'), 'Never'),
      // A drain refuses to evict a running Pod that has no controller.
      ...(/\bdrain\b/.test(this.remaining) ? [] : runningPods),
      deployment(this.unused('debug'), idle('busybox')),
      ...imitated.map(({ name, container }) => deployment(this.unused(`${name}-copy`), container)),
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: this.unused('test-config') } },
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: service },
        spec: { selector: { app: service }, ports: [{ port: 80 }] },
      },
    ];
  }

  /** Returns a name that the task does not use, so that none of its selectors matches the label. */
  private unused(name: string): string {
    return this.words.has(name) ? this.unused(`${name}-2`) : name;
  }
}

const objectsIn = (cluster: ClusterState, kind: string, namespace: string): ApiObject[] =>
  [...cluster.of(kind).values()].filter(({ metadata }) => metadata.namespace === namespace);

function containerNameOf(object: ApiObject): string {
  const spec =
    object.kind === 'Pod' ? (object as Pod).spec : (object as Deployment).spec?.template?.spec;
  return spec?.containers[0]?.name ?? object.metadata.name;
}

const busybox = (name: string, ...command: string[]): JsonObject => ({
  name,
  image: 'busybox:1.36',
  command,
});

const idle = (name: string): JsonObject => busybox(name, 'sleep', 'infinity');

/** Returns the Pod that `kubectl run` creates. */
const pod = (name: string, container: JsonObject, restartPolicy = 'Always'): Manifest => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { run: name } },
  spec: { containers: [container], restartPolicy },
});

/** Returns the Deployment that `kubectl create deployment` creates. */
const deployment = (name: string, container: JsonObject): Manifest => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, labels: { app: name } },
  spec: {
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers: [container] } },
  },
});
