import { connectionAccepted, isAssumedRequest } from './assumed-call.ts';
import { reportExceededLimit } from './request-limits.ts';
import {
  ChartLog,
  type ChartEvent,
  type ChartPort,
  type ChartState,
  type Site,
  type TimerHandle,
} from '../../kernel/index.ts';
import type { Cgroup } from '../cpu/cgroup.ts';
import type { Process } from '../processes/process.ts';
import type { Connection, ConnectionHandler, ConnectOptions, Endpoint } from './socket.ts';
import { type CallOutcome, outcomeOf } from './call-tracer.ts';
import { presentedCertificate } from './server-certificate.ts';
import type { FabricMachine } from './fabric.ts';
import type { Segment } from './net-event.ts';
import type { Flight } from './nic.ts';
import type { RoutedNamespace } from './routed-namespace.ts';
import type { Packet, PacketKind } from './packet.ts';
import { type TcpStatus, type TcpEffect, type TcpEvent, tcpChart } from './tcp-chart.ts';
import { relayedCommand } from '../processes/command-tracer.ts';
import { markRequest, type SendingProgram, sendingProgramOf } from './sending-program.ts';

/** The network namespace that a connection belongs to. */
export interface ConnectionNamespace extends RoutedNamespace {
  readonly stack: ConnectionStack;
  /** Removes a closed socket from its owner. */
  disown(owner: Process, socket: { close(): void }): void;
}

/** The parts of the network stack that a connection uses. */
export interface ConnectionStack {
  readonly site: Site;
  readonly dataTap?: ((connection: TcpConnection, payload: unknown) => void) | undefined;
  /** Registers a connection and returns its id, which is never reused on this machine. */
  addConnection(connection: TcpConnection): number;
  removeConnection(connection: TcpConnection): void;
  timer(connection: number, id: string, ms: number): TimerHandle;
  sendSegment(connection: TcpConnection, segment: OutgoingSegment): void;
}

/** A segment that a connection wants to send. */
export interface OutgoingSegment {
  readonly kind: PacketKind;
  readonly seq: number;
  readonly ack: number;
  readonly payload: unknown;
  readonly note: string;
}

/** The cached path of a brief connection. */
export interface BriefPath {
  /** The stack's version when the path was computed. */
  readonly version: number;
  /** The destination machine, or undefined if there is no route. */
  readonly to: FabricMachine | undefined;
  readonly flight: Flight;
}

/** A segment that has been sent but not yet acknowledged. */
interface SentSegment {
  readonly seq: number;
  readonly kind: PacketKind;
  readonly payload: unknown;
  readonly note: string;
}

/** The timeouts of a brief connection, from Go's HTTP/2 pings: 30 s idle, then 15 s. */
const briefTimeouts = { keepAlive: 30_000, giveUp: 15_000, rtoFirst: 1_000 };
/**
 * Linux's timeouts: tcp_keepalive_time is two hours, and tcp_retries2 gives up after about 924.6 s.
 */
const linuxTimeouts = { keepAlive: 7_200_000, giveUp: 924_600, rtoFirst: 200 };

/**
 * One side of a TCP connection. `tcpChart` drives its states; this class keeps the sequence
 * numbers.
 */
export class TcpConnection implements Connection, TcpStatus, ChartPort<TcpEffect> {
  readonly id: number;
  readonly namespace: ConnectionNamespace;
  readonly owner: Process;
  readonly local: Endpoint;
  readonly remote: Endpoint;
  readonly isBrief: boolean;
  call: number;
  command = 0;
  /** Set if a user's program has opened it. */
  sentBy: SendingProgram | undefined;
  /** Whether it reports that its call has arrived, or has yet to report the call's end. */
  private callRole: 'server' | 'caller' | undefined;
  /** The peer's connection id and site. They are 0 and -1 until its first packet arrives. */
  peer = 0;
  peerSite = -1;
  /** The cached path, valid until the routes change. */
  path: BriefPath | undefined;
  readonly rtoFirst: number;
  readonly keepAlive: number;
  private handler: ConnectionHandler | undefined;
  private live!: ChartState<{ readonly book: TcpStatus; readonly tries: number }>;
  /** The chart's timer, if any. No state has more than one. */
  private readonly timers: [id: string, timer: TimerHandle][] = [];
  private readonly log: ChartLog | undefined;
  private effects: TcpEffect[] = [];
  private isPerforming = false;
  private waiting: SentSegment[] = [];
  private unacked: SentSegment[] = [];
  private sent = 0;
  private received = 0;
  private probedAt: number | undefined;
  private silentSince = 0;
  private lastReceivedAt: number;
  private readonly timeouts: typeof briefTimeouts;
  private finishedAt: number | undefined;
  private deadline: TimerHandle | undefined;
  /** The container that has accepted it, which pays for each message. */
  private server: Cgroup | undefined;

