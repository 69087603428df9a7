/**
 * `karmadactl join` and `unjoin`. Upstream: karmada pkg/karmadactl/join, pkg/karmadactl/unjoin,
 * pkg/util/credential.go.
 *
 * Simplified (Federation): `karmadactl join` creates no impersonator account.
 */
import { isDnsLabel } from '../../../api/name-rules.ts';
import {
  account,
  clusterBinding,
  clusterRole,
  serviceAccount,
} from '../../../api/object-builders.ts';
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Secret } from '../../../api/types.gen.ts';
import { sleep } from '../../../host/index.ts';
import { groupVersionOf, type Resource, resources } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { formatGoDuration, parseGoDuration } from '../../../lib/go/duration.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { bareMessage, cmdError } from '../../kubectl/errors.ts';
import { type Cluster, clusters, executionSpaceOf, systemLabel, works } from '../api.ts';
import { ownerReferenceTo } from '../view.ts';
import {
  booleanFlag,
  ClusterClient,
  type Command,
  dryRunFlag,
  type Invocation,
  listFlag,
  textFlag,
} from './context.ts';

const roleBindings: Resource = {
  ...resources.ClusterRole,
  kind: 'ClusterRoleBinding',
  plural: 'clusterrolebindings',
};

const memberFlags = {
  'cluster-context': textFlag(
    "The member's context in its kubeconfig. The default is the current one.",
  ),
  'cluster-kubeconfig': textFlag("The path of the member's kubeconfig."),
  'cluster-namespace': textFlag("The namespace for the member's credentials.", 'karmada-cluster'),
  'dry-run': dryRunFlag,
};

const accountOf = (cluster: string): string => `karmada-${cluster}`;
const roleOf = (cluster: string): string => `karmada-controller-manager:${accountOf(cluster)}`;

export const systemNamespace = (name: string): JsonObject => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, labels: { [systemLabel]: 'true' } },
});

function clusterNameOf({ args: [name, ...others] }: Invocation): string {
  if (others.length > 0) throw cmdError('only the cluster name is allowed as an argument');
  if (name === undefined) throw cmdError('cluster name is required');
  return name;
}

function connectToMember({ process, flags }: Invocation): ClusterClient {
  const [kubeconfig, context] = [
    String(flags['cluster-kubeconfig']),
    String(flags['cluster-context']),
  ];
  const member = new ClusterClient(process, { kubeconfig, context });
  try {
    void member.settings;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw cmdError(`failed to get joining cluster config. error: ${bareMessage(error)}`);
  }
  return member;
}

export const join: Command = {
  summary: 'Add a member cluster, to which Karmada then sends workloads',
  usage: 'join CLUSTER_NAME --cluster-kubeconfig=FILE',
  flags: {
    ...memberFlags,
    'cluster-provider': textFlag("The member's provider, for a policy's fieldSelector."),
    'cluster-region': textFlag("The member's region."),
    'cluster-zones': listFlag("The member's zones."),
  },
  notSimulated: 'karmada-as karmada-as-group karmada-as-uid',
  *run(invocation) {
    const { process, karmada, flags } = invocation;
    const name = clusterNameOf(invocation);
    const problems = name.length > 48 ? ['must be no more than 48 characters'] : isDnsLabel(name);
    if (problems.length > 0) throw cmdError(`invalid cluster name(${name}): ${problems.join(';')}`);
    const member = connectToMember(invocation);
    if (flags['dry-run']) return;
    const { 'cluster-provider': provider, 'cluster-region': region } = flags;
    const zones = flags['cluster-zones'] as readonly string[];
    const properties = {
      ...(provider !== '' && { provider: String(provider) }),
      ...(region !== '' && { region: String(region) }),
      ...(zones.length > 0 && { zones }),
    };
    const namespace = String(flags['cluster-namespace']);
    yield* joinCluster(karmada, member, { name, namespace, properties });
    process.print(`cluster(${name}) is joined successfully\n`);
  },
};

interface Registration {
  readonly name: string;
  /** The namespace of the ServiceAccount in the member, and of the Secret in Karmada. */
  readonly namespace: string;
  readonly properties?: JsonObject;
}

/** Creates an account in the member, and stores its token and the member's address in Karmada. */
export function* joinCluster(
  karmada: ClusterClient,
  member: ClusterClient,
  options: Registration,
): Coroutine {
  const { name, namespace } = options;
  const id =
    (yield* member.find<ApiObject>(resources.Namespace, 'kube-system'))?.metadata.uid ?? '';
  const known = yield* karmada.list<Cluster>(clusters);
  if (known.some(({ metadata, spec }) => metadata.name === name || spec.id === id))
    throw cmdError(`the cluster ID ${id} or the cluster name ${name} has been registered`);
  const { token = '', 'ca.crt': caBundle = '' } = yield* createAccount(member, options);
  const secret = { data: { caBundle, token } };
  const key = `${namespace}/${name}`;
  yield* karmada.ensure(resources.Namespace, systemNamespace(namespace));
  // The Secret of an earlier Cluster with this name may still wait for the garbage collector.
  yield* karmada.remove(resources.Secret, key);
  const metadata = { name, namespace, labels: { [systemLabel]: 'true' } };
  yield* karmada.ensure(resources.Secret, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata,
    ...secret,
  });
  const apiEndpoint = member.settings.server;
  yield* karmada.ensure(clusters, {
    apiVersion: groupVersionOf(clusters),
    kind: clusters.kind,
    metadata: { name },
    spec: {
      id,
      syncMode: 'Push',
      apiEndpoint,
      secretRef: { namespace, name },
      ...options.properties,
    },
  });
  const cluster = yield* karmada.find<Cluster>(clusters, name);
  const ownerReferences = cluster ? [ownerReferenceTo(cluster)] : [];
  yield* karmada.patch(resources.Secret, key, { metadata: { ownerReferences } });
}

