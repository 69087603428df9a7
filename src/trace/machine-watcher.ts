/**
 * Reports what the trace does not contain and a lesson needs: files, containers, HTTP messages and the
 * commands run through ssh. Its records go to the trace's readers, but not into the hash. It only reads,
 * schedules no event and draws no random number, so a history is the same with and without it.
 */
import type { Files, Machine, Process } from '../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  isHttpRequest,
  isHttpResponse,
} from '../host/net/http.ts';
import { profileTexts } from '../host/kernel-facts/apparmor.ts';
import type { Packet } from '../host/net/packet.ts';
import { stackOf } from '../host/net/stack.ts';
import type { TcpConnection } from '../host/net/tcp.ts';
import { runtimeOf } from '../host/runtime/index.ts';
import { standaloneContainersOf } from '../host/runtime/standalone.ts';
import { inspectApiServer } from '../k8s/apiserver/index.ts';
import { fromTls } from '../k8s/client/tls-port.ts';
import type { ApiRequest, ClientMessage } from '../k8s/client/wire.ts';
import type { TraceEntry, TraceSink } from '../kernel/index.ts';
import { homeOf } from '../host/files/home.ts';
import {
  isWatchablePath,
  type Watch,
  type WatchedContainer,
  type WatchedFiles,
  type WatchedRequest,
  type WatchRecord,
} from './watch-records.ts';
import { goalUserAgent } from './goal-request.ts';

/** The API server, etcd and the kubelet: traffic to them is the cluster's own. */
const clusterPorts: ReadonlySet<number> = new Set([6443, 2379, 2380, 10250]);
/** A response body is cut to this many characters. */
const maxBodyLength = 8_192;

export class MachineWatcher {
  private readonly machine: Machine;
  private readonly watch: Watch;
  private readonly sink: TraceSink;
  /** Stops watching each file tree: the machine's, its containers' and their volumes'. */
  private readonly trees = new Map<Files, () => void>();
  /** The last report, to skip reports without changes. A file such as etcd's is too large for JSON. */
  private reported: { readonly files: WatchedFiles; readonly json: string } | undefined;
  /** The version of the network stack at the last scan. */
  private networkVersion = 0;

  /** Reports the current state at once, and then every change. */
  constructor(machine: Machine, watch: Watch, sink: TraceSink) {
    this.machine = machine;
    this.watch = watch;
    this.sink = sink;
    if (watch.hasSsh) machine.reapListeners.add(this.onReaped);
    if (watch.hasPrograms) machine.programListener = this.onProgram;
    if (watch.hasRootUse) machine.rootUseListener = this.onRootUse;
    if (watch.hasHttp) {
      stackOf({ machine }).path.socketTap = this.onPacket;
      stackOf({ machine }).closeTap = this.onClose;
    }
    if (
      watch.hasContainers ||
      watch.hasOverlay ||
      watch.hasApiServer ||
      watch.hasAppArmor ||
      watch.paths.length > 0
    )
      this.scan();
  }

  stop(): void {
    this.machine.programListener = undefined;
    this.machine.rootUseListener = undefined;
    this.machine.reapListeners.delete(this.onReaped);
    stackOf({ machine: this.machine }).path.socketTap = undefined;
    stackOf({ machine: this.machine }).closeTap = undefined;
    this.watchTrees(new Set());
  }

  /** Rescans after a trace entry with which containers may have started or stopped, or rules or the API server have changed. */
  handleEntry({ record: { type } }: TraceEntry): void {
    const isRelevant = type === 'container' || type === 'standalone-container' || type === 'power';
    const { machine, watch } = this;
    const hasNewRules = watch.hasOverlay && stackOf({ machine }).version !== this.networkVersion;
    const isServerEvent =
      watch.hasApiServer && (type === 'daemon' || type === 'commit' || type === 'hop');
    if ((watch.hasContainers && isRelevant) || hasNewRules || isServerEvent) this.scan();
  }

  private readonly scan = (): void => {
    const { machine, watch } = this;
    const all = watch.hasContainers && machine.isOn ? runtimeOf(machine)?.containers : undefined;
    const running = [...(all?.values() ?? [])].filter(({ state }) => state === 'running');
    const containers = running.map(({ sandbox, config, env, files }): WatchedContainer => {
      const { name: pod, namespace, uid } = sandbox.config;
      return { name: config.name, pod, namespace, uid, env, files: this.read(files, '') };
    });
    const standalone = watch.hasContainers && machine.isOn ? standaloneContainersOf(machine) : [];
    const dockerContainers = [...standalone.values()]
      .filter(({ state }) => state === 'running')
      .map(({ config: { name, image, labels } }) => ({ name, image, labels }));
    // The mounts include each `VOLUME` of the image, which the Pod does not list.
    const volumes = running
      .flatMap(({ files }) => files.mountPoints())
      .filter(({ at }) => isWatchablePath(`${at}/`))
      .map(({ files }) => files);
    const trees = [machine.files, ...running.map(({ files }) => files), ...volumes];
    this.watchTrees(new Set(watch.paths.length === 0 && !watch.hasAppArmor ? [] : trees));
    const files = this.read(machine.files, homeOf(machine.description.role));
    const stack = watch.hasOverlay ? stackOf({ machine }) : undefined;
    this.networkVersion = stack?.version ?? 0;
    const dropsOverlayFrom = stack?.path.blockedTunnelPeers();
    const kubeApiserver = watch.hasApiServer ? inspectApiServer(machine) : undefined;
    const appArmor = watch.hasAppArmor && { appArmorProfiles: profileTexts(machine.files) };
    const json = JSON.stringify([
      containers,
      dockerContainers,
      dropsOverlayFrom,
      kubeApiserver,
      appArmor,
    ]);
    const last = this.reported;
    if (last?.json === json && watch.paths.every((path) => files[path] === last.files[path]))
      return;
    this.reported = { files, json };
    this.report({
      type: 'watched-machine',
      name: machine.name,
      files,
      containers,
      dockerContainers,
      ...(dropsOverlayFrom && { dropsOverlayFrom }),
      ...(kubeApiserver && { kubeApiserver }),
      ...appArmor,
    });
  };

