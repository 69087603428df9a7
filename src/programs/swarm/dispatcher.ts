/**
 * The manager: it keeps the store, admits nodes, expects their heartbeats and sends them their
 * tasks. Follows moby/swarmkit's manager/dispatcher.
 */
import { type Connection, type ConnectionHandler, Inbox, type Process } from '../../host/index.ts';
import type { TimerHandle } from '../../kernel/index.ts';
import { orchestrate } from './orchestrator.ts';
import {
  type AgentMessage,
  heartbeatMs,
  missedHeartbeats,
  type JoinRequest,
  type JoinResponse,
  type LogQuery,
  type ManagerMessage,
  managerPort,
  type MeshRoute,
  type TaskLogLine,
  type TaskStatus,
} from './protocol.ts';
import {
  hasEnded,
  isAfter,
  newSwarmId,
  nodeOf,
  saveRecord,
  type Store,
  storePath,
  type SwarmNode,
  tasksOf,
} from './store.ts';

/** A node is down after three missed heartbeats. After the manager's start, it has twice as long. */
const graceMs = missedHeartbeats * heartbeatMs;
/** Changes within this time are handled together. */
const batchMs = 100;

interface AgentSession {
  readonly connection: Connection;
  /** The latest assignments as JSON, to skip those without changes. */
  sent: string;
}

type DispatcherEvent = { readonly type: 'pass' } | { readonly type: 'down'; readonly id: string };

export interface LogAnswer {
  readonly nodeId: string;
  readonly lines: readonly TaskLogLine[];
}

export function addNode(
  { site }: Process,
  store: Store,
  own: Pick<SwarmNode, 'role' | 'hostname' | 'ip'>,
): SwarmNode {
  const node: SwarmNode = {
    id: newSwarmId(site, 'node'),
    secret: newSwarmId(site, 'certificate'),
    ...own,
    createdAt: site.clock,
    state: 'unknown',
    availability: 'active',
    labels: {},
  };
  store.nodes.push(node);
  return node;
}

export class Dispatcher {
  readonly store: Store;
  private readonly process: Process;
  private readonly sessions = new Map<string, AgentSession>();
  private readonly deadlines = new Map<string, TimerHandle>();
  private readonly logRequests = new Map<number, Inbox<LogAnswer>>();
  private lastLogRequest = 0;
  private passTimer: TimerHandle | undefined;
  private saved = '';

  constructor(process: Process, store: Store) {
    this.process = process;
    this.store = store;
    process.net.listen(process, managerPort, (connection) => this.accept(connection));
    for (const node of store.nodes.filter(({ state }) => state !== 'down')) {
      node.state = 'unknown';
      this.expectHeartbeat(node.id, 2 * graceMs);
    }
    this.commit();
  }

  /** Acts on the changes in the store, saves it, and sends the agents what is new for them. */
  commit(): void {
    const { process, store } = this;
    const { site } = process;
    const nextAt = orchestrate(store, site.clock, () => newSwarmId(site, 'task'));
    if (this.passTimer !== undefined) process.cancel(this.passTimer);
    this.passTimer = undefined;
    if (nextAt < Infinity) this.commitWithin(Math.ceil(nextAt - site.clock));
    const json = JSON.stringify(store);
    if (json !== this.saved) saveRecord(process.files, storePath, json);
    this.saved = json;
    const routes = this.routes();
    for (const [id, session] of this.sessions) {
      if (nodeOf(store, id) === undefined) this.endSession(id);
      else this.sendAssignments(id, session, routes);
    }
  }

  /** Asks the agents of some nodes for logs. Call `close` when no more answers are needed. */
  requestLogs(nodeIds: readonly string[], query: LogQuery) {
    const id = (this.lastLogRequest += 1);
    const answers = new Inbox<LogAnswer>();
    this.logRequests.set(id, answers);
    const asked = nodeIds.filter((nodeId) => this.sessions.has(nodeId));
    for (const nodeId of asked) this.send(nodeId, { type: 'swarm-get-logs', id, query }, 'logs');
    return { asked, answers, close: () => this.logRequests.delete(id) };
  }

  receive(event: DispatcherEvent): void {
    if (event.type === 'down') {
      const node = nodeOf(this.store, event.id);
      if (node !== undefined) node.state = 'down';
      this.deadlines.delete(event.id);
      this.endSession(event.id);
    } else this.passTimer = undefined;
    this.commit();
  }

