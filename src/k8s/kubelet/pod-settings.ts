/**
 * The fields of a Pod's spec that are simulated. The kubelet records a NotSimulated Event for each
 * other field that a Pod has. Fields behind a disabled feature gate never reach a kubelet.
 *
 * Simplified (Pods; note kernelParameter): A Pod's sysctls show in its /proc/sys. Most of them change no behaviour.
 */
import { keyOf } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { isObject, type JsonObject } from '../../lib/json.ts';
import {
  type ConfigField,
  type GivenSetting,
  listConfigFields,
  type SettingsDeclaration,
  settingsOfFields,
} from '../../lib/settings.ts';
import type { PodContext } from './context.ts';
import { events } from './events.ts';

const probeFields = (probe: string): string =>
  [
    'exec',
    'httpGet',
    'tcpSocket',
    'grpc.port',
    'grpc.service=',
    'initial*',
    'period*',
    'timeout*',
    'success*',
    'failure*',
    'termination*',
  ]
    .map((field) => `containers.${probe}Probe.${field}`)
    .join(' ');

export const podSettings: SettingsDeclaration = {
  program: 'kubelet',
  kind: 'setting',
  source: "a Pod's spec",
  prefix: 'spec.',
  simulated: `text activeDeadlineSeconds affinity automountServiceAccountToken dnsConfig dnsPolicy
text enableServiceLinks hostAliases hostIPC=false hostNetwork hostPID hostUsers hostname
text imagePullSecrets nodeName nodeSelector os overhead preemptionPolicy priority priorityClassName
text readinessGates restartPolicy runtimeClassName schedulerName schedulingGates serviceAccount
text serviceAccountName setHostnameAsFQDN shareProcessNamespace subdomain
text terminationGracePeriodSeconds tolerations topologySpreadConstraints
text securityContext.appArmorProfile securityContext.fsGroup securityContext.runAs*
text securityContext.fsGroupChangePolicy securityContext.seccompProfile.type
text securityContext.supplementalGroups securityContext.supplementalGroupsPolicy
text securityContext.sysctls securityContext.windowsOptions
text containers.args containers.command containers.env containers.envFrom containers.image
text containers.imagePullPolicy containers.lifecycle containers.name containers.resizePolicy
text containers.resources containers.restartPolicy containers.stdin containers.stdinOnce
text containers.targetContainerName containers.terminationMessage* containers.tty
text containers.workingDir containers.ports.containerPort containers.ports.hostIP=|0.0.0.0
text containers.ports.hostPort containers.ports.name containers.ports.protocol=TCP|UDP
text ${['liveness', 'readiness', 'startup'].map(probeFields).join(' ')}
text containers.securityContext.allowPrivilegeEscalation containers.securityContext.appArmorProfile
text containers.securityContext.capabilities containers.securityContext.privileged
text containers.securityContext.procMount=Default containers.securityContext.readOnlyRootFilesystem
text containers.securityContext.runAs* containers.securityContext.seccompProfile.type
text containers.securityContext.windowsOptions containers.volumeMounts.mountPath
text containers.volumeMounts.mountPropagation=None containers.volumeMounts.name
text containers.volumeMounts.readOnly containers.volumeMounts.recursiveReadOnly=Disabled
text containers.volumeMounts.subPath containers.volumeMounts.subPathExpr
text volumes.name volumes.configMap volumes.downwardAPI
text volumes.emptyDir.medium=|Memory|HugePages|HugePages-2Mi|HugePages-1Gi
text volumes.emptyDir.sizeLimit volumes.ephemeral volumes.hostPath volumes.persistentVolumeClaim
text volumes.projected.defaultMode volumes.projected.sources.configMap
text volumes.projected.sources.downwardAPI volumes.projected.sources.secret
text volumes.projected.sources.serviceAccountToken volumes.secret volumes.image volumes.nfs
text containers.restartPolicyRules hostnameOverride resources`,
  notSimulated: `text resourceClaims securityContext.seLinuxChangePolicy
text securityContext.seLinuxOptions securityContext.seccompProfile.localhostProfile
text containers.securityContext.seLinuxOptions containers.volumeDevices
text containers.securityContext.seccompProfile.localhostProfile
text volumes.awsElasticBlockStore volumes.azureDisk volumes.azureFile volumes.cephfs volumes.cinder
text volumes.csi volumes.fc volumes.flexVolume volumes.flocker volumes.gcePersistentDisk
text volumes.gitRepo volumes.glusterfs volumes.iscsi
text volumes.photonPersistentDisk volumes.portworxVolume volumes.quobyte volumes.rbd volumes.scaleIO
text volumes.projected.sources.clusterTrustBundle volumes.projected.sources.podCertificate
text volumes.storageos volumes.vsphereVolume`,
};

/** Records an Event for each field of a Pod that has no effect, or withdraws the notes. */
export function reportPodSettings(kubelet: PodContext, pod: Pod, isActive = true): void {
  const given = isActive ? settingsOfPod(pod) : [];
  for (const note of reportNotSimulated(kubelet.process, podSettings, given, `Pod ${keyOf(pod)}`))
    kubelet.recordEvent(pod, events.warning('NotSimulated', note));
}

/** Lists the fields of a Pod's spec. Init and ephemeral containers count as `containers`. */
function settingsOfPod({ spec }: Pod): GivenSetting[] {
  const { containers, initContainers = [], ephemeralContainers = [], ...rest } = spec;
  const all = { ...rest, containers: [...containers, ...initContainers, ...ephemeralContainers] };
  const scalars = fieldsOf(all as unknown as JsonObject, '').map((field) =>
    typeof field.value === 'object' ? { ...field, value: '' } : field,
  );
  return settingsOfFields(scalars);
}

/** Also descends into lists whose items have declared fields. */
const fieldsOf = (object: JsonObject, parent: string): ConfigField[] =>
  listConfigFields(podSettings, object, parent).flatMap((field) =>
    field.type === 'map' && Array.isArray(field.value)
      ? field.value.filter(isObject).flatMap((item) => fieldsOf(item, `${field.path}.`))
      : [field],
  );
