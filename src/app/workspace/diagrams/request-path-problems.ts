/** The texts for each reason why a request went no further: a short label, and a sentence. */
import type { PathProblem } from '../../../worker/protocol.ts';

export type ProblemText = (
  problem: PathProblem,
  machine: string,
) => readonly [label: string, sentence: string];

export const problemInEnglish: ProblemText = (problem, machine) => {
  switch (problem.reason) {
    case 'unknown-name':
      return ['Unknown name', `DNS has no address for ${problem.name}, so nothing was sent.`];
    case 'dns-error':
      return ['DNS error', `The DNS server could not answer for ${problem.name}.`];
    case 'no-endpoints': {
      const { unready, selector } = problem;
      const cause =
        unready > 0
          ? 'none of its Pods is ready'
          : selector
            ? `no running Pod matches its selector ${selector}`
            : 'it has no selector';
      return ['No ready endpoints', `The Service has no ready endpoints: ${cause}.`];
    }
    case 'no-local-endpoints':
      return [
        'No endpoint on this node',
        `The Service has ${problem.policy}: Local, and ${machine} has no ready Pod of it.`,
      ];
    case 'service-port':
      return [
        `No port ${problem.port}`,
        `The Service has no port ${problem.port}. It has ${problem.ports.join(', ')}.`,
      ];
    case 'closed-port': {
      const declared =
        problem.ports.length > 0 ? ` The Pod declares port ${problem.ports.join(', ')}.` : '';
      return [
        `Port ${problem.port} is closed`,
        `No program listens on port ${problem.port} of this address.${declared}`,
      ];
    }
    case 'no-ingress-rule': {
      const ignored =
        problem.ignored &&
        ` It ignores the Ingress ${problem.ignored}, which does not have its IngressClass.`;
      return [
        'No Ingress rule',
        `No Ingress rule matches ${problem.target}, so the ingress controller itself answers.${ignored}`,
      ];
    }
    case 'no-gateway-rule': {
      const refused =
        problem.route && ` The HTTPRoute ${problem.route} is not accepted: ${problem.why}.`;
      return [
        'No route',
        `No rule matches ${problem.target}, so the Gateway itself answers.${refused}`,
      ];
    }
    case 'invalid-backend':
      return [
        'Invalid backend',
        `A rule of the HTTPRoute ${problem.route} matches, but its backend is invalid: ${problem.why}.`,
      ];
    case 'no-service':
      return [
        'No such Service',
        `The Ingress rule names the Service ${problem.name}, which is not in its namespace.`,
      ];
    case 'policy': {
      const { policies, pod, side } = problem;
      const names = policies.join(', ');
      const [subject, verb] =
        policies.length > 1 ? ['NetworkPolicies', 'select'] : ['NetworkPolicy', 'selects'];
      return [
        `${subject} ${names}`,
        `The ${subject} ${names} ${verb} the Pod ${pod}, and no ${side.toLowerCase()} rule allows this connection.`,
      ];
    }
    case 'no-address':
      return ['Unknown address', `Nothing answers at the address ${problem.address}.`];
    case 'no-route':
      return ['No route', `${machine} has no route to ${problem.address}.`];
    case 'outside-cluster':
      return [
        'No route into the cluster',
        `${problem.address} can be reached only from inside the cluster.`,
      ];
    case 'no-service-rule':
      return [
        'No rule on this node',
        `kube-proxy has not written a rule for this Service on ${machine}.`,
      ];
    case 'service-ping':
      return [
        'No rule for ping',
        'A ClusterIP is virtual: its rules match only the Service’s ports, and ping uses no port.',
      ];
    case 'cable':
      return ['Network link down', `${machine} is disconnected from the network.`];
    case 'off':
      return ['Powered off', `${machine} is powered off.`];
    case 'blocked':
      return ['Network partition', 'The network between the two machines is blocked.'];
    case 'lost':
      return ['Packet lost', 'The network lost the packet.'];
    case 'firewall':
      return ['Firewall', `A firewall rule on ${machine} stopped the packet (${problem.detail}).`];
    case 'dropped':
      return ['Dropped', `${machine} dropped the packet: ${problem.detail}.`];
    case 'reply-dropped':
      return [
        'Reply dropped',
        `The request arrived, but the reply was dropped (${problem.detail}).`,
      ];
  }
};

export const problemInChinese: ProblemText = (problem, machine) => {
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
