/**
 * The default roles and bindings of a release: those of the oldest (`bootstrap-roles.json`), and the
 * rules that later ones added. Follows plugin/pkg/auth/authorizer/rbac/bootstrappolicy.
 *
 * Simplified (API server): A starting API server adds the rules that newer releases gave to the
 * default roles. It does not restore other rules that you removed from them.
 */
import { isDeepEqual } from '../../api/equal.ts';
import type { ClusterRole, PolicyRule } from '../../api/types.gen.ts';
import type { JsonObject } from '../../lib/json.ts';
import { type Difference, releaseHas } from '../../lib/kubernetes/differences.ts';
import oldest from './bootstrap-roles.json' with { type: 'json' };

const rule = (verbs: string, groups: string, resources: string): PolicyRule => ({
  verbs: verbs.split(' ').sort(),
  apiGroups: groups.split(','),
  resources: resources.split(' '),
});

const read = 'get list watch';
const devices = 'resource.k8s.io';
const certificates = 'certificates.k8s.io';
const events = rule('create patch update', ',events.k8s.io', 'events');

type Additions = Partial<Record<Difference, Readonly<Record<string, readonly PolicyRule[]>>>>;

/** The rules that each release added, by ClusterRole. */
const additions: Additions = {
  resourceClaimRoles: {
    'system:aggregate-to-edit': [
      rule(
        'create delete deletecollection patch update',
        devices,
        'resourceclaims resourceclaimtemplates',
      ),
    ],
    'system:aggregate-to-view': [
      rule(read, devices, 'resourceclaims resourceclaims/status resourceclaimtemplates'),
    ],
    'system:controller:resource-claim-controller': [
      rule(read, '', 'pods'),
      rule('update', '', 'pods/finalizers'),
      rule(`${read} create delete`, devices, 'resourceclaims'),
      rule('patch update', devices, 'resourceclaims resourceclaims/status'),
      rule('patch update', '', 'pods/status'),
      events,
    ],
    'system:controller:volumeattributesclass-protection-controller': [
      rule(read, '', 'persistentvolumeclaims'),
      rule(read, '', 'persistentvolumes'),
      rule(`${read} update`, 'storage.k8s.io', 'volumeattributesclasses'),
      events,
    ],
    'system:kube-scheduler': [
      rule(read, devices, 'deviceclasses'),
      rule(`${read} patch update`, devices, 'resourceclaims'),
      rule(`${read} patch update`, devices, 'resourceclaims/status'),
      rule('update', '', 'pods/finalizers'),
      rule(read, devices, 'resourceslices'),
    ],
    'system:monitoring': [rule('get', '', 'nodes/metrics')],
    'system:node': [
      rule('get', devices, 'resourceclaims'),
      rule('deletecollection', devices, 'resourceslices'),
      rule('get', '', 'serviceaccounts'),
    ],
  },
  deviceTaintRoles: {
    'system:controller:device-taint-eviction-controller': [
      rule(`${read} delete`, '', 'pods'),
      rule('patch update', '', 'pods/status'),
      rule(read, devices, 'resourceclaims'),
      rule(read, devices, 'resourceslices'),
      rule(read, devices, 'deviceclasses'),
      events,
    ],
  },
  podCertificateRoles: {
    'system:controller:kube-apiserver-serving-clustertrustbundle-publisher': [
      {
        ...rule('attest', certificates, 'signers'),
        resourceNames: ['kubernetes.io/kube-apiserver-serving'],
      },
      rule('create delete list update watch', certificates, 'clustertrustbundles'),
      events,
    ],
    'system:controller:podcertificaterequestcleaner': [
      rule(`${read} delete`, certificates, 'podcertificaterequests'),
    ],
    'system:controller:pvc-protection-controller': [
      rule('update', '', 'persistentvolumeclaims/status'),
    ],
    'system:controller:storage-version-migrator-controller': [
      rule('list patch', '*', '*'),
      rule('get', 'apiextensions.k8s.io', 'customresourcedefinitions'),
      rule('patch', 'apiextensions.k8s.io', 'customresourcedefinitions/status'),
      rule('update', 'storagemigration.k8s.io', 'storageversionmigrations/status'),
    ],
  },
};

