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
  `${subjectKind === 'User' ? '用户' : subjectKind} \`${subject}\` 无权在${namespace ? `命名空间 \`${namespace}\` 中` : '集群范围内'}执行 \`${verb} ${resource}\`。`;

export const messages: CauseTexts<ClusterCauses> = {
  machinePoweredOff: (_, at) =>
    `\`${at.name}\` 关机了，上面的程序都已停止。要开机，可以选中它，再点“通电”。`,
  machineCableCut: (_, at) => `\`${at.name}\` 的网线断了。它还在运行，但其他机器都连不上它。`,
  minikubeStopped: () => 'minikube 集群已停止。请用 `minikube start` 启动。',
  nodeWasReset: (_, at) =>
    `\`${at.name}\` 上执行过 \`kubeadm reset\`，但它的 Node 对象还在。请删除这个 Node，之后这台机器可以重新加入集群。`,
  unitStopped: ({ unit, isEnabled }, at) =>
    `\`${at.name}\` 上的 systemd 服务 \`${unit}\` 已停止${isEnabled ? '' : '，也没有设为开机启动'}。请在那台机器上执行 \`sudo systemctl ${isEnabled ? 'start' : 'enable --now'} ${unit}\`。`,
  unitFails: ({ unit, line }, at) =>
    `\`${at.name}\` 上的 systemd 服务 \`${unit}\` 无法启动。最近一次的日志是：\`${line}\``,
  kubeletRefusesSwap: ({ isInFstab }, at) =>
    `\`${at.name}\` 开启了交换分区，所以 kubelet 无法启动。请在那台机器上执行 \`sudo swapoff -a\`。${isInFstab ? '还要删除 `/etc/fstab` 中的 swap 行，否则重启后又会开启。' : ''}`,
  kubeletFlagsIgnored: ({ file, line }, at) =>
    `\`${at.name}\` 的 \`${file}\` 中，\`${line}\` 这一行不起作用。这一行要以 \`KUBELET_EXTRA_ARGS=\` 开头，后面再写参数。改完后请重启 kubelet。`,
  kubeletMissesPod: ({ machine }, at) =>
    `Pod \`${at.name}\` 显示为 \`Running\`，但 \`${machine}\` 上并没有运行它。恢复 etcd 后，kubelet 可能还在用旧的 Pod 列表。请在该节点上执行 \`sudo systemctl restart kubelet\`。`,
  noNetworkPlugin: (_, at) =>
    `集群没有网络插件，所以节点 \`${at.name}\` 处于 \`NotReady\`。在 \`kubeadm init\` 之后、安装 Flannel 等插件之前，这是正常的。`,

  componentHeld: ({ component }, at) =>
    `\`${at.name}\` 正在 \`${component}\` 的工作队列中等待，而你挂起了这个组件。请在时间轴上方的栏中选择“处理一项”或“恢复”。`,
  componentManifestMissing: ({ component, machine, directory, elsewhere }) =>
    `\`${machine}\` 上没有运行 \`${component}\`。${directory ? `kubelet 从 \`${directory}\` 启动静态 Pod，而那里没有它的清单。${elsewhere && `\`${elsewhere}\` 不在这个目录里。`}` : '它是静态 Pod，但 kubelet 的配置中没有 `staticPodPath`。'}`,
  componentManifestInvalid: ({ machine, file, error }) =>
    `\`${machine}\` 上的 kubelet 无法把 \`${file}\` 解析为 Pod：\`${error}\``,
  componentManifestDuplicated: ({ component, machine, used, ignored }) =>
    `\`${machine}\` 上有两份清单都定义了 \`${component}\`。kubelet 运行的是 \`${used}\`，所以 \`${ignored}\` 不起作用。备份要放在清单目录之外。`,
  componentCrashes: ({ component, machine, file, line }) =>
    `\`${machine}\` 上的 \`${component}\` 报错退出：\`${line}\`。它的清单是 \`${file}\`。`,
  etcdStartedEmpty: ({ machine, directory, found }) =>
    `etcd 用的是 \`${machine}\` 上的 \`${directory}\`，里面没有集群原来的对象。\`${found}\` 中另有 etcd 数据。请检查 etcd 清单中的 \`hostPath\`。`,
  etcdDataNotMounted: ({ machine, directory }) =>
    `etcd 的参数是 \`--data-dir=${directory}\`，但清单没有在这个路径挂载卷。所以它用的是容器里新建的目录，而不是 \`${machine}\` 上的数据。请用 \`hostPath\` 卷挂载数据目录。`,

  finalizerRemains: ({ finalizer }, at) =>
    `${at.kind} \`${at.name}\` 要等 Finalizer \`${finalizer}\` 移除后才会被删除。如果没有控制器来处理，请自己把它从 \`metadata.finalizers\` 中移除。`,
  deletedWhileInUse: ({ kind, name }, at) =>
    `只要 ${kind} \`${name}\` 还在使用 ${at.kind} \`${at.name}\`，后者就会停在 \`Terminating\`。`,

  adminBindingMissing: ({ user }) =>
    `\`${user}\` 的权限来自 ClusterRoleBinding \`kubeadm:cluster-admins\`，但它不存在。如果改过 etcd 的数据目录，请检查路径：路径写错时，etcd 会以空数据启动。控制平面上的 \`/etc/kubernetes/super-admin.conf\` 不需要绑定也能使用。`,
  accessNotGranted: (request) => `${refused(request)}它没有绑定任何带有这项权限的角色。`,
  accessRuleMismatch: ({ kind, name, field, wanted, found, ...request }) =>
    `${refused(request)}${kind} \`${name}\` 中最接近的规则写的是 \`${field}: [${found}]\`，${wanted ? `不含 \`${wanted}\`` : '而这个请求没有指定对象名称'}。`,
  accessBoundElsewhere: ({ name, found, ...request }) =>
    `${refused(request)}RoleBinding \`${name}\` 只在 \`${found}\` 中生效。这个请求需要 ${request.namespace ? `\`${request.namespace}\` 中的 RoleBinding` : 'ClusterRole 和 ClusterRoleBinding'}。`,
  accessSubjectMismatch: ({ kind, name, wanted, found, ...request }) =>
    `${refused(request)}${kind} \`${name}\` 把这项权限授予了 \`${found}\`，而不是 \`${wanted}\`。`,
  boundRoleMissing: ({ binding, kind, name, otherKind }) =>
    `绑定 \`${binding}\` 没有授予任何权限：${kind === 'Role' ? '它的命名空间' : '集群'}中没有 ${kind} \`${name}\`${otherKind && `，只有同名的 ${otherKind}`}。请创建这个 ${kind}，或删除绑定后用别的 \`roleRef\` 重建。`,
  boundAccountMissing: ({ name, namespace }, at) =>
    `${at.kind} \`${at.name}\` 的主体是命名空间 \`${namespace}\` 中的 ServiceAccount \`${name}\`，但它不存在。`,

  contextNamespaceMissing: ({ context, namespace }) =>
    `当前上下文 \`${context}\` 让 kubectl 使用命名空间 \`${namespace}\`，但它不存在。请创建它，或用 \`kubectl config set-context --current --namespace=名称\` 换一个。`,
  contextServerWrong: ({ context, wanted, found }) =>
    `\`~/.kube/config\` 的当前上下文 \`${context}\` 连接的是 \`${wanted}\`，而 API 服务器在 \`${found}\`。`,
  contextAuthorityWrong: ({ context }) =>
    `\`~/.kube/config\` 的当前上下文 \`${context}\` 信任的不是这个集群的 CA。重新执行 \`kubeadm init\` 后，要从控制平面再复制一次 \`/etc/kubernetes/admin.conf\`。`,
  clientCertificateUntrusted: ({ user }) =>
    `\`~/.kube/config\` 中 \`${user}\` 的客户端证书不是集群的 CA 签发的，所以 API 服务器不接受它。`,
  clientCertificateExpired: ({ user }) =>
    `\`~/.kube/config\` 中 \`${user}\` 的客户端证书已过期，所以 API 服务器不接受它。`,
};
