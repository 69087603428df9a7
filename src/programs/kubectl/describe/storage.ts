/**
 * `describe persistentvolume`, `persistentvolumeclaim`, `storageclass`. Volumes that no simulated
 * node can have (those of clouds) are shown as `<unknown>`.
 * The rules are those of kubectl pkg/describe/describe.go and pkg/util/storage/storage.go.
 */
import { formatLabels } from '../../../api/selectors.ts';
import type {
  NodeSelectorRequirement,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  StorageClass,
} from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { itemsOf } from '../targets.ts';
import { type Describer, type DescribeTarget, eventsOf } from './describer.ts';
import { writeEvents } from './events.ts';
import { labelsAndAnnotations, writeAnnotations, writeLabels, writeLines } from './metadata.ts';
import { type Rows, ifSet, indented, nonEmpty, stacked, writeRows } from './rows.ts';
import { persistentSourceRows } from './volumes.ts';
import { type DescribeWriter, orNone, rfc1123, trueFalse } from './writer.ts';
import { storageClassOf, accessModesText } from '../../../api/storage.ts';

function phaseText(
  w: DescribeWriter,
  { metadata, status }: PersistentVolume | PersistentVolumeClaim,
) {
  const { deletionTimestamp } = metadata;
  return deletionTimestamp === undefined
    ? status?.phase
    : `Terminating (lasts ${w.since(deletionTimestamp)})`;
}

const finalizersText = (finalizers: readonly string[] = []): string => `[${finalizers.join(' ')}]`;

const expressionText = ({ key, operator = '', values }: NodeSelectorRequirement): string =>
  `${key} ${operator.toLowerCase()}${values?.length ? ` [${values.join(', ')}]` : ''}`;

/** Lays out numbered selector terms, with one expression on each line. */
const termRows = (
  title: string,
  terms: readonly (readonly NodeSelectorRequirement[] | undefined)[] = [],
): Rows => [
  { [title]: terms.length === 0 ? '<none>' : '' },
  terms.map((term, i) =>
    indented(2, (w, indent) =>
      w.field(0, `${indent}Term ${i}`, stacked(term?.map(expressionText), indent)),
    ),
  ),
];

export const describePersistentVolume: Describer = function* (w, subject) {
  const volume = subject.object as unknown as PersistentVolume;
  const { metadata, spec = {}, status } = volume;
  const required = spec.nodeAffinity?.required;
  const events = yield* eventsOf(subject);
  writeRows(w, [
    {
      Name: metadata.name ?? '',
      ...labelsAndAnnotations(metadata),
      Finalizers: finalizersText(metadata.finalizers),
      StorageClass: storageClassOf(volume) ?? '',
      Status: phaseText(w, volume) ?? '',
      Claim: spec.claimRef ? [spec.claimRef.namespace, spec.claimRef.name].join('/') : '',
      'Reclaim Policy': spec.persistentVolumeReclaimPolicy ?? '',
      'Access Modes': accessModesText(spec.accessModes),
      VolumeMode: spec.volumeMode,
      Capacity: spec.capacity?.['storage'] ?? 0,
      'Node Affinity': required ? '' : '<none>',
    },
    required &&
      indented(
        2,
        termRows(
          'Required Terms',
          required.nodeSelectorTerms?.map((term) => term.matchExpressions),
        ),
      ),
    { Message: status?.message ?? '', Source: [persistentSourceRows(spec)] },
  ]);
  writeEvents(w, events);
};

