/**
 * The controller of NGINX Gateway Fabric. After each change it rebuilds the graph of Gateways and
 * routes, and updates the proxies and the statuses. Upstream: github.com/nginx/nginx-gateway-fabric
 * (internal/controller/manager.go, handler.go).
 *
 * Simplified (Gateway API): NGINX Gateway Fabric 2.0.0 to 2.6.7 all route as 2.2.2 does. It has no leader
 * election and no metrics. Without the CustomResourceDefinitions or the right to list them, it exits at once.
 */
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { Daemon, Process, Program } from '../../host/index.ts';
import { httpResponse } from '../../host/net/http.ts';
import { serveHttp } from '../../host/net/serve-http.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { parseCommandLine } from '../../k8s/client/command-line.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import {
  ApiClient,
  type ApiRequest,
  EventRecorder,
  type Informer,
  InformerFactory,
  type Resource,
  collectionPath,
  exitingDaemon,
  isOk,
  objectPath,
  resources,
} from '../../k8s/client/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { type Json, isObject } from '../../lib/json.ts';
import {
  type GivenSetting,
  type SettingsDeclaration,
  listConfigFields,
  settingsOfFields,
} from '../../lib/settings.ts';
import { gatewayGroup } from './api/schema.ts';
import { AgentServer } from './agent-server.ts';
import { nginxFiles } from './configuration.ts';
import { fabricResources, optionalResources } from './definitions.ts';
import { type ControllerIdentity, type Graph, buildGraph } from './graph.ts';
import { errorOf, log } from './log.ts';
import {
  type FabricInstance,
  type Fields,
  hasFields,
  managedLabels,
  merged,
  proxyObjects,
} from './provisioner.ts';
import type { ClusterObjects } from './references.ts';
import { fabricFeatures, fabricFlags, nginxProxyFields } from './settings.ts';
import { type StatusUpdate, statusUpdates } from './status.ts';

const batchMs = 50;
const conflictMs = 500;
const retryMs = 5_000;
const provisionedKinds = ['ServiceAccount', 'Service', 'Deployment'] as const;

export const fabricController = (version: string): Program => ({
  name: 'gateway',
  onSigterm: { exitCode: 0 },
  start: (process) => {
    const flags = readFlags(process.args);
    if (typeof flags === 'string') return fail(process, flags);
    reportNotSimulated(process, fabricFlags, flags);
    log(process, 'Starting the NGINX Gateway Fabric control plane');
    const config = inClusterConfig(process);
    if (typeof config === 'string') return fail(process, config);
    const { server, credential, namespace } = config;
    const client = new ApiClient(process, { server, credential, userAgent: `gateway/v${version}` });
    const instance = {
      name: process.env['INSTANCE_NAME'] ?? 'nginx-gateway',
      version,
      host: `${flags.get('service')}.${namespace}.svc`,
    };
    return new FabricController(client, flags, instance).start();
  },
});

function fail(process: Process, problem: string): Daemon {
  process.printError(`${problem}\n`);
  return exitingDaemon(process, 1);
}

function readFlags([, command = '', ...rest]: readonly string[]):
  | ReadonlyMap<string, string>
  | string {
  if (command !== 'controller') return `Kubarium simulates only the command "gateway controller".`;
  const flags = parseCommandLine([command, ...rest], fabricFlags);
  if (typeof flags === 'string') return flags;
  const missing = ['gateway-ctlr-name', 'gatewayclass'].filter((name) => !flags.has(name));
  return missing.length === 0 ? flags : `required flag(s) "${missing.join('", "')}" not set`;
}

function watchedResources(): Resource[] {
  const own = (kind: string, plural: string, version = 'v1') =>
    ({ group: gatewayGroup, version, kind, plural, namespaced: kind !== 'GatewayClass' }) as const;
  const kinds = [...provisionedKinds, 'Namespace', 'Secret', 'EndpointSlice'] as const;
  return [
    own('GatewayClass', 'gatewayclasses'),
    own('Gateway', 'gateways'),
    own('HTTPRoute', 'httproutes'),
    own('GRPCRoute', 'grpcroutes'),
    own('ReferenceGrant', 'referencegrants', 'v1beta1'),
    ...fabricResources().filter(({ kind }) => kind !== 'SnippetsFilter'),
    ...kinds.map((kind) => resources[kind]),
    {
      ...own('CustomResourceDefinition', 'customresourcedefinitions'),
      group: 'apiextensions.k8s.io',
      namespaced: false,
    },
  ];
}

