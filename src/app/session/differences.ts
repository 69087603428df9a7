/** Describes how a session saved by an earlier version differs now. */
import { describeDifference, englishDifferences } from '../../lib/session-difference.ts';
import type { SessionDifference, SessionFile } from '../../worker/protocol.ts';
import { download } from '../ui/download.ts';
import { settings } from '../state/settings.svelte.ts';
import { i18n } from '../words/index.svelte.ts';
import { world } from '../state/world.svelte.ts';

const en = {
  ...englishDifferences,
  head: 'An earlier version saved this session. What is different now:',
  more: (count: number) => `And ${count} more.`,
};

const zh: typeof en = {
  head: '这个会话由早期版本保存，以下内容与当时不同：',
  more: (count) => `另有 ${count} 处。`,
  fails: (command) => `“${command}”当时成功，现在失败。`,
  unassigned: (word) => `已没有名为 ${word} 的对象。`,
  missing: (object) => `缺少 ${object}。`,
  changed: (object) => `${object} 已改变。`,
  extra: (object) => `多出了 ${object}。`,
  restored: (object) => `你的命令不再创建 ${object}，已从会话中恢复。`,
  file: (path) => `文件 ${path} 的内容不同。`,
  notReady: (pod) => `${pod} 未就绪。`,
  corrected: {
    iptables: 'Pod 中的 iptables 现在需要 NET_ADMIN，而且只修改这个 Pod 的规则。',
    ingress: 'ingress-nginx 现在会执行认证、重定向、金丝雀等注解。',
    listen: '监听 127.0.0.1 的服务现在只能从它所在的 Pod 内访问。',
    mirrors: 'containerd 现在会使用镜像加速和代理设置。',
    keys: '证书现在必须与它自己的私钥配合使用。',
    network: '现在会检查并使用 kube-proxy 和 flannel 的设置以及 CNI 程序。',
    containers: 'httpd 和数据库现在会检查权限和数据目录。',
    kubelet: 'kubelet 现在会检查并使用更多设置，而且需要客户端证书。',
    'node-access': 'kubelet 的凭据现在只能读取它自己的 Node 和 Pod。',
    cpu: '死循环现在会占用 CPU，已被终止的进程不再占用 CPU。',
    tail: 'tail -f /dev/null 现在会一直运行，以前它会失败。',
    crictl: 'crictl logs 现在会把容器的标准错误输出到标准错误。要保存或过滤它，请加上 2>&1。',
    date: 'date -d 现在能识别以月份或星期开头的日期，例如 OpenSSL 输出的日期。',
    top: 'kubectl top 同时使用 --containers 和 --sort-by 时，现在会把同一个 Pod 的容器排在一起。',
    'certificate-dates': '集群证书的日期不再出现一秒的偏差。',
    modules: '/etc/modules 中的内核模块现在会在启动时加载。',
    'etcd-address': 'API 服务器现在可以通过 localhost 连接 etcd。',
    cookies: '笔记本电脑的浏览器现在会保存 Cookie，并在请求中发送。',
  },
};

/** The number of differences that the notice has room for. */
const MAX_SHOWN = 5;

/** Shows the differences, and offers the original session for download. */
export function showDifferences(
  differences: readonly SessionDifference[],
  session: SessionFile,
): void {
  const run = (): void => download('kubarium-session.json', JSON.stringify(session));
  world.notify(describeAll(differences), 'bad', { text: i18n.current.download, run });
}

/** Lists the first differences, one on each line, and counts the others. */
function describeAll(differences: readonly SessionDifference[]): string {
  const messages = settings.language === 'zh' ? zh : en;
  const shown = differences
    .slice(0, MAX_SHOWN)
    .map((one) => `• ${describeDifference(one, messages)}`);
  const more = differences.length - shown.length;
  return [messages.head, ...shown, ...(more === 0 ? [] : [messages.more(more)])].join('\n');
}
