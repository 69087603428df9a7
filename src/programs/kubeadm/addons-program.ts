/**
 * The last phases of `kubeadm init`, as a program on the control plane: it waits for the API
 * server, then creates the add-ons and other objects. It starts at every boot, and leaves existing
 * objects unchanged. The rig's Node is created in the same way.
 */
import { lastAppliedKey } from '../../api/last-applied.ts';
import type { Node } from '../../api/types.gen.ts';
import type { JsonObject } from '../../lib/json.ts';
import { mergePatch } from '../../api/patch/index.ts';
import { hollowNodeKey, zoneLabel } from '../../host/fleet/fleet.ts';
import { type Process, type Program, sleep } from '../../host/index.ts';
import {
  type ApiRequest,
  type ApiResponse,
  callApi,
  type ClientConfig,
  clientConfig,
  encodeCertificate,
  isOk,
  parseKubeconfig,
  type Reason,
} from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { releaseOf } from '../../k8s/client/release.ts';
import { criSocketMark } from './phases/kubelet-start.ts';
import { controlPlaneMarks } from './phases/mark-control-plane.ts';
import { type FinishedCluster, finishedObjects } from './phases/finished.ts';
import { collectionOf, markNode, type NodeMark } from './requests.ts';

const doneFile = '/var/lib/kubeadm-addons-done';

/** The objects that a program creates, and the kubeconfig and field manager that it uses. */
interface BootstrapObjects {
  readonly name: string;
  readonly kubeconfig: string;
  readonly objects: readonly JsonObject[] | ((process: Process) => readonly JsonObject[]);
  readonly fieldManager: string;
  readonly because: Reason;
  /** The patches to apply to Nodes once they have registered. */
  readonly marks?: readonly NodeMark[];
  /** The objects to create once these nodes can run Pods. */
  readonly later?: {
    readonly nodes: readonly string[];
    readonly objects: () => readonly JsonObject[];
  };
}

/** The CA to use if the disk has none. */
const fallbackCa = encodeCertificate({ commonName: 'kubernetes', organizations: [] });

export const addonsProgram = (finished: FinishedCluster): Program =>
  bootstrapProgram({
    name: 'kubeadm',
    kubeconfig: '/etc/kubernetes/super-admin.conf',
    objects: (process) =>
      finishedObjects(
        finished,
        process.files.read('/etc/kubernetes/pki/ca.crt') ?? fallbackCa,
        process.site.clock,
      ),
    fieldManager: 'kubeadm',
    because: ['kubeadm init: add-ons'],
    marks: [
      ...finished.controlPlanes.map(({ node }): NodeMark => ({
        node,
        because: ['kubeadm init: mark-control-plane'],
        patch: (found: unknown) =>
          mergePatch(controlPlaneMarks(found, finished.taints), socketMark(finished)) as JsonObject,
      })),
      ...(Object.keys(workerMark(finished)).length === 0 ? [] : finished.workers).map(
        (node): NodeMark => ({
          node,
          because: ['kubeadm: which runtime the node has'],
          patch: () => workerMark(finished),
        }),
      ),
    ],
  });

const socketMark = ({ cluster }: FinishedCluster): JsonObject =>
  releaseHas(cluster.kubeadmRelease, 'kubeletInstanceConfig') ? {} : criSocketMark();

/** Returns the patch for a worker's Node. Among hollow nodes, it also gets its zone and its kind. */
function workerMark(finished: FinishedCluster): JsonObject {
  const { fleet } = finished;
  if (fleet === undefined) return socketMark(finished);
  const labels = { [hollowNodeKey]: 'false', [zoneLabel]: fleet.zones[0] };
  return mergePatch(socketMark(finished), { metadata: { labels } }) as JsonObject;
}

const markTries = 60;

/** Returns a program that creates objects once the API server is ready, and only once per disk. */
export const bootstrapProgram = (creator: BootstrapObjects): Program => ({
  name: creator.name,
  *main(process) {
    if (process.files.read(doneFile) !== undefined) return 0;
    const text = process.files.read(creator.kubeconfig) ?? '';
    const config = clientConfig(parseKubeconfig(text));
    if (config === undefined) return 1;
    while (!(yield* isUp(process, config))) yield* sleep(500);
    const { objects } = creator;
    const all = typeof objects === 'function' ? objects(process) : objects;
    for (const object of all) yield* create(process, config, object, { ...creator, all });
    for (const one of creator.marks ?? []) yield* mark(process, config, one);
    for (const node of creator.later?.nodes ?? []) yield* waitForNode(process, config, node);
    const later = creator.later?.objects() ?? [];
    for (const object of later) yield* create(process, config, object, { ...creator, all: later });
    process.files.write(doneFile, '');
    return 0;
  },
});

function sendRequest(
  process: Process,
  config: ClientConfig,
  request: ApiRequest,
): Coroutine<ApiResponse> {
  const { server, credential } = config;
  return callApi(
    process,
    { server, credential, userAgent: `kubeadm/${releaseOf(process)}` },
    request,
  );
}

function* isUp(process: Process, config: ClientConfig): Coroutine<boolean> {
  const { status } = yield* sendRequest(process, config, { method: 'GET', path: '/readyz' });
  return status === 200;
}

/** Creates an object. Retries while something that it depends on does not exist yet. */
function* create(
  process: Process,
  config: ClientConfig,
  object: JsonObject,
  { fieldManager, because, all }: BootstrapObjects & { readonly all: readonly JsonObject[] },
): Coroutine {
  for (let tries = 0; tries < 20; tries++) {
    const { status } = yield* sendRequest(process, config, {
      method: 'POST',
      path: collectionOf(object, all),
      query: { fieldManager: isApplied(object) ? 'kubectl-client-side-apply' : fieldManager },
      headers: { 'content-type': 'application/json' },
      body: object,
      because,
    });
    if (status === 201 || status === 409) return;
    yield* sleep(1000);
  }
}

/** Whether an object counts as applied by the user, like flannel, instead of created by kubeadm. */
const isApplied = ({ metadata }: JsonObject): boolean =>
  lastAppliedKey in ((metadata as { annotations?: JsonObject }).annotations ?? {});

/** Waits until a Node is Ready and has no taint, and gives up if it never is. */
function* waitForNode(process: Process, config: ClientConfig, name: string): Coroutine {
  for (let tries = 0; tries < markTries; tries++) {
    const path = `/api/v1/nodes/${name}`;
    const found = yield* sendRequest(process, config, { method: 'GET', path });
    // The API server taints a new Node as not ready.
    if (isOk(found) && !(found.body as unknown as Node).spec?.taints?.length) return;
    yield* sleep(500);
  }
}

/** Patches a Node, and gives up if it never registers. */
function* mark(process: Process, config: ClientConfig, wanted: NodeMark): Coroutine {
  for (let tries = 0; tries < markTries; tries++) {
    if (isOk(yield* markNode((request) => sendRequest(process, config, request), wanted))) return;
    yield* sleep(500);
  }
}
