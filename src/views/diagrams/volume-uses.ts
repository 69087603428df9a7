/** Finds the volumes of a subject, each with its Pods, claim and PersistentVolume. */
import type { PersistentVolume, PersistentVolumeClaim, Pod, Volume } from '../../api/types.gen.ts';
import type { Observer } from '../observer/observer.ts';
import { byName, type DiagramSubject, latestOf, podsOf } from './builder.ts';

export interface VolumeUse {
  readonly type: 'claim' | 'emptyDir' | 'inMemory' | 'hostPath';
  readonly pods: readonly Pod[];
  /** Only its name, if it does not exist. */
  readonly claim?: PersistentVolumeClaim | string | undefined;
  readonly volume?: PersistentVolume | undefined;
  /** The directory on a node; empty if there is none. */
  readonly path: string;
  /** Whether one of a Pod's volumes is this one. */
  isSame(volume: Volume, pod: Pod): boolean;
}

export function latestSubject(observer: Observer): DiagramSubject | undefined {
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
export function usesOf(
  subject: DiagramSubject | undefined,
  observer: Observer,
): (() => VolumeUse)[] {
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
  return { ...common, type: own.emptyDir?.medium === 'Memory' ? 'inMemory' : 'emptyDir', path };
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
    claim: claim ?? name,
    ...persistentPart(bound),
  };
}

export function persistentUse(object: PersistentVolume, observer: Observer): VolumeUse {
  const { name, namespace, uid = '' } = object.spec.claimRef ?? {};
  if (name !== undefined && observer.objects.has(uid)) return claimUse(name, namespace, observer);
  const claim = uid === '' ? undefined : name;
  return { type: 'claim', pods: [], isSame: () => false, claim, ...persistentPart(object) };
}

const persistentPart = (volume: PersistentVolume | undefined) => ({
  volume,
  path: (volume?.spec.hostPath ?? volume?.spec.local)?.path ?? '',
});
