/** The usual change for each weakness. A change is offered only after an experiment has passed with it. */
import { allContainersOf, amountOf } from '../api/kinds/pod/queries.ts';
import type { Container, Deployment, StorageClass } from '../api/types.gen.ts';
import type { ExperimentKind, Finding, ObjectName, Weakness } from '../lib/experiments/report.ts';
import type { Application } from './application.ts';
import { zoneLabel } from './blame.ts';
import { Change, type NewObject } from './change.ts';
import { zonesOf } from './plan.ts';
import type { Workload } from './workloads.ts';
import { manifestOf } from '../session/migration/recorded-object.ts';

const stopDelaySeconds = 5;
const graceSeconds = 30;

/** The experiments in which a finding's weakness has caused a loss. */
export const kindsOf = ({ experiment, alsoIn }: Finding): ExperimentKind[] => [
  ...new Set([experiment, ...alsoIn].map(({ kind }) => kind)),
];

/** Collects the change for one workload. Each method adds only what the manifest lacks. */
class RemedyBuilder {
  readonly change = new Change();
  /** The workload after the change. */
  result: ObjectName;
  private readonly application: Application;
  private readonly workload: Workload;
  private readonly done = new Set<string>();

  constructor(application: Application, workload: Workload) {
    this.application = application;
    this.workload = workload;
    this.result = workload.name;
  }

  /** Lets Pods come and go without a failed request. */
  addProbeAndDelay(): void {
    const { spec } = this.workload;
    for (const { container, port } of this.servers()) {
      const { readinessProbe, lifecycle } = container;
      if (readinessProbe === undefined)
        this.patchContainer(container, {
          readinessProbe: { tcpSocket: { port }, periodSeconds: 2 },
        });
      const hook = lifecycle?.preStop;
      const isSleeping =
        (hook?.sleep?.seconds ?? 0) >= stopDelaySeconds ||
        `${hook?.exec?.command}`.includes('sleep');
      // A hook that does other work cannot be replaced by a sleep.
      if (!isSleeping && hook?.exec === undefined && hook?.httpGet === undefined)
        this.patchContainer(container, {
          lifecycle: { preStop: { sleep: { seconds: stopDelaySeconds } } },
        });
    }
    if ((spec.terminationGracePeriodSeconds ?? graceSeconds) < 2 * stopDelaySeconds)
      this.patchPods({ terminationGracePeriodSeconds: graceSeconds });
  }

  /** Keeps a Pod through the experiments of these kinds. */
  addRedundancy(kinds: readonly ExperimentKind[]): void {
    const { workload, application } = this;
    if (application.stateful.has(workload) || workload.name.kind === 'DaemonSet') return;
    if (workload.replicas < 2) this.scale(2);
    if (kinds.some((kind) => kind === 'drain' || kind === 'delete-pod')) this.addProbeAndDelay();
    if (kinds.includes('drain')) this.allowOneEviction();
    if (kinds.some((kind) => kind.startsWith('lose'))) this.spread();
  }

  scale(replicas: number): void {
    const { object, autoscaler } = this.workload;
    if (this.application.stateful.has(this.workload)) return;
    if (autoscaler === undefined) return this.change.patch(object, { spec: { replicas } });
    const maxReplicas = Math.max(replicas, autoscaler.spec.maxReplicas);
    this.change.patch(autoscaler, { spec: { minReplicas: replicas, maxReplicas } });
  }

  allowOneEviction(): void {
    const { budgets, name, object } = this.workload;
    const [budget, ...overlapping] = budgets;
    if (!this.isFirst('budget')) return;
    for (const other of overlapping) this.change.delete(other);
    if (budget === undefined) {
      const spec = { maxUnavailable: 1, selector: (object as Deployment).spec.selector };
      this.change.create(this.newObject('policy/v1', 'PodDisruptionBudget', name.name, spec));
    } else if (budget.spec.maxUnavailable !== 1)
      this.change.patch(budget, { spec: { minAvailable: null, maxUnavailable: 1 } });
  }

