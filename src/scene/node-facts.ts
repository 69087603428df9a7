/** Chooses what is written beside a node's name. Each fact appears only while it matters. */
import type { MachineView, PodView } from '../worker/protocol.ts';
import type { SceneModel } from './model.ts';
import { isSystem } from './text.ts';

const CONTROL_PLANE_TAINT = 'node-role.kubernetes.io/control-plane:NoSchedule';

export interface NodeFacts {
  /** The texts of the name plate, most important first. */
  readonly texts: readonly string[];
  /** Set if versions are shown and the node has an API server's Pod. */
  readonly apiServerVersion: string | undefined;
}

function apiServerVersionOf(pods: readonly PodView[]): string | undefined {
  const server = pods.find(
    ({ namespace, name }) => namespace === 'kube-system' && name.startsWith('kube-apiserver-'),
  );
  return /:(v[\d.]+)$/.exec(server?.containers[0]?.image ?? '')?.[1];
}

/**
 * Returns the facts by machine name: versions while they differ or a lesson reveals `kubelet`, the
 * control plane's taint while a DaemonSet skips that node, and the user's labels. Other taints
 * appear only if a lesson reveals `taints`, because finding them is often the task.
 */
export function nodeFacts(
  model: SceneModel,
  podsOn: (machine: string) => readonly PodView[],
): Map<string, NodeFacts> {
  const machines = [...model.machines.values()];
  const serverOf = ({ name, role }: MachineView): string | undefined =>
    role === 'control-plane' ? apiServerVersionOf(podsOn(name)) : undefined;
  const versions = machines.flatMap((each) =>
    each.kubeletVersion ? [each.kubeletVersion, serverOf(each) ?? each.kubeletVersion] : [],
  );
  const hasVersions = new Set(versions).size > 1 || model.revealed?.includes('kubelet') === true;
  const daemonSets = [...model.owners.values()].filter(
    ({ kind, namespace }) => kind === 'DaemonSet' && !isSystem(namespace),
  );
  return new Map(
    machines.map((machine) => {
      const { name, kubeletVersion, taints, customLabels = [] } = machine;
      const isSkipped =
        taints.includes(CONTROL_PLANE_TAINT) &&
        daemonSets.some(({ uid }) => !podsOn(name).some(({ owner }) => owner === uid));
      const texts = [
        ...(hasVersions && kubeletVersion ? [kubeletVersion] : []),
        ...(isSkipped ? ['NoSchedule', 'taint'] : []),
        ...(model.revealed?.includes('taints')
          ? taints.filter((taint) => taint !== CONTROL_PLANE_TAINT)
          : []),
        ...customLabels,
      ];
      return [name, { texts, apiServerVersion: hasVersions ? serverOf(machine) : undefined }];
    }),
  );
}
