/** 搭建集群和 Raft 的用词，中文：集群视图和详情面板共用。 */
import type { KubeadmWaitTarget } from '../../../worker/protocol.ts';
import type { StepDescription, SetupMessages } from '../en/setup.ts';

/** 以 kubeadm 的阶段名和 `join` 的步骤名为键。 */
const stepDescriptions: Readonly<Record<string, StepDescription>> = {
  preflight: ['检查这台机器', '预检不通过就不做任何改动'],
  certs: ['生成密钥和证书', '各组件靠它们证明身份'],
  kubeconfig: ['写入 kubeconfig 文件', '每份都写明 API 服务器在哪里、以什么身份访问'],
  etcd: ['写入 etcd 的清单', '没有集群，kubelet 也能照着文件运行 Pod'],
  'control-plane': ['写入控制平面的清单', 'kubelet 会把它们作为静态 Pod 运行'],
  'kubelet-start': ['配置并启动 kubelet', '这台机器上的 Pod 都由它启动'],
  'wait-control-plane': ['等待控制平面', '后面的步骤都要经过 API 服务器'],
  'upload-config': ['把配置存进集群', '以后加入的机器从那里读取'],
  'upload-certs': ['在指定了 --upload-certs 时上传证书', '其他控制平面要用同一套'],
  'mark-control-plane': ['把节点标记为控制平面', '污点会挡住普通的 Pod'],
  'bootstrap-token': ['创建引导令牌', '别的机器凭它申请加入'],
  'kubelet-finalize': ['让 kubelet 改用自己的证书', '这张证书它能自行续期'],
  addon: ['安装 CoreDNS 和 kube-proxy', 'Service 的域名和转发规则靠它们'],
  'show-join-command': ['打印加入命令', '里面有地址、令牌和 CA 的哈希'],
  discovery: ['读取 cluster-info', '用令牌和 CA 的哈希确认没有找错集群'],
  'tls-bootstrap': ['让 kubelet 去申请证书', '令牌几乎只有这一个用途'],
  register: ['交由 kubelet 创建 Node 对象', '这台机器从此成为集群的节点'],
  'control-plane-prepare': ['准备证书和清单', '所有控制平面共用一个 CA'],
  'check-etcd': ['检查 etcd 是否健康', '添加成员需要达到法定人数'],
  'etcd-join': ['给 etcd 添加成员', '新成员先复制日志，之后才能投票'],
  'control-plane-join': ['把节点标记为控制平面', '污点会挡住普通的 Pod'],
  'remove-etcd-member': ['移除本机的 etcd 成员（如果有）', '留着已停止的成员会更难达到法定人数'],
  'cleanup-node': ['停止 kubelet 并删除相关文件', '之后这台机器可以重新加入集群'],
  'upgrade/control-plane': [
    '更新静态 Pod（如果本机是控制平面）',
    '逐个进行，上一个正常了才换下一个',
  ],
  'upgrade/kubeconfig': ['检查 kubeconfig 文件（如果本机是控制平面）', '它们必须适用于新版本'],
  'upgrade/kubelet-config': ['更新 kubelet 的配置', 'kubelet 本身要通过软件包升级'],
  'upgrade/bootstrap-token': ['更新令牌的权限', '别的机器仍然要能加入'],
  'upgrade/addon': ['检查是否需要升级 CoreDNS 和 kube-proxy', '所有控制平面都升级后才升级它们'],
};

/** 某个命令里的某一步做什么。 */
export const describeKubeadmStep = (command: string, step: string): StepDescription | undefined =>
  stepDescriptions[`${command}/${step}`] ?? stepDescriptions[step];

/** kubeadm 在等什么，为什么。 */
export const waits: Readonly<Record<KubeadmWaitTarget, StepDescription>> = {
  images: ['控制平面的镜像', 'containerd 正在逐个拉取'],
  kubelet: ['本机的 kubelet 正常运行', '没有它，任何 Pod 都起不来'],
  'control-plane': ['控制平面应答', 'kubelet 会照着清单启动它'],
  'cluster-info': ['用令牌签过名的 cluster-info', '只有要加入的那个集群才知道这个令牌'],
  certificate: ['发给 kubelet 的证书', '要由控制平面批准并签发'],
  etcd: ['各个 etcd 成员', '它们都要应答，新成员还要追上日志'],
};

