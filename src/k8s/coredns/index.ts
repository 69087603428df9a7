/**
 * CoreDNS 1.12, the cluster's name server. It follows its Corefile, and supports everything in
 * kubeadm's. Upstream: github.com/coredns/coredns.
 *
 * Simplified (DNS): The `reload` plugin of CoreDNS checks the Corefile at a fixed interval, without
 * jitter.
 */
import type { Daemon, Datagram, Process, Program, Signal, UdpSocket } from '../../host/index.ts';
import { isDnsQuery } from '../../host/net/dns.ts';
import { httpResponse } from '../../host/net/http.ts';
import { serveHttp } from '../../host/net/serve-http.ts';
import { Actor } from '../../kernel/index.ts';
import { ApiClient, InformerFactory } from '../client/index.ts';
import { inClusterConfig } from '../client/in-cluster.ts';
import { ClusterCache } from './cluster-cache.ts';
import { parseCorefile, type ServerBlock } from './corefile.ts';
import { corednsChart, type corednsMachine } from './coredns-chart.ts';
import { DnsServer, describeAnswer } from './server.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';

export const coredns: Program = {
  name: 'coredns',
  start(process) {
    const at = process.args[process.args.indexOf('-conf') + 1] ?? 'Corefile';
    const text = process.files.read(at);
    const blocks =
      text === undefined ? `open ${at}: no such file or directory` : parseCorefile(text);
    if (typeof blocks === 'string') return failed(process, blocks);
    const config = inClusterConfig(process);
    if (typeof config === 'string') return failed(process, `plugin/kubernetes: ${config}`);
    const { server, credential } = config;
    const client = new ApiClient(process, { server, credential, userAgent: 'coredns' });
    return new Coredns(process, { at, text: text ?? '', blocks }, client);
  },
};

function failed(process: Process, why: string): Daemon {
  process.print(`${why}\n`);
  process.end(1);
  return {};
}

/** A Corefile's path, text and parsed blocks. */
interface Configuration {
  readonly at: string;
  readonly text: string;
  readonly blocks: readonly ServerBlock[];
}

type CorednsEvent =
  | { readonly type: 'forward'; readonly server: number; readonly id: number }
  | { readonly type: 'reload' };

class Coredns implements Daemon {
  private readonly process: Process;
  private configuration: Configuration;
  /** The text that was read last, whether valid or not. */
  private lastText: string;
  private servers: readonly DnsServer[];
  private sockets: UdpSocket[] = [];
  private lastServer = 0;
  private readonly cluster: ClusterCache;
  private readonly actor: Actor<typeof corednsMachine>;

  constructor(process: Process, configuration: Configuration, client: ApiClient) {
    this.process = process;
    this.configuration = configuration;
    this.lastText = configuration.text;
    const informers = new InformerFactory(client);
    this.cluster = new ClusterCache(informers);
    this.servers = this.serversFor(configuration.blocks);
    this.serveHealth();
    this.actor = new Actor(
      process.site,
      corednsChart,
      `coredns ${process.net.name}`,
      { lameduckMs: this.lameduckMs },
      ({ type }) => this.perform(type),
    );
    informers.whenSynced(() => this.actor.send({ type: 'synced' }));
    informers.start();
  }

  receive(event: CorednsEvent): void {
    if (event.type === 'reload') this.checkForChanges();
    else this.servers.find(({ number }) => number === event.server)?.timeout(event.id);
  }

  private serversFor(blocks: readonly ServerBlock[]): readonly DnsServer[] {
    return blocks.map(
      (block) => new DnsServer(this.process, this.cluster, block, (this.lastServer += 1)),
    );
  }

  signal(signal: Signal): boolean {
    if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false;
    this.process.print(`[INFO] ${signal}: Shutting down servers then terminating\n`);
    this.actor.send({ type: 'terminate' });
    return true;
  }

  ended(): void {
    this.actor.stop();
  }

  private perform(type: 'serve' | 'warnUnsynced' | 'lameduck' | 'exit'): void {
    switch (type) {
      case 'serve':
        return this.serve();
      case 'warnUnsynced':
        return this.process.print(
          '[WARNING] plugin/kubernetes: starting server with unsynced Kubernetes API\n',
        );
      case 'lameduck':
        return this.process.print(
          `[INFO] plugin/health: Going into lameduck mode for ${this.lameduckMs / 1000}s\n`,
        );
      case 'exit':
        this.process.end(0);
    }
  }

