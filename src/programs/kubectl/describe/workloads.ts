/** `describe` for ReplicaSet, ReplicationController, DaemonSet and StatefulSet. */
import { formatLabelSelector, formatLabels } from '../../../api/selectors.ts';
import type {
  DaemonSet,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
} from '../../../api/types.gen.ts';
import { type Describer, eventsOf, podsStatus } from './describer.ts';
import { writeEvents } from './events.ts';
import {
  controllerText,
  labelsAndAnnotations,
  labelsText,
  nameAndNamespace,
  writeAnnotations,
  writeLabels,
} from './metadata.ts';
import { writePodTemplate } from './pod-template.ts';
import { indented, nonEmpty, writeRows } from './rows.ts';
import { type DescribeWriter, orNone, rfc1123 } from './writer.ts';

/** Formats a label selector for list requests and `Selector:` lines: `app=web,tier=front`. */
export const selectorText = (selector: unknown): string => formatLabelSelector(selector as never);

export const describeReplicaSet: Describer = function* (w, subject) {
  const { metadata, spec, status } = subject.object as unknown as ReplicaSet;
  const selector = selectorText(spec?.selector);
  const pods = yield* podsStatus(subject, selector, metadata.uid);
  const events = yield* eventsOf(subject);
  w.field(0, 'Name', metadata.name);
  w.field(0, 'Namespace', metadata.namespace);
  w.field(0, 'Selector', selector);
  writeLabels(w, 'Labels', metadata.labels);
  writeAnnotations(w, 'Annotations', metadata.annotations);
  const controller = controllerText(metadata);
  if (controller !== undefined) w.field(0, 'Controlled By', controller);
  w.field(0, 'Replicas', `${status?.replicas ?? 0} current / ${spec?.replicas ?? 1} desired`);
  w.field(0, 'Pods Status', pods);
  writePodTemplate(w, spec?.template);
  writeConditions(w, status?.conditions);
  writeEvents(w, events);
};

export const describeReplicationController: Describer = function* (w, subject) {
  const { metadata, spec, status } = subject.object as unknown as ReplicationController;
  const selector = formatLabels(spec?.selector);
  const pods = yield* podsStatus(subject, selector, metadata.uid);
  const events = yield* eventsOf(subject);
  w.field(0, 'Name', metadata.name);
  w.field(0, 'Namespace', metadata.namespace);
  w.field(0, 'Selector', selector);
  writeLabels(w, 'Labels', metadata.labels);
  writeAnnotations(w, 'Annotations', metadata.annotations);
  w.field(0, 'Replicas', `${status?.replicas ?? 0} current / ${spec?.replicas ?? 1} desired`);
  w.field(0, 'Pods Status', pods);
  writePodTemplate(w, spec?.template);
  writeEvents(w, events);
};

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
}

export function writeConditions(w: DescribeWriter, conditions: readonly Condition[] = []): void {
  if (conditions.length === 0) return;
  w.write(0, 'Conditions:\n  Type\tStatus\tReason\n');
  w.write(1, '----\t------\t------\n');
  for (const { type, status, reason = '' } of conditions)
    w.write(1, `${type} \t${status}\t${reason}\n`);
}

export const describeDaemonSet: Describer = function* (w, subject) {
  const { metadata, spec, status } = subject.object as unknown as DaemonSet;
  const selector = selectorText(spec?.selector);
  const pods = yield* podsStatus(subject, selector, metadata.uid);
  const events = yield* eventsOf(subject);
  w.field(0, 'Name', metadata.name);
  w.field(0, 'Namespace', metadata.namespace);
  w.field(0, 'Selector', selector);
  w.field(0, 'Node-Selector', orNone(formatLabels(spec?.template?.spec?.nodeSelector)));
  writeLabels(w, 'Labels', metadata.labels);
  writeAnnotations(w, 'Annotations', metadata.annotations);
  const counts = [
    ['Desired Number of Nodes Scheduled', status?.desiredNumberScheduled],
    ['Current Number of Nodes Scheduled', status?.currentNumberScheduled],
    ['Number of Nodes Scheduled with Up-to-date Pods', status?.updatedNumberScheduled],
    ['Number of Nodes Scheduled with Available Pods', status?.numberAvailable],
    ['Number of Nodes Misscheduled', status?.numberMisscheduled],
  ] as const;
  for (const [title, count = 0] of counts) w.write(0, `${title}: ${count}\n`);
  w.field(0, 'Pods Status', pods);
  writePodTemplate(w, spec?.template);
  writeEvents(w, events);
};

export const describeStatefulSet: Describer = function* (w, subject) {
  const { metadata, spec, status } = subject.object as unknown as StatefulSet;
  const selector = selectorText(spec?.selector);
  const pods = yield* podsStatus(subject, selector, metadata.uid);
  const events = yield* eventsOf(subject);
  const policies = w.has('describeStatefulSetPolicies') ? spec : undefined;
  const retention = policies?.persistentVolumeClaimRetentionPolicy;
  const { type, rollingUpdate } = spec?.updateStrategy ?? {};
  const claims = spec?.volumeClaimTemplates?.map(({ metadata, spec }) => ({
    Name: metadata?.name ?? '',
    StorageClass: spec?.storageClassName ?? '',
    Labels: labelsText(metadata?.labels),
    Annotations: labelsText(metadata?.annotations),
    Capacity: spec?.resources?.requests?.['storage'] ?? '<default>',
    'Access Modes': `[${spec?.accessModes?.join(' ') ?? ''}]`,
  }));
  writeRows(w, [
    {
      ...nameAndNamespace(metadata),
      CreationTimestamp: rfc1123(metadata.creationTimestamp),
      Selector: selector,
      ...labelsAndAnnotations(metadata),
      'Service Name': policies?.serviceName || undefined,
      'Pod Management Policy': policies?.podManagementPolicy || undefined,
      Replicas: `${spec?.replicas ?? 1} desired | ${status?.replicas ?? 0} total`,
      'Update Strategy': type ?? '',
    },
    indented(2, {
      Partition: rollingUpdate?.partition,
      MaxUnavailable: rollingUpdate?.maxUnavailable,
    }),
    {
      'Persistent Volume Claim Retention Policy': retention && [
        { WhenDeleted: retention.whenDeleted ?? '', WhenScaled: retention.whenScaled ?? '' },
      ],
      'Pods Status': pods,
    },
    () => writePodTemplate(w, spec?.template),
    { 'Volume Claims': nonEmpty(claims) ?? '<none>' },
  ]);
  writeEvents(w, events);
};
