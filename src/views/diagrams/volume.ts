/** Builds the diagram of a volume: Pods, claim, PersistentVolume, and the files on the nodes. */
import type { ApiObject } from '../../api/object.ts';
import type {
  Event,
  NodeSelector,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Volume,
} from '../../api/types.gen.ts';
import { matchesNodeSelector } from '../../k8s/client/placement.ts';
import type { Observer } from '../observer/observer.ts';
import { byName, type DiagramBuilder, type DiagramSource, type DiagramSubject } from './builder.ts';
import { latestOf, podsOf, podSummary } from './builder.ts';
import type { ClaimSummary, NodeDisk, VolumeChain, VolumeData } from './volume-data.ts';

const maxChains = 2;
const maxPods = 2;
const maxDisks = 3;
/** Only this many nodes are searched for a volume's directory, those with its Pods first. */
const maxSearchedNodes = 12;

/** A volume before its files are read. */
interface VolumeUse extends Pick<VolumeChain, 'type' | 'claim' | 'volume' | 'path'> {
  readonly pods: readonly Pod[];
  /** The nodes to which a PersistentVolume is tied. The same path on another node is unrelated. */
  readonly affinity?: NodeSelector | undefined;
  /** Whether one of a Pod's volumes is this one. */
  isSame(volume: Volume, pod: Pod): boolean;
}

export const volume: DiagramBuilder<VolumeData> = {
  acceptsMissingSubject: true,

  appliesTo: (subject, { observer }) => usesOf(subject, observer).length > 0,

  async build(subject, source) {
    const uses = usesOf(subject ?? latestSubject(source.observer), source.observer);
    if (uses.length === 0) return undefined;
    const chains = await Promise.all(uses.slice(0, maxChains).map((use) => chainOf(use(), source)));
    return { chains, moreVolumes: uses.length - chains.length };
  },
};

function latestSubject(observer: Observer): DiagramSubject | undefined {
  const object =
    latestOf('PersistentVolumeClaim', observer) ??
    latestOf('PersistentVolume', observer) ??
    latestOf<Pod>('Pod', observer, (pod) => storedVolumesOf(pod).length > 0);
  return object && { kind: object.kind, name: object.metadata.name, object };
}

const claimNameOf = ({ name, persistentVolumeClaim, ephemeral }: Volume, { metadata }: Pod) =>
  persistentVolumeClaim?.claimName ?? (ephemeral && `${metadata.name}-${name}`);

/** Returns the volumes that keep a Pod's data, claims first. */
function storedVolumesOf(pod: Pod): Volume[] {
  const { volumes = [] } = pod.spec;
  return [
    ...volumes.filter((each) => claimNameOf(each, pod) !== undefined),
    ...volumes.filter(({ emptyDir, hostPath }) => emptyDir ?? hostPath),
  ];
}

/** Returns a function for each of a subject's volumes, since only a few of them are drawn. */
function usesOf(subject: DiagramSubject | undefined, observer: Observer): (() => VolumeUse)[] {
  const { kind, name = '', object } = subject ?? {};
  if (kind === 'PersistentVolumeClaim') {
    const use = claimUse(name, object?.metadata.namespace ?? 'default', observer);
    const isKnown = object !== undefined || use.volume !== undefined || use.pods.length > 0;
    return isKnown ? [() => use] : [];
  }
  if (object?.kind === 'PersistentVolume')
    return [() => persistentUse(object as PersistentVolume, observer)];
  const uses = new Map<string, () => VolumeUse>();
  for (const pod of podsOf(object, observer)) {
    for (const each of storedVolumesOf(pod)) {
      const claim = claimNameOf(each, pod);
      if (claim === undefined)
        uses.set(`${pod.metadata.uid}/${each.name}`, () => ownUse(pod, each));
      else uses.set(claim, () => claimUse(claim, pod.metadata.namespace, observer));
    }
  }
  return [...uses.values()];
}

function ownUse(pod: Pod, own: Volume): VolumeUse {
  const common = { pods: [pod], isSame: (each: Volume) => each === own };
  if (own.hostPath !== undefined) return { ...common, type: 'hostPath', path: own.hostPath.path };
  const path = `/var/lib/kubelet/pods/${pod.metadata.uid}/volumes/kubernetes.io~empty-dir/${own.name}`;
  return { ...common, type: own.emptyDir?.medium === 'Memory' ? 'memory' : 'emptyDir', path };
}

/** A deleted claim is shown with the volume that it has released. */
function claimUse(name: string, namespace: string | undefined, observer: Observer): VolumeUse {
  const { cluster } = observer;
  const claim = cluster.find<PersistentVolumeClaim>('PersistentVolumeClaim', name, namespace);
  const bound = [...cluster.of<PersistentVolume>('PersistentVolume').values()].findLast(
    ({ spec: { claimRef } }) =>
      claim === undefined
        ? claimRef?.name === name && claimRef.namespace === namespace
        : claimRef?.uid === claim.metadata.uid,
  );
  const isSame = (each: Volume, pod: Pod): boolean => claimNameOf(each, pod) === name;
  const pods = [...cluster.of<Pod>('Pod').values()].filter(
    (pod) =>
      pod.metadata.namespace === namespace && pod.spec.volumes?.some((each) => isSame(each, pod)),
  );
  return {
    type: 'claim',
    pods: pods.toSorted(byName),
    isSame,
    claim: claim === undefined ? missingClaim(name) : claimSummary(claim, observer),
    ...persistentPart(bound),
  };
}

