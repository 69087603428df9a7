/** 笔记本电脑上浏览器的中文。打不开的网页用 Chromium 自己的说法。 */
import type { BrowserMessages } from '../en/browser.ts';

const unreachable = '无法访问此网站';
const broken = '该网页无法正常运作';
const moved = (host: string): string =>
  `${host} 的网页可能暂时无法连接，或者它已永久性地移动到了新网址。`;

export const messages: BrowserMessages = {
  address: '网址',
  addressHint: '网址：192.168.56.11:30080、localhost:8080……',
  back: '后退',
  forward: '前进',
  reload: '重新加载',
  go: '前往',
  loading: (host) => `正在等待 ${host} 的响应……`,
  page: '网页',
  noScripts: '这个网页带有脚本，这里的浏览器不运行脚本。',
  copyToken: '复制令牌',
  tokenCopied: '已复制令牌。',
  tokenNotCopied: '无法复制令牌。请选中它，再按 Ctrl+C。',
  file: '这是一个文件，不是网页',
  tooLarge: '这个网页超过 2 MB，太大了，这里不显示',
  saveIt: '可以在控制台下载：',
  notFound: ['找不到网页', (host) => `在 ${host} 上找不到这个网址对应的网页。`],
  answeredBy: '应答的 Pod：',
  on: (machine) => `在 ${machine} 上`,
  through: (pod) => `经由 ${pod}`,
  problems: {
    ERR_ADDRESS_UNREACHABLE: [unreachable, (host) => `无法访问 ${host}。`],
    ERR_CERT_AUTHORITY_INVALID: [
      '您的连接不是私密连接',
      (host) => `攻击者可能会试图从 ${host} 窃取您的信息（例如：密码、消息或信用卡信息）。`,
    ],
    ERR_CONNECTION_REFUSED: [unreachable, (host) => `${host} 拒绝了我们的连接请求。`],
    ERR_CONNECTION_RESET: [unreachable, () => '连接已重置。'],
    ERR_CONNECTION_TIMED_OUT: [unreachable, (host) => `${host} 的响应时间过长。`],
    ERR_EMPTY_RESPONSE: [broken, (host) => `${host} 未发送任何数据。`],
    ERR_INVALID_HTTP_RESPONSE: [broken, (host) => `${host} 发送的响应无效。`],
    ERR_INVALID_URL: [unreachable, moved],
    ERR_NAME_NOT_RESOLVED: [unreachable, (host) => `找不到 ${host} 的服务器 IP 地址。`],
    ERR_SSL_PROTOCOL_ERROR: ['此网站无法提供安全连接', (host) => `${host} 发送的响应无效。`],
    ERR_TOO_MANY_REDIRECTS: [broken, (host) => `${host} 将您重定向的次数过多。`],
    ERR_UNKNOWN_URL_SCHEME: [unreachable, moved],
  },
  proceed: (host) => `继续前往 ${host}（不安全）`,
  whys: {
    'cable-cut': ({ machine }) => `\`${machine}\` 的网线断了。`,
    'closed-port': ({ machine, port }) => `\`${machine}\` 的 ${port} 端口上没有程序在监听。`,
    'cluster-ip': ({ ip, name }) =>
      `\`${ip}\` 是 Service \`${name}\` 的 ClusterIP，只能在集群内部使用，而你的笔记本电脑在集群外面。`,
    'nothing-listens': ({ name, port }) =>
      `Service \`${name}\` 把请求转到 Pod 的 ${port} 端口，那里没有程序在监听。`,
    'ingress-name': ({ host, name, node }) =>
      `Ingress \`${name}\` 有 \`${host}\` 的规则，但你的笔记本电脑无法解析这个域名。添加一条记录：\`echo "${node} ${host}" >> /etc/hosts\``,
    'inner-port': ({ machine, port, name }) =>
      `${port} 是 Service \`${name}\` 在集群内部的端口；在 \`${machine}\` 上要用它的节点端口。`,
    'no-machine': ({ ip }) => `没有哪台机器的地址是 \`${ip}\`。`,
    'none-chosen': ({ name, labels }) =>
      `Service \`${name}\` 选择带 \`${labels}\` 的 Pod，但没有 Pod 匹配。`,
    'none-ready': ({ name }) => `Service \`${name}\` 后面没有就绪的 Pod。`,
    'not-forwarded': ({ port }) =>
      `笔记本电脑的 ${port} 端口上没有程序在监听。用 \`kubectl port-forward\` 可以把它转发到 Pod。`,
    'only-local': ({ name }) =>
      `Service \`${name}\` 只在运行着它的 Pod 的节点上应答（\`externalTrafficPolicy: Local\`）。`,
    'pod-ip': ({ ip, name }) =>
      `\`${ip}\` 是 Pod \`${name}\` 的 IP 地址，只能在集群内部使用，而你的笔记本电脑在集群外面。`,
    'powered-off': ({ machine }) => `\`${machine}\` 关机了。`,
    'service-name': ({ host }) =>
      `\`${host}\` 是集群 DNS 中的名称。Pod 能解析它，你的笔记本电脑不能。`,
    'unknown-name': ({ host }) =>
      `无法解析 \`${host}\`：模拟环境没有互联网，只有你的笔记本电脑和集群。`,
  },
  why: '为什么？',
  instead: (address) => `打开 ${address}`,
  serverError: [broken, (host) => `${host} 目前无法处理此请求。`],
  startTitle: '笔记本电脑上的浏览器',
  startAbout: '输入网址，请求会从笔记本电脑发往模拟的集群。',
  startNone: '笔记本电脑还访问不到任何应用。可以用 NodePort 类型的 Service 暴露应用：',
  startSome: '笔记本电脑可以访问：',
};
