/** The causes of problems with nodes, the control plane, access and deletion. */
import type { ClusterCauses } from '../../../worker/protocol.ts';
import type { CauseTexts } from '../cause-texts.ts';

const refused = ({
  subjectKind,
  subject,
  verb,
  resource,
  namespace,
}: ClusterCauses['accessNotGranted']): string =>
  `The ${subjectKind === 'User' ? 'user' : subjectKind} \`${subject}\` may not \`${verb} ${resource}\` ${namespace ? `in the namespace \`${namespace}\`` : 'at the cluster scope'}.`;

export const messages: CauseTexts<ClusterCauses> = {
  machinePoweredOff: (_, at) =>
    `\`${at.name}\` is powered off, so nothing runs on it. To start it, select it and choose “Power on”.`,
  machineCableCut: (_, at) =>
    `The network cable of \`${at.name}\` is cut. It is still running, but no other machine can reach it.`,
  minikubeStopped: () => 'The minikube cluster is stopped. Start it with `minikube start`.',
  nodeWasReset: (_, at) =>
    `\`kubeadm reset\` was run on \`${at.name}\`, but its Node object still exists. Delete the Node. The machine can then join again.`,
  unitStopped: ({ unit, isEnabled }, at) =>
    `The systemd service \`${unit}\` on \`${at.name}\` is stopped${isEnabled ? '' : ' and disabled'}. Start it there with \`sudo systemctl ${isEnabled ? 'start' : 'enable --now'} ${unit}\`.`,
  unitFails: ({ unit, line }, at) =>
    `The systemd service \`${unit}\` on \`${at.name}\` cannot start. Its last attempt logged: \`${line}\``,
  kubeletRefusesSwap: ({ isInFstab }, at) =>
    `The kubelet on \`${at.name}\` does not start, because swap is on. Run \`sudo swapoff -a\` there.${isInFstab ? ' Also remove the swap line from `/etc/fstab`, or swap returns at the next boot.' : ''}`,
  kubeletFlagsIgnored: ({ file, line }, at) =>
    `The line \`${line}\` in \`${file}\` on \`${at.name}\` has no effect. Flags must follow \`KUBELET_EXTRA_ARGS=\` at the start of the line. Restart the kubelet after changing it.`,
  kubeletMissesPod: ({ machine }, at) =>
    `The Pod \`${at.name}\` is listed as \`Running\`, but \`${machine}\` does not run it. After an etcd restore, a kubelet can keep its old list of Pods. Run \`sudo systemctl restart kubelet\` there.`,
  noNetworkPlugin: (_, at) =>
    `The node \`${at.name}\` is \`NotReady\`, because the cluster has no network plugin. That is normal after \`kubeadm init\`, until you install one, such as Flannel.`,

  componentHeld: ({ component }, at) =>
    `\`${at.name}\` waits in the work queue of \`${component}\`, which you hold. Choose “Take one” or “Release” in the bar above the timeline.`,
  componentManifestMissing: ({ component, machine, directory, elsewhere }) =>
    `\`${component}\` is not running on \`${machine}\`. ${directory ? `The kubelet starts static Pods from \`${directory}\`, and there is no manifest for it.${elsewhere && ` \`${elsewhere}\` is outside that directory.`}` : 'It is a static Pod, but the kubelet’s configuration has no `staticPodPath`.'}`,
  componentManifestInvalid: ({ machine, file, error }) =>
    `The kubelet on \`${machine}\` cannot read \`${file}\` as a Pod: \`${error}\``,
  componentManifestDuplicated: ({ component, machine, used, ignored }) =>
    `Two manifests on \`${machine}\` define \`${component}\`. The kubelet runs \`${used}\`, so \`${ignored}\` has no effect. Keep backups outside the manifest directory.`,
  componentCrashes: ({ component, machine, file, line }) =>
    `\`${component}\` on \`${machine}\` exits with \`${line}\`. Its manifest is \`${file}\`.`,
  etcdStartedEmpty: ({ machine, directory, found }) =>
    `etcd uses \`${directory}\` on \`${machine}\`, which does not have the cluster’s objects. There is other etcd data in \`${found}\`. Check the \`hostPath\` in etcd’s manifest.`,
  etcdDataNotMounted: ({ machine, directory }) =>
    `etcd has \`--data-dir=${directory}\`, but its manifest mounts no volume there. So it uses a new directory inside its container, not the data on \`${machine}\`. Mount the data with a \`hostPath\` volume.`,

  finalizerRemains: ({ finalizer }, at) =>
    `The deletion of the ${at.kind} \`${at.name}\` waits for the finalizer \`${finalizer}\`. If no controller is going to remove it, remove it from \`metadata.finalizers\` yourself.`,
  deletedWhileInUse: ({ kind, name }, at) =>
    `The ${at.kind} \`${at.name}\` stays \`Terminating\` as long as the ${kind} \`${name}\` uses it.`,

  adminBindingMissing: ({ user }) =>
    `\`${user}\` gets its permissions from the ClusterRoleBinding \`kubeadm:cluster-admins\`, which does not exist. If you changed etcd’s data directory, check the path: with a wrong one, etcd starts empty. \`/etc/kubernetes/super-admin.conf\` on the control plane needs no binding.`,
  accessNotGranted: (request) =>
    `${refused(request)} No binding gives it a role with that permission.`,
  accessRuleMismatch: ({ kind, name, field, wanted, found, ...request }) =>
    `${refused(request)} The closest rule of the ${kind} \`${name}\` has \`${field}: [${found}]\`, ${wanted ? `without \`${wanted}\`` : 'but the request names no single object'}.`,
  accessBoundElsewhere: ({ name, found, ...request }) =>
    `${refused(request)} The RoleBinding \`${name}\` applies only in \`${found}\`. This request needs ${request.namespace ? `a RoleBinding in \`${request.namespace}\`` : 'a ClusterRole and a ClusterRoleBinding'}.`,
  accessSubjectMismatch: ({ kind, name, wanted, found, ...request }) =>
    `${refused(request)} The ${kind} \`${name}\` grants that to \`${found}\`, not to \`${wanted}\`.`,
  boundRoleMissing: ({ binding, kind, name, otherKind }) =>
    `The binding \`${binding}\` grants nothing: there is no ${kind} \`${name}\`${kind === 'Role' ? ' in its namespace' : ''}${otherKind && `, only a ${otherKind} of that name`}. Create the ${kind}, or delete the binding and create it with another \`roleRef\`.`,
  boundAccountMissing: ({ name, namespace }, at) =>
    `The ${at.kind} \`${at.name}\` is for the ServiceAccount \`${name}\` in the namespace \`${namespace}\`, which has no such ServiceAccount.`,

  contextNamespaceMissing: ({ context, namespace }) =>
    `The current context \`${context}\` makes kubectl use the namespace \`${namespace}\`, which does not exist. Create it, or choose another with \`kubectl config set-context --current --namespace=NAME\`.`,
  contextServerWrong: ({ context, wanted, found }) =>
    `The current context \`${context}\` in \`~/.kube/config\` connects to \`${wanted}\`, but the API server is at \`${found}\`.`,
  contextAuthorityWrong: ({ context }) =>
    `The current context \`${context}\` in \`~/.kube/config\` trusts another CA than this cluster’s. After a new \`kubeadm init\`, copy \`/etc/kubernetes/admin.conf\` from the control plane again.`,
  clientCertificateUntrusted: ({ user }) =>
    `The API server rejects the client certificate of \`${user}\` in \`~/.kube/config\`, because the cluster’s CA did not sign it.`,
  clientCertificateExpired: ({ user }) =>
    `The client certificate of \`${user}\` in \`~/.kube/config\` has expired, so the API server rejects it.`,
};