class FabricController implements ClusterObjects {
  private readonly client: ApiClient;
  private readonly flags: ReadonlyMap<string, string>;
  private readonly instance: FabricInstance;
  private readonly identity: ControllerIdentity;
  private readonly optional: readonly Resource[];
  private readonly factory: InformerFactory;
  private readonly informers = new Map<string, Informer<ApiObject>>();
  private readonly recorder: EventRecorder;
  private readonly agents: AgentServer;
  /** The objects whose last write is unanswered or has just failed, each with the time of its retry. */
  private readonly blockedUntil = new Map<string, number>();
  /** The objects whose settings have been reported, with their declarations. */
  private reported = new Map<string, SettingsDeclaration>();
  private isScheduled = false;
  private isReady = false;

  constructor(client: ApiClient, flags: ReadonlyMap<string, string>, instance: FabricInstance) {
    this.client = client;
    this.flags = flags;
    this.instance = instance;
    this.identity = {
      className: flags.get('gatewayclass') ?? '',
      controllerName: flags.get('gateway-ctlr-name') ?? '',
      version: instance.version,
    };
    this.optional = optionalResources(instance.version);
    this.factory = new InformerFactory(client);
    this.recorder = new EventRecorder(client, {
      component: `nginx-gateway-fabric-${this.identity.className}`,
    });
    this.agents = new AgentServer(client, () => this.schedule());
  }

  list<T extends ApiObject>(kind: string): readonly T[] {
    return (this.informers.get(kind)?.store.list() ?? []) as readonly T[];
  }

  get<T extends ApiObject>(kind: string, key: string): T | undefined {
    return this.informers.get(kind)?.store.get(key) as T | undefined;
  }

  start(): Daemon {
    const { process } = this.client;
    if (this.flags.get('health-disable') !== 'true') {
      serveHttp(process, Number(this.flags.get('health-port') ?? 8081), ({ path }) => {
        if (path !== '/readyz') return httpResponse(404, '404 page not found\n');
        return this.isReady ? httpResponse(200, 'ok') : httpResponse(500, 'readyz check failed\n');
      });
    }
    this.register([...watchedResources(), ...this.optional]);
    return {
      receive: (event: 'sync' | 'retry') => (event === 'sync' ? this.sync() : this.schedule()),
    };
  }

  /** Checks that each resource can be listed, and then starts to watch them all. */
  private register([resource, ...rest]: readonly Resource[]): void {
    if (resource === undefined) return this.factory.start();
    const { kind, group, version } = resource;
    const path = collectionPath(resource);
    this.client.request({ method: 'GET', path, query: { limit: '1' } }, (response) => {
      if (response.status === 404 && this.optional.includes(resource)) return this.register(rest);
      if (!isOk(response)) {
        const unknown = `no matches for kind "${kind}" in version "${group}/${version}"`;
        const error = response.status === 404 ? unknown : errorOf(response);
        this.client.process.printError(`failed to start control loop: ${error}\n`);
        return this.client.process.end(1);
      }
      const informer = this.factory.select(resource);
      const schedule = () => this.schedule();
      informer.on({ added: schedule, updated: schedule, deleted: schedule, replaced: schedule });
      this.informers.set(kind, informer);
      this.register(rest);
    });
  }

  private schedule(): void {
    if (this.isScheduled || !this.factory.hasSynced) return;
    this.isScheduled = true;
    this.client.process.after(batchMs, 'sync');
  }

  private sync(): void {
    this.isScheduled = false;
    if (!this.isReady) this.agents.listen();
    this.isReady = true;
    const graph = buildGraph(this, this.identity);
    const files = graph.gateways
      .filter(({ isValid }) => isValid)
      .map(
        (one) =>
          [`${one.source.metadata.namespace}/${one.proxyName}`, nginxFiles(this, one)] as const,
      );
    this.agents.publish(new Map(files));
    this.provision(graph);
    const reloadError = (proxy: string) => this.agents.reloadError(proxy);
    for (const update of statusUpdates(graph, { ...this.identity, cluster: this, reloadError }))
      this.writeStatus(update);
    this.reportSettings(graph);
  }

  private resourceOf(kind: string): Resource {
    return (this.informers.get(kind) as Informer<ApiObject>).resource;
  }

