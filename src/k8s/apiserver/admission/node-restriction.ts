/**
 * Lets a kubelet change only its own Node and the Pods bound to it. Follows
 * plugin/pkg/admission/noderestriction/admission.go.
 *
 * Simplified (Authentication and authorization): The NodeRestriction plugin lets a kubelet write
 * any field of a PersistentVolumeClaim's status. Only the Node authorizer checks a kubelet's token
 * requests.
 */
import type { ApiObject } from '../../../api/object.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { isDeepEqual } from '../../../api/equal.ts';
import type { Node, Pod } from '../../../api/types.gen.ts';
import { nodeOf } from '../node-authorizer.ts';
import { referencesOf } from './mirror-pod.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';
import { forbid } from './forbid.ts';

const mirror = 'kubernetes.io/config.mirror';
const restricted = 'node-restriction.kubernetes.io';

export const nodeRestriction: AdmissionPlugin = {
  name: 'NodeRestriction',
  isOffByDefault: true,
  isDynamic: true,
  handles: ({ context }) => context.user.name.startsWith('system:node:'),
  // oxlint-disable-next-line require-yield -- plugins are coroutines, whether or not they have to wait
  *admit(attributes, object) {
    const node = nodeOf(attributes.context.user);
    if (node !== undefined)
      restrict(object === attributes.object ? attributes : { ...attributes, object }, node);
    return object;
  },
  // Deletions and evictions are only validated, never mutated.
  // oxlint-disable-next-line require-yield -- as above
  *validate(attributes) {
    const node = nodeOf(attributes.context.user);
    if (node !== undefined && attributes.object === undefined) restrict(attributes, node);
  },
};

function restrict(attributes: AdmissionAttributes, node: string): void {
  const { group, kind } = attributes.resource.kind;
  switch (`${group}/${kind}`) {
    case '/Pod':
      return restrictPod(attributes, node);
    case '/Node':
      return restrictNode(attributes, node);
    case '/PersistentVolumeClaim':
      if (attributes.subresource === 'status') return;
      return forbid(attributes, 'may only update PVC status');
    case 'coordination.k8s.io/Lease':
      return restrictLease(attributes, node);
    case 'storage.k8s.io/CSINode':
      if (nameOf(attributes) === node) return;
      return forbid(
        attributes,
        'can only access CSINode with the same name as the requesting node',
      );
    default:
  }
}

const nameOf = ({ object, context }: AdmissionAttributes): string =>
  context.route.name || (object?.metadata.name ?? '');

function restrictPod(attributes: AdmissionAttributes, node: string): void {
  const { operation, previous, context, subresource = '' } = attributes;
  const named = goQuote(node);
  if (operation === 'UPDATE') {
    if (subresource !== 'status') {
      forbid(
        attributes,
        `unexpected operation "UPDATE", node ${named} can only create and delete mirror pods`,
      );
    }
    return restrictStatus(attributes, node);
  }
  if (operation === 'CREATE' && subresource === '') return restrictNewPod(attributes, node);
  const pods = attributes.resource;
  const entry = pods.cache.get(pods.key(context.route.namespace, context.route.name));
  const pod = (previous ?? entry?.object) as Pod | undefined;
  if (pod === undefined || pod.spec?.nodeName === node) return;
  forbid(
    attributes,
    subresource === 'eviction'
      ? `node ${node} can only evict pods with spec.nodeName set to itself`
      : `node ${named} can only delete pods with spec.nodeName set to itself`,
  );
}

function restrictStatus(attributes: AdmissionAttributes, node: string): void {
  const { previous, object } = attributes;
  if ((previous as Pod).spec?.nodeName !== node) {
    forbid(
      attributes,
      `node ${goQuote(node)} can only update pod status for pods with spec.nodeName set to itself`,
    );
  }
  if (!isDeepEqual(previous?.metadata.labels ?? {}, object?.metadata.labels ?? {})) {
    forbid(attributes, `node ${goQuote(node)} cannot update labels through pod status`);
  }
}

