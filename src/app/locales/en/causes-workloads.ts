/** The causes of problems with Pods, workloads, their configuration and their storage. */
import type { ChainLink, WorkloadCauses } from '../../../worker/protocol.ts';
import type { CauseTexts } from '../cause-texts.ts';

const the = ({ kind, name }: ChainLink): string => `The ${kind} \`${name}\``;

/** Says where to make a change. Most fields of a Pod or a Job are immutable. */
const fixIn = (kind: string, name: string): string =>
  kind === 'Pod' || kind === 'Job'
    ? `To change this, delete the ${kind} \`${name}\` and create it again.`
    : !/^(Deployment|(Replica|Stateful|Daemon)Set|ReplicationController|CronJob)$/.test(kind)
      ? `The ${kind} \`${name}\` is its owner. Change this in that object, or in its controller.`
      : `You can change this in the Pod template of the ${kind} \`${name}\`${kind.startsWith('Replica') ? ', then delete its Pods' : ''}.`;

const effectOf = (probe: string): string =>
  probe === 'readinessProbe'
    ? 'The Pod is not ready until the probe succeeds.'
    : 'The kubelet restarts the container when this probe keeps failing.';

const remedies = {
  push: 'Push it, and check that the push succeeds.',
  login: 'Log in as the user in the image’s name, then push it.',
  rename: 'Tag it as `USER/NAME:TAG`, push it, and use that name for the container.',
  load: 'Copy it to the node with `minikube image load`.',
};

const zoneProblems = {
  noNode: 'The zone has no node. Add one there.',
  placement: 'The Pod’s `nodeName`, `nodeSelector` or node affinity allows no node of that zone.',
  otherDisk: 'Another volume of the Pod is in a different zone, so no node can have both.',
  cordoned:
    'The nodes there are cordoned. The Pod waits until you uncordon one, or the zone gets another.',
  full: 'The nodes there have no room for the Pod. It waits until one has, or the zone gets another.',
};

const outOfService =
  'If you are sure that the machine is off, give its Node the taint `node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`.';

