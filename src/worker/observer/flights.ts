/**
 * Turns each packet in the trace into a flight: a message that the cluster view animates. The
 * client program of a control plane connection is learned from its first packet.
 */
import type { TraceEntry } from '../../kernel/index.ts';
import type { Flight, FlightEndpoint } from '../protocol.ts';

type Fields = Readonly<Record<string, unknown>>;
const text = (fields: Fields, name: string): string => String(fields[name] ?? '');

/** Servers of the control plane, by port. */
const servers: Readonly<Record<string, string>> = {
  6443: 'kube-apiserver',
  2379: 'etcd',
  10250: 'kubelet',
};

/** Returns the server at an address. minikube's API server has a port of its own. */
const serverAt = (end: string): string | undefined =>
  end === '192.168.49.2:8443' ? 'kube-apiserver' : servers[portOf(end)];

/** The maximum number of client addresses to remember. */
const maxClients = 10_000;

/**
 * A heartbeat takes 0.25 ms, too short for any frame, so it is drawn for `drawnMs`. The extra
 * heartbeats that a leader sends for reads are not drawn.
 */
const heartbeat = { drawnMs: 400, leastGapMs: 99 };

export class FlightReader {
  /** The program behind each client address (`ip:port`). */
  private readonly clients = new Map<string, string>();
  /** When the last drawn heartbeat was sent to each machine. */
  private readonly heartbeats = new Map<string, number>();
  /** Machines where a load balancer listens on the API server's port. */
  private readonly balancers = new Set<string>();
  private readonly placeOf: (ip: string) => FlightEndpoint | undefined;

  constructor(placeOf: (ip: string) => FlightEndpoint | undefined) {
    this.placeOf = placeOf;
  }

  /** Converts a `flight` record. Returns undefined for bare acknowledgements. */
  flightOf(entry: TraceEntry): Flight | undefined {
    const fields: Fields = entry.record;
    const program = text(fields, 'program');
    const what = text(fields, 'what');
    if (program === 'etcd' && what.startsWith('Msg')) return this.raft(entry, fields, what);
    if (fields['isBrief'] !== true || isProbe(fields)) return this.packet(entry, fields, what);
    return what === '' ? undefined : this.call(entry, fields, program, what);
  }

  private raft(entry: TraceEntry, fields: Fields, what: string): Flight | undefined {
    if (/^Msg(HeartbeatResp|ReadIndex)/.test(what)) return undefined;
    const to = text(fields, 'to');
    const isHeartbeat = what === 'MsgHeartbeat';
    if (isHeartbeat) {
      if (entry.at - (this.heartbeats.get(to) ?? 0) < heartbeat.leastGapMs) return undefined;
      this.heartbeats.set(to, entry.at);
    }
    return {
      ...this.ends(entry, fields),
      ...(isHeartbeat && { dueAt: entry.at + heartbeat.drawnMs }),
      from: { machine: text(fields, 'from'), component: 'etcd' },
      to: { machine: to, component: 'etcd' },
      kind: isHeartbeat ? 'heartbeat' : what.includes('Vote') ? 'vote' : 'etcd',
      what,
    };
  }

  private call(entry: TraceEntry, fields: Fields, program: string, what: string): Flight {
    const src = text(fields, 'src');
    const dst = text(fields, 'dst');
    const server = serverAt(dst);
    if (program === 'haproxy') this.balancers.add(text(fields, 'from'));
    if (server !== undefined) this.rememberClient(src, program);
    const component =
      (server && this.balancers.has(text(fields, 'to')) ? 'haproxy' : server) ??
      this.clients.get(dst) ??
      '';
    return {
      ...this.ends(entry, fields),
      from: { machine: text(fields, 'from'), component: program },
      to: { machine: text(fields, 'to'), ...(component === '' ? {} : { component }) },
      kind: kindOf(server, portOf(src), what),
      what,
    };
  }

  /** Remembers a client and evicts the oldest one, whose connection is long closed. */
  private rememberClient(client: string, program: string): void {
    const { clients } = this;
    clients.delete(client);
    clients.set(client, program);
    if (clients.size <= maxClients) return;
    for (const oldest of clients.keys()) {
      clients.delete(oldest);
      return;
    }
  }

  private packet(entry: TraceEntry, fields: Fields, what: string): Flight {
    const src = text(fields, 'src');
    const dst = text(fields, 'dst');
    const from = text(fields, 'from');
    const to = text(fields, 'to');
    return {
      ...this.ends(entry, fields),
      from: this.placeOf(hostOf(src)) ?? { machine: from },
      to: this.placeOf(hostOf(dst)) ?? { machine: to },
      kind: 'packet',
      what: what || text(fields, 'protocol'),
      ...(fields['encapsulated'] === true
        ? { inner: `${src} → ${dst}`, outer: `${from} → ${to} UDP 8472` }
        : {}),
    };
  }

  private ends(entry: TraceEntry, fields: Fields) {
    const id = `${text(fields, 'from')}/${text(fields, 'id')}/${entry.at}`;
    return { id, sentAt: entry.at, dueAt: Number(fields['dueAt']) };
  }
}

function kindOf(server: string | undefined, sourcePort: string, what: string): Flight['kind'] {
  if (server === 'etcd' || sourcePort === '2379') return 'etcd';
  if (server !== undefined) return isWrite(what) ? 'write' : 'read';
  return /^(ADDED|MODIFIED|DELETED|BOOKMARK)/.test(what) ? 'watch' : 'answer';
}

/** Whether a packet is a kubelet probe or its response: brief, but not control plane traffic. */
const isProbe = (fields: Fields): boolean =>
  serverAt(text(fields, 'dst')) === undefined && serverAt(text(fields, 'src')) === undefined;

const isWrite = (what: string): boolean => /^(POST|PUT|PATCH|DELETE) /.test(what);
const portOf = (end: string): string => end.slice(end.lastIndexOf(':') + 1);
const hostOf = (end: string): string => end.slice(0, end.lastIndexOf(':'));
