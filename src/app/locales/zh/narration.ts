/** 中文讲解：每种活动对应一句话。 */
import type { Activity, Reason } from '../../../worker/protocol.ts';
import { reasonText } from '../reasons.ts';
import { setupSentences } from './setup-narration.ts';
import {
  SCRIPTED_FAULT_USER,
  type Phrase,
  type Piece,
  type Sentence,
  type NarrationSentences,
  code,
  effectOf,
  hasMoreMachines,
  isCountExplained,
  label,
  labels,
  machine,
  machinesOf,
  objectName,
  programOf,
  reason,
  say,
  shortName,
  countByMachine,
  withProgramReasons,
} from '../phrases.ts';
import { whyUnschedulable } from '../unschedulable.ts';
import { messages as programs } from './acting-program.ts';

const isYou = ({ by }: Activity): boolean => by === 'kubernetes-admin';

function who(activity: Activity): Phrase {
  if (activity.program) return [{ text: programs.programName(activity.program), tone: 'who' }, ' '];
  if (activity.isAutomatic) return [{ text: 'Kubarium 的初始化命令', tone: 'who' }];
  if (isYou(activity)) return [{ text: '你', tone: 'who' }];
  if (activity.by === SCRIPTED_FAULT_USER) return [{ text: '模拟故障', tone: 'who' }];
  if (activity.by === 'provider') return [{ text: '云厂商', tone: 'who' }];
  const program = programOf(activity.by);
  const [first = '', ...others] = program === 'kubelet' ? machinesOf(activity) : [];
  if (first === '') return [{ text: program, tone: 'who' }, ' '];
  return others.length > 0
    ? ['各节点的 ', { text: 'kubelet', tone: 'who' }, ' ']
    : say`${machine(first)} 上的 ${{ text: 'kubelet', tone: 'who' }} `;
}

function list(pieces: readonly Piece[]): Phrase {
  if (pieces.length > 3) return [`${pieces.length} 个节点`];
  return pieces.flatMap((piece, i) =>
    i === 0 ? [piece] : [i === pieces.length - 1 ? ' 和 ' : '、', piece],
  );
}

const places = (activity: Activity): Phrase =>
  hasMoreMachines(activity) ? ['多个 Node'] : list(machinesOf(activity).map(machine));

function what({ things, count: many }: Activity): Phrase {
  const [first] = things;
  if (first === undefined) return ['某个对象'];
  if (many > 1) return [{ text: `${many} 个 ${first.kind}`, tone: 'thing' }];
  return first.kind === 'Node' ? [objectName(first)] : say`${first.kind} ${objectName(first)}`;
}

const machines = (activity: Activity): Phrase =>
  activity.count > 1 ? [` ${activity.count} 台机器`] : say`机器 ${what(activity)}`;

const disk = ({ facts: { claim, size, zone } }: Activity): Phrase =>
  claim ? say`申领 ${code(claim)} 的磁盘` : [`一块位于 ${zone} 的 ${size} 磁盘`];

const it = ({ count: many }: Activity): string => (many > 1 ? '它们' : '它');

const time = (seconds: unknown): string =>
  Number(seconds) >= 120 ? `${Math.round(Number(seconds) / 60)} 分钟` : `${Number(seconds)} 秒`;