function persistentUse(object: PersistentVolume, observer: Observer): VolumeUse {
  const { name, namespace, uid = '' } = object.spec.claimRef ?? {};
  if (name !== undefined && observer.objects.has(uid)) return claimUse(name, namespace, observer);
  const claim = name === undefined || uid === '' ? undefined : missingClaim(name);
  return { type: 'claim', pods: [], isSame: () => false, claim, ...persistentPart(object) };
}

const statusOf = ({ metadata }: ApiObject, phase = 'Pending'): string =>
  metadata.deletionTimestamp === undefined ? phase : 'Terminating';

function persistentPart(
  object: PersistentVolume | undefined,
): Pick<VolumeUse, 'volume' | 'path' | 'affinity'> {
  if (object === undefined) return { path: '' };
  const { metadata, spec, status } = object;
  return {
    path: (spec.hostPath ?? spec.local)?.path ?? '',
    affinity: spec.nodeAffinity?.required,
    volume: {
      name: metadata.name,
      status: statusOf(object, status?.phase),
      capacity: spec.capacity?.['storage'] ?? '',
      reclaimPolicy: spec.persistentVolumeReclaimPolicy ?? 'Retain',
    },
  };
}

const missingClaim = (name: string): ClaimSummary => ({
  name,
  status: 'Missing',
  details: '',
  message: '',
});

function claimSummary(claim: PersistentVolumeClaim, { cluster }: Observer): ClaimSummary {
  const { metadata, spec } = claim;
  const status = statusOf(claim, claim.status?.phase);
  const events = status === 'Pending' ? [...cluster.of<Event>('Event').values()] : [];
  const [latest] = events
    .filter(({ involvedObject }) => involvedObject.uid === metadata.uid)
    .toSorted((a, b) => Number(b.metadata.resourceVersion) - Number(a.metadata.resourceVersion));
  const size = spec.resources?.requests?.['storage'];
  const details = [size, ...(spec.accessModes ?? []), spec.storageClassName];
  return {
    name: metadata.name,
    status,
    details: details.filter(Boolean).join(' · '),
    message: latest?.message ?? '',
  };
}

async function chainOf(use: VolumeUse, source: DiagramSource): Promise<VolumeChain> {
  const { pods, isSame, affinity: _, ...rest } = use;
  const mountPaths = pods.slice(0, maxPods).flatMap((pod) => {
    const { volumes = [], containers, initContainers = [] } = pod.spec;
    const names = volumes.filter((each) => isSame(each, pod)).map(({ name }) => name);
    const mounts = [...initContainers, ...containers].flatMap((each) => each.volumeMounts ?? []);
    return mounts.filter(({ name }) => names.includes(name)).map(({ mountPath }) => mountPath);
  });
  return {
    ...rest,
    pods: pods.slice(0, maxPods).map((pod) => podSummary(pod, source.observer)),
    morePods: Math.max(0, pods.length - maxPods),
    mountPaths: [...new Set(mountPaths)],
    disks: use.path === '' ? [] : await disksOf(use, source),
  };
}

async function disksOf({ type, path, pods, affinity }: VolumeUse, source: DiagramSource) {
  const { observer } = source;
  const nodes = [...observer.machines.keys()].filter((name) => {
    const node = observer.nodeOn(name);
    return node !== undefined && (affinity === undefined || matchesNodeSelector(affinity, node));
  });
  const withPod = nodes.filter((node) => pods.some((pod) => observer.machineOf(pod) === node));
  const isOwn = type === 'emptyDir' || type === 'memory';
  // The system's directories have a node's keys and the files of Secrets, so no text is read there.
  const isSystem =
    !isOwn && /^\/*(etc|var\/+lib\/+(kubelet|etcd)|proc|sys|dev|run)(\/|$)/.test(path);
  const searched = [...new Set([...withPod, ...(isOwn || isSystem ? [] : nodes)])];
  const disks = await Promise.all(
    searched.slice(0, maxSearchedNodes).map(async (node): Promise<NodeDisk> => {
      const request = { type: 'directory', path, hasText: !isSystem } as const;
      const directory = (await source.queryMachine(node, request))?.directory;
      const isOn = observer.machines.get(node)?.isOn === true;
      return { node, isOn, hasPod: withPod.includes(node), directory };
    }),
  );
  return disks
    .filter(({ hasPod, directory }) => hasPod || directory !== undefined)
    .slice(0, maxDisks)
    .toSorted((a, b) => (a.node < b.node ? -1 : 1));
}
