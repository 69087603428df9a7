/** The texts of the diagram "Volume". */

export const messages = {
  title: 'Volume',
  empty:
    'There is no volume to show. Once a PersistentVolumeClaim or a Pod with a volume exists, its files appear here.',
  noPod: 'No Pod uses it',
  onNode: (node: string) => `on ${node}`,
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
    hostPath: 'hostPath: a directory of the node',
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
};
