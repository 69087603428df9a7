/** The calls for HTTP servers, HTTP requests and DNS. `node-api/net` is the other side. */
import type { HostCalls, NodeHost } from './host.ts';
import { clientCalls } from './network/client.ts';
import { dnsCalls } from './network/dns.ts';
import { serverCalls } from './network/server.ts';

export const networkCalls = (host: NodeHost): HostCalls => ({
  ...serverCalls(host),
  ...clientCalls(host),
  ...dnsCalls(host),
});