  /** Called only by the network stack. */
  constructor(
    namespace: ConnectionNamespace,
    owner: Process,
    ends: ConnectionEndpoints,
    { isBrief, call }: Pick<Packet, 'isBrief' | 'call'>,
  ) {
    this.namespace = namespace;
    this.owner = owner;
    this.id = namespace.stack.addConnection(this);
    this.local = ends.local;
    this.remote = ends.remote;
    this.isBrief = isBrief;
    this.call = call;
    this.timeouts = isBrief && !call ? briefTimeouts : linuxTimeouts;
    this.rtoFirst = this.timeouts.rtoFirst;
    this.keepAlive = this.timeouts.keepAlive;
    this.lastReceivedAt = namespace.stack.site.now;
    const { stack } = namespace;
    if (!stack.site.logsTransitions || call) return;
    const { local, remote } = ends;
    const subject = `tcp ${local.ip}:${local.port} ↔ ${remote.ip}:${remote.port}`;
    this.log = new ChartLog(stack.site, tcpChart, subject, this.timers);
  }

  /** Called by the chart only. */
  arm(id: string, ms: number): void {
    this.timers.push([id, this.namespace.stack.timer(this.id, id, ms)]);
  }

  /** Called by the chart only. */
  disarm(): void {
    const armed = this.timers.pop();
    if (armed !== undefined) this.namespace.stack.site.cancel(armed[1]);
  }

  /** Called by the chart only. */
  effect(effect: TcpEffect): void {
    this.effects.push(effect);
  }

  /** Called by the chart only. */
  moved(from: string, to: string, event: ChartEvent, index: number): void {
    this.log?.record(from, to, event, index);
  }

  /** Starts the connection as the client. */
  dial(handler: ConnectionHandler, options: ConnectOptions): void {
    this.handler = handler;
    this.sentBy = sendingProgramOf(this.owner);
    if (this.call && options.call === undefined) this.callRole = 'caller';
    this.live = tcpChart.start({ book: this, isServer: false }, this);
    if (options.timeoutMs !== undefined) {
      this.deadline = this.namespace.stack.timer(this.id, 'deadline', options.timeoutMs);
    }
    this.perform();
  }

  /** Starts the connection as the server, in response to a SYN. */
  accept(syn: Packet, accept: (connection: Connection) => ConnectionHandler): void {
    if (this.call) this.callRole = 'server';
    this.server = this.owner.cgroup;
    this.peer = syn.from;
    this.peerSite = syn.site;
    this.live = tcpChart.start({ book: this, isServer: true }, this);
    this.perform();
    // A brief handshake has no third packet.
    if (this.isBrief) this.step({ type: 'ack' });
    this.handler = accept(this);
  }

  get state(): string {
    return this.live.value;
  }

  get isOpen(): boolean {
    const { value } = this.live;
    return value === 'open.busy' || value === 'open.quiet';
  }

  get isAllAcked(): boolean {
    return this.unacked.length === 0 && this.probedAt === undefined;
  }

  get hasTimedOut(): boolean {
    // The receiver acknowledges only when probed, so silence without a probe means nothing.
    if (this.probedAt === undefined) return false;
    return this.namespace.stack.site.now - this.silentSince >= this.timeouts.giveUp;
  }

  get isProgressing(): boolean {
    return this.namespace.stack.site.now - this.silentSince < this.rtoFirst;
  }

  get hasRecentTraffic(): boolean {
    return this.namespace.stack.site.now - this.lastReceivedAt < this.keepAlive;
  }

