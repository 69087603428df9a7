/** `describe node`. The rules are those of kubectl pkg/describe/describe.go. */
import { podTotals } from '../../../api/kinds/pod/resource-totals.ts';
import {
  type Quantity,
  addQuantities,
  formatQuantity,
  quantityMillis,
  quantityOf,
  quantityValue,
} from '../../../api/quantity.ts';
import type { Lease, Node, Pod } from '../../../api/types.gen.ts';
import { releaseOf } from '../../../host/processes/kubernetes-release.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { ServerError } from '../errors.ts';
import { itemsOf } from '../targets.ts';
import type { Describer, DescribeTarget } from './describer.ts';
import { findEvents, writeEvents } from './events.ts';
import { distinctText, labelsAndAnnotations, sortedEntries, writeTaints } from './metadata.ts';
import { type Rows, ifSet, indented, nonEmpty, pairRows, table, writeRows } from './rows.ts';
import { type DescribeWriter, orNone, rfc1123 } from './writer.ts';

export const describeNode: Describer = function* (w, subject) {
  const { metadata, spec, status } = subject.object as unknown as Node;
  const pods = yield* podsOn(subject);
  const events = subject.showEvents ? yield* eventsOfNode(subject, metadata.uid) : undefined;
  const lease = yield* fetchLeaseRows(subject);
  const roles = sortedEntries(metadata.labels).map(([key, value]) =>
    key === 'kubernetes.io/role' ? value : /^node-role\.kubernetes\.io\/(.*)/.exec(key)?.[1],
  );
  const conditions = nonEmpty(status?.conditions)?.map((one) => [
    one.type,
    one.status,
    rfc1123(one.lastHeartbeatTime),
    rfc1123(one.lastTransitionTime),
    one.reason,
    one.message,
  ]);
  const info = status?.nodeInfo;
  writeRows(w, [
    {
      Name: metadata.name ?? '',
      Roles: orNone(distinctText(roles)),
      ...labelsAndAnnotations(metadata),
      CreationTimestamp: rfc1123(metadata.creationTimestamp),
    },
    () => writeTaints(w, 'Taints', spec?.taints),
    {
      Unschedulable: spec?.unschedulable ?? false,
      Lease: lease,
      Conditions:
        conditions &&
        table(
          ['Type', 'Status', 'LastHeartbeatTime', 'LastTransitionTime', 'Reason', 'Message'],
          conditions,
          { separator: ' \t' },
        ),
      Addresses: pairRows((status?.addresses ?? []).map(({ type, address }) => [type, address])),
      Capacity: nonEmpty(pairRows(sortedEntries(status?.capacity))),
      Allocatable: nonEmpty(pairRows(sortedEntries(status?.allocatable))),
      'System Info': [
        pairRows([
          ['Machine ID', info?.machineID],
          ['System UUID', info?.systemUUID],
          ['Boot ID', info?.bootID],
          ['Kernel Version', info?.kernelVersion],
          ['OS Image', info?.osImage],
          ['Operating System', info?.operatingSystem],
          ['Architecture', info?.architecture],
          ['Container Runtime Version', info?.containerRuntimeVersion],
          ['Kubelet Version', info?.kubeletVersion],
        ]),
        !w.has('describeOmitsKubeProxy') && { 'Kube-Proxy Version': info?.kubeProxyVersion ?? '' },
      ],
      PodCIDR: spec?.podCIDR || undefined,
      PodCIDRs: nonEmpty(spec?.podCIDRs)?.join(','),
      ProviderID: spec?.providerID || undefined,
    },
    pods
      ? usageRows(w, subject, pods, status?.allocatable ?? status?.capacity)
      : { Pods: 'not authorized' },
  ]);
  writeEvents(w, events);
};