  /** Creates the objects of each valid Gateway, reverts changes to them, and deletes the others. */
  private provision({ gateways }: Graph): void {
    const wanted = new Set<ApiObject | undefined>();
    for (const gateway of gateways.filter(({ isValid }) => isValid)) {
      const { source } = gateway;
      const because = ['{}', `Gateway ${source.metadata.name}`] as const;
      for (const desired of proxyObjects(this, gateway, this.instance)) {
        const { kind, metadata } = desired;
        const key = `${metadata.namespace}/${metadata.name}`;
        const existing = this.get(kind, key);
        wanted.add(existing);
        if (source.metadata.deletionTimestamp !== undefined || hasFields(existing, desired))
          continue;
        const path = objectPath(this.resourceOf(kind), key);
        const body = toJson(merged(existing, desired));
        const request =
          existing === undefined
            ? ({ method: 'POST', path: path.replace(/\/[^/]+$/, '') } as const)
            : ({ method: 'PUT', path } as const);
        this.write(path, { ...request, body, because }, source);
      }
    }
    const labels = managedLabels(this.instance.name, this.identity.className);
    for (const object of provisionedKinds.flatMap((kind) => this.list(kind))) {
      const { kind, metadata } = object;
      if (wanted.has(object) || !hasFields(metadata.labels, labels) || metadata.deletionTimestamp)
        continue;
      const path = objectPath(this.resourceOf(kind), keyOf(object));
      const owner = `Gateway ${metadata.ownerReferences?.[0]?.name ?? metadata.name}`;
      this.write(path, { method: 'DELETE', path, because: ['{} is gone', owner] });
    }
  }

  private writeStatus({ object, status, summary }: StatusUpdate): void {
    if (hasFields(object, { status })) return;
    const lastTransitionTime = formatTime(this.client.process.site.clock);
    const dated = JSON.stringify(status, (_, value: unknown) =>
      isObject(value) && 'reason' in value ? { lastTransitionTime, ...value } : value,
    );
    const path = objectPath(this.resourceOf(object.kind), keyOf(object), 'status');
    const body = toJson({ ...object, status: JSON.parse(dated) as Json });
    this.write(path, {
      method: 'PUT',
      path,
      body,
      because: ['{}: {}', object.metadata.name, summary],
    });
  }

  /** Sends a write, unless the previous one for this object is open. A failure is retried. */
  private write(id: string, request: ApiRequest, gateway?: ApiObject): void {
    const { process } = this.client;
    if ((this.blockedUntil.get(id) ?? 0) > process.site.now) return;
    this.blockedUntil.set(id, Infinity);
    const onResponse = (response: Parameters<typeof isOk>[0]) => {
      // After a conflict, the cache is about to receive the newer object.
      if (isOk(response) || response.status === 409) {
        this.blockedUntil.delete(id);
        if (!isOk(response)) process.after(conflictMs, 'retry');
        return;
      }
      this.blockedUntil.set(id, process.site.now + retryMs - 1);
      process.after(retryMs, 'retry');
      if (response.status === 404) return;
      log(process, `Failed to write ${id}`, errorOf(response));
      const message = `Failed to create or update nginx resource: ${errorOf(response)}`;
      if (gateway !== undefined)
        this.recorder.record(gateway, { type: 'Warning', reason: 'CreateOrUpdateFailed', message });
    };
    this.client.request(request, onResponse, 10_000);
  }

  /** Reports the kinds and fields that are not simulated, in the log and as Events. */
  private reportSettings({ gateways, routes }: Graph): void {
    const { process } = this.client;
    const before = this.reported;
    this.reported = new Map();
    const report = (object: ApiObject, declaration: SettingsDeclaration, given: GivenSetting[]) => {
      const subject = `${object.kind} ${keyOf(object)}`;
      this.reported.set(subject, declaration);
      for (const message of reportNotSimulated(process, declaration, given, subject))
        this.recorder.record(object, { type: 'Warning', reason: 'NotSimulated', message });
    };
    const specOf = (object: ApiObject) => (object as ApiObject & { spec: Fields }).spec;
    for (const proxy of gateways.flatMap(({ parameters }) => parameters))
      report(
        proxy,
        nginxProxyFields,
        settingsOfFields(listConfigFields(nginxProxyFields, specOf(proxy))),
      );
    for (const { source } of routes.keys()) {
      const filters = source.spec.rules?.flatMap((rule) => rule.filters ?? []) ?? [];
      const names = [source.kind, ...filters.map(({ type }) => type ?? '')];
      report(
        source,
        fabricFeatures,
        names.map((name) => [name, '']),
      );
    }
    for (const { source } of gateways)
      if ('tls' in source.spec) report(source, fabricFeatures, [['Gateway.tls', '']]);
    const policies = fabricResources().filter(({ kind }) => kind.endsWith('Policy'));
    for (const { kind } of [...policies, ...this.optional])
      for (const object of this.list(kind)) report(object, fabricFeatures, [[kind, '']]);
    const own = this.get(
      'NginxGateway',
      `${process.env['POD_NAMESPACE']}/${this.flags.get('config')}`,
    );
    if (own !== undefined) {
      const fields = listConfigFields(fabricFeatures, specOf(own), 'NginxGateway.');
      report(own, fabricFeatures, settingsOfFields(fields));
    }
    for (const [subject, declaration] of before)
      if (!this.reported.has(subject)) reportNotSimulated(process, declaration, [], subject);
  }
}

/** Removes the fields that are undefined. */
const toJson = (value: unknown): Json => JSON.parse(JSON.stringify(value)) as Json;
