/**
 * Routes each node's Pod range to that node, so that the API server reaches webhooks and
 * metrics-server, although its machine is not in the Pod network.
 */
import { nodeAddress } from '../../api/kinds/node.ts';
import type { Node } from '../../api/types.gen.ts';
import type { Links } from '../../host/net/links.ts';

export class PodRoutes {
  private readonly host: Links;
  /** The node's address for each Pod range. */
  private routes = new Map<string, string>();

  constructor(host: Links) {
    this.host = host;
  }

  update(nodes: readonly Node[]): void {
    const wanted = new Map<string, string>();
    for (const node of nodes) {
      const via = nodeAddress(node, 'InternalIP');
      if (node.spec?.podCIDR && via) wanted.set(node.spec.podCIDR, via);
    }
    for (const [destination, via] of this.routes)
      if (wanted.get(destination) !== via) this.host.removeRoute(destination);
    for (const [destination, via] of wanted)
      if (this.routes.get(destination) !== via)
        this.host.addRoute({ destination, via, device: 'eth0' });
    this.routes = wanted;
  }
}
