/** Tells a user who writes an object that it will not behave as in a real cluster. */
import { allContainersOf } from '../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../api/object.ts';
import { diskDriver } from '../../api/storage.ts';
import type {
  ConfigMap,
  HorizontalPodAutoscaler,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  RuntimeClass,
  Service,
} from '../../api/types.gen.ts';
import { isInertParameter } from '../../host/kernel-facts/sysctl.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import type { Note } from '../../lib/notes/format.ts';
import type { RequestContext } from './request-context.ts';

function* podNotes({ spec }: Pod, previous: Pod | undefined): Iterable<Note> {
  if (previous !== undefined) return;
  for (const { name } of spec.securityContext?.sysctls ?? [])
    if (isInertParameter(name)) yield ['kernelParameter', { name }];
  for (const { resources, restartPolicyRules, securityContext } of allContainersOf(spec)) {
    for (const resource of Object.keys(resources?.limits ?? {}))
      if (resource.endsWith('/gpu')) yield ['devicePlugins', { resource }];
    if (restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers'))
      yield ['restartAll'];
    if (spec.hostUsers === false && securityContext?.privileged) yield ['userNamespace'];
  }
}

function* serviceNotes({ metadata: { annotations = {} }, spec }: Service): Iterable<Note> {
  if (spec?.ipFamilyPolicy === 'PreferDualStack') yield ['dualStack'];
  if (spec?.ports?.some(({ protocol }) => protocol === 'SCTP')) yield ['sctp'];
  const mode =
    annotations['service.kubernetes.io/topology-mode'] ??
    annotations['service.kubernetes.io/topology-aware-hints'];
  if (mode?.toLowerCase() === 'auto') yield ['topologyMode'];
}

/** Simplified (Volumes; note mountOptions): The `mountOptions` of a PersistentVolume apply only to NFS. */
function* volumeNotes({ metadata, spec = {} }: PersistentVolume): Iterable<Note> {
  const isDisk = spec.csi?.driver === diskDriver;
  if (!(spec.hostPath || spec.local || spec.nfs || isDisk)) yield ['volumeType'];
  else if (spec.mountOptions?.length && !spec.nfs) yield ['mountOptions'];
  // A provisioner deletes the files of its own volumes.
  if (metadata.annotations?.['pv.kubernetes.io/provisioned-by'] !== undefined) return;
  if (spec.persistentVolumeReclaimPolicy === 'Delete' && spec.hostPath?.path.startsWith('/tmp/'))
    yield ['hostPathDeletion'];
}

/**
 * Simplified (Volumes; note volumeExpansion): Only the disks of the world `cloud` can grow. Another claim accepts a
 * larger request if its class allows that, but keeps its capacity.
 */
function* claimNotes(
  { metadata, spec }: PersistentVolumeClaim,
  previous: PersistentVolumeClaim | undefined,
): Iterable<Note> {
  if (metadata.annotations?.['volume.kubernetes.io/storage-provisioner'] === diskDriver) return;
  const before = previous?.spec.resources?.requests?.['storage'];
  if (before !== undefined && before !== spec.resources?.requests?.['storage'])
    yield ['volumeExpansion'];
}

function* runtimeClassNotes({ handler }: RuntimeClass): Iterable<Note> {
  if (/^(runsc|gvisor|kata|crun)/.test(handler)) yield ['ociRuntime', { handler }];
}

function* autoscalerNotes({ spec }: HorizontalPodAutoscaler): Iterable<Note> {
  if (spec?.metrics?.some(({ type }) => !type.endsWith('Resource'))) yield ['customMetrics'];
}

function* configMapNotes(
  { metadata, data }: ConfigMap,
  previous: ConfigMap | undefined,
): Iterable<Note> {
  if (metadata.name !== 'local-path-config' || previous === undefined) return;
  if (['setup', 'helperPod.yaml'].some((key) => data?.[key] !== previous.data?.[key]))
    yield ['localPathSetup'];
}

const notesByKind: Readonly<Record<string, (next: never, previous: never) => Iterable<Note>>> = {
  ConfigMap: configMapNotes,
  HorizontalPodAutoscaler: autoscalerNotes,
  PersistentVolume: volumeNotes,
  PersistentVolumeClaim: claimNotes,
  Pod: podNotes,
  RuntimeClass: runtimeClassNotes,
  Service: serviceNotes,
};

/** Shows the notes for a valid object that is created, or that replaces `previous`. */
export function noteSimplifications(
  { server, route }: RequestContext,
  next: ApiObject,
  previous?: ApiObject,
): void {
  if (route.resource?.kind.custom !== undefined) return;
  for (const note of notesByKind[next.kind ?? '']?.(next as never, previous as never) ?? [])
    showNote(server, ...note);
}