export const messages: CauseTexts<WorkloadCauses> = {
  imageNameInvalid: ({ image }) =>
    `\`${image}\` is not a valid image name. A name has the form \`repository:tag\`, with a lowercase repository and no spaces.`,
  imageUnknown: ({ image, near }) =>
    `The node cannot pull \`${image}\`: the registry has no such image. ${near ? `Did you mean \`${near}\`?` : 'Check its spelling. An image of your own must be built and pushed first.'}`,
  imageTagUnknown: ({ image, tag, near }) =>
    `The registry has the image \`${image}\`, but not with the tag \`${tag}\`. ${near ? `Did you mean \`${near}\`?` : 'Use a tag that exists.'}`,
  imageNotPushed: ({ image, machine, remedy }) =>
    `Your image \`${image}\` is on \`${machine}\`, but not in a registry, so the node cannot pull it. ${remedies[remedy]}`,
  imageNotSimulated: ({ image }) =>
    `Kubarium’s simulated registries do not have \`${image}\`. If it is your own image, build and push it. Otherwise, it may well exist in the real registry.`,
  addonReleaseNotSimulated: ({ image, addon }) =>
    `Kubarium simulates ${addon}, but not the release \`${image}\`. Delete the objects of this manifest, and install the built-in release.`,
  imageNeverPulled: ({ image, node, isDesktop }) =>
    `The image \`${image}\` is not on the node \`${node}\`, and \`imagePullPolicy: Never\` forbids pulling it. ${isDesktop ? 'Build or pull it with `docker`' : 'Load the image onto the node'}, or use another policy.`,
  imageOnlyOnNode: ({ image, node, ownerKind, owner }) =>
    `\`${image}\` is on the node \`${node}\`, but in no registry. It needs \`imagePullPolicy: IfNotPresent\` instead of \`Always\`, the default for the tag \`latest\`. ${fixIn(ownerKind, owner)}`,
  imageNeedsCredentials: ({ registry }) =>
    `The registry \`${registry}\` requires a login. The Pod’s \`imagePullSecrets\` must name a \`docker-registry\` Secret for exactly this server.`,
  imageCredentialsRefused: ({ registry, secret }) =>
    `The registry \`${registry}\` refuses the user name or password in the Secret \`${secret}\`.`,
  registryUnreachable: ({ node, registry, message }) =>
    `At its last attempt, the node \`${node}\` could not connect to the registry \`${registry}\`: \`${message}\`. The kubelet tries again within five minutes.`,
  requiredObjectMissing: ({ kind, name, elsewhere, near }, at) =>
    `${the(at)} needs the ${kind} \`${name}\`, which does not exist in the namespace \`${at.namespace}\`. ${elsewhere ? `There is one in \`${elsewhere}\`, but both must be in the same namespace.` : near ? `Did you mean \`${near}\`?` : 'Create it, or use another name.'}`,
  requiredKeyMissing: ({ key, kind, name, found }, at) =>
    `${the(at)} needs the key \`${key}\`, but the ${kind} \`${name}\` has ${found ? `only \`${found}\`` : 'no keys'}.`,
  configurationOutdated: ({ source, name, via }, at) =>
    `\`${source}\` has changed, but \`${name}\` in the Pod \`${at.name}\` has not. ${via === 'env' ? 'Environment variables are set only when a container starts' : 'A file mounted with `subPath` is never updated'}. A new Pod gets the new value.`,
  secretEndsWithNewline: ({ key, source, name }) =>
    `The value of \`${key}\` in the Secret \`${source}\` ends with a newline, which becomes part of the variable \`${name}\`. \`echo\` adds one unless you use \`echo -n\`.`,
  dataOutsideVolume: ({ container, dataPath, mountPath }) =>
    `The image of the container \`${container}\` keeps its data in \`${dataPath}\`, but the volume is mounted at \`${mountPath}\`. Data outside the volume is lost with the container.`,
  executableNotFound: ({ container, executable, ownerKind, owner }) =>
    `The container \`${container}\` cannot start: its image has no program \`${executable}\`. ${executable.includes(' ') ? 'Each argument must be its own item of `command`. ' : ''}${fixIn(ownerKind, owner)}`,
  worksAsStandIn: ({ container }) =>
    `The container \`${container}\` is ready, but with the real image it may not be.`,
  postStartFails: ({ container }) =>
    `The \`postStart\` hook of the container \`${container}\` fails, so the kubelet stops the container.`,
  programEnds: ({ container }) =>
    `The program in the container \`${container}\` ends with exit code 0, and the kubelet restarts it each time. It needs a command that keeps running. For work that ends, use a Job.`,
  programThrows: ({ container, error, file, line }, at) =>
    `The program in the container \`${container}\` of the Pod \`${at.name}\` ended with an uncaught exception in \`${file}\`, line ${line}: \`${error}\``,
  programFails: ({ container, code, line }, at) =>
    `The container \`${container}\` of the Pod \`${at.name}\` exited with code ${code}${line ? `. It reported: \`${line}\`` : ', and logged no error.'}`,
  limitOfKubarium: ({ container, field, message }, at) =>
    `The ${field ? `\`${field}\` of the ` : ''}container \`${container}\` in the Pod \`${at.name}\` needs something that is not simulated. This is a limit of Kubarium, not your mistake: \`${message}\``,
  containersSharePort: ({ container, port }) =>
    `The container \`${container}\` cannot listen on port ${port}, because another container of its Pod already does. Configure one program for another port, or use two Pods. \`containerPort\` does not change where a program listens.`,
  memoryLimitExceeded: ({ container, limit, ownerKind, owner }) =>
    `The container \`${container}\` was killed (OOMKilled), because it needs more memory than ${limit ? `its limit of \`${limit}\`` : 'its node has free'}. ${fixIn(ownerKind, owner)}`,
  memoryLimitUnit: ({ limit, ownerKind, owner }) =>
    `The memory limit \`${limit}\` is too small to start a container. ${limit.endsWith('m') ? 'The suffix `m` means thousandths of a byte' : 'It is less than one megabyte'}. Did you mean \`${parseFloat(limit)}Mi\`? ${fixIn(ownerKind, owner)}`,
  memoryVolumeFillsLimit: ({ container, limit, size, ownerKind, owner }) =>
    `The container \`${container}\` was killed (OOMKilled) at its memory limit of \`${limit}\`. Files in an \`emptyDir\` with \`medium: Memory\` take ${size}. They count as memory, and a restart does not delete them. Raise the limit, or remove \`medium\`. ${fixIn(ownerKind, owner)}`,
  rootNotAllowed: ({ container, ownerKind, owner }) =>
    `The container \`${container}\` has \`runAsNonRoot\`, but no numeric user other than root. It needs a \`runAsUser\`, such as 1000. ${fixIn(ownerKind, owner)}`,
  capabilityUnknown: ({ container, name, near, ownerKind, owner }) =>
    `The container \`${container}\` lists \`${name}\` under \`capabilities\`, but Linux has no such capability. ${near && `Did you mean \`${near}\`? `}${fixIn(ownerKind, owner)}`,
  initWaitsForService: ({ container, name, namespace }) =>
    `The init container \`${container}\` waits for the name \`${name}\`, but the namespace \`${namespace}\` has no such Service. The other containers start only after it has finished.`,
  initStillRuns: ({ container }) =>
    `The init container \`${container}\` has run for over a minute. The other containers start only after it has finished.`,
  probePortClosed: ({ probe, container, wanted, found, ownerKind, owner }) =>
    `The \`${probe}\` of the container \`${container}\` checks port ${wanted}, but the Pod ${found ? `listens on ${found}. ${fixIn(ownerKind, owner)}` : 'does not listen on any port.'}`,
  probeGetsError: ({ probe, container, status, path }) =>
    `The \`${probe}\` of the container \`${container}\` last got HTTP ${status} for \`${path}\`. ${effectOf(probe)}`,
  probeTooEarly: ({ probe, container, port }) =>
    `The \`${probe}\` restarts the container \`${container}\` before it listens on port ${port}. If the program starts slowly, give it more time with ${probe === 'startupProbe' ? 'a higher `failureThreshold`' : 'a `startupProbe`'}.`,
  probeThrottled: ({ container, limit, probe, ownerKind, owner }) =>
    `The container \`${container}\` is throttled at its CPU limit of \`${limit}\`, so it is too slow for its \`${probe}\`. ${effectOf(probe)} Raise the limit, or give the probe more time. ${fixIn(ownerKind, owner)}`,
  probeWaitsForCpu: ({ container, node, probe, ownerKind, owner }) =>
    `The container \`${container}\` is too slow for its \`${probe}\`, because all CPUs of the node \`${node}\` are busy. ${effectOf(probe)} A higher CPU request gives it a larger share. ${fixIn(ownerKind, owner)}`,
  probeFails: ({ probe, container, message, isOutput }) =>
    isOutput
      ? `The \`${probe}\` command of the container \`${container}\` failed: its exit code was not 0.${message && ` Its output was \`${message}\`.`} ${effectOf(probe)}`
      : `The last \`${probe}\` of the container \`${container}\` failed${message && `: \`${message}\``}. ${effectOf(probe)}`,
  schedulerHasNotBound: ({ name, pod }, at) =>
    `${the(at)} waits for the scheduler \`${name}\`. The Pod \`${pod}\` is running, but has not bound it to a node. Its log may say why.`,
  schedulerNameUnserved: ({ name }, at) =>
    `${the(at)} has \`schedulerName: ${name}\`, and no scheduler with that name has handled it. The default scheduler ignores it.`,
  schedulingGated: ({ gates }, at) =>
    `${the(at)} is not scheduled until \`${gates}\` is removed from its \`schedulingGates\`.`,
  noNodeHasLabels: ({ wanted, found }, at) =>
    `${the(at)} asks for a node with \`${wanted}\`, but no node matches.${found && ` The nodes have \`${found}\`.`}`,
  taintNotTolerated: ({ taint, nodes }, at) =>
    `${the(at)} does not tolerate the taint \`${taint}\` on \`${nodes}\`, and no other node fits. Only Pods with a matching toleration are scheduled there.`,
  tolerationDiffers: ({ taint, nodes, field, wanted, found }, at) =>
    `${the(at)} has a toleration with \`${field}: ${found}\`, but the taint \`${taint}\` on \`${nodes}\` needs \`${field}: ${wanted}\`. No other node fits.`,
  suitableNodesCordoned: ({ nodes }, at) =>
    `${the(at)} cannot go to a cordoned node (\`${nodes}\`), and no other node fits. \`kubectl uncordon\` makes a node schedulable again.`,
  requestTooLarge: ({ resource, wanted, free }, at) =>
    `${the(at)} requests \`${resource}: ${wanted}\`, but the nodes that it may use have at most \`${free}\` left. The scheduler counts requests, not real usage.`,
  volumeOnOtherNode: ({ volume }, at) =>
    `The \`nodeAffinity\` of the PersistentVolume \`${volume}\` matches none of the nodes that the Pod \`${at.name}\` may use.`,
  placementRuleUnmet: ({ field }, at) =>
    field === 'ReadWriteOncePod'
      ? `${the(at)} is not scheduled: another Pod uses its claim, whose access mode is \`ReadWriteOncePod\`.`
      : `${the(at)} is not scheduled: ${field === 'hostPort' ? 'its `hostPort` is taken on' : `a \`${field}\` rule excludes`} every node that would otherwise fit.`,
  nodesFull: (_, at) =>
    `${the(at)} is not scheduled: the nodes that it may use already run their maximum number of Pods.`,
  claimWithoutClass: ({ found }, at) =>
    `${the(at)} has no StorageClass, and no PersistentVolume fits it. Create a volume, or ${found ? `create the claim again with a \`storageClassName\`: \`${found}\`` : 'install a provisioner with a default StorageClass'}.`,
  claimClassUnknown: ({ wanted, found }, at) =>
    `${the(at)} asks for the class \`${wanted}\`, but there is no such StorageClass, and no volume of that class.${found && ` The cluster has \`${found}\`. To change its class, delete the claim and create it again.`}`,
  claimWithoutProvisioner: ({ provisioner, storageClass }, at) =>
    `${the(at)} waits for \`${provisioner}\`, the provisioner of the StorageClass \`${storageClass}\`. It does not run in this cluster.`,
  claimWithoutVolume: ({ wanted }, at) =>
    `${the(at)} ${wanted ? `asks for the PersistentVolume \`${wanted}\`, which is not available` : 'finds no available PersistentVolume, and has no provisioner that creates one'}.`,
  claimDiffersFromVolume: ({ field, wanted, volume, found }, at) =>
    `${the(at)} asks for \`${field}: ${wanted}\`, but the PersistentVolume \`${volume}\` has \`${found}\`. Provide a volume that fits, or delete the claim and create it with other values.`,
  claimVolumeReleased: ({ volume }, at) =>
    `The PersistentVolume \`${volume}\` would fit the claim \`${at.name}\`, but it is Released: its \`claimRef\` still names a deleted claim. Remove \`claimRef\` to use the volume and its data again.`,
  claimVolumeTaken: ({ volume, claim }, at) =>
    `${the(at)} needs a volume of its own. The PersistentVolume \`${volume}\` already belongs to the claim \`${claim}\`.`,
  provisioningFails: ({ message }, at) =>
    `The provisioner could not create a volume for the claim \`${at.name}\`: \`${message}\``,
  diskInOtherZone: ({ claim, zone, why }) =>
    `The disk of the claim \`${claim}\` is in \`${zone}\`, and only a node of that zone can attach it. ${zoneProblems[why]}`,
  diskHeldByOldPod: ({ claim, node, pod, owner }) =>
    `The disk of the claim \`${claim}\` can be attached to only one node at a time (a Multi-Attach error). The old Pod \`${pod}\` has it on \`${node}\`, and the rolling update keeps that Pod until the new one is ready. Give the Deployment \`${owner}\` the strategy \`Recreate\`.`,
  diskHeldByOtherPod: ({ claim, node, pod }, at) =>
    `The disk of the claim \`${claim}\` can be attached to only one node at a time (a Multi-Attach error). The Pod \`${pod}\` has it on \`${node}\`, so \`${at.name}\` waits. Give each Pod its own claim, as a StatefulSet does, or use a \`ReadWriteMany\` volume.`,
  diskOnDeadNode: ({ claim, node, pod, isDeleted }) =>
    `The disk of the claim \`${claim}\` is still attached to \`${node}\`, ${isDeleted ? 'whose Node was deleted before it had unmounted the disk' : 'which is not Ready and may still write to it'}. Kubernetes detaches it by force six minutes after ${pod ? `the Pod \`${pod}\` is gone${isDeleted ? '' : ', but that Pod stays until its kubelet answers'}` : 'its last Pod there was deleted'}.${isDeleted ? '' : ` ${outOfService}`}`,
  statefulPodOnDeadNode: ({ claim, node, pod }, at) =>
    `The Pod \`${pod}\` stays Terminating: \`${node}\` is not Ready, so it cannot confirm that the Pod has stopped. Until then, the StatefulSet \`${at.name}\` creates no replacement, and the disk of \`${claim}\` stays attached. ${outOfService}`,
  diskAttachFails: ({ claim, message }) =>
    `The CSI driver cannot attach the disk of the claim \`${claim}\`: \`${message}\``,
  diskWithoutAttacher: ({ claim, driver }) =>
    `The volume of the claim \`${claim}\` needs the CSI driver \`${driver}\`, but no such driver attaches it. Check the driver’s name in the PersistentVolume.`,
  nfsClientMissing: ({ node }) =>
    `The node \`${node}\` cannot mount NFS volumes, because it has no NFS client. Install \`nfs-common\` on every node (\`nfs-utils\` on Rocky Linux). The kubelet tries again within two minutes.`,
  nfsAccessDenied: ({ node, server, path }) =>
    `The NFS server \`${server}\` does not export \`${path}\` to the node \`${node}\`. Its \`/etc/exports\` must allow the node’s address, not the Pod’s. After a change, run \`sudo exportfs -ra\` there.`,
  nfsDirectoryMissing: ({ server, path }) =>
    `The NFS server \`${server}\` has no exported directory \`${path}\`. The kubelet does not create it. Create and export it on the server, or correct the volume’s \`path\`.`,
  nfsServerRefuses: ({ node, server }) =>
    `\`${server}\` refuses the connection of the node \`${node}\` to the NFS port 2049. Check the volume’s \`server\`, and that the service \`nfs-server\` runs there.`,
  nfsServerUnreachable: ({ node, server }) =>
    `The node \`${node}\` cannot reach the NFS server \`${server}\`. Check the volume’s \`server\`, and that a firewall allows port 2049. The node looks up the name itself, so a Service’s name does not work.`,
  nfsOptionInvalid: ({ server, options }) =>
    `The mount options \`${options}\` are invalid, or the NFS server \`${server}\` does not support them. Correct \`mountOptions\` in the PersistentVolume, and in its StorageClass.`,
  quotaExceeded: ({ quota, resource, hard, used, wanted }, at) =>
    `The ResourceQuota \`${quota}\` allows \`${resource}: ${hard}\`, with \`${used}\` in use. ${the(at)} needs \`${wanted}\` more for its next Pod, so the API server refuses it.`,
  quotaNeedsResources: ({ quota, resources, ownerKind, owner }) =>
    `The ResourceQuota \`${quota}\` refuses Pods unless every container has \`${resources}\`. The values can come from the Pod template of the ${ownerKind} \`${owner}\`, or from a LimitRange’s defaults.`,
  podSecurityRefuses: ({ level, reasons, ownerKind, owner }, at) =>
    `The namespace \`${at.namespace}\` enforces the Pod Security level \`${level}\`, which refuses the new Pods: \`${reasons}\`. ${fixIn(ownerKind, owner)}`,
  webhookRefuses: ({ webhook, message }, at) =>
    `The admission webhook \`${webhook}\` refused the last Pod of the ${at.kind} \`${at.name}\`: \`${message}\``,
  webhookIsDown: ({ webhook, service }, at) =>
    `${the(at)} cannot create Pods, because the admission webhook \`${webhook}\` is down: its Service \`${service}\` has no ready Pod. With \`failurePolicy: Fail\`, the API server refuses every request that the webhook matches.`,
  admissionRefuses: ({ by, message }, at) =>
    `${by ? `A ${by}` : 'The API server'} refused the last Pod of the ${at.kind} \`${at.name}\`: \`${message}\``,
  rolloutPaused: (_, at) =>
    `${the(at)} is paused, so its changed Pod template is not rolled out. \`kubectl rollout resume\` continues the rollout.`,
  noReplicasWanted: (_, at) => `${the(at)} has \`replicas: 0\`, so it runs no Pods.`,
  daemonSetMatchesNoNode: ({ wanted }, at) =>
    `${the(at)} runs only on nodes with \`${wanted}\`, and no node matches.`,
  statefulPodOutdated: ({ owner }, at) =>
    `${the(at)} still has an old template and does not become ready. The StatefulSet \`${owner}\` waits for it instead of replacing it. Delete the Pod to get one from the current template.`,
  jobSuspended: (_, at) =>
    `${the(at)} has \`suspend: true\`, so it starts no ${at.kind === 'Job' ? 'Pods' : 'Jobs'}.`,
  jobFailed: ({ field, value }, at) =>
    `${the(at)} has failed, because it reached \`${field}: ${value}\`. It starts no more Pods. Another attempt needs a new Job.`,
  jobKeptRunning: ({ finished, container }) =>
    `The container \`${finished}\` has finished, but \`${container}\` still runs, so the Job does not complete. A sidecar belongs in \`initContainers\`, with \`restartPolicy: Always\`. An existing Job keeps its old template, so it must be deleted.`,
  autoscalerWithoutMetrics: (_, at) =>
    `${the(at)} gets no metrics, because metrics-server is not installed.`,
  autoscalerWithoutRequest: ({ resource, container, ownerKind, owner }, at) =>
    `The autoscaler \`${at.name}\` measures \`${resource}\` as a percentage of the requests, but the container \`${container}\` requests none. ${fixIn(ownerKind, owner)}`,
  budgetBlocksDrain: ({ found, wanted, node }, at) =>
    `${the(at)} allows no eviction (ready Pods: ${found}, required: ${wanted}), so \`${node}\` cannot be drained. Add replicas, or loosen the budget.`,
};
