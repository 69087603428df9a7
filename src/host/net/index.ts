/** The network of the simulated machines: network cards, namespaces, packets and sockets. */
export { cidrText, isInCidr, isIp, parseCidr } from './address.ts';
export type { PowerResponse, PowerVerb } from './net-event.ts';
export type { Attachment } from './bridge.ts';
export { Cni } from './cni.ts';
export type { Device, FdbEntry, Neighbour, Route } from './device.ts';
export {
  type DnsAnswer,
  type DnsQuery,
  type DnsRecord,
  isDnsAnswer,
  isDnsQuery,
  reverseName,
} from './dns.ts';
export { type ExchangeResult, exchange } from './exchange.ts';
export { type Fabric, type FabricMachine, loopbackMs, nicAddress } from './fabric.ts';
export {
  type HttpRequest,
  type HttpResponse,
  httpRequest,
  httpResponse,
  isHttpRequest,
  isHttpResponse,
} from './http.ts';
export { saveTable } from './iptables-save.ts';
export { Namespace, type ProbeResponse } from './namespace.ts';
export type { Firewall } from './netfilter.ts';
export { Nic } from './nic.ts';
export { resolve, resolverConfig } from './resolver.ts';
export type { Protocol } from './packet.ts';
export {
  type ConnectionState,
  jump,
  type IptablesRule,
  type TableName,
  Iptables,
  type RuleTarget,
} from './rule.ts';
export { serveHttp } from './serve-http.ts';
export { installNetwork, NetStack, stackOf } from './stack.ts';
export { TcpConnection } from './tcp.ts';
export { tcpChart } from './tcp-chart.ts';