  unpin(field: string): void {
    const { workload, application } = this;
    // Its data stays on that node.
    if (application.data.get(workload)?.some(({ volume }) => volume?.hostPath)) return;
    this.patchPods(
      field === 'affinity.nodeAffinity' ? { affinity: { nodeAffinity: null } } : { [field]: null },
    );
  }

  stopAffinity(): void {
    if (this.workload.spec.affinity?.podAffinity)
      this.patchPods({ affinity: { podAffinity: null } });
  }

  setRollingUpdate(maxSurge: number, maxUnavailable: number): void {
    const { name, object } = this.workload;
    const strategy = { type: 'RollingUpdate', rollingUpdate: { maxSurge, maxUnavailable } };
    if (name.kind === 'Deployment') this.change.patch(object, { spec: { strategy } });
    if (name.kind === 'DaemonSet')
      this.change.patch(object, { spec: { updateStrategy: strategy } });
  }

  /** Stops an old Pod before its replacement starts. */
  makeRoomFirst(): void {
    const { workload, application } = this;
    if (application.stateful.has(workload) && workload.replicas === 1) return this.recreate();
    if (workload.replicas === 1) return;
    this.setRollingUpdate(0, 1);
    this.addProbeAndDelay();
  }

  relaxProbe({ loss, detail }: Finding): void {
    for (const container of this.workload.spec.containers) {
      const { livenessProbe, startupProbe } = container;
      const { httpGet, tcpSocket, grpc, exec } = startupProbe ?? livenessProbe ?? {};
      const port = (livenessProbe?.httpGet ?? livenessProbe?.grpc)?.port;
      const isStarting = loss.is === 'blocked' || detail === 'startupProbe';
      if (isStarting && (httpGet ?? tcpSocket ?? grpc ?? exec))
        this.patchContainer(container, {
          startupProbe: { httpGet, tcpSocket, grpc, exec, periodSeconds: 5, failureThreshold: 60 },
        });
      else if (port !== undefined)
        this.patchContainer(container, {
          livenessProbe: { httpGet: null, grpc: null, tcpSocket: { port } },
        });
    }
  }

  raiseCpuLimits(): void {
    for (const container of this.workload.spec.containers) {
      const limit = container.resources?.limits?.['cpu'];
      if (limit !== undefined)
        this.patchContainer(container, {
          resources: { limits: { cpu: `${3 * amountOf('cpu', limit)}m` } },
        });
    }
  }

  addCpuRequests(): void {
    for (const container of this.workload.spec.containers)
      if (container.resources?.requests?.['cpu'] === undefined)
        this.patchContainer(container, { resources: { requests: { cpu: '100m' } } });
  }

  addClaim({ loss }: Finding): void {
    const { workload, application } = this;
    const { name, spec, replicas } = workload;
    const data = application.data
      .get(workload)
      ?.find((each) => loss.is === 'data' && each.directory === loss.directory);
    const hasClass = [...application.copy.cluster.of<StorageClass>('StorageClass').values()].some(
      ({ metadata }) =>
        metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true',
    );
    // Several replicas need a claim each, and a StatefulSet's claim templates cannot be changed.
    if (
      !data ||
      !hasClass ||
      replicas > 1 ||
      data.volume?.persistentVolumeClaim ||
      !this.isFirst('claim')
    )
      return;
    const claimName = `${name.name}-data`;
    const size = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    this.change.create(this.newObject('v1', 'PersistentVolumeClaim', claimName, size));
    const container = spec.containers.find((each) => each.name === data.container) as Container;
    const mounts = allContainersOf(spec)
      .flatMap(({ volumeMounts = [] }) => volumeMounts)
      .filter((mount) => mount.name === data.volume?.name);
    const volume = data.volume?.name ?? claimName;
    this.patchPods({
      volumes: [
        { name: volume, emptyDir: null, hostPath: null, persistentVolumeClaim: { claimName } },
      ].map(withoutAbsent(data.volume)),
    });
    // A new disk has `lost+found`, which stops some databases, and belongs to root.
    const [{ mountPath = data.directory, subPath = undefined } = {}] = mounts;
    if (mounts.length <= 1 && subPath === undefined)
      this.patchContainer(container, {
        volumeMounts: [{ name: volume, mountPath, subPath: 'data' }],
      });
    const user = container.securityContext?.runAsUser ?? spec.securityContext?.runAsUser;
    if (user && spec.securityContext?.fsGroup === undefined)
      this.patchPods({ securityContext: { fsGroup: user } });
    this.recreate();
  }

