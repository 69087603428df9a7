/** Reports the rule of an Ingress or an HTTPRoute that a proxy chose for a request. */
import type { NginxRequest } from './request.ts';

export interface ChosenRoute {
  readonly namespace: string;
  readonly name: string;
  /** The rule's path, as its manifest has it. */
  readonly path: string;
  /** Undefined if the proxy chose no backend. */
  readonly service: string | undefined;
}

/** Not hashed. `client` is the connection's other end, as `IP:PORT`. */
export type RouteReport = {
  readonly type: 'chosen-route';
  readonly client: string;
  readonly proxyIp: string;
  readonly route: ChosenRoute;
};

export function reportRoute(
  { process, connection, isSubrequest }: NginxRequest,
  route: ChosenRoute,
): void {
  // Visitors' requests are not traced hop by hop, so nothing would read it.
  if (connection.call || isSubrequest) return;
  const { local, remote } = connection;
  const client = `${remote.ip}:${remote.port}`;
  process.site.report({
    type: 'chosen-route',
    client,
    proxyIp: local.ip,
    route,
  } satisfies RouteReport);
}