  private serve(): void {
    this.listen();
    this.process.print('CoreDNS-1.12.0\nlinux/amd64, go1.23.3, 51e11f166\n');
    this.scheduleReloadCheck();
  }

  /** Opens each port once, even if several blocks use it. */
  private listen(): void {
    const { blocks } = this.configuration;
    for (const port of new Set(blocks.map((block) => block.port))) {
      const socket = this.process.net.openUdp(this.process, port, (datagram) =>
        this.serverFor(port, datagram)?.receive(datagram, (to, answer) =>
          socket?.send(to, answer, describeAnswer(answer)),
        ),
      );
      if (socket === undefined) {
        this.process.print(`listen udp :${port}: bind: address already in use\n`);
        continue;
      }
      this.sockets.push(socket);
      for (const zone of blocks
        .filter((block) => block.port === port)
        .flatMap(({ zones }) => zones)) {
        this.process.print(`${zone}:${port}\n`);
      }
    }
    for (const server of this.servers) server.sendLoopProbe();
  }

  /** Returns the server of the block with the longest zone that matches the name. */
  private serverFor(port: number, { payload }: Datagram): DnsServer | undefined {
    const name = isDnsQuery(payload) ? payload.name.toLowerCase() : '';
    let [best, length] = [undefined as DnsServer | undefined, -1];
    this.configuration.blocks.forEach((block, i) => {
      if (block.port !== port) return;
      for (const zone of block.zones) {
        const isIn = zone === '.' || name === zone || name.endsWith(`.${zone}`);
        const matchLength = zone === '.' ? 0 : zone.length;
        if (isIn && matchLength > length) [best, length] = [this.servers[i], matchLength];
      }
    });
    return best;
  }

  /**
   * Schedules the `reload` plugin's next check of the Corefile. Upstream: plugin/reload/reload.go.
   */
  private scheduleReloadCheck(): void {
    const reload = this.configuration.blocks
      .flatMap(({ plugins }) => plugins)
      .find(({ name }) => name === 'reload');
    if (reload === undefined) return;
    this.process.after(parseGoDuration(reload.args[0] ?? '30s') ?? 30_000, { type: 'reload' });
  }

  private checkForChanges(): void {
    const { at } = this.configuration;
    const text = this.process.files.read(at) ?? this.lastText;
    if (text !== this.lastText) this.reload(at, text);
    this.scheduleReloadCheck();
  }

  private reload(at: string, text: string): void {
    this.lastText = text;
    this.process.print('[INFO] Reloading\n');
    const blocks = parseCorefile(text);
    if (typeof blocks === 'string') {
      this.process.print(`[ERROR] Restart failed: ${blocks}\n`);
      this.process.print(`[ERROR] plugin/reload: Corefile changed but reload failed: ${blocks}\n`);
      return;
    }
    for (const socket of this.sockets.splice(0)) socket.close();
    for (const server of this.servers) server.close();
    this.configuration = { at, text, blocks };
    this.servers = this.serversFor(blocks);
    this.listen();
    this.process.print('[INFO] Reloading complete\n');
  }

  private serveHealth(): void {
    if (this.has('health')) {
      serveHttp(this.process, 8080, ({ path }) =>
        path === '/health' ? httpResponse(200, 'OK') : httpResponse(404, '404 page not found\n'),
      );
    }
    if (this.has('ready')) {
      serveHttp(this.process, 8181, ({ path }) => {
        if (path !== '/ready') return httpResponse(404, '404 page not found\n');
        return this.cluster.hasSynced ? httpResponse(200, 'OK') : httpResponse(503, 'kubernetes');
      });
    }
  }

  private has(name: string): boolean {
    return this.configuration.blocks.some(({ plugins }) =>
      plugins.some((plugin) => plugin.name === name),
    );
  }

  private get lameduckMs(): number {
    for (const { plugins } of this.configuration.blocks) {
      const health = plugins.find(({ name }) => name === 'health');
      const option = health?.block.find(({ name }) => name === 'lameduck');
      if (option !== undefined) return Number((option.args[0] ?? '0').replace(/s$/, '')) * 1000;
    }
    return 0;
  }
}