  /** Replaces a Pod by a Deployment. */
  addController(): void {
    const { workload, application } = this;
    const { name, labels, object } = workload;
    const isStateful = application.stateful.has(workload);
    const servers = this.servers();
    const isToken = ({ name: volume }: { readonly name: string }): boolean =>
      volume.startsWith('kube-api-access-');
    const { spec } = manifestOf(object) as unknown as Workload;
    const containers = (list: readonly Container[] = []) =>
      list.map((container) => {
        const { terminationMessagePath: _, terminationMessagePolicy: __, ...own } = container;
        const port = servers.find((each) => each.container.name === own.name)?.port;
        return {
          ...own,
          ...(port && {
            readinessProbe: own.readinessProbe ?? { tcpSocket: { port } },
            lifecycle: { preStop: { sleep: { seconds: stopDelaySeconds } }, ...own.lifecycle },
          }),
          volumeMounts: own.volumeMounts?.filter((each) => !isToken(each)),
        };
      });
    const { serviceAccountName, securityContext, nodeSelector, affinity, imagePullSecrets } = spec;
    // The cluster copies these labels from a Pod's node.
    const own = Object.entries(labels).filter(
      ([key]) => !key.startsWith('topology.kubernetes.io/'),
    );
    const matchLabels = own.length > 0 ? Object.fromEntries(own) : { app: name.name };
    const template = {
      metadata: { labels: matchLabels },
      spec: {
        ...{
          initContainers: containers(spec.initContainers),
          containers: containers(spec.containers),
        },
        volumes: spec.volumes?.filter((each) => !isToken(each)),
        ...{ serviceAccountName, securityContext, nodeSelector, affinity, imagePullSecrets },
      },
    };
    const deployment = { replicas: isStateful ? 1 : 2, selector: { matchLabels }, template };
    this.change.create(
      this.newObject('apps/v1', 'Deployment', name.name, withoutEmpty(deployment)),
    );
    this.change.delete(object);
    this.result = { ...name, kind: 'Deployment' };
  }