export const describePersistentVolumeClaim: Describer = function* (w, subject) {
  const claim = subject.object as unknown as PersistentVolumeClaim;
  const { metadata, spec, status } = claim;
  const pods = yield* podsWith(subject);
  const events = yield* eventsOf(subject);
  const isBound = Boolean(spec.volumeName);
  w.field(0, 'Name', metadata.name);
  w.field(0, 'Namespace', metadata.namespace);
  w.field(0, 'StorageClass', storageClassOf(claim));
  w.field(0, 'Status', phaseText(w, claim));
  w.field(0, 'Volume', spec.volumeName);
  writeLabels(w, 'Labels', metadata.labels);
  writeAnnotations(w, 'Annotations', metadata.annotations);
  w.field(0, 'Finalizers', finalizersText(metadata.finalizers));
  w.field(0, 'Capacity', isBound ? (status?.capacity?.['storage'] ?? '0') : '');
  w.field(0, 'Access Modes', isBound ? accessModesText(status?.accessModes) : '');
  if (spec.volumeMode !== undefined) w.field(0, 'VolumeMode', spec.volumeMode);
  if (spec.dataSource !== undefined) {
    w.write(0, 'DataSource:\n');
    if (spec.dataSource.apiGroup !== undefined) w.field(1, 'APIGroup', spec.dataSource.apiGroup);
    w.field(1, 'Kind', spec.dataSource.kind);
    w.field(1, 'Name', spec.dataSource.name);
  }
  writeLines(w, 'Used By', pods.map((pod) => pod.metadata.name).sort());
  writeClaimConditions(w, status?.conditions);
  writeEvents(w, events);
};

/** Lists the Pods that mount or own the claim. */
function* podsWith({
  context,
  namespace,
  name,
  object,
}: DescribeTarget): Coroutine<readonly Pod[]> {
  const path = `/api/v1/namespaces/${namespace}/pods`;
  const list = yield* context.request({ path, query: { limit: '500' } });
  const { metadata } = object as unknown as PersistentVolumeClaim;
  const owners = (metadata.ownerReferences ?? []).filter(({ kind }) => kind === 'Pod');
  return (itemsOf(list) as unknown as readonly Pod[]).filter(
    (pod) =>
      pod.spec.volumes?.some(({ persistentVolumeClaim: used }) => used?.claimName === name) ===
        true || owners.some(({ uid }) => uid === pod.metadata.uid),
  );
}

function writeClaimConditions(
  w: DescribeWriter,
  conditions: PersistentVolumeClaim['status']['conditions'] = [],
): void {
  if (conditions.length === 0) return;
  w.write(0, 'Conditions:\n');
  w.write(1, 'Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage\n');
  w.write(1, '----\t------\t-----------------\t------------------\t------\t-------\n');
  for (const { type, status, lastProbeTime, lastTransitionTime, reason, message } of conditions) {
    w.write(
      1,
      `${type} \t${status} \t${rfc1123(lastProbeTime)} \t${rfc1123(lastTransitionTime)} \t` +
        `${reason ?? ''} \t${message ?? ''}\n`,
    );
  }
}

const defaultClass = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

export const describeStorageClass: Describer = function* (w, subject) {
  const { metadata, allowedTopologies, ...settings } = subject.object as unknown as StorageClass;
  const events = yield* eventsOf(subject);
  writeRows(w, [
    {
      Name: metadata.name ?? '',
      IsDefaultClass: defaultClass.some((key) => metadata.annotations?.[key] === 'true')
        ? 'Yes'
        : 'No',
      Annotations: orNone(formatLabels(metadata.annotations)),
      Provisioner: settings.provisioner ?? '',
      Parameters: orNone(formatLabels(settings.parameters)),
      AllowVolumeExpansion: ifSet(settings.allowVolumeExpansion, trueFalse) ?? '<unset>',
      MountOptions: nonEmpty(settings.mountOptions) ?? '<none>',
      ReclaimPolicy: settings.reclaimPolicy,
      VolumeBindingMode: settings.volumeBindingMode,
    },
    allowedTopologies &&
      termRows(
        'AllowedTopologies',
        allowedTopologies.map((term) =>
          term.matchLabelExpressions?.map((one) => ({ ...one, operator: 'In' })),
        ),
      ),
  ]);
  writeEvents(w, events);
};

export const describeVolumeAttributesClass: Describer = function* (w, subject) {
  const { metadata, driverName, parameters } = subject.object as unknown as Pick<
    StorageClass,
    'metadata' | 'parameters'
  > & { readonly driverName: string };
  const events = yield* eventsOf(subject);
  w.field(0, 'Name', metadata.name);
  w.field(0, 'Annotations', orNone(formatLabels(metadata.annotations)));
  w.field(0, 'DriverName', driverName);
  w.field(0, 'Parameters', orNone(formatLabels(parameters)));
  writeEvents(w, events);
};
