/** The causes of problems with Pods, workloads, their configuration and their storage. */
import type { ChainLink, WorkloadCauses } from '../../../worker/protocol.ts';
import type { CauseTexts } from '../cause-texts.ts';

const the = ({ kind, name }: ChainLink): string => `${kind} \`${name}\``;

/** Says where to make a change. Most fields of a Pod or a Job are immutable. */
const fixIn = (kind: string, name: string): string =>
  kind === 'Pod' || kind === 'Job'
    ? `要修改这一项，需要删除并重建 ${kind} \`${name}\`。`
    : !/^(Deployment|(Replica|Stateful|Daemon)Set|ReplicationController|CronJob)$/.test(kind)
      ? `它的属主是 ${kind} \`${name}\`。请修改那个对象，或修改它的控制器。`
      : `可以在 ${kind} \`${name}\` 的 Pod 模板中修改${kind.startsWith('Replica') ? '，再删除它的 Pod' : ''}。`;

const effectOf = (probe: string): string =>
  probe === 'readinessProbe'
    ? '探测成功之前，Pod 不会就绪。'
    : '这个探针连续失败时，kubelet 会重启容器。';

const remedies = {
  push: '请推送镜像，并确认推送成功。',
  login: '请先用镜像名称中的用户名登录，再推送。',
  rename: '请把它命名为 `用户名/名称:标签` 后推送，并让容器使用这个名称。',
  load: '可以用 `minikube image load` 把它复制到节点。',
};

const zoneProblems = {
  noNode: '该可用区没有节点，请在那里添加一个。',
  placement: 'Pod 的 `nodeName`、`nodeSelector` 或节点亲和性排除了该可用区的所有节点。',
  otherDisk: 'Pod 的另一个卷位于其他可用区，没有节点能同时使用两者。',
  cordoned:
    '那里的节点都被标记为不可调度。Pod 会一直等待，直到你对其中一个执行 uncordon，或者该可用区增加节点。',
  full: '那里的节点都容纳不下这个 Pod。它会一直等待，直到有节点空出资源，或者该可用区增加节点。',
};

const outOfService =
  '如果你确定机器已经关机，请给它的 Node 加上污点 `node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`。';