  private watchTrees(wanted: ReadonlySet<Files>): void {
    for (const [tree, stop] of this.trees) {
      if (wanted.has(tree)) continue;
      stop();
      this.trees.delete(tree);
    }
    for (const tree of wanted)
      if (!this.trees.has(tree)) this.trees.set(tree, tree.watch(this.scan));
  }

  /** Returns the watched files that exist, under the paths that the lesson wrote. */
  private read(files: Files, home: string): WatchedFiles {
    const found: Record<string, string> = {};
    for (const path of this.watch.paths) {
      const target = files.follow(path.startsWith('/') ? path : `${home}/${path}`);
      const text = isWatchablePath(target) ? files.read(target) : undefined;
      if (text !== undefined) found[path] = text;
    }
    return found;
  }

  private readonly onProgram = ({ command, args, exitCode: code }: Process): void =>
    this.report({ type: 'watched-program', command, args, code });

  private readonly onReaped = (process: Process): void => {
    if (this.watch.hasPrograms && process.command !== 0 && process.container !== undefined)
      this.onProgram(process);
    let ancestor = process.parent;
    while (ancestor !== undefined && ancestor.program.name !== 'sshd') ancestor = ancestor.parent;
    if (ancestor === undefined) return;
    this.report({ type: 'watched-ssh', args: process.args, code: process.exitCode ?? 0 });
  };

  private readonly onRootUse = ({ args }: Process, path?: string): void => {
    const machine = this.machine.name;
    this.report({ type: 'watched-root-use', machine, args, ...(path !== undefined && { path }) });
  };

  private readonly onPacket = (packet: Packet, direction: 'sent' | 'received'): void => {
    const { id, payload, sport, dport } = packet;
    const isBrowser = packet.sender === 'chromium';
    if (packet.kind === 'SYN' && direction === 'sent' && isBrowser) {
      // The connection may be refused, and then no request follows.
      const request = { method: '', host: '', path: '', isBrowser };
      return this.report({ type: 'watched-request', packet: id, request });
    }
    if (packet.kind !== 'DATA' || packet.isBrief) return;
    if (direction === 'sent') {
      if (messageIn(payload)?.headers?.['user-agent'] === goalUserAgent)
        return this.report({ type: 'watched-goal-request', packet: id });
      const request = clusterPorts.has(dport) ? undefined : requestIn(payload, isBrowser);
      if (request !== undefined) this.report({ type: 'watched-request', packet: id, request });
      return;
    }
    const response = clusterPorts.has(sport) ? undefined : responseIn(payload);
    if (response === undefined) return;
    const { status, body } = response;
    this.report({
      type: 'watched-response',
      packet: id,
      status,
      body: body.slice(0, maxBodyLength),
    });
  };

  private readonly onClose = ({ peer, isBrief, local, remote }: TcpConnection): void => {
    if (peer !== 0 || isBrief) return;
    const src = `${local.ip}:${local.port}`;
    this.report({ type: 'watched-abandoned', src, dst: `${remote.ip}:${remote.port}` });
  };

  private report(record: WatchRecord): void {
    const { now: at, index: site } = this.machine.site;
    this.sink({ at, site, record: { ...record } });
  }
}

/** Returns the HTTP or HTTPS request in a payload. Kubernetes' own clients send no Host header. */
function requestIn(payload: unknown, isBrowser: boolean): WatchedRequest | undefined {
  const request = messageIn(payload);
  const host = request?.headers?.['host'];
  if (request === undefined || host === undefined) return undefined;
  return {
    method: request.method,
    host: host.replace(/:\d+$/, '').toLowerCase(),
    path: request.path.replace(/\?.*/s, ''),
    isBrowser,
  };
}

function messageIn(payload: unknown): HttpRequest | ApiRequest | undefined {
  if (isHttpRequest(payload)) return payload;
  const message = payload as ClientMessage | undefined;
  return message?.type === 'request' ? message.request : undefined;
}

const responseIn = (payload: unknown): HttpResponse | undefined =>
  isHttpResponse(payload) ? payload : fromTls(payload);