  private commitWithin(ms: number): void {
    const { process, passTimer } = this;
    if (passTimer !== undefined && passTimer.at <= process.site.now + ms) return;
    if (passTimer !== undefined) process.cancel(passTimer);
    this.passTimer = process.after(ms, { type: 'pass' } satisfies DispatcherEvent);
  }

  private send(nodeId: string, message: ManagerMessage, note: string): void {
    this.sessions.get(nodeId)?.connection.send(message, note);
  }

  private endSession(nodeId: string): void {
    this.sessions.get(nodeId)?.connection.close();
    this.sessions.delete(nodeId);
  }

  private expectHeartbeat(id: string, ms = graceMs): void {
    const old = this.deadlines.get(id);
    if (old !== undefined) this.process.cancel(old);
    this.deadlines.set(id, this.process.after(ms, { type: 'down', id } satisfies DispatcherEvent));
  }

  private accept(connection: Connection): ConnectionHandler {
    let nodeId = '';
    const isCurrent = () => this.sessions.get(nodeId)?.connection === connection;
    return {
      received: (payload) => {
        const message = payload as AgentMessage | undefined;
        if (message?.type === 'swarm-join') return connection.send(this.admit(message), 'join');
        if (message?.type === 'swarm-session') {
          nodeId = message.nodeId;
          return this.startSession(connection, nodeId, message.secret);
        }
        if (!isCurrent()) return connection.close();
        if (message?.type === 'swarm-status') this.recordStatus(nodeId, message);
        if (message?.type === 'swarm-logs')
          this.logRequests.get(message.id)?.push({ nodeId, lines: message.lines });
        if (message?.type !== 'swarm-heartbeat') return;
        this.expectHeartbeat(nodeId);
        this.send(nodeId, message, 'heartbeat');
      },
      closed: () => void (isCurrent() && this.sessions.delete(nodeId)),
    };
  }

  private admit({ token, hostname, ip }: JoinRequest): JoinResponse {
    const { store } = this;
    const [, , caDigest, secret] = token.split('-');
    if (token !== '' && caDigest !== store.caDigest) {
      const error = `remote CA does not match fingerprint. Expected: ${caDigest}`;
      return { type: 'swarm-refused', error };
    }
    if (secret !== store.workerSecret) {
      const error =
        'rpc error: code = InvalidArgument desc = A valid join token is necessary to join this cluster';
      return { type: 'swarm-refused', error };
    }
    const node = addNode(this.process, store, { role: 'worker', hostname, ip });
    this.expectHeartbeat(node.id);
    this.commit();
    return { type: 'swarm-joined', nodeId: node.id, secret: node.secret };
  }

  private startSession(connection: Connection, nodeId: string, secret: string): void {
    const node = nodeOf(this.store, nodeId);
    if (node?.secret !== secret) return connection.close();
    this.endSession(nodeId);
    this.sessions.set(nodeId, { connection, sent: '' });
    node.state = 'ready';
    this.expectHeartbeat(nodeId);
    this.commit();
  }

  private recordStatus(nodeId: string, { taskId, state, error }: TaskStatus): void {
    const task = this.store.tasks.find(({ id }) => id === taskId);
    if (task?.nodeId !== nodeId || hasEnded(task.state) || !isAfter(state, task.state)) return;
    Object.assign(task, { state, error, changedAt: this.process.site.clock });
    if (state === 'running') task.runningAt = task.changedAt;
    this.commitWithin(batchMs);
  }

  private routes(): MeshRoute[] {
    const { store } = this;
    return store.services.flatMap((service) => {
      const backends = tasksOf(store, service).flatMap(({ id, nodeId, state, desiredState }) => {
        const node = nodeOf(store, nodeId);
        const isServing = state === 'running' && desiredState === 'running';
        return isServing && node !== undefined ? [{ taskId: id, nodeIp: node.ip }] : [];
      });
      return service.spec.template.ports.map((port) => ({ ...port, backends }));
    });
  }

  private sendAssignments(nodeId: string, session: AgentSession, routes: MeshRoute[]): void {
    const tasks = this.store.tasks
      .filter((task) => task.nodeId === nodeId)
      .map(({ id, serviceId, name, template, desiredState, state }) => {
        return { id, serviceId, name, template, desiredState, state };
      });
    const message = { type: 'swarm-assignments', tasks, routes } as const;
    const json = JSON.stringify(message);
    if (json !== session.sent) this.send(nodeId, message, 'assignments');
    session.sent = json;
  }
}
