/**
 * The Tigera operator: installs Calico as the Installation `default` says, and reports in the
 * TigeraStatus `calico`. Upstream: tigera/operator, pkg/controller/installation.
 *
 * Simplified (Pod network): Calico's operator installs only calico-node and calico-kube-controllers:
 * no Typha, CSI driver, API server, Goldmane or Whisker. It does not change an IPPool that exists.
 */
import type { ApiObject } from '../../api/object.ts';
import type { DaemonSet, Deployment } from '../../api/types.gen.ts';
import { type Process, type Program, sleep } from '../../host/index.ts';
import { showNote, reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { type Reason, type Resource, objectPath, resources } from '../../k8s/client/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { ControlLoop, type NewObject } from '../control-loop.ts';
import {
  type Installation,
  calicoNamespace,
  componentsOf,
  poolsOf,
  settingsOf,
} from './installation.ts';
import { readPodSubnet } from './ipam.ts';
import { log } from './log.ts';
import {
  installations,
  operatorDefinitions,
  operatorGroup,
  resourceOf,
  tigeraStatuses,
} from './resources.ts';
import { installationFields } from './settings.ts';

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly message?: string;
}

type TigeraStatus = ApiObject & {
  readonly status?: { readonly conditions?: readonly Condition[] };
};

const because: Reason = ['the operator installs Calico'];

/** Returns the operator that installs this release of Calico. */
export const tigeraOperator = (tag: string): Program => ({
  name: 'operator',
  onSigterm: { exitCode: 0 },
  *main(process) {
    const loop = ControlLoop.connect(process, (message) => log(process, 'ERROR', message));
    if (loop === undefined) return 1;
    if (process.args.some((word) => /^--?manage-crds(=true)?$/.test(word))) {
      for (const definition of operatorDefinitions()) yield* createObject(loop, definition);
      if (loop.hasFailed) return 1;
      // The API server needs a moment to serve them.
      yield* sleep(500);
    }
    log(process, 'INFO', `Watching the Installation "default", to install Calico ${tag}`);
    const operator = new Operator(process, loop, tag);
    return yield* loop.run(() => operator.reconcile());
  },
});

const resourceFor = ({ apiVersion, kind }: JsonObject): Resource =>
  resourceOf(String(apiVersion).replace(/\/?v1$/, ''), String(kind), true);

const createObject = (loop: ControlLoop, object: JsonObject): Coroutine<unknown> =>
  loop.create(resourceFor(object), object as unknown as NewObject, because);

function ownedBy({ metadata: { name, uid = '' } }: Installation, object: JsonObject): JsonObject {
  const owner = {
    apiVersion: `${operatorGroup}/v1`,
    kind: 'Installation',
    name,
    uid,
    controller: true,
  };
  return {
    ...object,
    metadata: { ...(object['metadata'] as JsonObject), ownerReferences: [owner] },
  };
}

class Operator {
  private readonly process: Process;
  private readonly loop: ControlLoop;
  private readonly tag: string;
  private readonly installations: () => readonly Installation[];
  private readonly statuses: () => readonly TigeraStatus[];
  private readonly daemonSets: () => readonly DaemonSet[];
  private readonly deployments: () => readonly Deployment[];
  /** The generations of the Installation and the workloads at the last installation. */
  private installed = '';
  private problem: string | undefined;

  constructor(process: Process, loop: ControlLoop, tag: string) {
    this.process = process;
    this.loop = loop;
    this.tag = tag;
    this.installations = loop.watch(installations);
    this.statuses = loop.watch(tigeraStatuses);
    this.daemonSets = loop.watch(resources.DaemonSet);
    this.deployments = loop.watch(resources.Deployment);
  }

  *reconcile(): Coroutine {
    const installation = this.installations().find(({ metadata }) => metadata.name === 'default');
    reportNotSimulated(
      this.process,
      installationFields,
      installation ? settingsOf(installation) : [],
    );
    if (installation === undefined || installation.metadata.deletionTimestamp) return;
    const isOwn = ({ metadata }: DaemonSet | Deployment) =>
      metadata.namespace === calicoNamespace &&
      /^calico-(node|kube-controllers)$/.test(metadata.name);
    const node = this.daemonSets().find(isOwn);
    const controllers = this.deployments().find(isOwn);
    const generations = [installation, node, controllers]
      .map((object) => `${object?.metadata.uid}/${object?.metadata.generation}`)
      .join();
    if (generations !== this.installed) yield* this.install(installation);
    if (this.loop.hasFailed) return;
    this.installed = generations;
    const { numberReady = 0, desiredNumberScheduled } = node?.status ?? {};
    const isAvailable =
      numberReady > 0 &&
      numberReady === desiredNumberScheduled &&
      Boolean(controllers?.status?.readyReplicas);
    if (this.problem !== undefined) yield* this.report(installation, 'Degraded', this.problem);
    else if (isAvailable) yield* this.report(installation, 'Available', 'All objects available');
    else
      yield* this.report(installation, 'Progressing', `Waiting for the Pods in ${calicoNamespace}`);
  }

  private *install(installation: Installation): Coroutine {
    const { loop } = this;
    const pools = poolsOf(installation, yield* readPodSubnet(loop));
    if (loop.hasFailed) return;
    this.problem = typeof pools === 'string' ? pools : undefined;
    if (typeof pools === 'string') {
      showNote(this.process, 'calicoInstallation', { problem: pools });
      return log(this.process, 'ERROR', pools);
    }
    for (const pool of pools) yield* createObject(loop, pool);
    for (const component of componentsOf(installation, this.tag)) {
      const body = ownedBy(installation, component);
      const created = yield* createObject(loop, body);
      if (
        created === undefined &&
        /^(DaemonSet|Deployment|ClusterRoleBinding)$/.test(String(body['kind']))
      )
        yield* this.update(body);
    }
  }

  /** Replaces an object, except for its metadata. */
  private *update(wanted: JsonObject): Coroutine {
    const { name, namespace } = (wanted as unknown as NewObject).metadata;
    const path = objectPath(resourceFor(wanted), namespace ? `${namespace}/${name}` : name);
    const old = yield* this.loop.call({ method: 'GET', path, because });
    if (old === undefined) return;
    yield* this.loop.call({
      method: 'PUT',
      path,
      body: { ...wanted, metadata: old.metadata },
      because,
    });
  }

  /** Makes `state` the only true condition of the TigeraStatus. */
  private *report(installation: Installation, state: string, message: string): Coroutine {
    const old = this.statuses().find(({ metadata }) => metadata.name === 'calico');
    if (old === undefined) {
      const object = {
        apiVersion: `${operatorGroup}/v1`,
        kind: 'TigeraStatus',
        metadata: { name: 'calico' },
        spec: {},
      };
      yield* createObject(this.loop, ownedBy(installation, object));
      return;
    }
    const before = old.status?.conditions;
    if (Array.isArray(before) && before.some((condition) => condition?.message === message)) return;
    const lastTransitionTime = formatTime(this.process.site.clock);
    const conditions = ['Available', 'Progressing', 'Degraded'].map((type) => ({
      type,
      lastTransitionTime,
      ...(type === state ? { status: 'True', message } : { status: 'False' }),
    }));
    const path = objectPath(tigeraStatuses, 'calico', 'status');
    yield* this.loop.call(
      { method: 'PUT', path, body: { ...old, status: { conditions } }, because },
      [409],
    );
  }
}
