import type { FindingMessages } from '../en/findings.ts';

/** Puts a space before Latin text and code. */
const spaced = (text: string): string => text.replace(/^[\w`]/, ' $&');

const goalNeeds = (need: string, unit: string): string => need && `，目标要求${need} ${unit}`;

export const findings: FindingMessages = {
  gap: '',
  nothing: '空',
  otherKinds: { builds: '构建的镜像', dockerContainers: 'Docker 容器', requests: '请求' },
  machineStates: {
    isOn: ['处于开机状态', '处于关机状态'],
    isCableCut: ['的网络已断开', '的网络是连通的'],
    hasSwap: ['启用了交换分区', '关闭了交换分区'],
    isForwarding: ['启用了 IP 转发', '没有启用 IP 转发'],
    hasCri: ['的 containerd 启用了 CRI', '的 containerd 没有启用 CRI'],
    'atBoot.hasSwap': ['上次启动时启用了交换分区', '上次启动时关闭了交换分区'],
    'atBoot.isForwarding': ['上次启动时启用了 IP 转发', '上次启动时没有启用 IP 转发'],
  },
  relations: {
    '==': ['', '不是 '],
    '<': ['小于 ', '至少 '],
    '<=': ['至多 ', '大于 '],
    '>': ['大于 ', '至多 '],
    '>=': ['至少 ', '小于 '],
    in: ['是其中之一：', '不是其中任何一个：'],
    contains: ['包含 ', '不包含 '],
    startsWith: ['开头是 ', '开头不是 '],
    endsWith: ['结尾是 ', '结尾不是 '],
    matches: ['有类似的文本：', '没有类似的文本：'],
    same: ['与开始时相同：', '与开始时不同：'],
    selects: ['匹配标签 ', '不匹配标签 '],
    set: ['已设置', '未设置'],
    any: ['不为空', '为空'],
  },
  comparisons: {
    extraPermissions: '多余的权限',
    missingPermissions: '缺少的权限',
    forbiddenPermissions: '不应拥有的权限',
    gainedPermissionsExcept: '其他主体新增的权限',
    lostPermissionsExcept: '其他主体失去的权限',
    extraTraffic: '应阻止却被放行的流量',
    missingTraffic: '应放行却被阻止的流量',
    extraSelectedPods: '多选中的 Pod',
    extraRoutes: '题目未要求的路由',
    missingRoutes: '未到达正确 Service 的请求',
  },
  matching: (what) => `符合条件的 ${what}`,
  inside: (what, place) => `${place} 中的 ${what}`,
  on: (what, machine) => `${machine} 上的 ${what}`,
  absent: (what, namespace) => `${namespace && `命名空间 ${namespace} 中`}没有${spaced(what)}。`,
  noneMatches: (kind, namespace) =>
    `${namespace && `命名空间 ${namespace} 中`}没有哪个 ${kind} 满足这个目标。`,
  misplacedLabel: (key, found, wanted) => `标签 ${key} 加在了 ${found} 上，${wanted} 上还没有。`,
  notMatching: (what) => `${what} 已存在，但还不符合要求。`,
  noFile: (file) => `找不到 ${file} 这个文件。`,
  noManifest: (file, what) =>
    `已保存的文件 ${file} 中没有${spaced(what || '符合条件的清单')}，或者它不是有效的 YAML。`,
  noContainer: '当前没有符合条件的容器在运行。',
  otherName: (what, near) => `找不到 ${what}，但有一个名为 ${near} 的。`,
  otherKind: (name, found, wanted) => `${name} 是 ${found}，而要求的是 ${wanted}。`,
  otherNamespace: (what, found, wanted) =>
    `${what} 已存在，但位于命名空间 ${found}，而不是 ${wanted}。`,
  otherCluster: (what, found, wanted) => `${what} 已存在，但位于集群 ${found}，而不是 ${wanted}。`,
  otherMachine: (file, found, wanted) => `${file} 已存在，但在 ${found} 上，而不是 ${wanted} 上。`,
  present: (what) => `${what} 仍然存在。`,
  deleting: (what) => `${what} 正在删除中。`,
  changed: (what) => `已被修改或删除：${what}。`,
  fieldOf: (owner, field) => `${owner} 的${spaced(field)}`,
  numberOf: (items) => `${items} 数量`,
  countOf: (kind) => `${kind} 的数量`,
  wantedFound: (what, wanted, found) =>
    `${what && `${what}：`}要求${spaced(wanted)}，实际为${spaced(found)}。`,
  atTheMoment: (what, wanted, found) =>
    `${what && `${what}：`}目前为${spaced(found)}，目标要求${spaced(wanted)}。`,
  visitors: {
    periods: {
      step: '在这一步中',
      recent: '最近 10 秒内',
      sinceRollout: '本次更新开始以来',
      sinceRateChange: '在当前速率下',
    },
    none: (when) => `${when}，还没有请求结束。`,
    served: (count, when) => `${when}，${count} 个请求全部成功。`,
    failed: (failed, total, when) => `${when}，${total} 个请求中有 ${failed} 个失败。`,
    versions: (images) => `响应来自 ${images.join('、')}。`,
    needs: { least: (value) => `至少 ${value}`, most: (value) => `不超过 ${value}` },
    rate: (rate, need) => `访客每秒发送 ${rate} 个请求${goalNeeds(need, '个')}。`,
    count: (field, need) =>
      `目标要求${field === 'total' ? '' : field === 'served' ? '成功的' : '失败的'}请求${need} 个。`,
    measures: {
      meanMs: (ms, need) => `平均响应时间为 ${ms} 毫秒${goalNeeds(need, '毫秒')}。`,
      slowestMs: (ms, need) => `最慢的响应用了 ${ms} 毫秒${goalNeeds(need, '毫秒')}。`,
      secondsWithoutFailure: (seconds, need) =>
        `请求已连续成功 ${seconds} 秒${goalNeeds(need, '秒')}。`,
    },
    countsAgain: {
      sinceRollout: '下一次更新时会重新计数。',
    },
  },
  atThatTime: (fact) => `当时的情况：${fact.replace('目前', '')}`,
  lacks: (what, wanted, found) => `${what}：缺少 ${wanted}${found && `，现有 ${found}`}。`,
  includes: (what, value) => `${what}：不应包含 ${value}。`,
  empty: (what) => `${what}：内容为空。`,
  otherContent: (what) => `${what}：内容与要求不符。`,
  unchanged: (what) => `${what}：从这一步开始以来没有变化。`,
  notOriginal: (what) => `${what}：已被修改，但应保持原样。`,
  notAccepted: (what, found) => `${what}：实际为 ${found}，不符合要求。`,
  onlyAtTheMoment: (what, found) => `${what}：目前为 ${found}。`,
  selects: (what, selector, labels, isMatch) =>
    `${what}：${selector} ${isMatch ? '不应匹配' : '无法匹配'}标签 ${labels}。`,
  listed: (title, items) => `${title}：${items}。`,
  machineIs: (machine, state) => `${machine} ${state}。`,
  runs: (program, machine, isRunning) =>
    `${program} 目前${isRunning ? '正在' : '没有在'} ${machine} 上运行。`,
  phase: (phase, machine, isDone) =>
    `kubeadm 在 ${machine} 上${isDone ? '已经' : '尚未'}完成 ${phase} 阶段。`,
  runsAs: (what, found, wanted) => `${what} 以用户 ${found} 运行，目标要求的是 ${wanted}。`,
  noOwner: (what) => `${what} 没有属主。`,
  hasOwner: (what) => `${what} 有属主。`,
  noBuild: '这一步还没有构建出这样的镜像。',
  replaced: (what) => `${what} 被删除后又重新创建了。`,
  notReplaced: (what) => `${what} 还没有被替换。`,
  notReady: (what) => `${what} 目前尚未就绪。`,
  noneReady: (what) => `${what} 目前没有就绪的 Pod。`,
  notRunning: (what) => `${what} 目前没有运行中的容器。`,
  readyPods: (what, count, wanted) => `${what} 目前有 ${count} 个 Pod 就绪，目标是 ${wanted} 个。`,
  rollingOut: (what) => `${what} 的上线还没有完成。`,
  action: (action, namespace) => `在${namespace ? ` ${namespace} ` : '整个集群'}中执行 ${action}`,
  unbound: (who, action) => `没有任何绑定允许 ${who} ${action}。`,
  permitted: (who, action) => `${who} 可以${action}。`,
  notClusterWide: (binding, namespace) =>
    `${binding} 只在命名空间 ${namespace} 中生效，而不是整个集群。`,
  otherGrantee: (binding, found, wanted) => `${binding} 绑定的是 ${found}，而不是 ${wanted}。`,
  noRole: (binding, role, namespace) =>
    `${binding} 引用的 ${role} ${namespace && `在 ${namespace} 中`}不存在。`,
  roleLacks: (binding, role, action) => `${binding} 授予的 ${role} 不允许${action}。`,
  roleAllows: (binding, role, action) => `${binding} 授予的 ${role} 允许${action}。`,
  answers: {
    case: (typed) => `请检查 ${typed} 的大小写。`,
    excess: (typed) => `${typed} 里有多余的内容，只填值本身就行。`,
    part: (typed) => `${typed} 只是答案的一部分。`,
    spelling: (typed) => `${typed} 和答案很接近，请检查拼写。`,
    name: (_, owner) => `你填的是 ${owner} 的名称，这里问的不是它。`,
    address: (typed, owner) => `${typed} 是 ${owner} 的 IP 地址，这里问的不是它。`,
    image: (typed, owner) => `${typed} 是 ${owner} 使用的镜像，这里问的不是它。`,
    version: (typed, _, image) => `${typed} 是镜像 ${image} 的版本，这里问的不是它。`,
    value: (typed, owner, key) => `${typed} 是 ${owner} 中 ${key} 的值，这里问的不是它。`,
    encoded: (typed, owner, key) =>
      `${typed} 是 ${owner} 中 ${key} 的值经 base64 编码后的结果，不是答案。`,
  },
  noRequest: '这一步还没有发出过这样的请求。',
  noPage: '这一步还没有在浏览器中打开过页面。',
  noResponse: (address) => `最近一次${address && `发往 ${address} 的`}请求没有收到响应。`,
  otherSender: (address, sender) =>
    `最近一次${address && `发往 ${address} 的`}请求来自 ${sender}，目标要求的是另一个客户端。`,
  otherAddress: (address) => `最近一次请求发往 ${address}，而这个目标检查的是另一个地址或路径。`,
  lastResponse: (address, status, text) =>
    `最近一次发往 ${address} 的请求返回 HTTP ${status}${text && `：${text}`}。`,
  lastPage: (title) => `浏览器最近加载的页面是 ${title}。`,
  commandFailed: (command) => `${command} 执行失败了。`,
  otherCommand: (command) => `你运行了 ${command}，但这个目标需要不同的参数。`,
};
