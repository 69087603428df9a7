import { earlierOptions } from '../earlier.ts';
import type { messages as english, ProblemText } from '../en/diagram-request-path.ts';

const describeProblem: ProblemText = (problem, machine) => {
  switch (problem.reason) {
    case 'unknown-name':
      return ['域名不存在', `DNS 中没有 ${problem.name} 的地址，所以请求没有发出。`];
    case 'dns-error':
      return ['DNS 出错', `DNS 服务器无法解析 ${problem.name}。`];
    case 'no-endpoints': {
      const { unready, selector } = problem;
      const cause =
        unready > 0
          ? '它的 Pod 都未就绪'
          : selector
            ? `没有运行中的 Pod 匹配选择算符 ${selector}`
            : '它没有选择算符';
      return ['没有就绪的端点', `Service 没有就绪的端点：${cause}。`];
    }
    case 'no-local-endpoints':
      return [
        '本节点没有端点',
        `Service 设置了 ${problem.policy}: Local，而 ${machine} 上没有它的就绪 Pod。`,
      ];
    case 'service-port':
      return [
        `没有端口 ${problem.port}`,
        `Service 没有端口 ${problem.port}，只有 ${problem.ports.join('、')}。`,
      ];
    case 'closed-port': {
      const declared =
        problem.ports.length > 0 ? `Pod 声明的端口是 ${problem.ports.join('、')}。` : '';
      return [
        `端口 ${problem.port} 未开放`,
        `没有程序在这个地址的 ${problem.port} 端口上监听。${declared}`,
      ];
    }
    case 'no-ingress-rule': {
      const ignored =
        problem.ignored && `Ingress ${problem.ignored} 没有使用它的 IngressClass，因此被忽略。`;
      return [
        '没有匹配的 Ingress 规则',
        `没有 Ingress 规则匹配 ${problem.target}，所以由 Ingress 控制器自己响应。${ignored}`,
      ];
    }
    case 'no-gateway-rule': {
      const refused = problem.route && `HTTPRoute ${problem.route} 未被接受：${problem.why}。`;
      return [
        '没有匹配的路由',
        `没有规则匹配 ${problem.target}，所以由 Gateway 自己响应。${refused}`,
      ];
    }
    case 'invalid-backend':
      return ['后端无效', `HTTPRoute ${problem.route} 的规则匹配了，但后端无效：${problem.why}。`];
    case 'no-service':
      return [
        'Service 不存在',
        `Ingress 规则指向 Service ${problem.name}，但同一命名空间中没有它。`,
      ];
    case 'policy': {
      const names = problem.policies.join('、');
      const side = problem.side === 'Ingress' ? '入站' : '出站';
      return [
        `NetworkPolicy ${names}`,
        `NetworkPolicy ${names} 选中了 Pod ${problem.pod}，而没有${side}规则允许这个连接。`,
      ];
    }
    case 'no-address':
      return ['地址不存在', `地址 ${problem.address} 没有任何响应。`];
    case 'no-route':
      return ['没有路由', `${machine} 没有通往 ${problem.address} 的路由。`];
    case 'outside-cluster':
      return ['没有通往集群内部的路由', `${problem.address} 只能从集群内部访问。`];
    case 'no-service-rule':
      return ['本节点没有规则', `kube-proxy 没有在 ${machine} 上写入这个 Service 的规则。`];
    case 'service-ping':
      return [
        '没有匹配 ping 的规则',
        'ClusterIP 是虚拟地址：它的规则只匹配 Service 的端口，而 ping 不使用端口。',
      ];
    case 'cable':
      return ['网络链路断开', `${machine} 与网络断开了。`];
    case 'off':
      return ['已关机', `${machine} 已关机。`];
    case 'blocked':
      return ['网络分区', '这两台机器之间的网络不通。'];
    case 'lost':
      return ['丢包', '数据包在网络中丢失了。'];
    case 'firewall':
      return ['防火墙', `${machine} 上的防火墙规则拦下了数据包（${problem.detail}）。`];
    case 'dropped':
      return ['被丢弃', `${machine} 丢弃了数据包：${problem.detail}。`];
    case 'reply-dropped':
      return ['响应被丢弃', `请求已经到达，但响应被丢弃了（${problem.detail}）。`];
  }
};

export const messages: typeof english = {
  title: '请求路径',
  empty: '用 curl、wget、nslookup 或浏览器发送一个请求，这里就会显示它的路径。',
  options: earlierOptions('之前的请求', (steps) => `−${steps}`),
  results: {
    answered: '已响应',
    connected: '已连接',
    waiting: '等待响应',
    refused: '连接被拒绝',
    unreachable: '不可达',
    unanswered: '没有响应',
    unresolved: '域名解析失败',
  },
  by: (name) => `来自 ${name}`,
  dns: 'DNS 查询',
  dnsServer: '服务器',
  noAnswer: '没有应答',
  links: {
    network: '网络',
    internet: '互联网',
    overlay: '覆盖网络（VXLAN）',
    'port-forward': 'kubectl port-forward',
  },
  source: '源地址改为',
  destination: '目标地址改为',
  viaEndpoints: '只使用端点',
  notReady: '未就绪',
  tally: (count) => `发往该地址的最近 ${count} 个请求`,
  failed: '失败',
  problem: describeProblem,
  client: (who, program) => `${program} 在 ${who} 中发起请求。`,
  server: (who, address) => `请求到达 ${who}，地址为 ${address}。`,
  podOn: (pod, machine) => `${machine} 上的 Pod ${pod}`,
  service: ({ name, by, address }, machine) =>
    by === 'endpoints'
      ? `Ingress 控制器使用 Service ${name} 的端点。`
      : `在 ${machine} 上，${address} 属于 Service ${name}（${by}）。`,
  endpoints: (names) => `端点：${names.join('、')}。`,
  chosen: '被选中',
  ingress: (name, rule, service) => `${name} 的规则 ${rule} 指向 Service ${service}。`,
  leaves: (machine, link) => `请求离开 ${machine}：${link}。`,
};