  send(message: unknown, note = 'data'): void {
    this.command ||= this.owner.command || relayedCommand(message);
    const payload = this.sentBy === undefined ? message : markRequest(message, this.sentBy);
    const { value } = this.live;
    if (value === 'synSent' || value === 'synReceived') {
      this.waiting.push({ seq: 0, kind: 'DATA', payload, note });
    } else if (this.isOpen) {
      this.put('DATA', payload, note);
    }
  }

  close(): void {
    if (this.callRole === 'caller')
      this.endCall({ problem: this.owner.isRunning ? 'timeout' : 'reset' });
    this.handler = undefined;
    this.step({ type: 'close' });
  }

  /** Handles one of this connection's timers. */
  timeout(id: string): void {
    if (id !== 'deadline') this.timers.pop();
    this.step({ type: id });
  }

  /** Handles an ICMP error or a missing route. */
  unreachable(isRefused: boolean): void {
    this.step({ type: isRefused ? 'reset' : 'unreachable' });
  }

  /** Handles a segment from the peer. */
  receive(packet: Segment): void {
    this.lastReceivedAt = this.namespace.stack.site.now;
    this.probedAt = undefined;
    if (packet.kind === 'RST') return this.step({ type: 'reset' });
    if (packet.kind === 'SYN-ACK') return this.established(packet);
    if (packet.kind === 'SYN') {
      this.effect({ type: 'sendSynAck' });
      return this.perform();
    }
    if (this.live.value === 'synReceived') {
      this.step({ type: 'ack' });
      this.flush();
    }
    this.acknowledge(packet.ack);
    switch (packet.kind) {
      case 'DATA':
      case 'FIN':
        this.take(packet);
        return;
      case 'PROBE':
        // Echo the probe's number, so the peer knows that anything earlier that is still missing
        // was lost.
        this.emit('ACK', packet.seq, undefined, 'ACK');
        return;
      case 'ACK':
        this.retransmit(packet.seq);
        this.step({ type: 'ack' });
    }
  }

  /** Drops the connection without sending anything, as at power-off. */
  abort(): void {
    this.handler = undefined;
    this.cancelTimers();
    this.log?.finish();
  }

  private established(packet: Segment): void {
    if (this.live.value !== 'synSent') {
      if (!this.isBrief) this.emit('ACK', 0, undefined, 'ACK');
      return;
    }
    this.peer = packet.from;
    this.peerSite = packet.site;
    if (!this.isBrief) this.emit('ACK', 0, undefined, 'ACK');
    this.step({ type: 'synAck' });
  }

  private take(packet: Segment): void {
    // Out-of-order segments are dropped. The sender's probe detects that, and it retransmits.
    if (packet.seq !== this.received + 1) return;
    this.received = packet.seq;
    if (packet.kind === 'FIN') {
      this.server?.requests.flush(this);
      return this.step({ type: 'fin' });
    }
    const { payload, call, command } = packet;
    this.namespace.stack.dataTap?.(this, payload);
    const isFromVisitor = this.callRole === 'server';
    if (this.callRole === 'caller' && !presentedCertificate(payload))
      this.endCall(outcomeOf(payload));
    else if (isFromVisitor) this.owner.machine.calls.arrive(call, this.owner.pid);
    if (isAssumedRequest(payload) && this.handler?.takesAssumedCalls !== true)
      return this.send(connectionAccepted, 'accepted');
    const workMs =
      this.handler?.workMsFor?.(payload) ?? this.server?.cpu.takeRequestMs(isFromVisitor) ?? 0;
    if (workMs === 0) this.deliver(payload, call, command);
    else this.server?.requests.add(this, workMs, () => this.deliver(payload, call, command));
  }

  private deliverForCommand(message: unknown, call: number, command: number): void {
    this.owner.machine.commands.run(command, { message }, () => this.deliver(message, call, 0));
  }

  private deliver(payload: unknown, call: number, command: number): void {
    if (command) return this.deliverForCommand(payload, call, command);
    if (this.handler === undefined) return;
    const { calls } = this.owner.machine;
    if (this.callRole === 'server') this.call = calls.current = call;
    try {
      this.handler.received(payload, this);
    } catch (problem) {
      reportExceededLimit(this.owner, problem);
      this.close();
    }
    calls.current = 0;
  }