export const trustBundleRole = 'system:cluster-trust-bundle-discovery';

const claimBinding = rule('patch update', devices, 'resourceclaims/binding');
const readTaintRules = rule(read, devices, 'devicetaintrules');
const readTrustBundles = rule(read, certificates, 'clustertrustbundles');

/** These follow `additions`, also in a role that both extend. */
const moreAdditions: Additions = {
  eventsGroupRoles: {
    'system:aggregate-to-edit': [
      rule('create delete deletecollection patch update', 'events.k8s.io', 'events'),
    ],
    'system:aggregate-to-view': [rule(read, 'events.k8s.io', 'events')],
    'system:node': [rule('create patch update', 'events.k8s.io', 'events')],
  },
  deviceTaintRoles: {
    'system:controller:resource-claim-controller': [claimBinding],
    'system:kube-scheduler': [rule('create delete', devices, 'resourceclaims'), claimBinding],
    'system:monitoring': [{ verbs: ['get'], nonResourceURLs: ['/flagz', '/statusz'] }],
  },
  podCertificateRoles: {
    [trustBundleRole]: [readTrustBundles],
    'system:controller:device-taint-eviction-controller': [
      rule('patch update', devices, 'devicetaintrules/status'),
      readTaintRules,
    ],
    'system:kube-scheduler': [readTaintRules],
    'system:node': [
      readTrustBundles,
      rule(`${read} create`, certificates, 'podcertificaterequests'),
    ],
  },
};

const additionsUpTo = (release: string) =>
  [...Object.entries(additions), ...Object.entries(moreAdditions)].flatMap(([difference, added]) =>
    releaseHas(release, difference as Difference) ? [added] : [],
  );

const autoUpdate = 'rbac.authorization.kubernetes.io/autoupdate';

/** Returns a ClusterRole with the added rules that it lacks, or the same object. */
export function withAddedRules(role: ClusterRole, release: string): ClusterRole {
  const { name, annotations } = role.metadata;
  if (!name.startsWith('system:') || annotations?.[autoUpdate] === 'false') return role;
  const rules = role.rules ?? [];
  const missing = additionsUpTo(release)
    .flatMap((added) => added[name] ?? [])
    .filter((added) => !rules.some((own) => isDeepEqual(own, added)));
  return missing.length === 0 ? role : { ...role, rules: [...rules, ...missing] };
}

/** Returns a new ClusterRole without rules, and its binding to a controller or to all ServiceAccounts. */
function newRoleObjects(name: string): JsonObject[] {
  const apiGroup = 'rbac.authorization.k8s.io';
  const apiVersion = `${apiGroup}/v1`;
  const labels = { 'kubernetes.io/bootstrapping': 'rbac-defaults' };
  const metadata = { name, labels, annotations: { [autoUpdate]: 'true' } };
  const account = name.replace('system:controller:', '');
  return [
    { apiVersion, kind: 'ClusterRole', metadata },
    {
      apiVersion,
      kind: 'ClusterRoleBinding',
      metadata,
      subjects: [
        account === name
          ? { apiGroup, kind: 'Group', name: 'system:serviceaccounts' }
          : { kind: 'ServiceAccount', name: account, namespace: 'kube-system' },
      ],
      roleRef: { apiGroup, kind: 'ClusterRole', name },
    },
  ];
}

export function defaultRoles(release: string): readonly JsonObject[] {
  const names = new Set(additionsUpTo(release).flatMap((added) => Object.keys(added)));
  for (const { metadata } of oldest) names.delete(metadata.name);
  const all = [...oldest, ...[...names].flatMap(newRoleObjects)] as unknown as ClusterRole[];
  return all.map((object) =>
    object.kind === 'ClusterRole' ? withAddedRules(object, release) : object,
  ) as unknown as JsonObject[];
}
