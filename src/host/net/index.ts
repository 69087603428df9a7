/** The network of the simulated machines: network cards, namespaces, packets and sockets. */
export { isInCidr, isIp, parseCidr } from './address.ts';
export type { PowerResponse, PowerVerb } from './net-event.ts';
export type { Attachment } from './bridge.ts';
export type { Device, FdbEntry, Neighbour, Route } from './device.ts';
export { type DnsAnswer, type DnsQuery, type DnsRecord } from './dns.ts';
export { type ExchangeResult, exchange } from './exchange.ts';
export { type Fabric, type FabricMachine } from './fabric.ts';
export {
  type HttpRequest,
  type HttpResponse,
  httpRequest,
  httpResponse,
  isHttpResponse,
} from './http.ts';
export { Namespace, type ProbeResponse } from './namespace.ts';
export type { Firewall } from './netfilter.ts';
export { resolve, resolverConfig } from './resolver.ts';
export type { Protocol } from './packet.ts';
export {
  type ConnectionState,
  type IptablesRule,
  type TableName,
  type RuleTarget,
} from './rule.ts';
export { serveHttp } from './serve-http.ts';
export { installNetwork, stackOf } from './stack.ts';