  private endCall(outcome: CallOutcome): void {
    this.callRole = undefined;
    this.owner.machine.calls.end(this.call, outcome);
  }

  private acknowledge(ack: number): void {
    const { unacked } = this;
    let done = 0;
    while (done < unacked.length && (unacked[done] as SentSegment).seq <= ack) done += 1;
    if (done === 0) return;
    this.silentSince = this.namespace.stack.site.now;
    if (done === unacked.length) this.unacked = [];
    else unacked.splice(0, done);
  }

  /** Retransmits the segment that a probe showed to be lost, and all later ones. */
  private retransmit(sentBefore: number): void {
    if ((this.unacked[0]?.seq ?? Infinity) > sentBefore) return;
    for (const { kind, seq, payload, note } of [...this.unacked])
      this.emit(kind, seq, payload, note);
  }

  private flush(): void {
    const { waiting } = this;
    if (waiting.length === 0) return;
    this.waiting = [];
    for (const { payload, note } of waiting) this.put('DATA', payload, note);
  }

  private put(kind: PacketKind, payload: unknown, note: string): void {
    this.sent += 1;
    const seq = this.sent;
    // Segments between two sockets of one namespace cannot be lost.
    if (!this.isLoopback) {
      if (this.isAllAcked) this.silentSince = this.namespace.stack.site.now;
      this.unacked.push({ kind, seq, payload, note });
      if (this.live.value === 'open.quiet') this.step({ type: 'sent' });
    }
    this.emit(kind, seq, payload, note);
  }

  private get isLoopback(): boolean {
    return this.isBrief && this.peerSite === this.namespace.stack.site.index;
  }

  private emit(kind: PacketKind, seq: number, payload: unknown, note: string): void {
    this.namespace.stack.sendSegment(this, { kind, seq, ack: this.received, payload, note });
  }

  private step(event: { readonly type: string }): void {
    tcpChart.send(this.live, event as TcpEvent, this);
    if (this.effects.length > 0) this.perform();
    else if (this.live.value === 'closed') this.finish();
  }

  private perform(): void {
    if (this.isPerforming) return;
    this.isPerforming = true;
    for (let effect = this.effects.shift(); effect; effect = this.effects.shift()) this.act(effect);
    this.isPerforming = false;
    if (this.live.value === 'closed') this.finish();
  }

  private act(effect: TcpEffect): void {
    switch (effect.type) {
      case 'sendSyn':
        return this.emit('SYN', 0, undefined, 'SYN');
      case 'sendSynAck':
        return this.emit('SYN-ACK', 0, undefined, 'SYN-ACK');
      case 'opened':
        if (this.deadline !== undefined) this.namespace.stack.site.cancel(this.deadline);
        this.handler?.opened?.(this);
        return this.flush();
      case 'probe':
        if (this.isAllAcked) this.silentSince = this.namespace.stack.site.now;
        this.probedAt = this.namespace.stack.site.now;
        return this.emit('PROBE', this.sent, undefined, 'keep-alive');
      case 'sendFin':
        this.flush();
        return this.put('FIN', undefined, 'FIN');
      case 'ackFin':
        return this.emit('ACK', 0, undefined, 'ACK');
      case 'closed': {
        const { handler } = this;
        this.handler = undefined;
        this.finish();
        if (this.callRole === 'caller')
          this.endCall({ problem: effect.reason === 'closed' ? 'reset' : effect.reason });
        handler?.closed?.(effect.reason, this);
      }
    }
  }

  private finish(): void {
    const { now } = this.namespace.stack.site;
    if (this.finishedAt === now) return;
    this.finishedAt = now;
    this.cancelTimers();
    this.server?.requests.flush(this);
    this.namespace.disown(this.owner, this);
    this.namespace.stack.removeConnection(this);
    this.log?.finish();
  }

  private cancelTimers(): void {
    this.disarm();
    if (this.deadline !== undefined) this.namespace.stack.site.cancel(this.deadline);
  }
}

export interface ConnectionEndpoints {
  readonly local: Endpoint;
  readonly remote: Endpoint;
}
