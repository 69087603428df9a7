/**
 * Calls a webhook: resolves its Service, connects over the node's network, and starts TLS. Follows
 * apiserver pkg/util/webhook/client.go and the aggregator's service resolvers. Every call fails,
 * with Go's error text, because no simulated webhook server has a certificate: whatever listens
 * responds in plain HTTP.
 */
import type { Service } from '../../../../api/types.gen.ts';
import type { CloseReason } from '../../../../host/index.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { type RequestContext, pause } from '../../request-context.ts';
import type { Webhook } from './matching.ts';

const pollMs = 1;

/** Calls the webhook and returns the error text that follows `failed to call webhook: `. */
export function* callWebhook(context: RequestContext, hook: Webhook): Coroutine<string> {
  const seconds = hook.timeoutSeconds ?? 10;
  const post = (problem: string) => `Post "${urlOf(hook)}?timeout=${seconds}s": ${problem}`;
  const { service } = hook.clientConfig;
  if (service === undefined) return post(`dial tcp: lookup ${hostOf(urlOf(hook))}: no such host`);
  const services = context.server.registry.named('services');
  const found = services?.cache.get(services.key(service.namespace, service.name))?.object;
  if (found === undefined) return post(`service "${service.name}" not found`);
  const port = service.port ?? 443;
  const problem = serviceProblem(found as Service, port);
  if (problem !== undefined) return post(problem);
  const ip = (found as Service).spec?.clusterIP ?? '';
  return post(yield* dialProblem(context, ip, port, seconds * 1000));
}

function serviceProblem({ metadata, spec }: Service, port: number): string | undefined {
  if (!(spec?.ports ?? []).some((one) => one.port === port)) {
    return `no service port ${port} found for service "${metadata.name}"`;
  }
  if (spec?.clusterIP && spec.clusterIP !== 'None') return undefined;
  return `service type "${spec?.type ?? ''}" is not supported`;
}

function urlOf({ clientConfig: { service, url = '' } }: Webhook): string {
  if (service === undefined) return url;
  const { name, namespace, path = '', port = 443 } = service;
  return `https://${name}.${namespace}.svc:${port}${path.startsWith('/') ? path : `/${path}`}`;
}

const hostOf = (url: string): string => /^https:\/\/([^/:]+)/.exec(url)?.[1] ?? url;

const dialErrors: Readonly<Record<CloseReason, string>> = {
  refused: 'connect: connection refused',
  unreachable: 'connect: no route to host',
  reset: 'read: connection reset by peer',
  closed: 'EOF',
  timeout: 'i/o timeout',
};

function* dialProblem(
  context: RequestContext,
  ip: string,
  port: number,
  timeoutMs: number,
): Coroutine<string> {
  const { process, site } = context.server;
  const until = site.now + timeoutMs;
  let outcome: string | undefined;
  const connection = process.net.connect(
    process,
    { ip, port },
    {
      opened: () => (outcome ??= 'http: server gave HTTP response to HTTPS client'),
      received: () => undefined,
      closed: (reason) => (outcome ??= `dial tcp ${ip}:${port}: ${dialErrors[reason]}`),
    },
  );
  try {
    while (outcome === undefined && site.now < until) yield* pause(pollMs);
  } finally {
    connection.close();
  }
  return outcome ?? 'context deadline exceeded';
}
