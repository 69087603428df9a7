/** The causes of problems with Ingresses, Gateways, Services, DNS and NetworkPolicies. */
import type { ChainLink, NetworkCauses } from '../../../worker/protocol.ts';
import type { CauseTexts } from '../cause-texts.ts';

const the = ({ kind, name }: ChainLink): string => `${kind} \`${name}\``;

const desktopHint =
  '如果教程要求通过 `localhost` 访问，请在“会话”菜单中选择 Docker Desktop（即 `desktop`）。';

export const messages: CauseTexts<NetworkCauses> = {
  selectorMatchesNothing: ({ selector }, at) =>
    `${the(at)} 选择带 \`${selector}\` 的 Pod，但命名空间 \`${at.namespace}\` 中没有匹配的活跃 Pod。`,
  selectorMismatch: ({ wanted, found, kind, name }, at) =>
    `${the(at)} 没有选中任何 Pod。它的选择算符要求 \`${wanted}\`，而 ${kind} \`${name}\` ${kind === 'Pod' ? '' : '的 Pod '}${found ? `带的是 \`${found}\`` : '没有标签'}。`,
  podsInOtherNamespace: ({ selector, namespace }, at) =>
    `${the(at)} 在命名空间 \`${at.namespace}\` 中，而带 \`${selector}\` 的 Pod 在 \`${namespace}\` 中。Service 只能选中同一命名空间的 Pod。`,
  selectorMatchesSeveral: ({ selector, owners }, at) =>
    `${the(at)} 的选择算符是 \`${selector}\`，所以 \`${owners}\` 都会分到连接。`,
  selectorMatchesStrayPod: ({ pod, port }, at) =>
    `${the(at)} 还选中了 Pod \`${pod}\`，但它没有监听 ${port} 端口，分给它的连接都会失败。`,
  serviceWithoutSelector: (_, at) =>
    `${the(at)} 没有 \`selector\`，也没有就绪的端点，所以不会把请求转给任何 Pod。`,
  targetPortClosed: ({ wanted, found }, at) =>
    `${the(at)} 把请求转到 ${wanted} 端口，但它的 Pod ${found ? `监听的是 ${found}。\`targetPort\` 必须是程序实际监听的端口` : '没有监听任何端口'}。`,
  targetPortNameUnknown: ({ wanted, found }, at) =>
    `${the(at)} 写的是 \`targetPort: ${wanted}\`，但它的 Pod 没有这个名称的端口。请改用端口号${found && `，或已有的名称：\`${found}\``}。`,
  listensOnLoopback: ({ port }, at) =>
    `${the(at)} 中的程序只监听 \`127.0.0.1:${port}\`，来自 Pod 外部的连接都会被拒绝。要让它监听 \`0.0.0.0:${port}\`。`,
  noLoadBalancer: ({ isMinikube, suggestsDesktop }, at) =>
    `${isMinikube ? '`minikube tunnel` 没有运行' : '集群中没有 MetalLB 之类的负载均衡器'}，所以 ${the(at)} 得不到外部 IP。可以改用它的节点端口。${suggestsDesktop ? desktopHint : ''}`,
  localPortTaken: ({ port, holder, isService }, at) =>
    `${isService ? 'Service' : '程序'} \`${holder}\` 已占用 \`localhost\` 的 ${port} 端口，所以 ${the(at)} 一直是 \`<pending>\`。请${isService ? '删除占用端口的 Service' : '停止该程序'}，或换一个 \`port\`。`,
  loadBalancerClassUnserved: ({ className }, at) =>
    `没有类别为 \`${className}\` 的负载均衡器，所以 ${the(at)} 一直是 \`<pending>\`。请去掉 \`loadBalancerClass\` 后重新创建。`,
  loadBalancerOnLocalhost: ({ port }, at) =>
    `${the(at)} 的端口是 ${port}，但这个集群不会在笔记本电脑上打开端口。可以改用它的节点端口。${desktopHint}`,
  localPortUnpublished: ({ port, found }) =>
    `\`localhost\` 的 ${port} 端口上没有程序在监听。Docker Desktop 只打开节点端口和 LoadBalancer Service 的端口${found && `：${found}`}。其他 Service 请用 \`kubectl port-forward\` 访问。`,
  noAddressPool: (_, at) =>
    `MetalLB 没有可分配的地址，所以 ${the(at)} 得不到外部 IP。请在 MetalLB 的命名空间中创建 IPAddressPool。`,
  addressNotAdvertised: ({ ip }, at) =>
    `${the(at)} 已有外部 IP \`${ip}\`，但没有节点向网络通告这个地址。MetalLB 还需要一个 L2Advertisement。`,
  kubeProxyNotRunning: ({ node }) =>
    `\`${node}\` 上没有运行 kube-proxy，所以这个节点没有新 Service 的转发规则。`,

  noIngressController: ({ isMinikube }, at) =>
    `集群中没有运行 Ingress 控制器，所以 ${the(at)} 不起作用。${isMinikube ? '可以用 `minikube addons enable ingress` 安装' : '请先安装一个，例如 Traefik'}。`,
  ingressClassNotServed: ({ wanted, found }, at) =>
    `${the(at)} ${wanted ? `指定的类是 \`${wanted}\`，但没有控制器处理这个类` : '没有指定类，所以控制器忽略了它'}。${found ? `请把 \`ingressClassName\` 设为可用的类：\`${found}\`` : '控制器的 IngressClass 不存在'}。`,
  routeTargetMissing: ({ kind, wanted, found, namespace, elsewhere }, at) =>
    `${the(at)} 需要 ${kind} \`${wanted}\`，但命名空间 \`${namespace}\` 中没有它。` +
    (elsewhere
      ? `\`${elsewhere}\` 中有一个同名的${at.kind === 'Ingress' ? '，不过 Ingress 只能引用同一命名空间的对象' : ''}。`
      : found && `现有的 ${kind}：\`${found}\`。`),
  backendPortUnknown: ({ service, wanted, found }, at) =>
    `${the(at)} 把请求发往 Service \`${service}\` 的 \`${wanted}\` 端口，但这个 Service ${found ? `只有 \`${found}\`` : '没有端口'}。`,
  gatewayClassUnknown: ({ wanted, found }, at) =>
    `${the(at)} 写的是 \`gatewayClassName: ${wanted}\`，但这个 GatewayClass 不存在。集群中只有 \`${found}\`。`,
  noGatewayController: ({ className }, at) =>
    `没有安装处理 \`${className}\` 类的控制器，所以 ${the(at)} 不起作用。`,
  listenerInvalid: ({ listener, message }, at) =>
    `${the(at)} 的监听器 \`${listener}\` 无效：${message}`,
  listenerUnknown: ({ gateway, wanted, found }, at) =>
    `${the(at)} 的 \`parentRefs\` 指定了监听器 \`${wanted}\`，但 Gateway \`${gateway}\` 只有 \`${found}\`。`,
  routeHostnameRefused: ({ gateway, wanted, found }, at) =>
    `${the(at)} 的主机名是 \`${wanted}\`，但 Gateway \`${gateway}\` 上对应的监听器只接受 \`${found}\`。`,
  routeNotAllowed: ({ gateway }, at) =>
    `Gateway \`${gateway}\` 不接受命名空间 \`${at.namespace}\` 中的 ${the(at)}。监听器的 \`allowedRoutes\` 必须包含它。`,
  referenceNotGranted: ({ kind, name, namespace }, at) =>
    `${the(at)} 跨命名空间引用了 ${kind} \`${name}\`，但 \`${namespace}\` 中没有允许这一引用的 ReferenceGrant。`,
  gatewayRejects: ({ message }, at) => `控制器无法使用 ${the(at)} 的当前配置：${message}`,

  dnsWithoutPods: ({ isScaledToZero }, at) =>
    `集群 DNS 不可用，Pod 无法解析域名。\`kube-system\` 中的 ${the(at)} ${isScaledToZero ? '被缩容到了 0 个副本' : '没有选中任何 Pod'}。`,
  dnsServiceMissing: () =>
    '`kube-system` 中没有 Service `kube-dns`。Pod 的 DNS 查询都发往它的地址，所以无法解析域名。',
  dnsPolicySkipsCluster: ({ host, setting, fix }, at) =>
    `${the(at)} 设置了 \`${setting}\`，不使用集群 DNS，所以无法解析 \`${host}\`。请在 Pod 模板或新建的 Pod 中设置 \`dnsPolicy: ${fix}\`。`,
  policyBlocksDns: ({ pod, allowsTcp }, at) =>
    `${the(at)} 拦截了 Pod \`${pod}\` 的 DNS 查询。${allowsTcp ? '53 端口只放行了 TCP，而查询需要 `protocol: UDP`' : '没有出站规则允许访问 `kube-system` 中 CoreDNS 的 UDP 53 端口'}。`,
  policyBlocksRequest: ({ side, from, to, port }, at) =>
    `${the(at)} 选中了 Pod ${side === 'egress' ? `\`${from}\`，但没有出站规则允许它连接 \`${to}\` ` : `\`${to}\`，但没有入站规则允许 \`${from}\` 连接它`}${port ? `的 ${port} 端口` : ''}。`,
  policySelectsNothing: ({ selector }, at) =>
    `${the(at)} 不起作用：命名空间 \`${at.namespace}\` 中没有匹配 \`${selector}\` 的 Pod。`,
  policyNotEnforced: (_, at) =>
    `${the(at)} 不起作用：集群中没有执行网络策略的组件。这需要 kube-network-policies 之类的插件。`,

  hostUnknown: ({ host, similar }) =>
    `\`/etc/hosts\` 和模拟的 DNS 中都没有 \`${host}\`。${similar && `你要访问的是 \`${similar}\` 吗？`}`,
  hostNotInHostsFile: ({ host, ip }, at) =>
    `${the(at)} 有 \`${host}\` 的规则，但规则不会生成 DNS 记录。请添加这个域名：\`echo "${ip} ${host}" | sudo tee -a /etc/hosts\``,
  hostOnlyInCluster: ({ host }) =>
    `\`${host}\` 这样的 Service 名称只存在于集群 DNS 中。Pod 使用集群 DNS，笔记本电脑和节点不使用。`,
  hostInOtherNamespace: ({ host, own }, at) =>
    `命名空间 \`${own}\` 中的 Pod 无法解析 \`${host}\`。${the(at)} 在 \`${at.namespace}\` 中，请改用 \`${at.name}.${at.namespace}\`。`,
  hostIsNoService: ({ host, namespace, found }) =>
    `没有名为 \`${host}\` 的 Service，所以集群 DNS 无法解析它。${found && `命名空间 \`${namespace}\` 中的 Service：\`${found}\`。`}`,
  addressUnused: ({ ip, host }) =>
    `\`${ip}\` 不是任何机器、Service 或活跃 Pod 的地址。${host === ip ? '' : `它来自 \`/etc/hosts\` 中 \`${host}\` 的第一条记录。`}`,
  addressOnlyInCluster: ({ ip }, at) =>
    `\`${ip}\` 是 ${the(at)} 的 ${at.kind === 'Pod' ? 'IP 地址' : 'ClusterIP'}，只能在集群内部使用，而这个请求来自集群外部。`,
  localPortClosed: ({ port, forwarded }, at) =>
    `这个地址指的是 \`${at.name}\` 本机，它的 ${port} 端口上没有程序在监听。\`kubectl port-forward\` ${forwarded ? `正在监听的是 ${forwarded}` : '可以把这个端口转发到 Pod，但要保持运行，建议为它另开一个终端'}。`,
  nodePortOnLocalhost: ({ port, suggestsDesktop }, at) =>
    `${port} 是 ${the(at)} 的节点端口。它开在节点上，不在 \`localhost\` 上。${suggestsDesktop ? desktopHint : ''}`,
  forwardedPortClosed: ({ wanted, found }, at) =>
    `${the(at)} 没有监听 ${wanted} 端口，所以 \`kubectl port-forward\` 退出了。${found && `请重新运行，转发到已打开的端口：${found}。`}`,
  machinePortClosed: ({ port, nodePorts }, at) =>
    `\`${at.name}\` 的 ${port} 端口没有打开：没有程序监听它，也没有 Service 把它用作节点端口。${nodePorts && `现有的节点端口：${nodePorts}。`}`,
  machinePortOnLoopback: ({ port }, at) =>
    `\`${at.name}\` 的 ${port} 端口只在 \`127.0.0.1\` 上监听，只能在那台机器上通过 \`localhost:${port}\` 访问。`,
  notTheNodePort: ({ port, nodePort }, at) =>
    `${port} 是 ${the(at)} 在集群内部的端口。通过节点访问时，要用它的节点端口 ${nodePort}。`,
  serviceNotExposed: ({ port }, at) =>
    `${the(at)} 的 ${port} 端口只能在集群内部使用。要通过节点访问，需要设置 \`type: NodePort\`。`,
  servicePortUnknown: ({ wanted, found }, at) =>
    `${the(at)} 没有${wanted.includes('/') ? '' : ' TCP '}端口 ${wanted}。客户端要连接的是它的 \`port\`：${found}。`,
  podPortClosed: ({ wanted, found }, at) =>
    `${the(at)} 中没有程序在监听 ${wanted} 端口。${found && `已打开的端口：${found}。`}`,
  noReadyEndpoint: (_, at) => `${the(at)} 没有就绪的端点，所以没有 Pod 收到请求。`,
  endpointBeingReplaced: (_, at) => `更新还没有完成，${the(at)} 仍会把请求转给无法应答的旧 Pod。`,
  noLocalEndpoint: ({ node, field }, at) =>
    `${the(at)} 设置了 \`${field}: Local\`，只在有它的就绪 Pod 的节点上应答，而 \`${node}\` 上没有。`,
  noRuleForHost: ({ kind, wanted, found }) =>
    `请求到达了 ${kind === 'Ingress' ? 'Ingress 控制器' : 'Gateway'}，但没有 ${kind} 规则匹配主机名 \`${wanted}\`。${found && `现有规则的主机名：\`${found}\`。`}`,
  noRuleForPath: ({ wanted, found }, at) =>
    `${the(at)} 没有匹配路径 \`${wanted}\` 的规则。${found && `它在这个主机名下只有 \`${found}\`。`}`,
};