  private spread(): void {
    const { spec, object, name } = this.workload;
    const topologyKey = zonesOf(this.application).length > 1 ? zoneLabel : 'kubernetes.io/hostname';
    const isSpread = spec.topologySpreadConstraints?.some(
      (each) => each.topologyKey === topologyKey && each.whenUnsatisfiable === 'DoNotSchedule',
    );
    if (isSpread || !this.isFirst('spread')) return;
    const constraint = {
      ...{ topologyKey, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', nodeTaintsPolicy: 'Honor' },
      labelSelector: (object as Deployment).spec.selector,
      ...(name.kind === 'Deployment' && { matchLabelKeys: ['pod-template-hash'] }),
    };
    this.patchPods({ topologySpreadConstraints: [constraint] });
  }

  private recreate(): void {
    const { name, object } = this.workload;
    if (name.kind === 'Deployment' && (object as Deployment).spec.strategy?.type !== 'Recreate')
      this.change.patch(object, { spec: { strategy: { type: 'Recreate', rollingUpdate: null } } });
  }

  /** Returns the containers to which a Service sends requests, each with such a port. */
  private servers(): { readonly container: Container; readonly port: number | string }[] {
    const { containers } = this.workload.spec;
    const targets = this.workload.targetPorts;
    const declaring = containers.flatMap((container) => {
      const port = targets.find((target) =>
        container.ports?.some(
          ({ name, containerPort }) => target === name || target === containerPort,
        ),
      );
      return port === undefined ? [] : { container, port };
    });
    const [[container], [port]] = [containers, targets];
    return declaring.length === 0 && container && port ? [{ container, port }] : declaring;
  }

  private isFirst(step: string): boolean {
    return !this.done.has(step) && this.done.add(step).has(step);
  }

  private newObject(apiVersion: string, kind: string, name: string, spec: object): NewObject {
    return { apiVersion, kind, metadata: { name, namespace: this.workload.name.namespace }, spec };
  }

  private patchPods(spec: object): void {
    this.change.patch(this.workload.object, { spec: { template: { spec } } });
  }

  private patchContainer({ name }: Container, fields: object): void {
    this.patchPods({ containers: [{ name, ...JSON.parse(JSON.stringify(fields)) }] });
  }
}

/** Drops the deletions of fields that an item does not have. */
const withoutAbsent =
  (item: object | undefined) =>
  (patch: object): object =>
    Object.fromEntries(
      Object.entries(patch).filter(([key, value]) => value !== null || key in (item ?? {})),
    );

/** Drops the empty lists and maps of a manifest, except an `emptyDir`. */
const withoutEmpty = (manifest: object): object =>
  JSON.parse(
    JSON.stringify(manifest, (key, value: unknown) =>
      key !== 'emptyDir' && typeof value === 'object' && Object.keys(value ?? {}).length === 0
        ? undefined
        : value,
    ),
  ) as object;

type Recipe = (builder: RemedyBuilder, finding: Finding, workload: Workload) => void;

const addRedundancy: Recipe = (builder, finding) => builder.addRedundancy(kindsOf(finding));
const separate: Recipe = (builder, finding) => {
  builder.stopAffinity();
  builder.addRedundancy(kindsOf(finding));
};

const recipes: Readonly<Record<Weakness, Recipe | undefined>> = {
  'no-controller': (builder) => builder.addController(),
  'single-replica': addRedundancy,
  'no-readiness-probe': (builder) => builder.addProbeAndDelay(),
  'no-stop-delay': (builder) => builder.addProbeAndDelay(),
  'rollout-strategy': (builder) => {
    builder.setRollingUpdate(1, 0);
    builder.addProbeAndDelay();
  },
  'stalled-rollout': (builder) => builder.makeRoomFirst(),
  'liveness-probe': (builder, finding) => builder.relaxProbe(finding),
  'no-budget': addRedundancy,
  'blocking-budget': (builder, finding) => {
    builder.allowOneEviction();
    builder.addRedundancy(kindsOf(finding));
  },
  'same-node': separate,
  'same-zone': separate,
  pinned: (builder, finding) => {
    builder.unpin(finding.detail);
    builder.addRedundancy(kindsOf(finding));
  },
  'no-claim': (builder, finding) => builder.addClaim(finding),
  'node-storage': (builder, finding) => builder.addClaim(finding),
  'cpu-limit': (builder) => builder.raiseCpuLimits(),
  overloaded: (builder, _, { replicas }) => builder.scale(3 * replicas),
  'autoscaler-stuck': (builder) => builder.addCpuRequests(),
  unexplained: undefined,
};

export interface ProposedRemedy {
  readonly change: Change;
  /** The workload after the change. */
  readonly result: ObjectName;
}

/** Returns one change for these findings of a workload, or undefined if there is no usual one. */
export function proposeRemedy(
  application: Application,
  workload: Workload,
  findings: readonly Finding[],
): ProposedRemedy | undefined {
  const builder = new RemedyBuilder(application, workload);
  // Most fields of a Pod cannot be changed.
  const wanted = findings.filter(
    (each) => workload.name.kind !== 'Pod' || each.weakness === 'no-controller',
  );
  for (const finding of wanted) recipes[finding.weakness]?.(builder, finding, workload);
  return builder.change.isEmpty ? undefined : builder;
}