/** Creates a ServiceAccount with all rights. Returns the data of its token's Secret. */
function* createAccount(
  member: ClusterClient,
  { name: cluster, namespace }: Registration,
): Coroutine<Readonly<Record<string, string>>> {
  const [name, role] = [accountOf(cluster), roleOf(cluster)];
  const rules = [
    { apiGroups: ['*'], resources: ['*'], verbs: ['*'] },
    { nonResourceURLs: ['*'], verbs: ['get'] },
  ];
  yield* member.ensure(resources.Namespace, systemNamespace(namespace));
  yield* member.ensure(resources.ServiceAccount, serviceAccount(name, namespace));
  yield* member.ensure(resources.ClusterRole, clusterRole(role, rules));
  yield* member.ensure(roleBindings, clusterBinding(role, role, account(name, namespace)));
  yield* member.ensure(resources.Secret, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace, annotations: { 'kubernetes.io/service-account.name': name } },
    type: 'kubernetes.io/service-account-token',
  });
  for (let tries = 0; tries < 30; tries++) {
    const data = (yield* member.find<Secret>(resources.Secret, `${namespace}/${name}`))?.data;
    if (data?.['token']) return data;
    yield* sleep(1_000);
  }
  throw cmdError(
    `failed to get serviceAccount secret from cluster(${cluster}), error: context deadline exceeded`,
  );
}

export const unjoin: Command = {
  summary: 'Stop managing a member cluster',
  usage: 'unjoin CLUSTER_NAME [--cluster-kubeconfig=FILE]',
  flags: {
    ...memberFlags,
    force: booleanFlag('After --wait, remove the finalizers. The copies may stay in the member.'),
    wait: { type: 'duration', default: '1m0s', usage: 'How long to wait for the removal.' },
  },
  *run(invocation) {
    const { karmada, flags } = invocation;
    const name = clusterNameOf(invocation);
    const waitMs = parseGoDuration(String(flags['wait'])) ?? 0;
    if (waitMs <= 0)
      throw cmdError(
        ` --wait ${formatGoDuration(waitMs)}  must be a positive duration, e.g. 1m0s `,
      );
    const member = flags['cluster-kubeconfig'] === '' ? undefined : connectToMember(invocation);
    if ((yield* karmada.find(clusters, name)) === undefined)
      throw cmdError(`no cluster object ${name} found in karmada control Plane`);
    if (flags['dry-run']) return;
    yield* karmada.remove(clusters, name);
    if (!(yield* waitUntilGone(karmada, name, waitMs))) {
      if (!flags['force']) throw cmdError('context deadline exceeded');
      yield* removeFinalizers(karmada, name);
    }
    try {
      if (member)
        yield* deleteAccount(member, { name, namespace: String(flags['cluster-namespace']) });
    } catch (error) {
      if (!flags['force'] || !(error instanceof CommandError)) throw error;
      const message = `Force deletion. Could not clean up unjoining cluster "${name}": ${bareMessage(error)}.`;
      karmada.log('E', 'unjoin.go:247', message);
    }
  },
};

function* waitUntilGone(karmada: ClusterClient, name: string, waitMs: number): Coroutine<boolean> {
  for (let waited = 0; waited < waitMs; waited += 1_000) {
    yield* sleep(1_000);
    if ((yield* karmada.find(clusters, name)) === undefined) return true;
    karmada.log('I', 'cluster.go:67', `Waiting for the cluster object ${name} to be deleted`);
  }
  return false;
}

function* removeFinalizers(karmada: ClusterClient, name: string): Coroutine {
  const patch = { metadata: { finalizers: null } };
  for (const work of yield* karmada.list<ApiObject>(works, executionSpaceOf(name)))
    yield* karmada.patch(works, keyOf(work), patch);
  yield* karmada.remove(resources.Namespace, executionSpaceOf(name));
  if (yield* karmada.find(clusters, name)) yield* karmada.patch(clusters, name, patch);
}

function* deleteAccount(member: ClusterClient, { name, namespace }: Registration): Coroutine {
  yield* member.remove(roleBindings, roleOf(name));
  yield* member.remove(resources.ClusterRole, roleOf(name));
  yield* member.remove(resources.ServiceAccount, `${namespace}/${accountOf(name)}`);
  yield* member.remove(resources.Namespace, namespace);
}