function* podsOn({ context, name }: DescribeTarget): Coroutine<readonly Pod[] | undefined> {
  const fieldSelector = `spec.nodeName=${name},status.phase!=Succeeded,status.phase!=Failed`;
  try {
    const list = yield* context.request({
      path: '/api/v1/pods',
      query: { fieldSelector, limit: '500' },
    });
    return itemsOf(list) as unknown as readonly Pod[];
  } catch (error) {
    if (error instanceof ServerError && error.status.reason === 'Forbidden') return undefined;
    throw error;
  }
}

/** Fetches a node's events. Controllers refer to a node by its UID, the kubelet by its name. */
function* eventsOfNode({ context, name }: DescribeTarget, uid: string) {
  const involved = { kind: 'Node', name, namespace: '' };
  const controllers = yield* findEvents(context, { ...involved, uid });
  const kubelet = yield* findEvents(context, { ...involved, uid: name });
  return [...(controllers ?? []), ...(kubelet ?? [])];
}

/** Fetches the node's Lease, and returns its fields or the server's error. */
function* fetchLeaseRows({ context, name }: DescribeTarget): Coroutine<Rows[] | string> {
  try {
    const path = `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${name}`;
    const { spec } = (yield* context.request({ path })) as unknown as Lease;
    return [
      {
        HolderIdentity: spec?.holderIdentity ?? '<unset>',
        AcquireTime: ifSet(spec?.acquireTime, rfc1123) ?? '<unset>',
        RenewTime: ifSet(spec?.renewTime, rfc1123) ?? '<unset>',
      },
    ];
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
    return `Failed to get lease: ${error.status.message}`;
  }
}

const sides = ['requests', 'limits'] as const;

/** Lays out the requests and limits of each Pod, and their sums. */
function usageRows(
  w: DescribeWriter,
  { context }: DescribeTarget,
  pods: readonly Pod[],
  available: Readonly<Record<string, string>> = {},
): Rows {
  const countsPodLevel = releaseHas(releaseOf(context.process), 'describeNodeCountsPodResources');
  const usages = pods.map(({ metadata, spec }) => {
    const counted = countsPodLevel ? spec : { ...spec, resources: {} };
    return {
      ...metadata,
      requests: podTotals(counted, 'requests'),
      limits: podTotals(counted, 'limits'),
    };
  });
  const podCells = usages.map((pod) => [
    pod.namespace,
    pod.name,
    '',
    ...['cpu', 'memory'].flatMap((name) =>
      sides.map((side) => shareText(pod[side][name], name, available)),
    ),
    w.since(pod.creationTimestamp),
  ]);
  const sums = (name: string): Quantity[] =>
    sides.map((side) => usages.flatMap((pod) => pod[side][name] ?? []).reduce(addQuantities, zero));
  const names = Object.keys(available).sort();
  const withShare = [
    'cpu',
    'memory',
    'ephemeral-storage',
    ...names.filter((name) => name.startsWith('hugepages-')),
  ];
  const others = names.filter((name) => name !== 'pods' && !withShare.includes(name));
  const sumCells = [
    ...withShare.map((name) => [name, ...sums(name).map((sum) => shareText(sum, name, available))]),
    ...others.map((name) => [name, ...sums(name).map(formatQuantity)]),
  ];
  return [
    { 'Non-terminated Pods': `(${pods.length} in total)` },
    indented(2, table(podTitles, podCells)),
    {
      'Allocated resources': [
        '(Total limits may be over 100 percent, i.e., overcommitted.)',
        table(['Resource', 'Requests', 'Limits'], sumCells),
      ],
    },
  ];
}

const podTitles = [
  'Namespace',
  'Name',
  '',
  'CPU Requests',
  'CPU Limits',
  'Memory Requests',
  'Memory Limits',
  'Age',
];

const zero = quantityOf(0);

/** `100m (5%)`. */
function shareText(
  amount: Quantity = zero,
  name: string,
  has: Readonly<Record<string, string>>,
): string {
  const text = formatQuantity(amount);
  const measure = name === 'cpu' ? quantityMillis : quantityValue;
  const whole = measure(has[name] ?? '0');
  return `${text} (${whole === 0 ? 0 : Math.trunc((measure(text) / whole) * 100)}%)`;
}
