/** The causes of problems with Ingresses, Gateways, Services, DNS and NetworkPolicies. */
import type { ChainLink, NetworkCauses } from '../../../worker/protocol.ts';
import type { CauseTexts } from '../cause-texts.ts';

const the = ({ kind, name }: ChainLink): string => `The ${kind} \`${name}\``;

const desktopHint =
  ' If your guide expects it on `localhost`, choose Docker Desktop (the world `desktop`) in the Session menu.';

export const messages: CauseTexts<NetworkCauses> = {
  selectorMatchesNothing: ({ selector }, at) =>
    `${the(at)} selects Pods with \`${selector}\`, but no active Pod in the namespace \`${at.namespace}\` matches.`,
  selectorMismatch: ({ wanted, found, kind, name }, at) =>
    `${the(at)} matches no Pod. Its selector asks for \`${wanted}\`, but ${kind === 'Pod' ? `the Pod \`${name}\` has` : `the Pods of the ${kind} \`${name}\` have`} ${found ? `\`${found}\`` : 'no labels'}.`,
  podsInOtherNamespace: ({ selector, namespace }, at) =>
    `${the(at)} is in the namespace \`${at.namespace}\`, but the Pods with \`${selector}\` are in \`${namespace}\`. A Service selects only Pods in its own namespace.`,
  selectorMatchesSeveral: ({ selector, owners }, at) =>
    `${the(at)} selects \`${selector}\`, so it spreads its connections over all of these: \`${owners}\`.`,
  selectorMatchesStrayPod: ({ pod, port }, at) =>
    `${the(at)} also selects the Pod \`${pod}\`, which does not listen on port ${port}. The connections that go to this Pod fail.`,
  serviceWithoutSelector: (_, at) =>
    `${the(at)} has no \`selector\` and no ready endpoint, so it forwards to no Pod.`,
  targetPortClosed: ({ wanted, found }, at) =>
    `${the(at)} forwards to port ${wanted}, but its Pods ${found ? `listen on ${found}. Its \`targetPort\` must be the port that the program listens on` : 'do not listen on any port'}.`,
  targetPortNameUnknown: ({ wanted, found }, at) =>
    `${the(at)} has \`targetPort: ${wanted}\`, but its Pods have no port with that name. Use the port’s number${found && `, or its name: \`${found}\``}.`,
  listensOnLoopback: ({ port }, at) =>
    `The program in the Pod \`${at.name}\` listens only on \`127.0.0.1:${port}\`, so it refuses connections from outside the Pod. It must listen on \`0.0.0.0:${port}\`.`,
  noLoadBalancer: ({ isMinikube, suggestsDesktop }, at) =>
    `${the(at)} gets no external IP ${isMinikube ? 'unless `minikube tunnel` runs in another terminal' : 'because this cluster has no load balancer, such as MetalLB'}. You can use its node port instead.${suggestsDesktop ? desktopHint : ''}`,
  localPortTaken: ({ port, holder, isService }, at) =>
    `${the(at)} stays \`<pending>\`, because the ${isService ? 'Service' : 'program'} \`${holder}\` already has port ${port} of \`localhost\`. ${isService ? 'Delete that Service' : 'Stop it'}, or choose another \`port\`.`,
  loadBalancerClassUnserved: ({ className }, at) =>
    `${the(at)} stays \`<pending>\`, because no load balancer has the class \`${className}\`. Create it again without \`loadBalancerClass\`.`,
  loadBalancerOnLocalhost: ({ port }, at) =>
    `${the(at)} has port ${port}, but this cluster opens no ports on the laptop. You can use its node port instead.${desktopHint}`,
  localPortUnpublished: ({ port, found }) =>
    `Nothing listens on port ${port} of \`localhost\`. Docker Desktop opens only node ports and the ports of LoadBalancer Services${found && `: ${found}`}. For other Services, use \`kubectl port-forward\`.`,
  noAddressPool: (_, at) =>
    `${the(at)} gets no external IP, because MetalLB has no addresses. Create an IPAddressPool in MetalLB’s namespace.`,
  addressNotAdvertised: ({ ip }, at) =>
    `${the(at)} has the external IP \`${ip}\`, but no node announces it to the network. MetalLB needs an L2Advertisement.`,
  kubeProxyNotRunning: ({ node }) =>
    `kube-proxy is not running on \`${node}\`, so this node has no forwarding rules for new Services.`,

  noIngressController: ({ isMinikube }, at) =>
    `${the(at)} has no effect, because no Ingress controller is running. ${isMinikube ? 'Install one with `minikube addons enable ingress`' : 'Install one, such as Traefik'}.`,
  ingressClassNotServed: ({ wanted, found }, at) =>
    `${the(at)} ${wanted ? `has the class \`${wanted}\`, which no controller serves` : 'has no class, so the controller ignores it'}. ${found ? `Set \`ingressClassName\` to a class that is served: \`${found}\`` : 'The controller’s IngressClass is missing'}.`,
  routeTargetMissing: ({ kind, wanted, found, namespace, elsewhere }, at) =>
    `${the(at)} needs the ${kind} \`${wanted}\`, which does not exist in the namespace \`${namespace}\`.` +
    (elsewhere
      ? ` There is one in \`${elsewhere}\`${at.kind === 'Ingress' ? ', but an Ingress can use only its own namespace' : ''}.`
      : found && ` ${kind}s there: \`${found}\`.`),
  backendPortUnknown: ({ service, wanted, found }, at) =>
    `${the(at)} sends requests to port \`${wanted}\` of the Service \`${service}\`, but that Service has ${found ? `only \`${found}\`` : 'no ports'}.`,
  gatewayClassUnknown: ({ wanted, found }, at) =>
    `${the(at)} has \`gatewayClassName: ${wanted}\`, but there is no such GatewayClass. The cluster has \`${found}\`.`,
  noGatewayController: ({ className }, at) =>
    `${the(at)} has no effect, because no controller for the class \`${className}\` is installed.`,
  listenerInvalid: ({ listener, message }, at) =>
    `The listener \`${listener}\` of the Gateway \`${at.name}\` is invalid: ${message}`,
  listenerUnknown: ({ gateway, wanted, found }, at) =>
    `${the(at)} asks for the listener \`${wanted}\` in its \`parentRefs\`, but the Gateway \`${gateway}\` has only \`${found}\`.`,
  routeHostnameRefused: ({ gateway, wanted, found }, at) =>
    `${the(at)} is for \`${wanted}\`, but its listener on the Gateway \`${gateway}\` accepts only \`${found}\`.`,
  routeNotAllowed: ({ gateway }, at) =>
    `The Gateway \`${gateway}\` does not accept the ${at.kind} \`${at.name}\` from the namespace \`${at.namespace}\`. Its listener’s \`allowedRoutes\` must include it.`,
  referenceNotGranted: ({ kind, name, namespace }, at) =>
    `${the(at)} refers to the ${kind} \`${name}\` in another namespace. A ReferenceGrant in \`${namespace}\` must allow that, and none does.`,
  gatewayRejects: ({ message }, at) =>
    `The controller cannot use the ${at.kind} \`${at.name}\` as it is: ${message}`,

  dnsWithoutPods: ({ isScaledToZero }, at) =>
    `The cluster DNS is down, so Pods cannot resolve names. ${the(at)} in \`kube-system\` ${isScaledToZero ? 'is scaled to 0 replicas' : 'matches no Pod'}.`,
  dnsServiceMissing: () =>
    'The Service `kube-dns` in `kube-system` does not exist. Pods send their DNS queries to its address, so they cannot resolve names.',
  dnsPolicySkipsCluster: ({ host, setting, fix }, at) =>
    `${the(at)} cannot resolve \`${host}\`: with \`${setting}\`, it does not use the cluster DNS. Set \`dnsPolicy: ${fix}\` in its Pod template, or in a new Pod.`,
  policyBlocksDns: ({ pod, allowsTcp }, at) =>
    `${the(at)} blocks the DNS queries of the Pod \`${pod}\`. ${allowsTcp ? 'Port 53 is allowed only for TCP, but the queries need `protocol: UDP`' : 'No egress rule allows UDP port 53 to CoreDNS in `kube-system`'}.`,
  policyBlocksRequest: ({ side, from, to, port }, at) =>
    `${the(at)} selects the Pod \`${side === 'egress' ? from : to}\`, and no ${side} rule allows connections ${side === 'egress' ? `to \`${to}\`` : `from \`${from}\``}${port ? ` on port ${port}` : ''}.`,
  policySelectsNothing: ({ selector }, at) =>
    `${the(at)} has no effect: no Pod in the namespace \`${at.namespace}\` matches \`${selector}\`.`,
  policyNotEnforced: (_, at) =>
    `${the(at)} has no effect: nothing in this cluster enforces NetworkPolicies. That needs an add-on, such as kube-network-policies.`,

  hostUnknown: ({ host, similar }) =>
    `The name \`${host}\` is neither in \`/etc/hosts\` nor in the simulated DNS.${similar && ` Did you mean \`${similar}\`?`}`,
  hostNotInHostsFile: ({ host, ip }, at) =>
    `${the(at)} has a rule for \`${host}\`, but that does not create a DNS record. Add the name: \`echo "${ip} ${host}" | sudo tee -a /etc/hosts\``,
  hostOnlyInCluster: ({ host }) =>
    `A Service’s name, such as \`${host}\`, is only in the cluster DNS. Pods use that DNS, but your laptop and the nodes do not.`,
  hostInOtherNamespace: ({ host, own }, at) =>
    `A Pod in the namespace \`${own}\` cannot resolve \`${host}\`. ${the(at)} is in \`${at.namespace}\`, so use \`${at.name}.${at.namespace}\`.`,
  hostIsNoService: ({ host, namespace, found }) =>
    `The cluster DNS does not know \`${host}\`, because no Service has that name.${found && ` Services in the namespace \`${namespace}\`: \`${found}\`.`}`,
  addressUnused: ({ ip, host }) =>
    `No machine, Service or active Pod has the address \`${ip}\`.${host === ip ? '' : ` It comes from the first line for \`${host}\` in \`/etc/hosts\`.`}`,
  addressOnlyInCluster: ({ ip }, at) =>
    `\`${ip}\` is the ${at.kind === 'Pod' ? 'IP address' : 'ClusterIP'} of the ${at.kind} \`${at.name}\`. It works only inside the cluster, and this request comes from outside.`,
  localPortClosed: ({ port, forwarded }, at) =>
    `This address means \`${at.name}\` itself, and no program there listens on port ${port}. \`kubectl port-forward\` ${forwarded ? `is listening on ${forwarded}` : 'can forward the port to a Pod, for as long as it runs. Leave it running in a second terminal'}.`,
  nodePortOnLocalhost: ({ port, suggestsDesktop }, at) =>
    `${port} is the node port of the Service \`${at.name}\`. It is open on the nodes, not on \`localhost\`.${suggestsDesktop ? desktopHint : ''}`,
  forwardedPortClosed: ({ wanted, found }, at) =>
    `\`kubectl port-forward\` has exited, because the Pod \`${at.name}\` does not listen on port ${wanted}.${found && ` Start it again for a port that is open: ${found}.`}`,
  machinePortClosed: ({ port, nodePorts }, at) =>
    `Port ${port} of \`${at.name}\` is closed: no program listens on it, and no Service has it as a node port there.${nodePorts && ` Open node ports: ${nodePorts}.`}`,
  machinePortOnLoopback: ({ port }, at) =>
    `Port ${port} of \`${at.name}\` is open only on \`127.0.0.1\`. It works only as \`localhost:${port}\` on that machine.`,
  notTheNodePort: ({ port, nodePort }, at) =>
    `${port} is the port of the Service \`${at.name}\` inside the cluster. On a node, use its node port, ${nodePort}.`,
  serviceNotExposed: ({ port }, at) =>
    `${the(at)} has port ${port} only inside the cluster. To be reached through a node, it needs \`type: NodePort\`.`,
  servicePortUnknown: ({ wanted, found }, at) =>
    `${the(at)} has no ${wanted.includes('/') ? '' : 'TCP '}port ${wanted}. Clients must use its \`port\`: ${found}.`,
  podPortClosed: ({ wanted, found }, at) =>
    `No program in the Pod \`${at.name}\` is listening on port ${wanted}.${found && ` Open ports: ${found}.`}`,
  noReadyEndpoint: (_, at) => `${the(at)} has no ready endpoint, so no Pod gets the request.`,
  endpointBeingReplaced: (_, at) =>
    `${the(at)} still forwards to an old Pod that does not answer. The rollout has not finished.`,
  noLocalEndpoint: ({ node, field }, at) =>
    `${the(at)} has \`${field}: Local\`, so it answers only on nodes that have one of its ready Pods. \`${node}\` has none.`,
  noRuleForHost: ({ kind, wanted, found }) =>
    `The request reaches the ${kind === 'Ingress' ? 'Ingress controller' : 'Gateway'}, but no ${kind} there has a rule for the host \`${wanted}\`.${found && ` There are rules for \`${found}\`.`}`,
  noRuleForPath: ({ wanted, found }, at) =>
    `${the(at)} has no rule that matches the path \`${wanted}\`.${found && ` For this host, it has \`${found}\`.`}`,
};
