/**
 * Turns each packet in the trace into a flight: a message that the cluster view animates. The
 * client program of a control plane connection is learned from its first packet.
 */
import { type Ms, timeResolution, type TraceEntry } from '../../kernel/index.ts';
import type { Flight, FlightEndpoint } from '../views.ts';
import type { SendingProgram } from '../../host/net/sending-program.ts';

type Fields = Readonly<Record<string, unknown>>;
type PodLookup = (program: SendingProgram) => string | undefined;
const text = (fields: Fields, name: string): string => String(fields[name] ?? '');

/** Returns the control plane's server at an address. minikube's API server has a port of its own. */
function serverAt(end: string): string | undefined {
  if (end.endsWith(':6443') || end === '192.168.49.2:8443') return 'kube-apiserver';
  if (end.endsWith(':2379')) return 'etcd';
  return end.endsWith(':10250') ? 'kubelet' : undefined;
}

/** A client address is remembered until at least this many others have been used. */
const maxClients = 10_000;

/** The page draws a message for at least this long (`progressOf` in scene/flight-drawing.ts). */
export const minDrawnMs = 1;

/**
 * A heartbeat takes 0.25 ms, too short for any frame, so it is drawn for `drawnMs`. The extra
 * heartbeats that a leader sends for reads are not drawn.
 */
const heartbeat = { drawnMs: 400, leastGapMs: 99 };

export class FlightReader {
  /** No earlier time will be shown, so a message that arrives before it needs no flight. */
  shownFrom: Ms = 0;
  /** The program behind each client address (`ip:port`). */
  private clients = new Map<string, string>();
  private olderClients = new Map<string, string>();
  /** When the last drawn heartbeat was sent to each machine. */
  private readonly heartbeats = new Map<string, number>();
  /** Machines where a load balancer listens on the API server's port. */
  private readonly balancers = new Set<string>();
  private readonly placeOf: (ip: string) => FlightEndpoint | undefined;
  private readonly podOf: PodLookup;
  /** The Pod behind each address from which a user's program calls the API. It is often the node's. */
  private readonly programPods = new Map<string, string>();

  constructor(placeOf: (ip: string) => FlightEndpoint | undefined, podOf: PodLookup) {
    this.podOf = podOf;
    this.placeOf = placeOf;
  }

  /** Converts a `flight` record. Returns undefined for a message that is not drawn. */
  flightOf(entry: TraceEntry): Flight | undefined {
    const fields: Fields = entry.record;
    const program = text(fields, 'program');
    const what = text(fields, 'what');
    if (program === 'etcd' && what.startsWith('Msg')) return this.raft(entry, fields, what);
    const isShown = Number(fields['dueAt']) + minDrawnMs >= this.shownFrom;
    const own = this.programCall(entry, fields, what);
    if (own !== undefined) return isShown ? own : undefined;
    if (fields['isBrief'] !== true || isProbe(fields))
      return isShown ? this.packet(entry, fields, what) : undefined;
    if (what === '') return undefined;
    const server = serverAt(text(fields, 'dst'));
    if (program === 'haproxy') this.balancers.add(text(fields, 'from'));
    if (server !== undefined) this.rememberClient(text(fields, 'src'), program);
    return isShown ? this.call(entry, fields, program, what) : undefined;
  }

  /** Returns the flight of a message between the API server and a user's program in a Pod. */
  private programCall(entry: TraceEntry, fields: Fields, what: string): Flight | undefined {
    const { programPods } = this;
    const sentBy = fields['sentBy'] as SendingProgram | undefined;
    if (sentBy === undefined && programPods.size === 0) return undefined;
    const [src, dst] = [text(fields, 'src'), text(fields, 'dst')];
    const server = serverAt(dst);
    if (server === 'kube-apiserver') {
      const sender = sentBy && this.podOf(sentBy);
      programPods.delete(src);
      if (sender !== undefined && programPods.set(src, sender).size > maxClients)
        programPods.delete(programPods.keys().next().value as string);
    } else if (server || !/^(kube-apiserver|haproxy)$/.test(text(fields, 'program')))
      return undefined;
    const pod = programPods.get(server ? src : dst);
    if (pod === undefined || what === '') return undefined;
    const endOn = (machine: string, isPod: boolean): FlightEndpoint =>
      isPod
        ? { machine, pod }
        : { machine, component: this.balancers.has(machine) ? 'haproxy' : 'kube-apiserver' };
    const from = endOn(text(fields, 'from'), server !== undefined);
    const to = endOn(text(fields, 'to'), server === undefined);
    return flight(entry, from, to, kindOf(server, src, what), what);
  }

