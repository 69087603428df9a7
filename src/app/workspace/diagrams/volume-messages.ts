import type { NodeDisk, VolumeChain, VolumeData } from '../../../worker/protocol.ts';
import { messages } from './messages.ts';
import { messages as english } from '../../locales/en/diagram-volume.ts';
import { translated } from '../../locales/i18n.svelte.ts';

/** Returns whether the Pods use a disk; empty unless another disk has the directory too. */
export function diskNote({ pods, disks }: VolumeChain, { hasPod }: NodeDisk): string {
  const words = volumeMessages.current;
  if (disks.length < 2 || pods.length === 0) return '';
  return hasPod ? words.hasPod : words.hasNoPod;
}

function describeDisk(chain: VolumeChain, disk: NodeDisk): string {
  const words = volumeMessages.current;
  const { node, isOn, directory } = disk;
  const names = directory?.files.map(({ name, lastLine }) =>
    lastLine === '' ? name : `${name} ("${lastLine}")`,
  );
  if (directory?.moreFiles) names?.push(words.moreFiles(directory.moreFiles));
  const content = names === undefined ? words.noDirectory : names.join(', ') || words.noFiles;
  const place = `${chain.type === 'memory' ? words.memory : words.disk} ${node}`;
  return `${place}${isOn ? '' : ` (${words.off})`}: ${content}. ${diskNote(chain, disk)}`;
}

function describeChain(chain: VolumeChain): string[] {
  const { type, pods, morePods, mountPaths, claim, volume, path, disks } = chain;
  const words = volumeMessages.current;
  const mounts =
    mountPaths.length > 0 ? `${words.mounts} ${mountPaths.join(', ')}` : words.notMounted;
  const status = claim?.status === 'Missing' ? words.missing : claim?.status;
  const persistent = [
    claim
      ? `PersistentVolumeClaim ${claim.name}: ${[status, claim.details, claim.message].filter(Boolean).join(', ')}`
      : words.noClaim,
    volume
      ? `PersistentVolume ${volume.name}: ${volume.status}, ${volume.capacity}, ${words.policy(volume.reclaimPolicy)}`
      : words.noVolume,
  ];
  return [
    ...pods.map((pod) => `${words.pod(pod.name, pod.status, pod.node)}: ${mounts}`),
    pods.length === 0 ? words.noPod : '',
    morePods > 0 ? messages.current.morePods(morePods) : '',
    ...(type === 'claim' ? persistent : [words.lifetimes[type]]),
    path && `${volume?.name ?? type} ${words.storedIn} ${path}`,
    path !== '' && disks.length === 0 ? words.noDisk : '',
    ...disks.map((disk) => describeDisk(chain, disk)),
  ];
}

export function describeVolume({ chains, moreVolumes }: VolumeData): string[] {
  const more = moreVolumes > 0 ? volumeMessages.current.moreVolumes(moreVolumes) : '';
  return [...chains.flatMap(describeChain), more].filter(Boolean);
}

export const volumeMessages = translated(
  english,
  import.meta.glob('../../locales/*/diagram-volume.ts', { eager: true }),
);
