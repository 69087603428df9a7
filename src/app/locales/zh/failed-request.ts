import type { messages as english } from '../en/failed-request.ts';

const router = (isProxied: boolean): string =>
  isProxied ? ' Ingress 控制器' : '节点上 kube-proxy 的规则';
const down = (isOff: boolean): string => (isOff ? '已断电' : '网络已断开');

export const messages: typeof english = {
  title: (time) => `${time} 失败的请求`,
  took: (ms) => `${ms} 毫秒`,
  back: '回到现在',
  close: '关闭，并停留在这一刻',
  seeking: '正在回到那一刻…',
  path: '请求的路径',
  visitor: '访客',
  address: '地址',
  podOn: (node) => `${node} 上的 Pod`,
  failedHere: '在这里失败',
  sentenceGap: '',
  withheld: '原因需要你自己排查，所以这里不显示 Pod 对其他 Service 的调用。',
  why: '为什么？',
  upstream: (caller, called) => `\`${caller}\` 依赖 \`${called}\` 的响应。`,
  unknown: '从这一刻的集群状态看不出请求失败的原因。',
  causes: {
    targetMissing: ({ kind, name }) => `${kind} \`${name}\` 当时不存在。`,
    noAddress: ({ kind, name }) => `${kind} \`${name}\` 当时没有可供访客使用的地址。`,
    nameUnresolved: ({ host, lostAt }) =>
      `DNS 没有解析出 \`${host}\` 的地址。${lostAt ? `查询在 \`${lostAt}\` 处丢失，该节点当时不可达。` : ''}`,
    noEndpoints: ({ service }) =>
      `Service \`${service}\` 当时没有就绪的端点，所以没有 Pod 收到这个请求。`,
    endpointsNotApplied: ({ service, isProxied }) =>
      `Service \`${service}\` 有就绪的端点，但${router(isProxied)}里，这个端口还没有后端。Pod 刚就绪时，要稍等片刻才会收到请求。`,
    rulesOutdated: ({ node, service }) =>
      `\`${node}\` 上的 kube-proxy 没有运行，所以该节点的规则里仍是 Service \`${service}\` 的旧端点。`,
    nodeDown: ({ node, isOff, isReady }) =>
      `Pod 所在的节点 \`${node}\` ${down(isOff)}。${isReady ? '控制平面还没有把该节点标记为 NotReady，所以请求仍被发往这个 Pod。' : ''}`,
    entryDown: ({ node, isOff }) => `请求必须经过 \`${node}\`，而它${down(isOff)}。`,
    terminating: ({ isProxied, hasOthers }) =>
      `Pod 正在被删除，已不再接受连接，但${router(isProxied)}仍指向它。${hasOthers ? '停止 Pod 和移除它的端点是同时开始的，两者互不等待。' : '当时没有其他就绪的 Pod 可以接替它。'}`,
    podDeleted: ({ isProxied }) =>
      `Pod 已被删除，但请求发出时，${router(isProxied).trim()}仍指向它的地址。`,
    exitedOnSigterm: () => 'Pod 正在被删除。程序收到 SIGTERM 后，没有处理完这个请求就关闭了连接。',
    gracePeriodOver: () =>
      'Pod 正在被删除，还没来得及响应，宽限期就结束了。容器被 SIGKILL 强制终止。',
    containerDown: ({ container, reason, exitCode, wasServing }) =>
      `容器 \`${container}\` ${
        {
          liveness: '的存活探针失败，kubelet 因此停止了它',
          memory: '因内存不足被终止（OOMKilled）',
          stopped: '已被停止',
          exit: `已退出，退出码为 ${exitCode}`,
        }[reason]
      }。${wasServing ? '这个请求还没处理完，就此丢失。' : '请求却仍被发往它所在的 Pod。'}`,
    notListening: ({ seconds, hasProbe }) =>
      `容器在 ${seconds} 秒前启动，当时没有监听任何端口。${hasProbe ? '它的就绪探针没能挡住请求。' : '它没有就绪探针，所以 Pod 仍被视为就绪。'}`,
    wrongPort: ({ port, open }) =>
      `请求被发往 Pod 的 ${port} 端口，但没有程序监听该端口。已打开的端口：${open}。`,
    noResponse: () => 'Pod 收到了请求，但直到调用方放弃时仍未响应。它的程序过载、太慢或卡住了。',
    packetDropped: ({ node, reason }) =>
      `这个请求的数据包在 \`${node}\` 上被${reason.startsWith('filter ') ? ' iptables 防火墙' : ''}丢弃（\`${reason}\`）。`,
    proxyResponse: ({ status }) => `HTTP ${status} 是 Ingress 控制器自己返回的。`,
    notHttp: () => 'Pod 这个端口上的程序没有用 HTTP 响应。',
    errorResponse: ({ status, text, image }) =>
      `请求到达了标出的 Pod，是其中的应用${image && `（\`${image}\`）`}自己返回了 HTTP ${status}${text && `：\`${text}\``}。`,
  },
};