  private raft(entry: TraceEntry, fields: Fields, what: string): Flight | undefined {
    if (/^Msg(HeartbeatResp|ReadIndex)/.test(what)) return undefined;
    const machine = text(fields, 'to');
    const from = { machine: text(fields, 'from'), component: 'etcd' };
    const to = { machine, component: 'etcd' };
    if (what !== 'MsgHeartbeat')
      return flight(entry, from, to, what.includes('Vote') ? 'vote' : 'etcd', what);
    if (entry.at - (this.heartbeats.get(machine) ?? 0) < heartbeat.leastGapMs) return undefined;
    this.heartbeats.set(machine, entry.at);
    return flight(entry, from, to, 'heartbeat', what, entry.at + heartbeat.drawnMs);
  }

  private call(entry: TraceEntry, fields: Fields, program: string, what: string): Flight {
    const src = text(fields, 'src');
    const dst = text(fields, 'dst');
    const from = { machine: text(fields, 'from'), component: program };
    const machine = text(fields, 'to');
    const server = serverAt(dst);
    const client = this.clients.get(dst) ?? this.olderClients.get(dst) ?? '';
    const component = (server && this.balancers.has(machine) ? 'haproxy' : server) ?? client;
    const to = component === '' ? { machine } : { machine, component };
    return flight(entry, from, to, kindOf(server, src, what), what);
  }

  /** Remembers a client, and forgets those whose connections are long closed. */
  private rememberClient(client: string, program: string): void {
    if (this.clients.set(client, program).size < maxClients) return;
    this.olderClients = this.clients;
    this.clients = new Map();
  }

  private packet(entry: TraceEntry, fields: Fields, what: string): Flight {
    const src = text(fields, 'src');
    const dst = text(fields, 'dst');
    const from = text(fields, 'from');
    const to = text(fields, 'to');
    const packet = flight(
      entry,
      fields['program'] === 'kube-apiserver'
        ? { machine: from, component: 'kube-apiserver' }
        : (this.placeOf(hostOf(src)) ?? { machine: from }),
      this.placeOf(hostOf(dst)) ?? { machine: to },
      'packet',
      what || text(fields, 'protocol'),
    );
    if (fields['encapsulated'] !== true) return packet;
    return { ...packet, inner: `${src} → ${dst}`, outer: `${from} → ${to} UDP 8472` };
  }
}

/** Creates a flight. Playback makes one for every packet, so it has no spread and formats no fraction. */
function flight(
  { at, record }: TraceEntry,
  from: FlightEndpoint,
  to: FlightEndpoint,
  kind: Flight['kind'],
  what: string,
  dueAt = Number(record['dueAt']),
): Flight {
  const id = `${text(record, 'from')}/${text(record, 'id')}/${at / timeResolution}`;
  return { id, sentAt: at, dueAt, from, to, kind, what };
}

function kindOf(server: string | undefined, src: string, what: string): Flight['kind'] {
  if (server === 'etcd' || src.endsWith(':2379')) return 'etcd';
  if (server !== undefined) return isWrite(what) ? 'write' : 'read';
  return /^(ADDED|MODIFIED|DELETED|BOOKMARK)/.test(what) ? 'watch' : 'answer';
}

/** Whether a packet is a kubelet probe or its response: brief, but not control plane traffic. */
const isProbe = (fields: Fields): boolean =>
  serverAt(text(fields, 'dst')) === undefined && serverAt(text(fields, 'src')) === undefined;

const isWrite = (what: string): boolean => /^(POST|PUT|PATCH|DELETE) /.test(what);
const hostOf = (end: string): string => end.slice(0, end.lastIndexOf(':'));