export const messages: CauseTexts<WorkloadCauses> = {
  imageNameInvalid: ({ image }) =>
    `\`${image}\` 不是合法的镜像名称。格式应为 \`仓库:标签\`，仓库名只能小写，且不能有空格。`,
  imageUnknown: ({ image, near }) =>
    `镜像仓库里没有 \`${image}\`，节点无法拉取。${near ? `你要用的是 \`${near}\` 吗？` : '请检查拼写；自己的镜像需要先构建并推送。'}`,
  imageTagUnknown: ({ image, tag, near }) =>
    `镜像仓库里有 \`${image}\`，但没有 \`${tag}\` 这个标签。${near ? `你要用的是 \`${near}\` 吗？` : '请改用存在的标签。'}`,
  imageNotPushed: ({ image, machine, remedy }) =>
    `你的镜像 \`${image}\` 在 \`${machine}\` 上，但还不在镜像仓库里，节点拉取不到。${remedies[remedy]}`,
  imageNotSimulated: ({ image }) =>
    `Kubarium 模拟的镜像仓库里没有 \`${image}\`。如果这是你自己的镜像，请先构建并推送；如果不是，真实的镜像仓库里可能有它。`,
  addonReleaseNotSimulated: ({ image, addon }) =>
    `Kubarium 模拟了 ${addon}，但没有 \`${image}\` 这个版本。请删除这份清单创建的对象，再安装内置的版本。`,
  imageNeverPulled: ({ node, image, isDesktop }) =>
    `节点 \`${node}\` 上没有镜像 \`${image}\`，而 \`imagePullPolicy: Never\` 禁止拉取。请${isDesktop ? '用 `docker` 构建或拉取它' : '把镜像导入节点'}，或改用其他拉取策略。`,
  imageOnlyOnNode: ({ image, node, ownerKind, owner }) =>
    `\`${image}\` 在节点 \`${node}\` 上，但不在镜像仓库里，所以 \`imagePullPolicy\` 应为 \`IfNotPresent\`，而不是 \`Always\`（\`latest\` 标签的默认值）。${fixIn(ownerKind, owner)}`,
  imageNeedsCredentials: ({ registry }) =>
    `镜像仓库 \`${registry}\` 要求登录。Pod 的 \`imagePullSecrets\` 必须引用一个 \`docker-registry\` Secret，且其中的服务器地址与之完全一致。`,
  imageCredentialsRefused: ({ registry, secret }) =>
    `镜像仓库 \`${registry}\` 不接受 Secret \`${secret}\` 中的用户名或密码。`,
  registryUnreachable: ({ node, registry, message }) =>
    `节点 \`${node}\` 上次拉取时没能连上镜像仓库 \`${registry}\`：\`${message}\`。kubelet 会在五分钟内重试。`,
  requiredObjectMissing: ({ kind, name, elsewhere, near }, at) =>
    `${the(at)} 需要 ${kind} \`${name}\`，但命名空间 \`${at.namespace}\` 中没有它。${elsewhere ? `\`${elsewhere}\` 中有一个同名的，但不能跨命名空间引用。` : near ? `你要用的是 \`${near}\` 吗？` : '请创建它，或改用其他名称。'}`,
  requiredKeyMissing: ({ key, kind, name, found }, at) =>
    `${the(at)} 需要键 \`${key}\`，但 ${kind} \`${name}\` 中${found ? `只有 \`${found}\`` : '没有任何键'}。`,
  configurationOutdated: ({ source, name, via }, at) =>
    `\`${source}\` 已经修改，但 Pod \`${at.name}\` 里的 \`${name}\` 没有变。${via === 'env' ? '环境变量只在容器启动时设置' : '用 `subPath` 挂载的文件不会更新'}，新建的 Pod 才会得到新值。`,
  secretEndsWithNewline: ({ source, key, name }) =>
    `Secret \`${source}\` 中 \`${key}\` 的值以换行符结尾，环境变量 \`${name}\` 也会带上它。\`echo\` 默认会加换行符，\`echo -n\` 则不会。`,
  dataOutsideVolume: ({ container, dataPath, mountPath }) =>
    `容器 \`${container}\` 的镜像把数据存放在 \`${dataPath}\`，但卷挂载在 \`${mountPath}\`。卷以外的数据会随容器一起丢失。`,
  executableNotFound: ({ container, executable, ownerKind, owner }) =>
    `容器 \`${container}\` 无法启动：镜像里没有 \`${executable}\` 这个程序。${executable.includes(' ') ? '每个参数都要写成 `command` 中单独的一项。' : ''}${fixIn(ownerKind, owner)}`,
  worksAsStandIn: ({ container }) => `容器 \`${container}\` 已就绪，但换成真实镜像就未必如此。`,
  postStartFails: ({ container }) =>
    `容器 \`${container}\` 的 \`postStart\` 回调失败，kubelet 因此停止了这个容器。`,
  programEnds: ({ container }) =>
    `容器 \`${container}\` 中的程序以退出码 0 结束，kubelet 每次都会重启它。容器需要一条持续运行的命令；会结束的任务请用 Job。`,
  programThrows: ({ container, error, file, line }, at) =>
    `Pod \`${at.name}\` 的容器 \`${container}\` 中的程序因未捕获的异常而退出，位置是 \`${file}\` 第 ${line} 行：\`${error}\``,
  programFails: ({ container, code, line }, at) =>
    `Pod \`${at.name}\` 的容器 \`${container}\` 以退出码 ${code} 结束${line ? `，它报告：\`${line}\`` : '，日志里没有错误信息。'}`,
  limitOfKubarium: ({ container, field, message }, at) =>
    `Pod \`${at.name}\` 中容器 \`${container}\` ${field ? `的 \`${field}\` ` : ''}用到了没有模拟的功能。这是 Kubarium 的限制，不是你的错误：\`${message}\``,
  containersSharePort: ({ container, port }) =>
    `容器 \`${container}\` 无法监听 ${port} 端口，同一 Pod 的另一个容器已经占用了它。请让其中一个程序改用别的端口，或拆成两个 Pod。\`containerPort\` 不会改变程序监听的端口。`,
  memoryLimitExceeded: ({ container, limit, ownerKind, owner }) =>
    `容器 \`${container}\` 需要的内存超过了${limit ? `限制值 \`${limit}\`` : '节点的空闲内存'}，因此被终止（OOMKilled）。${fixIn(ownerKind, owner)}`,
  memoryLimitUnit: ({ limit, ownerKind, owner }) =>
    `内存限制 \`${limit}\` 太小，容器无法启动。${limit.endsWith('m') ? '后缀 `m` 表示千分之一字节' : '它还不到 1 MB'}。你要写的是 \`${parseFloat(limit)}Mi\` 吗？${fixIn(ownerKind, owner)}`,
  memoryVolumeFillsLimit: ({ container, limit, size, ownerKind, owner }) =>
    `容器 \`${container}\` 达到内存限制 \`${limit}\`，因此被终止（OOMKilled）。设置了 \`medium: Memory\` 的 \`emptyDir\` 中有 ${size} 文件，它们计入内存用量，容器重启后也不会删除。请调高限制，或去掉 \`medium\`。${fixIn(ownerKind, owner)}`,
  rootNotAllowed: ({ container, ownerKind, owner }) =>
    `容器 \`${container}\` 设置了 \`runAsNonRoot\`，却没有 root 以外的数字用户 ID。它需要 \`runAsUser\`，例如 1000。${fixIn(ownerKind, owner)}`,
  capabilityUnknown: ({ container, name, near, ownerKind, owner }) =>
    `容器 \`${container}\` 的 \`capabilities\` 中写了 \`${name}\`，但 Linux 没有这项权能。${near && `你要用的是 \`${near}\` 吗？`}${fixIn(ownerKind, owner)}`,
  initWaitsForService: ({ container, name, namespace }) =>
    `Init 容器 \`${container}\` 在等待名称 \`${name}\`，但命名空间 \`${namespace}\` 中没有这个 Service。它结束后，其他容器才会启动。`,
  initStillRuns: ({ container }) =>
    `Init 容器 \`${container}\` 已运行一分多钟。它结束后，其他容器才会启动。`,
  probePortClosed: ({ container, probe, wanted, found, ownerKind, owner }) =>
    `容器 \`${container}\` 的 \`${probe}\` 检查 ${wanted} 端口，但 Pod ${found ? `监听的是 ${found}。${fixIn(ownerKind, owner)}` : '没有监听任何端口。'}`,
  probeGetsError: ({ container, probe, path, status }) =>
    `容器 \`${container}\` 的 \`${probe}\` 上次请求 \`${path}\` 时得到 HTTP ${status}。${effectOf(probe)}`,
  probeTooEarly: ({ container, port, probe }) =>
    `容器 \`${container}\` 还没开始监听 ${port} 端口，就因 \`${probe}\` 失败而被重启。如果程序启动较慢，请${probe === 'startupProbe' ? '调大 `failureThreshold`' : '添加 `startupProbe`'}，多给它一些时间。`,
  probeThrottled: ({ container, limit, probe, ownerKind, owner }) =>
    `容器 \`${container}\` 达到 CPU 限制 \`${limit}\` 而被节流，来不及响应 \`${probe}\`。${effectOf(probe)}请调高限制，或让探针多等一会儿。${fixIn(ownerKind, owner)}`,
  probeWaitsForCpu: ({ container, node, probe, ownerKind, owner }) =>
    `节点 \`${node}\` 的 CPU 已满载，容器 \`${container}\` 来不及响应 \`${probe}\`。${effectOf(probe)}调高 CPU 请求，它就能分到更多 CPU。${fixIn(ownerKind, owner)}`,
  probeFails: ({ container, probe, message, isOutput }) =>
    isOutput
      ? `容器 \`${container}\` 的 \`${probe}\` 命令执行失败，退出码不是 0。${message && `命令的输出是 \`${message}\`。`}${effectOf(probe)}`
      : `容器 \`${container}\` 的 \`${probe}\` 上次探测失败${message && `：\`${message}\``}。${effectOf(probe)}`,
  schedulerHasNotBound: ({ name, pod }, at) =>
    `${the(at)} 在等待调度器 \`${name}\`。Pod \`${pod}\` 正在运行，但还没有把它绑定到节点。可以在调度器的日志里找原因。`,
  schedulerNameUnserved: ({ name }, at) =>
    `${the(at)} 设置了 \`schedulerName: ${name}\`，但还没有同名的调度器处理它。默认调度器会忽略这个 Pod。`,
  schedulingGated: ({ gates }, at) =>
    `从 \`schedulingGates\` 中移除 \`${gates}\` 之后，${the(at)} 才会被调度。`,
  noNodeHasLabels: ({ wanted, found }, at) =>
    `${the(at)} 要求节点满足 \`${wanted}\`，但没有这样的节点。${found && `节点现有的标签是 \`${found}\`。`}`,
  taintNotTolerated: ({ nodes, taint }, at) =>
    `${the(at)} 不能容忍 \`${nodes}\` 上的污点 \`${taint}\`，其他节点也不合适。只有带相应容忍度的 Pod 才能调度到那里。`,
  tolerationDiffers: ({ taint, nodes, field, wanted, found }, at) =>
    `${the(at)} 的容忍度写的是 \`${field}: ${found}\`，而 \`${nodes}\` 上的污点 \`${taint}\` 需要 \`${field}: ${wanted}\`。其他节点也不合适。`,
  suitableNodesCordoned: ({ nodes }, at) =>
    `\`${nodes}\` 已被标记为不可调度，其他节点又不适合 ${the(at)}。\`kubectl uncordon\` 可以让节点恢复调度。`,
  requestTooLarge: ({ resource, wanted, free }, at) =>
    `${the(at)} 请求 \`${resource}: ${wanted}\`，但它可用的节点最多只剩 \`${free}\`。调度器计算的是请求量，而不是实际用量。`,
  volumeOnOtherNode: ({ volume }, at) =>
    `${the(at)} 可用的节点都不满足 PersistentVolume \`${volume}\` 的 \`nodeAffinity\`。`,
  placementRuleUnmet: ({ field }, at) =>
    field === 'ReadWriteOncePod'
      ? `${the(at)} 无法调度：它的申领的访问模式是 \`ReadWriteOncePod\`，且正被另一个 Pod 使用。`
      : `${the(at)} 无法调度：其他条件都合适的节点${field === 'hostPort' ? '上，它的 `hostPort` 已被占用' : `全被 \`${field}\` 规则排除了`}。`,
  nodesFull: (_, at) => `${the(at)} 无法调度：它可用的节点上，Pod 数量已达上限。`,
  claimWithoutClass: ({ found }, at) =>
    `${the(at)} 没有 StorageClass，也没有合适的 PersistentVolume。请创建一个卷，或${found ? `重建申领并指定 \`storageClassName\`：\`${found}\`` : '安装制备器并设置默认 StorageClass'}。`,
  claimClassUnknown: ({ wanted, found }, at) =>
    `${the(at)} 要求存储类 \`${wanted}\`，但既没有这个 StorageClass，也没有属于该类的卷。${found && `集群中有 \`${found}\`。更换存储类需要删除并重建申领。`}`,
  claimWithoutProvisioner: ({ storageClass, provisioner }, at) =>
    `${the(at)} 在等待 StorageClass \`${storageClass}\` 的制备器 \`${provisioner}\`，但集群中没有运行它。`,
  claimWithoutVolume: ({ wanted }, at) =>
    `${the(at)} ${wanted ? `指定的 PersistentVolume \`${wanted}\` 不可用` : '找不到可用的 PersistentVolume，也没有制备器为它创建'}。`,
  claimDiffersFromVolume: ({ field, wanted, volume, found }, at) =>
    `${the(at)} 要求 \`${field}: ${wanted}\`，但 PersistentVolume \`${volume}\` 是 \`${found}\`。请提供匹配的卷，或删除申领，修改后重建。`,
  claimVolumeReleased: ({ volume }, at) =>
    `PersistentVolume \`${volume}\` 符合申领 \`${at.name}\` 的要求，但处于 Released 状态：它的 \`claimRef\` 仍指向已删除的申领。移除 \`claimRef\` 后即可重新使用这个卷和其中的数据。`,
  claimVolumeTaken: ({ volume, claim }, at) =>
    `${the(at)} 需要单独的卷。PersistentVolume \`${volume}\` 已经属于申领 \`${claim}\`。`,
  provisioningFails: ({ message }, at) => `制备器没能为申领 \`${at.name}\` 创建卷：\`${message}\``,
  diskInOtherZone: ({ claim, zone, why }) =>
    `申领 \`${claim}\` 的磁盘位于 \`${zone}\`，只有该可用区的节点才能挂接它。${zoneProblems[why]}`,
  diskHeldByOldPod: ({ claim, node, pod, owner }) =>
    `申领 \`${claim}\` 的磁盘同一时间只能挂接到一个节点（Multi-Attach 错误）。旧 Pod \`${pod}\` 正在 \`${node}\` 上使用它，而滚动更新要等新 Pod 就绪才会删除旧 Pod。请把 Deployment \`${owner}\` 的策略改为 \`Recreate\`。`,
  diskHeldByOtherPod: ({ claim, node, pod }, at) =>
    `申领 \`${claim}\` 的磁盘同一时间只能挂接到一个节点（Multi-Attach 错误）。Pod \`${pod}\` 正在 \`${node}\` 上使用它，所以 \`${at.name}\` 只能等待。请像 StatefulSet 那样给每个 Pod 单独的申领，或者改用 \`ReadWriteMany\` 卷。`,
  diskOnDeadNode: ({ claim, node, pod, isDeleted }) =>
    `申领 \`${claim}\` 的磁盘仍挂接在 \`${node}\` 上，${isDeleted ? '该 Node 还没卸载磁盘就被删除了' : '该节点未就绪，可能还在写入'}。${pod ? `Pod \`${pod}\` 消失` : '那里的最后一个 Pod 被删除'}六分钟后，Kubernetes 才会强制解除挂接${pod && !isDeleted ? '，但在 kubelet 回应之前，这个 Pod 不会消失' : ''}。${isDeleted ? '' : outOfService}`,
  statefulPodOnDeadNode: ({ claim, node, pod }, at) =>
    `Pod \`${pod}\` 一直处于 Terminating：\`${node}\` 未就绪，无法确认该 Pod 已经停止。在此之前，StatefulSet \`${at.name}\` 不会创建替代的 Pod，\`${claim}\` 的磁盘也不会解除挂接。${outOfService}`,
  diskAttachFails: ({ claim, message }) =>
    `CSI 驱动无法挂接申领 \`${claim}\` 的磁盘：\`${message}\``,
  diskWithoutAttacher: ({ claim, driver }) =>
    `申领 \`${claim}\` 的卷需要 CSI 驱动 \`${driver}\`，但没有这样的驱动来挂接它。请检查 PersistentVolume 中的驱动名称。`,
  nfsClientMissing: ({ node }) =>
    `节点 \`${node}\` 没有 NFS 客户端，所以无法挂载 NFS 卷。请在每个节点上安装 \`nfs-common\`（Rocky Linux 上是 \`nfs-utils\`）。kubelet 会在两分钟内重试。`,
  nfsAccessDenied: ({ node, server, path }) =>
    `NFS 服务器 \`${server}\` 没有向节点 \`${node}\` 导出 \`${path}\`。它的 \`/etc/exports\` 必须允许节点的地址，而不是 Pod 的地址。修改后请在服务器上执行 \`sudo exportfs -ra\`。`,
  nfsDirectoryMissing: ({ server, path }) =>
    `NFS 服务器 \`${server}\` 上没有已导出的目录 \`${path}\`，kubelet 也不会创建它。请在服务器上创建并导出这个目录，或改正卷的 \`path\`。`,
  nfsServerRefuses: ({ node, server }) =>
    `\`${server}\` 拒绝了节点 \`${node}\` 对 NFS 端口 2049 的连接。请检查卷的 \`server\`，并确认那台机器上的 \`nfs-server\` 服务正在运行。`,
  nfsServerUnreachable: ({ node, server }) =>
    `节点 \`${node}\` 无法访问 NFS 服务器 \`${server}\`。请检查卷的 \`server\`，并确认防火墙放行了端口 2049。名称由节点自己解析，所以不能使用 Service 的名称。`,
  nfsOptionInvalid: ({ server, options }) =>
    `挂载选项 \`${options}\` 无效，或者 NFS 服务器 \`${server}\` 不支持。请改正 PersistentVolume 及其 StorageClass 中的 \`mountOptions\`。`,
  quotaExceeded: ({ quota, resource, hard, used, wanted }, at) =>
    `ResourceQuota \`${quota}\` 的上限是 \`${resource}: ${hard}\`，已用 \`${used}\`。${the(at)} 的下一个 Pod 还需要 \`${wanted}\`，因此被 API 服务器拒绝。`,
  quotaNeedsResources: ({ quota, resources, ownerKind, owner }) =>
    `ResourceQuota \`${quota}\` 要求每个容器都设置 \`${resources}\`，否则不能创建 Pod。这些值可以来自 ${ownerKind} \`${owner}\` 的 Pod 模板，也可以来自 LimitRange 的默认值。`,
  podSecurityRefuses: ({ level, reasons, ownerKind, owner }, at) =>
    `命名空间 \`${at.namespace}\` 强制执行 Pod 安全级别 \`${level}\`，新 Pod 因此被拒绝：\`${reasons}\`。${fixIn(ownerKind, owner)}`,
  webhookRefuses: ({ webhook, message }, at) =>
    `${the(at)} 上次创建 Pod 时被准入 Webhook \`${webhook}\` 拒绝：\`${message}\``,
  webhookIsDown: ({ webhook, service }, at) =>
    `${the(at)} 无法创建 Pod，因为准入 Webhook \`${webhook}\` 不可用：它的 Service \`${service}\` 没有就绪的 Pod。设置了 \`failurePolicy: Fail\` 时，API 服务器会拒绝这个 Webhook 匹配的所有请求。`,
  admissionRefuses: ({ by, message }, at) =>
    `${the(at)} 上次创建 Pod 时被 ${by ? `${by} ` : 'API 服务器'}拒绝：\`${message}\``,
  rolloutPaused: (_, at) =>
    `${the(at)} 已暂停，修改后的 Pod 模板不会上线。用 \`kubectl rollout resume\` 可以继续。`,
  noReplicasWanted: (_, at) => `${the(at)} 设置了 \`replicas: 0\`，所以不运行任何 Pod。`,
  daemonSetMatchesNoNode: ({ wanted }, at) =>
    `${the(at)} 只在带有 \`${wanted}\` 的节点上运行，目前没有这样的节点。`,
  statefulPodOutdated: ({ owner }, at) =>
    `${the(at)} 仍在使用旧模板，无法就绪。StatefulSet \`${owner}\` 会一直等它，而不会替换它。删除这个 Pod，它就会按当前模板重建。`,
  jobSuspended: (_, at) =>
    `${the(at)} 设置了 \`suspend: true\`，所以不会创建 ${at.kind === 'Job' ? 'Pod' : 'Job'}。`,
  jobFailed: ({ field, value }, at) =>
    `${the(at)} 达到 \`${field}: ${value}\`，已经失败，不会再创建 Pod。要重试，需要新建一个 Job。`,
  jobKeptRunning: ({ finished, container }) =>
    `容器 \`${finished}\` 已结束，但 \`${container}\` 仍在运行，所以 Job 无法完成。边车容器应写在 \`initContainers\` 中，并设置 \`restartPolicy: Always\`。已有的 Job 仍用旧模板，需要删除。`,
  autoscalerWithoutMetrics: (_, at) => `集群没有安装 metrics-server，所以 ${the(at)} 得不到指标。`,
  autoscalerWithoutRequest: ({ resource, container, ownerKind, owner }, at) =>
    `${the(at)} 按请求量的百分比计算 \`${resource}\` 用量，但容器 \`${container}\` 没有设置这项请求。${fixIn(ownerKind, owner)}`,
  budgetBlocksDrain: ({ wanted, found, node }, at) =>
    `${the(at)} 要求 ${wanted} 个 Pod 就绪，目前是 ${found} 个，不允许驱逐，所以无法腾空 \`${node}\`。请增加副本，或放宽预算。`,
};