/** 说明 NoExecute 污点会在何时驱逐哪些 Pod，以及哪些 Pod 能容忍它。 */
function evictionOutlook({ facts, isCutShort, count: nodes }: Activity): string {
  if (isCutShort) return '驱逐的倒计时后来停止了';
  if (nodes > 1) return '上面的 Pod 一旦不能容忍它，就会被驱逐';
  const [leaving, staying] = [Number(facts['leaving']), Number(facts['staying'])];
  const [first, last] = [Number(facts['seconds']), Number(facts['lastSeconds'])];
  const pods = (n: number): string => `${n} 个${facts['isSystem'] === 1 ? '系统' : ''} Pod`;
  const exception = `${pods(staying)} 能一直容忍这个污点，不会被驱逐`;
  if (leaving === 0) return staying === 0 ? '上面没有需要驱逐的 Pod' : exception;
  const when = first === 0 ? '立即' : `在 ${time(first)}后`;
  const isHealth = String(facts['taint']).startsWith('node.kubernetes.io/');
  const unless = isHealth ? '如果节点没有恢复，' : '如果不移除污点，';
  const eviction =
    first === last
      ? `${first === 0 ? '' : unless}${pods(leaving)} 将${when}被驱逐`
      : `${pods(leaving)} 将陆续被驱逐，第一个将${when}被驱逐`;
  return staying === 0 ? eviction : `${eviction}；另有 ${exception}`;
}

const sharedReasons: Partial<Record<Reason[0], string>> = {
  'its owner {} {} is gone': '它们的属主已不存在',
  'its owner {} {} waits for its end': '它们的属主在等待它们被删除',
  'its dependents are gone': '它们的附属对象都已删除',
  'its dependents are on their own': '它们的附属对象已成为孤立对象',
  '{} ended {} s ago': '它们已经结束，保留时间也到了',
  '{} is being deleted and {} is out of service': '它们所在的节点已停止服务',
  'the node of {} is no more': '它们所在的节点已不存在',
  'no sign of life from {} for {} s': '它们的心跳停止了',
  '{} has no Pod of {}': '每个符合条件的节点都需要一个 DaemonSet 的 Pod',
};

function because(activity: Activity): Pick<Sentence, 'why'> {
  const { because: given, hasMixedReasons } = activity;
  if (given === undefined || isYou(activity)) return {};
  const shared = activity.count > 1 ? sharedReasons[given[0]] : undefined;
  return reason(shared ?? (!hasMixedReasons && reasonText(given, 'zh')));
}

/** The cluster autoscaler's reason says more than the effect of its taint or cordon does. */
const autoscalersReason = (activity: Activity): Pick<Sentence, 'why'> =>
  activity.by.endsWith('cluster-autoscaler') ? because(activity) : {};

function counted(activity: Activity): Pick<Sentence, 'why'> {
  const { facts } = activity;
  const [had, wanted] = [Number(facts['had']), Number(facts['wanted'])];
  const has = had === 0 ? '一个都没有' : `${had < wanted ? '只' : '却'}有 ${had} 个`;
  const actual = isCountExplained(activity) ? `，${has}` : '';
  return { why: say`${code(shortName(facts['owner']))} 需要 ${wanted} 个${actual}` };
}

