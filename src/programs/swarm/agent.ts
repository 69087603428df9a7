/**
 * The agent of a node: it keeps a session with the manager, and runs the tasks that it is given.
 * Without a session, the tasks keep running. Follows moby/swarmkit's agent package.
 */
import type { Connection, Process } from '../../host/index.ts';
import type { TimerHandle } from '../../kernel/index.ts';
import type { Engine } from '../docker/engine/engine.ts';
import { Executor } from './executor.ts';
import { type AgentMessage, heartbeatMs, type ManagerMessage, managerPort } from './protocol.ts';
import { RoutingMesh } from './routing-mesh.ts';
import type { Membership } from './store.ts';

const firstBackoffMs = 100;
const maxBackoffMs = 8_000;

type AgentEvent = 'connect' | 'heartbeat' | 'sync';

export class Agent {
  private readonly process: Process;
  private readonly membership: Membership;
  private readonly executor: Executor;
  private readonly mesh: RoutingMesh;
  private connection: Connection | undefined;
  private hasAssignments = false;
  /** Whether the manager has sent anything since the latest heartbeat. */
  private hasAnswer = false;
  private backoffMs = 0;
  private timer: TimerHandle | undefined;
  private isSyncDue = false;

  constructor(process: Process, engine: Engine, membership: Membership) {
    this.process = process;
    this.membership = membership;
    this.mesh = new RoutingMesh(process, engine, membership);
    this.executor = new Executor(process, engine, membership.nodeId, {
      report: (status) => this.send({ type: 'swarm-status', ...status }, `task ${status.state}`),
      onChange: () => {
        if (!this.isSyncDue && process.isRunning) process.after(0, 'sync' satisfies AgentEvent);
        this.isSyncDue = true;
      },
    });
    this.connect();
  }

  receive(event: AgentEvent): void {
    if (event === 'sync') {
      this.isSyncDue = false;
      return this.executor.sync();
    }
    this.timer = undefined;
    this.mesh.update();
    if (event === 'connect') return this.connect();
    if (!this.hasAnswer) return this.reconnectLater();
    this.hasAnswer = false;
    this.send({ type: 'swarm-heartbeat' }, 'heartbeat');
    this.setTimer(heartbeatMs, 'heartbeat');
  }

  ended(): void {
    this.executor.stop();
  }

  private setTimer(ms: number, event: AgentEvent): void {
    if (this.timer !== undefined) this.process.cancel(this.timer);
    this.timer = this.process.after(ms, event);
  }

  private send(message: AgentMessage, note: string): void {
    if (this.connection?.isOpen === true) this.connection.send(message, note);
  }

  private connect(): void {
    const { process } = this;
    const { nodeId, secret, managerIp, isManager } = this.membership;
    this.hasAnswer = false;
    this.hasAssignments = false;
    this.setTimer(heartbeatMs, 'heartbeat');
    this.connection = process.net.connect(
      process,
      { ip: isManager ? '127.0.0.1' : managerIp, port: managerPort },
      {
        opened: () => this.send({ type: 'swarm-session', nodeId, secret }, 'session'),
        received: (payload) => this.handleMessage(payload as ManagerMessage | undefined),
        closed: () => this.reconnectLater(),
      },
      { detail: 'brief' },
    );
  }

  private reconnectLater(): void {
    if (!this.process.isRunning) return;
    this.connection?.close();
    this.connection = undefined;
    this.backoffMs = Math.min(firstBackoffMs + 2 * this.backoffMs, maxBackoffMs);
    this.setTimer(this.process.random.below(this.backoffMs), 'connect');
  }

  private handleMessage(message: ManagerMessage | undefined): void {
    this.hasAnswer = true;
    if (message?.type === 'swarm-get-logs') {
      const lines = this.executor.readLogs(message.query);
      this.send({ type: 'swarm-logs', id: message.id, lines }, 'logs');
    }
    if (message?.type !== 'swarm-assignments') return;
    this.backoffMs = 0;
    this.mesh.update(message.routes);
    this.executor.assign(message.tasks, !this.hasAssignments);
    this.hasAssignments = true;
  }
}
