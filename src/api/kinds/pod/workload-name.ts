/** Names the workload that a Pod belongs to, for messages. */
import type { Pod } from '../../types.gen.ts';

/** Returns the Pod's owner as kubectl takes it, such as `deployment/web -n shop`, or else the Pod. */
export function workloadNameOf({ metadata }: Pod): string {
  const owner = metadata.ownerReferences?.find(
    ({ controller, kind }) => controller && kind !== 'Node',
  );
  const { kind, name } = owner ?? { kind: 'Pod', name: metadata.name };
  const suffix = `-${metadata.labels?.['pod-template-hash']}`;
  const workload =
    kind === 'ReplicaSet' && name.endsWith(suffix)
      ? `deployment/${name.slice(0, -suffix.length)}`
      : `${kind.toLowerCase()}/${name}`;
  return metadata.namespace === 'default' ? workload : `${workload} -n ${metadata.namespace}`;
}
