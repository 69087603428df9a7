/** The parts that MetalLB's controller and speaker share: start-up, log, caches and main loop. */
import type { ApiObject } from '../../api/object.ts';
import type { Service } from '../../api/types.gen.ts';
import { Inbox, type Process, select, sleep } from '../../host/index.ts';
import { httpResponse, serveHttp } from '../../host/net/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { parseCommandLine } from '../../k8s/client/command-line.ts';
import type { ClientConfig } from '../../k8s/client/kubeconfig.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import {
  ApiClient,
  type ApiRequest,
  EventRecorder,
  type Informer,
  InformerFactory,
  type Resource,
  isOk,
  resources,
} from '../../k8s/client/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Json } from '../../lib/json.ts';
import type { SettingsDeclaration } from '../../lib/settings.ts';

const retryMs = 2_000;

/** Logs a line of JSON with sorted keys, as go-kit does. */
export function log(process: Process, level: string, fields: Record<string, Json>): void {
  const line = Object.entries({ ...fields, level, ts: formatTime(process.site.clock) });
  const sorted = Object.fromEntries(line.toSorted(([a], [b]) => (a < b ? -1 : 1)));
  process.print(`${JSON.stringify(sorted)}\n`);
}

/** Parses the flags, opens the metrics port and connects to the API. Returns an exit code on failure. */
export function startComponent(
  process: Process,
  declaration: SettingsDeclaration,
): Component | number {
  // Go's flag package accepts one dash or two.
  const args = process.args.map((word) => word.replace(/^-(?=[a-z])/, '--'));
  const flags = parseCommandLine(args, declaration);
  if (typeof flags === 'string') {
    process.printError(`${flags.replace('unknown flag: -', 'flag provided but not defined: ')}\n`);
    return 2;
  }
  reportNotSimulated(process, declaration, flags);
  log(process, 'info', { msg: `${declaration.program} starting` });
  const config = inClusterConfig(process);
  if (typeof config === 'string')
    return failStartup(process, 'failed to create k8s client', config);
  const port = Number(flags.get('port') ?? 7472);
  const metrics = () => httpResponse(200, '# Kubarium does not simulate the metrics of MetalLB.\n');
  if (serveHttp(process, port, metrics) === undefined) {
    const error = `listen tcp :${port}: bind: address already in use`;
    return failStartup(process, 'cannot listen and serve', error);
  }
  return new Component(process, flags, config);
}

/** Logs a fatal error, and returns the exit code. */
export function failStartup(process: Process, msg: string, error: string): number {
  log(process, 'error', { op: 'startup', msg, error });
  return 1;
}

export class Component {
  readonly process: Process;
  readonly client: ApiClient;
  readonly recorder: EventRecorder;
  readonly namespace: string;
  private readonly flags: ReadonlyMap<string, string>;
  private readonly informers: InformerFactory;
  private readonly changes = new Inbox<true>();
  private hasFailed = false;

  constructor(process: Process, flags: ReadonlyMap<string, string>, config: ClientConfig) {
    const name = `metallb-${process.program.name}`;
    const { server, credential } = config;
    this.process = process;
    this.flags = flags;
    this.namespace = this.setting('namespace') ?? config.namespace ?? 'default';
    this.client = new ApiClient(process, { server, credential, userAgent: name });
    this.recorder = new EventRecorder(this.client, { component: name });
    this.informers = new InformerFactory(this.client);
  }

  /** Returns a flag's value. */
  flag(name: string): string | undefined {
    return this.flags.get(name);
  }

  /** Returns the value of a flag whose default is a variable: `ml-labels` or `METALLB_ML_LABELS`. */
  setting(name: string): string | undefined {
    return (
      this.flag(name) ?? this.process.env[`METALLB_${name.toUpperCase().replaceAll('-', '_')}`]
    );
  }

  /** Returns a cache whose changes wake the main loop. Secrets and custom resources are MetalLB's own. */
  watch<T extends ApiObject>(resource: Resource): Informer<T> {
    const isOwn = resource.group === 'metallb.io' || resource === resources.Secret;
    const informer = this.informers.select(resource, isOwn ? { namespace: this.namespace } : {});
    const wake = () => this.wake();
    informer.on({ added: wake, updated: wake, deleted: wake, replaced: wake });
    return informer as unknown as Informer<T>;
  }

  wake(): void {
    if (this.changes.size === 0) this.changes.push(true);
  }

  /** Whether a Service has the load balancer class that this MetalLB serves. */
  serves({ spec }: Service): boolean {
    return (spec?.loadBalancerClass ?? '') === (this.flag('lb-class') ?? '');
  }

  /** Sends a request and returns its result. A failure is logged, and makes the main loop try again. */
  *call<T extends ApiObject>(
    request: Omit<ApiRequest, 'body'> & { readonly body?: object },
    msg: string,
  ): Coroutine<T | undefined> {
    const response = yield* this.client.call(request as ApiRequest, 10_000);
    if (isOk(response)) return response.body as unknown as T;
    const { body } = response;
    const error = typeof body === 'string' ? body : (body as { message?: string }).message;
    log(this.process, 'error', { msg, error: error ?? '' });
    this.hasFailed = true;
    return undefined;
  }

  /** Runs `reconcile` once the caches are filled, after each change, and after a failed request. */
  *run(reconcile: () => Coroutine): Coroutine<number> {
    this.informers.start();
    for (;;) {
      yield* select([this.changes], this.hasFailed ? retryMs : undefined);
      // Changes that arrive together are handled together.
      yield* sleep(10);
      this.changes.take();
      this.hasFailed = false;
      if (this.informers.hasSynced) yield* reconcile();
    }
  }
}
