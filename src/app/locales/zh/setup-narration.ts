/** 搭建集群和 etcd 选举的中文讲解。 */
import type {
  Activity,
  KubeadmWaitTarget,
  NotReadyReason,
  PackageView,
} from '../../../worker/protocol.ts';
import {
  actor,
  fact,
  activityMachine,
  lacksQuorum,
  isUnconfigured,
  otherMachine,
  packagesOf,
  errorTextOf,
  type SetupSentences,
  settingsOf,
} from '../setup-phrases.ts';
import { describeKubeadmStep, waits, messages as words } from './setup.ts';
import { code, type Phrase, programOf, say } from '../phrases.ts';

const who = (activity: Activity): Phrase =>
  say`${activityMachine(activity)} 上的 ${actor(programOf(activity.by))}`;

export const setupSentences: SetupSentences = {
  configured: (activity) => ({
    what: say`${activityMachine(activity)} 的 ${settingsOf(activity).map(words.setting).join('，')}`,
    why: [
      settingsOf(activity)
        .map(({ name }) => words.settingReasons[name])
        .join('；'),
    ],
  }),
  renamed: (activity) => ({
    what: say`${activityMachine(activity)} 的主机名改成了 ${code(activity.facts['name'])}`,
    why: ['节点以主机名命名'],
  }),
  downloading: (activity) => ({
    what: say`${activityMachine(activity)} 正在下载软件包 ${code(activity.facts['name'])}`,
    why: [words.packageMeanings[fact<PackageView['name']>(activity, 'name')]],
  }),
  installed: (activity) => ({
    what: say`${activityMachine(activity)} 装好了 ${packagesOf(activity, '、')}`,
  }),
  uninstalled: (activity) => ({
    what: say`${activityMachine(activity)} 卸载了 ${packagesOf(activity, '、')}`,
  }),
  held: (activity) => ({
    what: say`${activityMachine(activity)} 锁定了 ${packagesOf(activity, '、')} 的版本`,
    why: ['更新系统时不能顺带升级集群'],
  }),
  'crash-looping': (activity) => ({
    what: say`${activityMachine(activity)} 上的 ${actor(fact(activity, 'unit'))} 退出了，systemd 会一再重启它`,
    why: [isUnconfigured(activity) ? '它还没有配置文件，要等 kubeadm 来写' : errorTextOf(activity)],
  }),

  phase: (activity) => {
    const step = fact(activity, 'step');
    const description = describeKubeadmStep(fact(activity, 'command'), step);
    if (description === undefined) return { what: say`${who(activity)} 执行 ${code(step)} 阶段` };
    return { what: say`${who(activity)} ${description[0]}`, why: [description[1]] };
  },
  awaiting: (activity) => {
    const [what, why] = waits[fact<KubeadmWaitTarget>(activity, 'awaited')];
    return { what: say`${who(activity)} 在等待${what}`, why: [why] };
  },
  trusted: (activity) => ({
    what: say`${who(activity)} 信任了 ${code(activity.facts['server'])}`,
    why: [
      activity.facts['isPinned'] === 1
        ? '签名与令牌相符，CA 与哈希相符'
        : '签名与令牌相符，但没有核对 CA',
    ],
  }),
  'static-started': (activity) => ({
    what: say`${who(activity)} 启动了 ${code(activity.facts['name'])}`,
    why: ['/etc/kubernetes/manifests 里有它的清单'],
  }),
  'csr-made': (activity) => ({
    what: say`${who(activity)} 提交了证书申请 ${code(activity.facts['name'])}`,
    why: ['它现在只有引导令牌'],
  }),
  'csr-approved': (activity) => ({
    what: say`${actor(programOf(activity.by))} 批准了 ${code(activity.facts['name'])}`,
    why: ['持有有效引导令牌的机器可以加入集群'],
  }),
  'csr-signed': (activity) => ({
    what: say`${actor(programOf(activity.by))} 签发了 ${activityMachine(activity)} 的证书`,
    why: ['它的 kubelet 从此有了自己的身份'],
  }),
  registered: (activity) => {
    const what = say`${who(activity)} 注册了节点`;
    const cause = fact<NotReadyReason['cause'] | ''>(activity, 'cause');
    return cause === ''
      ? { what }
      : { what: say`${what}，状态是 NotReady`, why: [words.notReadyReasons[cause]] };
  },
  unfit: (activity) => ({
    what: say`${who(activity)} 报告节点 NotReady`,
    why: [words.notReadyReasons[fact<NotReadyReason['cause']>(activity, 'cause')]],
  }),
  'kubeadm-done': (activity) => ({
    what: say`${who(activity)} 完成了 ${code(activity.facts['command'])}`,
  }),
  'kubeadm-failed': (activity) => ({
    what: say`${who(activity)} 停在了 ${code(activity.facts['step'])}`,
    why: [fact(activity, 'problem') === '' ? '它被中断了' : errorTextOf(activity)],
  }),

  'pre-voting': (activity) => ({
    what: say`${who(activity)} 询问其他成员愿不愿意选它`,
    why: lacksQuorum(activity)
      ? say`${fact(activity, 'voters')} 票中需要 ${fact(activity, 'quorum')} 票，它最多只能得到 ${fact(activity, 'reachable')} 票，所以什么也写不了`
      : ['它收不到领导者的心跳'],
  }),
  campaigning: (activity) => ({
    what: say`${who(activity)} 发起了任期 ${fact(activity, 'term')} 的选举`,
    why: say`它先投自己一票，${fact(activity, 'voters')} 票中需要 ${fact(activity, 'quorum')} 票`,
  }),
  voted: (activity) => ({
    what: say`${who(activity)} 把票投给了 ${otherMachine(activity)}`,
    why: ['对方在这个任期最先请求投票，日志也不落后'],
  }),
  elected: (activity) => ({
    what: say`${who(activity)} 当选任期 ${fact(activity, 'term')} 的领导者`,
    why: ['它得到了多数票，此后所有写入都经过它'],
  }),
  following: (activity) => ({
    what: say`${who(activity)} 开始跟随 ${otherMachine(activity)}`,
    why: say`它收到了任期 ${fact(activity, 'term')} 的领导者的消息`,
  }),
  'stepped-down': (activity) => ({
    what: say`${who(activity)} 不再是领导者`,
    why: say`连同自己，领导者必须联系得上 ${fact(activity, 'voters')} 个成员中的 ${fact(activity, 'quorum')} 个`,
  }),
  'learner-added': (activity) => ({
    what: say`${actor(programOf(activity.by))} 接纳 ${otherMachine(activity)} 为学习者`,
    why: ['它先复制日志，还不能投票'],
  }),
  'voter-added': (activity) => ({
    what: say`${actor(programOf(activity.by))} 给了 ${otherMachine(activity)} 投票权`,
    why: say`现在有 ${fact(activity, 'voters')} 个成员，法定人数是 ${fact(activity, 'quorum')}`,
  }),
  'member-removed': (activity) => ({
    what: say`${actor(programOf(activity.by))} 移除了成员 ${otherMachine(activity)}`,
    why: say`现在有 ${fact(activity, 'voters')} 个成员，法定人数是 ${fact(activity, 'quorum')}`,
  }),
  stranded: (activity) => ({
    what: say`${who(activity)} 退出了`,
    why: ['本机的 etcd 没有领导者，它无法工作'],
  }),
  'took-over': (activity) => ({
    what: say`${who(activity)} 接手了工作`,
    why: ['它获得了 Lease，只有 Lease 的持有者才会工作'],
  }),
};
