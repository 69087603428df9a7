/** Finds the StorageClasses of other clusters that claims wait for, such as a cloud vendor's. */
import type { PersistentVolumeClaim, StorageClass } from '../../api/types.gen.ts';
import { shellWord } from '../../lib/shell-word.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';

export interface ClassSubstitute {
  readonly name: string;
  /** The world's class that it copies. */
  readonly model: string;
  readonly command: string;
}

/** Such a class only groups the volumes that its owner has created. */
const noProvisioner = 'kubernetes.io/no-provisioner';
const defaultAnnotation = 'storageclass.kubernetes.io/is-default-class';

const isDefault = ({ metadata }: StorageClass): boolean =>
  metadata.annotations?.[defaultAnnotation] === 'true';

/**
 * Returns a substitute for each class of a Pending claim that is missing, or whose provisioner the world lacks.
 * @param own the classes that the world had before the deployment.
 */
export function findClassSubstitutes(
  cluster: ClusterState,
  own: readonly StorageClass[],
): ClassSubstitute[] {
  const found = new Map<string, ClassSubstitute>();
  for (const claim of cluster.of<PersistentVolumeClaim>('PersistentVolumeClaim').values()) {
    const { storageClassName: name, accessModes = [], volumeName, selector } = claim.spec;
    if (!name || claim.status?.phase !== 'Pending' || volumeName || selector) continue;
    const existing = cluster.find<StorageClass>('StorageClass', name);
    const known = [noProvisioner, ...own.map(({ provisioner }) => provisioner)];
    if (existing && known.includes(existing.provisioner)) continue;
    const isShared = accessModes.some((mode) => mode.endsWith('Many'));
    const model =
      (isShared ? own.find(({ provisioner }) => provisioner.includes('nfs')) : undefined) ??
      own.find(isDefault);
    if (model === undefined || (found.has(name) && !isShared)) continue;
    const { apiVersion, kind, provisioner, parameters, mountOptions, volumeBindingMode } = model;
    const copy = { apiVersion, kind, metadata: { name }, provisioner, volumeBindingMode };
    const manifest = shellWord(JSON.stringify({ ...copy, parameters, mountOptions }));
    const command = `echo ${manifest} | kubectl ${existing ? 'replace --force' : 'create'} -f -`;
    found.set(name, { name, model: model.metadata.name, command });
  }
  return [...found.values()];
}
