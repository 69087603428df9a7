import type { messages as english } from '../en/help-message.ts';
import { findings } from './findings.ts';
import { requestOutcomes } from './request-goal.ts';

export const messages: typeof english = {
  and: ' 和 ',
  models: { task: '任务里的命令', solution: '一条可行的命令' },
  swapped: (values, model) => `和${model}相比，${values} 的位置写反了。`,
  replaced: (typed, wanted, model) => `你输入的是 ${typed}，而${model}用的是 ${wanted}。`,
  lacks: (parts, model) => `和${model}相比，你少写了 ${parts}。`,
  adds: (parts, model) => `和${model}相比，你多写了 ${parts}。`,
  unquoted: (part, model) =>
    `${model}用引号括住了 ${part}。没有引号，当前的 shell 就会把它拆开处理。`,
  place: (command, found, wanted) =>
    `你是${found}运行 ${command} 的。这个任务需要${wanted}运行它。`,
  places: {
    laptop: () => '在笔记本电脑上',
    machine: (name) => `在 ${name} 上`,
    node: () => '在节点上',
    pod: () => '在容器里',
    context: (name) => `在上下文 ${name} 中`,
  },
  wayThere: (command) => `请使用 ${command}。`,
  skipped: '任务里前面还有一条命令，你在这一步还没有运行过。',
  inTheWay: (object) => `你之前创建的 ${object} 占用了这个名字。`,
  deleteFirst: '先删除它，再重新创建。',
  failed: (error) => `命令执行失败：${error}`,
  namespace: (object, found, wanted) =>
    `你的 ${object} 在命名空间 ${found} 里，而未达成的目标针对的是 ${wanted}。`,
  needed: (object) => `${object} 已被删除，而这一步要用到它。`,
  deleted: (object) => `你在这一步删除了 ${object}，任务可能还需要它。`,
  unapplied: (path) => `${path} 已修改。应用这个文件之后，集群才会改变。`,
  causeGone: '原因已经消除，请重新打开页面。',
  activities: {
    start: (object) => `${object} 正在启动。`,
    retry: (object) => `${object} 的启动条件已经具备，kubelet 会再次尝试启动它。`,
    stop: (object) => `${object} 正在终止。`,
    run: (object) => `${object} 还在运行。`,
    notice: (object) => `控制平面还没有发现 ${object} 已经失联。`,
    evict: (object) => `${object} 所在的节点已失联，容忍时间一到它就会被驱逐。`,
  },
  wait: '请稍等，留意变化。',
  noCause: 'Kubarium 没有找到目标未达成的原因。这次不计入提示次数。',
  unmet: ['目标“', '”还没有达成。'],
  lost: ['目标“', '”已经无法达成。'],
  findings,
  requestOutcomes,
  noTraffic: '还没有请求到达它。',
  fewRequests: (count, least) => `已响应 ${count} 个请求，一共需要 ${least} 个。`,
  traffic: (requests, failed) => `${requests} 个请求中有 ${failed} 个失败。`,
  request: (request, actual, want) => `请求：${request}。结果：${actual}。预期：${want}。`,
  unused: (command) => `还没用过 ${command}。`,
  used: (command) => `这一步不能使用 ${command}。`,
  tooMany: (count, most) => `你用了 ${count} 条命令，最多只能用 ${most} 条。`,
  wrong: (answer) => `答案不是 ${answer}。`,
  lackingImages: (names, more) =>
    `Kubarium 没有镜像 ${names.join('、')}${more > 0 ? ` 以及另外 ${more} 个镜像` : ''}。替身镜像可以代替所有缺少的标签，但不会运行真实的程序。`,
  repeatCommand: '之后请重新运行你的命令。',
  useStandIns: (_count, retries) => `使用替身镜像${retries ? '并重新运行' : ''}`,
  actions: { run: '改用', replace: '撤销你的命令，改用', look: '试试', visit: '打开' },
  atLine: (line) => `文件第 ${line} 行：`,
  fix: '修正',
  goToLine: '转到这一行',
};
