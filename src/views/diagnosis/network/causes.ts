/** A value that one side asks for, and what the other side has. `found` may be empty. */
interface Mismatch {
  readonly wanted: string;
  readonly found: string;
}

/** The causes of problems with Ingresses, Gateways, Services, DNS and NetworkPolicies. */
export interface NetworkCauses extends AddressCauses {
  selectorMatchesNothing: { readonly selector: string };
  selectorMismatch: Mismatch & { readonly kind: string; readonly name: string };
  podsInOtherNamespace: { readonly selector: string; readonly namespace: string };
  selectorMatchesSeveral: { readonly selector: string; readonly owners: string };
  selectorMatchesStrayPod: { readonly pod: string; readonly port: string };
  serviceWithoutSelector: object;
  targetPortClosed: Mismatch;
  targetPortNameUnknown: Mismatch;
  listensOnLoopback: { readonly port: number };
  noLoadBalancer: { readonly isMinikube: boolean; readonly suggestsDesktop: boolean };
  /** `holder` is a Service or a program. */
  localPortTaken: { readonly port: number; readonly holder: string; readonly isService: boolean };
  loadBalancerClassUnserved: { readonly className: string };
  noAddressPool: object;
  addressNotAdvertised: { readonly ip: string };
  kubeProxyNotRunning: { readonly node: string };

  noIngressController: { readonly isMinikube: boolean };
  ingressClassNotServed: Mismatch;
  /** `elsewhere` is a namespace that has an object of that name, or empty. */
  routeTargetMissing: Mismatch & {
    readonly kind: string;
    readonly namespace: string;
    readonly elsewhere: string;
  };
  backendPortUnknown: Mismatch & { readonly service: string };
  gatewayClassUnknown: Mismatch;
  noGatewayController: { readonly className: string };
  listenerInvalid: { readonly listener: string; readonly message: string };
  listenerUnknown: Mismatch & { readonly gateway: string };
  routeHostnameRefused: Mismatch & { readonly gateway: string };
  routeNotAllowed: { readonly gateway: string };
  referenceNotGranted: { readonly kind: string; readonly name: string; readonly namespace: string };
  gatewayRejects: { readonly message: string };

  dnsWithoutPods: { readonly isScaledToZero: boolean };
  dnsServiceMissing: object;
  dnsPolicySkipsCluster: { readonly host: string; readonly setting: string; readonly fix: string };
  policyBlocksDns: { readonly pod: string; readonly allowsTcp: boolean };
  policyBlocksRequest: {
    readonly side: 'ingress' | 'egress';
    readonly from: string;
    readonly to: string;
    readonly port: number;
  };
  policySelectsNothing: { readonly selector: string };
  policyNotEnforced: object;
}

/** The causes that only a request to an address has. */
interface AddressCauses {
  hostUnknown: { readonly host: string; readonly similar: string };
  hostNotInHostsFile: { readonly host: string; readonly ip: string };
  hostOnlyInCluster: { readonly host: string };
  hostInOtherNamespace: { readonly host: string; readonly own: string };
  hostIsNoService: { readonly host: string; readonly namespace: string; readonly found: string };
  addressUnused: { readonly ip: string; readonly host: string };
  addressOnlyInCluster: { readonly ip: string };
  localPortClosed: { readonly port: number; readonly forwarded: string };
  nodePortOnLocalhost: { readonly port: number; readonly suggestsDesktop: boolean };
  loadBalancerOnLocalhost: { readonly port: number };
  localPortUnpublished: { readonly port: number; readonly found: string };
  forwardedPortClosed: Mismatch;
  machinePortClosed: { readonly port: number; readonly nodePorts: string };
  machinePortOnLoopback: { readonly port: number };
  notTheNodePort: { readonly port: number; readonly nodePort: number };
  serviceNotExposed: { readonly port: number };
  servicePortUnknown: Mismatch;
  podPortClosed: Mismatch;
  noReadyEndpoint: object;
  endpointBeingReplaced: object;
  noLocalEndpoint: { readonly node: string; readonly field: string };
  noRuleForHost: Mismatch & { readonly kind: string };
  noRuleForPath: Mismatch;
}
