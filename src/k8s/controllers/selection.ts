/**
 * `--controllers`: selects the controllers to run. Upstream: cmd/kube-controller-manager/names,
 * app/controllermanager.go.
 */

/**
 * @param isOnRequest whether the controller is disabled by default, so that `*` does not enable it.
 */
export type IsEnabled = (name: string, isOnRequest?: boolean) => boolean;

/**
 * The known controllers, without the suffix `-controller`. After a colon: the older name.
 */
const knownControllers = `bootstrap-signer certificatesigningrequest-approving:csrapproving
  certificatesigningrequest-cleaner:csrcleaner certificatesigningrequest-signing:csrsigning
  cloud-node-lifecycle:cloud-node-lifecycle clusterrole-aggregation:clusterrole-aggregation
  cronjob:cronjob daemonset:daemonset deployment:deployment device-taint-eviction
  disruption:disruption endpoints:endpoint endpointslice:endpointslice
  endpointslice-mirroring:endpointslicemirroring ephemeral-volume:ephemeral-volume
  garbage-collector:garbagecollector horizontal-pod-autoscaler:horizontalpodautoscaling job:job
  kube-apiserver-serving-clustertrustbundle-publisher
  legacy-serviceaccount-token-cleaner:legacy-service-account-token-cleaner namespace:namespace
  node-ipam:nodeipam node-lifecycle:nodelifecycle node-route:route
  persistentvolume-attach-detach:attachdetach persistentvolume-binder:persistentvolume-binder
  persistentvolume-expander:persistentvolume-expander persistentvolume-protection:pv-protection
  persistentvolumeclaim-protection:pvc-protection pod-garbage-collector:podgc
  replicaset:replicaset replicationcontroller:replicationcontroller
  resourceclaim:resource-claim-controller resourcequota:resourcequota
  root-ca-certificate-publisher:root-ca-cert-publisher selinux-warning service-cidr
  service-lb:service serviceaccount:serviceaccount serviceaccount-token:serviceaccount-token
  statefulset:statefulset storage-version-migrator
  storageversion-garbage-collector:storage-version-gc taint-eviction token-cleaner
  ttl-after-finished:ttl-after-finished ttl:ttl validatingadmissionpolicy-status
  volumeattributesclass-protection`;

/** Returns the current name of a known controller. kubeadm's names have a fast path. */
function nameOf(given: string): string | undefined {
  if (given === '*') return given;
  if (given === 'bootstrapsigner') return 'bootstrap-signer-controller';
  if (given === 'tokencleaner') return 'token-cleaner-controller';
  return knownControllers
    .split(/\s+/)
    .map((pair) => pair.split(':'))
    .map(([name, old]) => [`${name}-controller`, old])
    .find((names) => names.includes(given))?.[0];
}

/**
 * Parses a list such as `*,-deployment-controller`, or returns an error. A name's first entry wins.
 */
export function parseControllersFlag(list: string): IsEnabled | string {
  const wanted = new Map<string, boolean>();
  for (const item of list.split(',')) {
    const given = item.replace(/^-/, '');
    const name = nameOf(given);
    if (name === undefined) return `"${given}" is not in the list of known controllers`;
    if (!wanted.has(name)) wanted.set(name, given === item);
  }
  return (name, isOnRequest = false) => wanted.get(name) ?? (wanted.has('*') && !isOnRequest);
}

/** Returns the controllers that a valid list enables by name, as settings. */
export const namedControllers = (list: string): (readonly [string, string])[] =>
  list
    .split(',')
    .flatMap((item) => (/^\w/.test(item) ? [[nameOf(item) ?? item, ''] as const] : []));
