/** Reads the scenarios, and describes a cluster's objects in the form that both sides compare. */
import { readFileSync } from 'node:fs';
import type {
  Event,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  VolumeAttachment,
} from '../../../src/api/types.gen.ts';

export const read = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

/**
 * The controllers that run. Without the node lifecycle controller, a scenario decides which node is
 * Ready. The real taint eviction needs an index that the DaemonSet controller adds.
 */
export const controllers: string = `persistentvolume-attach-detach persistentvolume-binder
  persistentvolume-expander persistentvolume-protection persistentvolumeclaim-protection
  pod-garbage-collector taint-eviction daemonset`
  .split(/\s+/)
  .map((name) => `${name}-controller`)
  .join();

export const scenarios: readonly { name: string; steps: string[] }[] = read('scenarios.sh')
  .split(/^begin /m)
  .slice(1)
  .map((text) => text.trim().split('\n'))
  .map(([name = '', ...steps]) => ({ name, steps }));

/** The arguments of the kubectl command that follows each step, after `settleSeconds`. */
export const query = (name: string): string =>
  `get nodes,volumeattachments,pv,pvc,pods,events -n ${name} -o json`;
export const settleSeconds = 6;

type Item = { readonly kind: string; readonly metadata: Node['metadata'] };

const keysOf = (map: object = {}): string[] => Object.keys(map).sort();

const details: Readonly<Record<string, (object: never) => unknown[]>> = {
  Node: ({ status }: Node) => [JSON.stringify(status.volumesAttached ?? [])],
  VolumeAttachment: ({ spec }: VolumeAttachment) => [
    spec.attacher,
    spec.nodeName,
    spec.source.persistentVolumeName,
  ],
  PersistentVolume: ({ metadata, spec, status }: PersistentVolume) => [
    status.phase,
    spec.claimRef?.name,
    status.message,
    ...keysOf(metadata.annotations),
    ...(metadata.finalizers ?? []),
  ],
  PersistentVolumeClaim: ({ metadata, spec, status }: PersistentVolumeClaim) => [
    status.phase,
    spec.volumeName,
    status.capacity?.['storage'],
    status.accessModes,
    ...keysOf(metadata.annotations),
    ...(metadata.finalizers ?? []),
  ],
  Pod: ({ status }: Pod) => [status.phase],
};

function lineOf(item: Item): string {
  const { kind, metadata } = item;
  if (kind === 'Event') {
    const { involvedObject, type, reason, source, message } = item as Event;
    return `Event ${involvedObject.name} ${type} ${reason} ${source?.component} ${JSON.stringify(message)}`;
  }
  const words = [kind, metadata.name, ...(details[kind]?.(item as never) ?? [])];
  return [...words, metadata.deletionTimestamp && 'Terminating'].filter(Boolean).join(' ');
}

function belongsTo(scenario: string, item: Item): boolean {
  const { namespace, name } = item.metadata;
  const prefixed =
    item.kind === 'VolumeAttachment' ? (item as VolumeAttachment).spec.nodeName : name;
  return namespace === scenario || prefixed.replace(/-\w+$/, '') === scenario;
}

/** Returns a function that describes a step: what it printed, and which lines came and went. */
export function followScenario(
  name: string,
): (step: string, output: string, json: string) => string {
  let before: string[] = [];
  return (step, output, json) => {
    const { items } = JSON.parse(json) as { items: Item[] };
    const now = [...new Set(items.filter((item) => belongsTo(name, item)).map(lineOf))].sort();
    const changes = [
      ...before.filter((line) => !now.includes(line)).map((line) => `- ${line}\n`),
      ...now.filter((line) => !before.includes(line)).map((line) => `+ ${line}\n`),
    ];
    before = now;
    return `$ ${step}\n${output}${changes.join('')}`;
  };
}