const sentences: NarrationSentences = {
  ...setupSentences,
  created: (activity) => {
    const { facts, things } = activity;
    const sentence = say`${who(activity)}创建了 ${what(activity)}`;
    const kind = things[0]?.kind;
    if (facts['had'] !== undefined) return { what: sentence, ...counted(activity) };
    if (kind === 'ReplicaSet' && facts['owner'] !== undefined) {
      return {
        what: sentence,
        why: say`${code(shortName(facts['owner']))} 的这个 Pod 模板还没有对应的 ReplicaSet`,
      };
    }
    if (facts['labels'] !== undefined) {
      const pods = say`带 ${labels(facts['labels'], '、')} 标签的 Pod`;
      const why = facts['isHeadless']
        ? say`它是无头服务，DNS 名称直接解析到${pods}`
        : say`${pods} 共用这一个地址`;
      return { what: sentence, why };
    }
    if (facts['wanted'] !== undefined && facts['images'] !== undefined && isYou(activity)) {
      const images = code(facts['images']);
      return { what: sentence, why: say`它要求用镜像 ${images} 运行 ${facts['wanted']} 个 Pod` };
    }
    if (kind === 'Pod' && isYou(activity)) {
      return { what: sentence, why: say`使用的镜像是 ${code(facts['images'])}` };
    }
    return { what: sentence, ...because(activity) };
  },
  'webhook-called': ({ facts: { webhook, outcome, message, kind = '', name } }) => {
    const hook: Piece = { text: String(webhook), tone: 'who' };
    const target = say`${kind} ${code(shortName(name))}`;
    if (outcome === 'changed') return { what: say`Webhook ${hook} 修改了 ${target}` };
    if (outcome === 'refused')
      return {
        what: say`Webhook ${hook} 拒绝了对 ${target} 的请求`,
        ...reason(message !== '' && [code(message)]),
      };
    return {
      what: say`API 服务器为 ${target} 调用 Webhook ${hook} 失败`,
      why:
        outcome === 'ignored'
          ? say`它的 failurePolicy 是 ${code('Ignore')}，所以请求继续处理`
          : say`它的 failurePolicy 是 ${code('Fail')}，所以请求被拒绝`,
    };
  },
  propagated: (activity) => {
    const { kind, name, clusters } = activity.facts;
    return {
      what: say`${who(activity)}把 ${kind ?? ''} ${code(shortName(name))} 分配给 ${code(clusters)}`,
    };
  },
  'member-lost': (activity) => ({
    what: say`${who(activity)}把 ${what(activity)} 标记为未就绪`,
    why: ['它的 API 服务器没有通过健康检查'],
  }),
  'member-ready': (activity) => ({ what: say`${who(activity)}把 ${what(activity)} 标记为就绪` }),
  changed: (activity) => ({
    what: say`${who(activity)}修改了 ${what(activity)}`,
    ...because(activity),
  }),
  stopping: (activity) => {
    const { grace, had, isEviction } = activity.facts;
    const sentence = say`${who(activity)}${isEviction ? '驱逐' : '删除'}了 ${what(activity)}`;
    if (grace) return { what: sentence, why: say`${it(activity)}最多有 ${time(grace)}用于退出` };
    return { what: sentence, ...(had === undefined ? because(activity) : counted(activity)) };
  },
  'grace-shortened': (activity) => ({
    what: say`${who(activity)}把 ${what(activity)} 的宽限期缩短为 ${time(activity.facts['grace'])}`,
  }),
  deleted: (activity) => ({
    what: activity.facts['wasTerminating']
      ? say`${who(activity)}完成了 ${what(activity)} 的删除`
      : say`${who(activity)}删除了 ${what(activity)}`,
    ...(programOf(activity.by) === 'kubelet'
      ? { why: [`${it(activity)}的容器都已停止`] }
      : because(activity)),
  }),

  scaled: (activity) => {
    const { wanted = 0, had = 0, owner } = activity.facts;
    const sentence = say`${who(activity)}把 ${what(activity)} 的副本数从 ${had} 调整为 ${wanted}`;
    if (activity.because?.[0] === '{}: {}' && activity.because[2])
      return { what: sentence, why: say`它给出的原因是 ${code(activity.because[2])}` };
    if (activity.facts['isExchange'] === undefined) return { what: sentence };
    return { what: sentence, why: say`${code(shortName(owner))} 正在用新 Pod 替换旧 Pod` };
  },
  renewed: (activity) => ({
    what: say`${who(activity)}修改了 ${what(activity)} 的镜像`,
    why: say`从 ${code(activity.facts['before'])} 换成 ${code(activity.facts['images'])}`,
  }),
  complete: (activity) => ({
    what: say`${who(activity)}报告 ${what(activity)} 已部署完成`,
    why: say`${activity.facts['wanted'] ?? 0} 个 Pod 全部就绪`,
  }),

  relabelled: (activity) => {
    const { before = '', after = '' } = activity.facts;
    if (before === '')
      return { what: say`${who(activity)}给 ${what(activity)} 加上了标签 ${label(after)}` };
    if (after === '')
      return { what: say`${who(activity)}移除了 ${what(activity)} 的标签 ${label(before)}` };
    return {
      what: say`${who(activity)}修改了 ${what(activity)} 的标签`,
      why: say`从 ${label(before)} 变成 ${label(after)}`,
    };
  },
  released: (activity) => ({
    what: say`${who(activity)}释放了 ${what(activity)}`,
    ...(activity.facts['label']
      ? { why: say`${it(activity)}不再带有标签 ${label(activity.facts['label'])}` }
      : programOf(activity.by) === 'generic-garbage-collector'
        ? { why: say`属主被删除，而${it(activity)}被保留` }
        : because(activity)),
  }),
  adopted: (activity) => ({
    what: say`${who(activity)}接管了 ${what(activity)}`,
    why: say`${it(activity)}的标签符合选择算符，而且没有属主`,
  }),
  placed: (activity) => {
    const spread = countByMachine(activity);
    const [[node] = ['']] = spread;
    if (activity.count === 1) {
      const feasible = Number(activity.facts['feasible']);
      return {
        what: say`${who(activity)}把 ${what(activity)} 调度到 ${machine(node)}`,
        ...reason(feasible > 1 ? '这个节点得分最高' : feasible === 1 && '只有这个节点符合条件'),
      };
    }
    const shares = spread.map(([name, n]) => say`${machine(name)} 上 ${n} 个`);
    const isKnown = activity.count === activity.things.length && spread.length < 4;
    const why = shares.flatMap((share, i) => (i === 0 ? share : ['，', ...share]));
    return { what: say`${who(activity)}调度了 ${what(activity)}`, ...(isKnown ? { why } : {}) };
  },
  unplaced: (activity) => ({
    what: say`${who(activity)}找不到能运行 ${what(activity)} 的节点`,
    why: [
      whyUnschedulable(String(activity.facts['message']), 'zh') ?? code(activity.facts['message']),
    ],
  }),
  ready: (activity) => ({
    what: say`${who(activity)}报告 ${what(activity)} 已就绪`,
    why: say`${it(activity)}的容器都已就绪`,
  }),
  unready: (activity) => ({
    what: say`${who(activity)}报告 ${what(activity)} 未就绪`,
    why: [activity.facts['why'] === 'probe' ? '就绪探针失败了' : '至少有一个容器未就绪'],
  }),
  finished: (activity) => ({ what: say`${what(activity)} 的容器都已成功结束` }),

  joined: (activity) => ({
    what: say`${who(activity)}把 ${what(activity)} 加入 Service ${code(activity.facts['service'])} 的端点`,
    why: say`${it(activity)}已就绪，并且带有标签 ${label(activity.facts['label'])}`,
  }),
  left: (activity) => {
    const reasons: Readonly<Record<string, Phrase>> = {
      stopping: say`${it(activity)}正在终止`,
      label: say`Service 选择的标签是 ${label(activity.facts['label'])}`,
      unready: say`${it(activity)}未就绪`,
    };
    const why = reasons[activity.facts['why'] ?? ''];
    return {
      what: say`${who(activity)}把 ${what(activity)} 移出 Service ${code(activity.facts['service'])} 的端点`,
      ...(why === undefined ? {} : { why }),
    };
  },

  grounded: (activity) => {
    const { address, attempt, isHost } = activity.facts;
    if (isHost) {
      return {
        what: say`${who(activity)}启动了 ${what(activity)} 的 pause 容器`,
        why: [`${it(activity)}直接使用节点的网络`],
      };
    }
    if (activity.count > 1) {
      return {
        what: say`${who(activity)}给 ${activity.count} 个 Pod 各启动了一个 pause 容器`,
        why: ['它持有 Pod 的 IP 地址'],
      };
    }
    return Number(attempt) > 0
      ? {
          what: say`${who(activity)}给 ${what(activity)} 启动了新的 pause 容器`,
          why: say`Pod 有了新的 IP 地址 ${code(address)}`,
        }
      : {
          what: say`${who(activity)}启动了 ${what(activity)} 的 pause 容器`,
          why: say`它持有 Pod 的 IP 地址 ${code(address)}`,
        };
  },
  pulling: (activity) => ({
    what: say`${who(activity)}${activity.isCutShort ? '未能拉取完' : '正在拉取'}镜像 ${code(activity.facts['image'])}，共 ${activity.facts['megabytes'] ?? 0} MB`,
    why: say`${places(activity)} 上还没有这个镜像`,
  }),
  unpullable: (activity) => ({
    what: say`${who(activity)}无法拉取镜像 ${code(activity.facts['image'])}`,
    why: ['它会重试，每失败一次就等得更久'],
  }),
  started: (activity) => {
    const { container, attempt, policy } = activity.facts;
    if (Number(attempt) > 0) {
      return {
        what: say`${who(activity)}重启了 ${what(activity)} 的容器 ${code(container)}`,
        why:
          activity.facts['why'] === 'image'
            ? ['它换了新镜像']
            : policy === 'rule'
              ? say`退出码符合 ${code('restartPolicyRules')} 中的规则`
              : say`它的 restartPolicy 是 ${code(policy)}`,
      };
    }
    return activity.count > 1 && activity.facts['isOnly']
      ? { what: say`${who(activity)}启动了 ${what(activity)} 的容器` }
      : { what: say`${who(activity)}启动了 ${what(activity)} 的容器 ${code(container)}` };
  },
  ended: (activity) => {
    const { container, exitCode = 0 } = activity.facts;
    return {
      what: say`${what(activity)} 的容器 ${code(container)} 退出了`,
      why: say`退出码 ${exitCode}，${activity.facts['reason'] === 'OOMKilled' ? '因为内存不足（OOMKilled）' : exitCode === 0 ? '表示成功' : '表示出错'}`,
    };
  },
  'backing-off': (activity) => ({
    what: say`${who(activity)}${activity.isCutShort ? '原本' : ''}要等 ${time(activity.facts['seconds'])}才会重启 ${code(activity.facts['container'])}`,
    why: [activity.isCutShort ? '这次回退提前结束了' : '每退出一次，回退时间就加倍，最长 5 分钟'],
  }),
  halted: (activity) => ({
    what: say`${who(activity)}停止了 ${what(activity)} 的容器 ${code(activity.facts['container'])}`,
    ...reason(
      {
        pause: '没有了 pause 容器，Pod 就失去了网络',
        image: '它的镜像被修改了',
        liveness: '它的存活探针失败了',
        startup: '它的启动探针失败了',
      }[activity.facts['why'] ?? ''],
    ),
  }),

  silent: (activity) => ({
    what: say`${who(activity)}没有收到 ${what(activity)} 的心跳`,
    why: activity.isCutShort
      ? ['标为 NotReady 的倒计时后来停止了']
      : say`上一次是 ${time(activity.facts['seconds'])}前。满 ${activity.facts['grace'] ?? 0} 秒后，节点会被标为 NotReady`,
  }),
  lost: (activity) => ({
    what: say`${who(activity)}把 ${what(activity)} 标为 NotReady`,
    ...because(activity),
  }),
  strayed: (activity) => ({
    what: say`${who(activity)}把 ${what(activity)} 标为未就绪`,
    why: say`${places(activity)} 上的 kubelet 不再上报${it(activity)}的状态`,
  }),
  tainted: (activity) => ({
    what: say`${who(activity)}给 ${what(activity)} 添加了 ${effectOf(activity)} 污点`,
    why: [
      effectOf(activity) === 'NoSchedule'
        ? '只有能容忍它的 Pod 才会被调度到这个节点'
        : '调度器会优先选择其他节点',
    ],
    ...autoscalersReason(activity),
  }),
  evicting: (activity) => ({
    what: say`${who(activity)}给 ${what(activity)} 添加了 NoExecute 污点`,
    why: [evictionOutlook(activity)],
  }),
  evicted: (activity) => ({
    what: activity.facts['isRejected']
      ? say`${who(activity)}拒绝了 ${what(activity)}`
      : say`${who(activity)}驱逐了 ${places(activity)} 上的 ${what(activity)}`,
    why: [
      {
        memory: '节点存在内存压力',
        disk: '节点存在磁盘压力',
        limit: `${it(activity)}使用的临时存储超过了限制`,
      }[activity.facts['cause'] ?? ''] ?? `${it(activity)}不能继续容忍节点的污点`,
    ],
  }),
  untainted: (activity) => ({
    what: say`${who(activity)}移除了 ${what(activity)} 的污点`,
    ...reason(activity.facts['isSchedulable'] === 1 && 'Pod 又可以调度到这个节点了'),
  }),
  returned: (activity) => ({ what: say`${who(activity)}报告节点已就绪` }),
  cordoned: (activity) => ({
    what: say`${who(activity)}把 ${what(activity)} 设为不可调度`,
    why: ['新的 Pod 不会调度到这个节点'],
    ...autoscalersReason(activity),
  }),
  uncordoned: (activity) => ({
    what: say`${who(activity)}恢复了 ${what(activity)} 的调度`,
    ...reason(activity.facts['isSchedulable'] === 1 && 'Pod 又可以调度到这个节点了'),
  }),

  'powered-off': (activity) => {
    const pods = Number(activity.facts['pods']);
    const why = [`上面有你的 ${pods} 个 Pod。控制平面还没有发现`];
    return {
      what: say`${who(activity)}关掉了 ${what(activity)} 的电源`,
      ...(pods === 0 ? {} : { why }),
    };
  },
  'helm-release': (activity) => {
    const { name, version = '', status, action = '' } = activity.facts;
    const done = { install: '安装了', upgrade: '升级了', rollback: '回滚了' }[action] ?? '卸载了';
    return {
      what: say`${who(activity)}${status === 'failed' ? '未能部署' : done} Helm Release ${code(name)}`,
      ...(action === 'uninstall' ? {} : { why: say`修订版本 ${version} 的状态是 ${code(status)}` }),
    };
  },
  'shut-down': (activity) => ({
    what: say`${who(activity)}关闭了 ${what(activity)}`,
    why: ['集群的对象仍保存在它的磁盘上'],
  }),
  erased: (activity) => ({
    what: say`${who(activity)}删除了 ${what(activity)}`,
    why: ['集群随它的磁盘一起消失了'],
  }),
  'machine-created': (activity) => ({
    what: say`${who(activity)}创建了${machines(activity)}`,
    why: [`${it(activity)}开机后会加入集群`],
  }),
  'machine-deleted': (activity) => ({ what: say`${who(activity)}删除了${machines(activity)}` }),
  'disk-created': (activity) => ({
    what: say`${who(activity)}创建了${disk(activity)}`,
    why: ['只有这个可用区的节点能使用它'],
  }),
  'disk-attached': (activity) => ({
    what: say`${who(activity)}把${disk(activity)}挂接到 ${machine(String(activity.facts['machine']))}`,
  }),
  'disk-detached': (activity) => ({
    what: say`${who(activity)}把${disk(activity)}从 ${machine(String(activity.facts['machine']))} 上分离`,
    why: ['数据仍然保留'],
  }),
  'disk-resized': (activity) => ({
    what: say`${who(activity)}把${disk(activity)}扩容到 ${String(activity.facts['size'])}`,
  }),
  'disk-deleted': (activity) => ({
    what: say`${who(activity)}删除了${disk(activity)}`,
    why: ['上面的数据已不存在'],
  }),
  'powered-on': (activity) => ({
    what: say`${who(activity)}打开了 ${what(activity)} 的电源`,
    ...reason(!activity.isCutShort && `${it(activity)}正在开机`),
  }),
  'zone-powered-off': (activity) => ({
    what: say`${who(activity)}切断了可用区 ${String(activity.facts['zone'])} 的电源`,
    why: [
      `其中 ${activity.facts['nodes']} 个空心节点上有你的 ${activity.facts['pods']} 个 Pod。控制平面还没有发现`,
    ],
  }),
  'zone-powered-on': (activity) => ({
    what: say`${who(activity)}打开了可用区 ${String(activity.facts['zone'])} 的电源`,
    why: [`其中 ${activity.facts['nodes']} 个空心节点正在启动`],
  }),
  booted: (activity) => ({
    what: say`${what(activity)} 开机完毕${activity.facts['isBare'] ? '' : '，正在启动 kubelet'}`,
  }),
  'cable-cut': (activity) => ({
    what: say`${who(activity)}剪断了 ${what(activity)} 的网线`,
    why: ['它照常运行，但其他机器无法访问它'],
  }),
  'cable-mended': (activity) => ({ what: say`${who(activity)}接好了 ${what(activity)} 的网线` }),
  'process-killed': (activity) => {
    const { component, pid } = activity.facts;
    const name = component === '' ? `进程 ${pid}` : component;
    return { what: say`${who(activity)}终止了 ${what(activity)} 上的 ${code(name)}` };
  },
  'container-killed': (activity) => ({
    what: say`${who(activity)}终止了 ${what(activity)} 的容器 ${code(activity.facts['container'])}`,
  }),
  'pause-killed': (activity) => ({
    what: say`${who(activity)}终止了 ${what(activity)} 的 pause 容器`,
    why: ['Pod 的 IP 地址由它持有'],
  }),
  'component-held': (activity) => ({
    what: say`${who(activity)}挂起了 ${code(activity.facts['component'])}`,
    why: ['它仍在监视，但不再从工作队列取出任何一项'],
  }),
  'component-stepped': (activity) => ({
    what: say`${who(activity)}让 ${code(activity.facts['component'])} 处理一项`,
  }),
  'component-released': (activity) => ({
    what:
      activity.facts['component'] === 'all'
        ? say`${who(activity)}恢复了所有组件`
        : say`${who(activity)}恢复了 ${code(activity.facts['component'])}`,
  }),
  'unit-stopped': (activity) => ({
    what: say`${who(activity)}停止了 ${what(activity)} 上的 ${code(activity.facts['unit'])}`,
  }),
  'visitor-rate': (activity) => {
    const { rate, before } = activity.facts;
    if (rate === 0) return { what: say`访客不再向 ${what(activity)} 发送请求` };
    return {
      what: say`访客${before === 0 ? '开始' : '现在'}每秒向 ${what(activity)} 发送 ${Number(rate)} 个请求`,
    };
  },
  'requests-failing': (activity) => ({
    what: say`发往 ${what(activity)} 的请求开始出现失败`,
  }),
  'requests-recovered': (activity) => {
    const { failures, total = failures, scope, seconds } = activity.facts;
    const period =
      scope === 'step' && total !== failures ? '本步骤' : scope === 'incident' ? '接手后' : '';
    const own = total === failures ? '' : `这次失败 ${Number(failures)} 个，`;
    const count = failures === 0 ? '' : `${own}${period}共失败 ${Number(total)} 个，`;
    return {
      what: say`发往 ${what(activity)} 的请求恢复正常`,
      why: say`${count}最近 ${Number(seconds)} 秒没有失败`,
    };
  },
  visited: (activity) => {
    const sentence = say`${who(activity)}在浏览器里打开了 ${code(activity.facts['url'])}`;
    if (activity.facts['problem'] !== undefined) return { what: sentence, why: ['网页加载失败'] };
    const node = activity.things[0]?.node;
    if (node === undefined) return { what: sentence };
    return { what: sentence, why: say`应答的是 ${machine(node)} 上的 ${what(activity)}` };
  },
  'unit-started': (activity) => ({
    what: say`${who(activity)}启动了 ${what(activity)} 上的 ${code(activity.facts['unit'])}`,
  }),
};

export const messages: NarrationSentences = withProgramReasons(sentences, because);
