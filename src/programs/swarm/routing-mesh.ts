/**
 * The routing mesh: every node accepts connections on the published ports, and passes them to the
 * service's tasks in turn.
 *
 * Simplified (Docker): Swarm's routing mesh is a TCP proxy on each node, and reaches other nodes on
 * port 7946. The real one uses IPVS and an overlay network, and learns about tasks from the other
 * nodes instead of the manager.
 */
import type { Connection, ConnectionHandler, Listener, Process } from '../../host/index.ts';
import type { Engine } from '../docker/engine/engine.ts';
import { relay } from '../../host/net/relay.ts';
import { taskContainers } from './executor.ts';
import type { MeshRoute } from './protocol.ts';
import type { Membership } from './store.ts';

const meshPort = 7946;

/** The first message of a connection between two nodes. */
interface MeshHeader {
  readonly type: 'swarm-mesh';
  readonly taskId: string;
  readonly port: number;
}

export class RoutingMesh {
  private readonly process: Process;
  private readonly engine: Engine;
  private readonly membership: Membership;
  private routes: readonly MeshRoute[] = [];
  private readonly listeners = new Map<number, Listener>();

  constructor(process: Process, engine: Engine, membership: Membership) {
    this.process = process;
    this.engine = engine;
    this.membership = membership;
    process.net.listen(process, meshPort, (client) => this.acceptFromNode(client));
  }

  /** Listens on the ports that have tasks. Without an argument, retries those that were in use. */
  update(routes = this.routes): void {
    const { process, listeners } = this;
    this.routes = routes.filter(({ backends }) => backends.length > 0);
    const ports = this.routes.map(({ published }) => published);
    for (const [port, listener] of listeners) {
      if (ports.includes(port)) continue;
      listener.close();
      listeners.delete(port);
    }
    for (const port of ports.filter((one) => !listeners.has(one))) {
      let turn = 0;
      const listener = process.net.listen(process, port, (client) =>
        this.forward(client, port, turn++),
      );
      if (listener !== undefined) listeners.set(port, listener);
    }
  }

  private forward(client: Connection, port: number, turn: number): ConnectionHandler {
    const route = this.routes.find(({ published }) => published === port);
    const backend = route?.backends[turn % route.backends.length];
    if (route === undefined || backend === undefined) return refuse(client);
    const header: MeshHeader = { type: 'swarm-mesh', taskId: backend.taskId, port: route.target };
    if (backend.nodeIp === this.membership.ip) return this.deliver(client, header);
    const handler = relay(this.process, client, [{ ip: backend.nodeIp, port: meshPort }]);
    handler.received(header, client);
    return handler;
  }

  private acceptFromNode(client: Connection): ConnectionHandler {
    let handler: ConnectionHandler | undefined;
    return {
      received: (payload) => {
        const header = payload as MeshHeader | undefined;
        if (handler !== undefined) handler.received(payload, client);
        else if (header?.type === 'swarm-mesh') handler = this.deliver(client, header);
        else client.close();
      },
      closed: (reason) => handler?.closed?.(reason, client),
    };
  }

  private deliver(client: Connection, { taskId, port }: MeshHeader): ConnectionHandler {
    const ip = taskContainers(this.engine, this.membership.nodeId).get(taskId)?.ip;
    return ip === undefined ? refuse(client) : relay(this.process, client, [{ ip, port }]);
  }
}

const refuse = (client: Connection): ConnectionHandler => ({ received: () => client.close() });