export const messages: SetupMessages = {
  containers: (role, count) => {
    if (role === undefined) return ['不属于 Pod 的容器', '容器'];
    const name = role === 'manager' ? 'Swarm 管理节点' : 'Swarm 工作节点';
    return [`${name} · ${count} 个容器`, name];
  },
  setting: ({ name, isOn }) => {
    if (name === 'br_netfilter') return `${name} ${isOn ? '已加载' : '未加载'}`;
    if (name === 'SELinux') return `${name} ${isOn ? '为强制模式' : '为宽容模式'}`;
    return `${name} ${isOn ? '已开启' : '已关闭'}`;
  },
  settingReasons: {
    swap: '默认情况下，开着 swap 时 kubelet 拒绝运行',
    ip_forward: '节点必须替 Pod 转发数据包',
    br_netfilter: '有了它，iptables 才看得到经过 Pod 网桥的数据包',
    SELinux: '强制模式会阻止容器访问主机的文件',
    firewalld: '发往未开放端口的连接会被它拒绝',
  },
  packageStates: {
    absent: '未安装',
    fetching: '正在安装',
    installed: '已安装',
    running: '运行中',
    stopped: '未运行',
    restarting: '反复重启',
    'no-cri': 'CRI 被禁用',
  },
  packageMeanings: {
    containerd: '它负责运行容器',
    kubelet: '它负责运行本节点的 Pod',
    kubeadm: '它用来创建集群，或把机器加入集群',
    kubectl: '它把你的请求发给集群',
  },
  held: '已锁定',
  notReady: {
    network: '没有 Pod 网络',
    runtime: 'containerd 无响应',
    silent: 'kubelet 失联',
    other: 'kubelet 未就绪',
  },
  notReadyReasons: {
    network: '还没有网络插件（如 flannel）把配置写进 /etc/cni/net.d',
    runtime: 'kubelet 得不到 containerd 的应答',
    silent: '控制平面收不到 kubelet 的心跳',
    other: 'kubelet 报告自己无法运行 Pod',
  },
  joinSteps: {
    preflight: '检查机器',
    discovery: '信任集群',
    'kubelet-start': '启动 kubelet',
    'tls-bootstrap': '申请证书',
    register: '注册节点',
  },
  step: (command, name) => {
    const description = describeKubeadmStep(command, name);
    return description === undefined ? '' : `kubeadm ${description.join('：')}。`;
  },
  stepStates: { ahead: '未开始', running: '进行中', done: '已完成', failed: '失败' },
  waitingFor: (awaited) => `正在等待${waits[awaited].join('：')}。`,
  made: (files, objects) =>
    `完成：${files} 个文件，${objects} 个对象。点选一步，看看它生成了什么。`,
  interrupted: '已中断。',
  roles: {
    leader: '领导者',
    follower: '跟随者',
    'pre-candidate': '预候选者',
    candidate: '候选者',
    learner: '学习者',
    down: '未运行',
  },
  term: (term) => `任期 ${term}`,
  behind: (entries) => `落后 ${entries} 条`,
  quorum: (up, voters, needed) =>
    up < needed
      ? [
          `不足法定人数：${voters} 个成员中 ${up} 个在线，需要 ${needed} 个，无法写入`,
          `不足法定人数 ${up}/${voters}`,
        ]
      : [
          `达到法定人数：${voters} 个成员中 ${up} 个在线，需要 ${needed} 个`,
          `达到法定人数 ${up}/${voters}`,
        ],
  dotLegend: '同类组件中的领导者',
  noLeader: '没有领导者',
  logLegend: [
    '日志：每格一条，数字是任期；多数成员收到后变为实心。',
    '日志：数字是任期，实心表示已提交。',
  ],
  log: (last, committed) => `日志写到第 ${last} 条，已提交到第 ${committed} 条`,
  votedFor: (machine) => `投票给了 ${machine}`,
  holdsLease: (component) => `这个 ${component} 持有 Lease，其余的在待命`,
};
