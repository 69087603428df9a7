import type { NodeDisk, VolumeChain, VolumeData } from '../../../worker/protocol.ts';
import { translated } from './definition.ts';
import { messages } from './messages.ts';

const en = {
  title: 'Volume',
  empty:
    'There is no volume to show. Once a PersistentVolumeClaim or a Pod with a volume exists, its files appear here.',
  noPod: 'No Pod uses it',
  mounts: 'mounts it at',
  notMounted: 'no container mounts it',
  missing: 'does not exist',
  noClaim: 'No claim is bound to it',
  bound: 'is bound to',
  released: 'was bound to',
  noVolume: 'No PersistentVolume is bound yet',
  policy: (policy: string) => `reclaim policy ${policy}`,
  storedIn: 'stores its files in',
  lifetimes: {
    emptyDir: 'emptyDir: deleted with the Pod',
    memory: 'emptyDir in memory: deleted with the Pod',
    hostPath: 'hostPath: each node has its own',
  },
  noDisk: 'No node has this directory yet',
  disk: 'Disk of',
  memory: 'Memory of',
  hasPod: 'The Pod uses this directory',
  hasNoPod: 'The Pod is not on this node',
  off: 'powered off',
  noDirectory: 'No such directory',
  noFiles: 'No files',
  moreFiles: (count: number) => `${count} more`,
  moreVolumes: (count: number) => (count === 1 ? '1 more volume' : `${count} more volumes`),
  pod: (name: string, status: string, node: string) =>
    `Pod ${name} (${status})${node && ` on ${node}`}`,
  describe,
};

const zh: typeof en = {
  title: '卷',
  empty: '没有可显示的卷。有了 PersistentVolumeClaim 或带卷的 Pod，这里就会显示其中的文件。',
  noPod: '没有 Pod 使用它',
  mounts: '挂载路径',
  notMounted: '没有容器挂载它',
  missing: '不存在',
  noClaim: '没有申领与它绑定',
  bound: '绑定到',
  released: '曾绑定到',
  noVolume: '尚未绑定 PersistentVolume',
  policy: (policy) => `回收策略 ${policy}`,
  storedIn: '文件存放在',
  lifetimes: {
    emptyDir: 'emptyDir：随 Pod 一起删除',
    memory: '内存中的 emptyDir：随 Pod 一起删除',
    hostPath: 'hostPath：每个节点各有一份',
  },
  noDisk: '还没有节点有这个目录',
  disk: '磁盘',
  memory: '内存',
  hasPod: 'Pod 使用这个目录',
  hasNoPod: 'Pod 不在这个节点上',
  off: '已关机',
  noDirectory: '目录不存在',
  noFiles: '没有文件',
  moreFiles: (count) => `另有 ${count} 项`,
  moreVolumes: (count) => `另有 ${count} 个卷`,
  pod: (name, status, node) => `Pod ${name}（${status}）${node && `，位于 ${node}`}`,
  describe,
};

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

function describe({ chains, moreVolumes }: VolumeData): string[] {
  const more = moreVolumes > 0 ? volumeMessages.current.moreVolumes(moreVolumes) : '';
  return [...chains.flatMap(describeChain), more].filter(Boolean);
}

export const volumeMessages = translated(en, zh);