/** A node may create only mirror Pods, which represent static Pods that it already runs. */
function restrictNewPod(attributes: AdmissionAttributes, node: string): void {
  const { metadata, spec } = attributes.object as Pod;
  const named = goQuote(node);
  if (metadata.annotations?.[mirror] === undefined) {
    forbid(
      attributes,
      `pod does not have ${goQuote(mirror)} annotation, node ${named} can only create mirror pods`,
    );
  }
  if (spec?.nodeName !== node) {
    forbid(attributes, `node ${named} can only create pods with spec.nodeName set to itself`);
  }
  restrictOwner(attributes, node);
  if (spec.serviceAccountName) {
    forbid(attributes, `node ${named} can not create pods that reference a service account`);
  }
  const [what] = referencesOf(spec);
  if (what === undefined) return;
  forbid(attributes, `node ${named} can not create pods that reference ${what}`);
}

function restrictOwner(attributes: AdmissionAttributes, node: string): void {
  const named = goQuote(node);
  const owners = attributes.object?.metadata.ownerReferences ?? [];
  const itself = 'owner reference set to itself';
  if (owners.length > 1) {
    forbid(attributes, `node ${named} can only create pods with a single ${itself}`);
  }
  const [owner] = owners;
  if (owner?.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node) {
    forbid(attributes, `node ${named} can only create pods with an ${itself}`);
  }
  if (owner.controller !== true) {
    forbid(attributes, `node ${named} can only create pods with a controller ${itself}`);
  }
  if (owner.blockOwnerDeletion === true) {
    forbid(attributes, `node ${named} must not set blockOwnerDeletion on an owner reference`);
  }
  const nodes = attributes.context.server.registry.named('nodes');
  const uid = nodes?.cache.get(nodes.key('', node))?.object.metadata.uid;
  if (uid === undefined || uid === owner.uid) return;
  forbid(attributes, `node ${node} UID mismatch: expected ${owner.uid} got ${uid}`);
}

function restrictNode(attributes: AdmissionAttributes, node: string): void {
  const { operation, object, previous } = attributes;
  const named = goQuote(node);
  const name = nameOf(attributes);
  if (name !== node) {
    forbid(attributes, `node ${named} is not allowed to modify node ${goQuote(name)}`);
  }
  if (object === undefined) return;
  if (previous !== undefined && !isDeepEqual(taintsOf(object), taintsOf(previous))) {
    forbid(attributes, `node ${named} is not allowed to modify taints`);
  }
  const labels = forbiddenLabels(object.metadata.labels ?? {}, previous?.metadata.labels ?? {});
  if (labels.length === 0) return;
  forbid(
    attributes,
    operation === 'CREATE'
      ? `node ${named} is not allowed to set the following labels: ${labels.join(', ')}`
      : `is not allowed to modify labels: ${labels.join(', ')}`,
  );
}

const taintsOf = (node: ApiObject): readonly unknown[] => (node as Node).spec?.taints ?? [];

type Labels = Readonly<Record<string, string>>;

/** Returns the changed labels that a kubelet may not change. */
function forbiddenLabels(now: Labels, before: Labels): readonly string[] {
  const names = [...new Set([...Object.keys(now), ...Object.keys(before)])].sort();
  return names.filter((name) => {
    if (now[name] === before[name]) return false;
    const domain = name.includes('/') ? (name.split('/')[0] as string) : '';
    if (isIn(domain, restricted)) return true;
    return (
      (isIn(domain, 'kubernetes.io') || isIn(domain, 'k8s.io')) && !isKubeletLabel(name, domain)
    );
  });
}

const isIn = (domain: string, parent: string): boolean =>
  domain === parent || domain.endsWith(`.${parent}`);

const kubeletLabels = new Set(
  (
    'kubernetes.io/hostname kubernetes.io/os kubernetes.io/arch ' +
    'topology.kubernetes.io/zone topology.kubernetes.io/region ' +
    'failure-domain.beta.kubernetes.io/zone failure-domain.beta.kubernetes.io/region ' +
    'node.kubernetes.io/instance-type beta.kubernetes.io/instance-type ' +
    'beta.kubernetes.io/os beta.kubernetes.io/arch'
  ).split(' '),
);

const isKubeletLabel = (name: string, domain: string): boolean =>
  kubeletLabels.has(name) ||
  isIn(domain, 'kubelet.kubernetes.io') ||
  isIn(domain, 'node.kubernetes.io');

function restrictLease(attributes: AdmissionAttributes, node: string): void {
  if (attributes.context.route.namespace !== 'kube-node-lease') {
    forbid(attributes, 'can only access leases in the "kube-node-lease" system namespace');
  }
  if (nameOf(attributes) === node) return;
  forbid(attributes, 'can only access node lease with the same name as the requesting node');
}
