/**
 * Follows one HTTP request through its packets' hops, and lists the machines and Pods that received
 * it. Requests that a proxy makes before it responds are part of the route.
 */
import type { ApiObject } from '../../api/object.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import type { RequestHop } from '../queries/browser-view.ts';
import { desktopProxy } from '../../programs/docker-desktop/addresses.ts';
import type { HopDetail } from '../../host/net/packet.ts';

/** A hop of a packet as src/host/net/path.ts traces it. */
interface PacketHop {
  readonly id: number;
  /** The number of hops that this packet has made so far. */
  readonly seq: number;
  readonly machine: string;
  readonly where: string;
  /** At a socket, the network namespace: `host`, or a sandbox's id. */
  readonly device: string;
  readonly note: string;
  readonly src: string;
  readonly detail?: HopDetail;
}

/** Looks up the Pod that owns a sandbox. */
export type PodLookup = (sandbox: string) => ApiObject | undefined;

const isRequest = (note: string): boolean => /^(GET|HEAD|POST) /.test(note);
const isLoopback = (end: string): boolean => end.startsWith('127.');

export class RequestRoute {
  private readonly podIn: PodLookup;
  private request: { readonly from: string; readonly note: string } | undefined;
  private packet = 0;
  private holder: PacketHop | undefined;
  private reached: RequestHop[] = [];

  constructor(podIn: PodLookup) {
    this.podIn = podIn;
  }

  get hops(): readonly RequestHop[] {
    return this.reached;
  }

  /** Starts following the request sent from this address. */
  follow(request: { readonly from: string; readonly note: string }): void {
    this.reset();
    this.request = request;
  }

  /** Stops following once there is a response. Later requests are unrelated. */
  stopFollowing(): void {
    this.request = undefined;
  }

  reset(): void {
    this.request = undefined;
    this.holder = undefined;
    this.packet = 0;
    this.reached = [];
  }

  take({ record }: TraceEntry): void {
    if (this.request === undefined || record.type !== 'hop' || record['where'] !== 'socket') return;
    const hop = record as unknown as PacketHop;
    if (hop.seq === 1) {
      if (this.isNext(hop)) this.packet = hop.id;
    } else if (hop.id === this.packet) this.arrive(hop);
  }

  private isNext({ src, note, machine, device, detail }: PacketHop): boolean {
    const { request, holder } = this;
    if (holder === undefined) return src === request?.from;
    // Docker Desktop relays data without reading it.
    if (detail?.sender === desktopProxy && machine === holder.machine)
      return detail.kind === 'DATA' && !isLoopback(src);
    if (!isRequest(note)) return false;
    // With port-forward, the request continues on the Pod's loopback interface.
    if (holder.device === 'host' && isLoopback(holder.src))
      return device !== 'host' && isLoopback(src) && note === request?.note;
    return machine === holder.machine && device === holder.device;
  }

  private arrive(hop: PacketHop): void {
    this.holder = hop;
    const { machine } = hop;
    const pod = this.podIn(hop.device)?.metadata;
    if (pod === undefined) this.reached.push({ machine });
    else {
      const { uid, namespace = '', name } = pod;
      this.reached.push({ machine, pod: { uid, namespace, name } });
    }
  }
}
