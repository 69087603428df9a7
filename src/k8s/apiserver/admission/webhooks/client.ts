/**
 * Calls a webhook: resolves its Service, connects over the node's network, and posts an
 * AdmissionReview. Follows apiserver pkg/util/webhook/client.go, the aggregator's service resolvers,
 * and admission/plugin/webhook/request.
 */
import type { Service } from '../../../../api/types.gen.ts';
import type { CloseReason, Endpoint } from '../../../../host/index.ts';
import { showNote } from '../../../../host/notes/not-simulated.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { decodeBase64 } from '../../../../lib/formats/base64.ts';
import { type JsonObject, isObject } from '../../../../lib/json.ts';
import { publicCaVerifyOptions, verifyOptionsFor } from '../../../../lib/x509/verify.ts';
import { plainHttpResponseError } from '../../../client/tls-port.ts';
import type { ApiRequest, ApiResponse, ServerMessage } from '../../../client/wire.ts';
import { type RequestContext, pause } from '../../request-context.ts';
import type { Webhook } from './matching.ts';
import { type AdmissionResponse, readReview } from './review.ts';
import { leadsToStandIn } from '../../stand-in-controllers.ts';

const pollMs = 1;

/** Returns the webhook's response, or the error text that follows `failed calling webhook "…": `. */
export function* callWebhook(
  context: RequestContext,
  hook: Webhook,
  request: JsonObject,
  isMutating: boolean,
): Coroutine<AdmissionResponse | string> {
  const result = yield* postReview(context, hook, request);
  if (typeof result === 'string') return `failed to call webhook: ${result}`;
  const { body } = result;
  // The servers of add-ons send objects, which need no check.
  if (isObject(body) && isObject(body['response'])) return body['response'] as AdmissionResponse;
  return readReview(typeof body === 'string' ? body : JSON.stringify(body), request, isMutating);
}

/** Returns a successful response, or the error of Go's client. */
function* postReview(
  context: RequestContext,
  hook: Webhook,
  request: JsonObject,
): Coroutine<ApiResponse | string> {
  const seconds = hook.timeoutSeconds ?? 10;
  const post = (problem: string) => `Post "${urlOf(hook)}?timeout=${seconds}s": ${problem}`;
  const { service } = hook.clientConfig;
  if (service === undefined) {
    showNote(context.server, 'notSimulated', { what: 'clientConfig.url' });
    return post(`dial tcp: lookup ${hostOf(urlOf(hook))}: no such host`);
  }
  const services = context.server.registry.named('services');
  const found = services?.cache.get(services.key(service.namespace, service.name))?.object;
  if (found === undefined) return post(`service "${service.name}" not found`);
  if (leadsToStandIn(context.server, found as Service)) {
    const warning = `Kubarium skips the webhooks of ${service.name}, which is a stand-in.`;
    return { status: 200, body: { response: { allowed: true, warnings: [warning] } } };
  }
  const port = service.port ?? 443;
  const problem = serviceProblem(found as Service, port);
  if (problem !== undefined) return post(problem);
  const ip = (found as Service).spec?.clusterIP ?? '';
  const host = hostOf(urlOf(hook));
  const authority = decodeBase64(hook.clientConfig.caBundle ?? '');
  const review: ApiRequest = {
    method: 'POST',
    path: service.path ?? '/',
    query: { timeout: `${seconds}s` },
    headers: { host, 'content-type': 'application/json' },
    trust: verifyOptionsFor(authority, host) ?? publicCaVerifyOptions(host),
    body: { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', request },
  };
  const result = yield* exchange(context, { ip, port }, review, seconds * 1000);
  if (typeof result === 'string') return post(result);
  const { status, body } = result;
  if (status === 0) return post(String(body));
  if (status === 404) return 'the server could not find the requested resource';
  if (status >= 300)
    return `the server responded with the status code ${status} but did not return more information`;
  return result;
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

/** Sends a request over a new connection. Returns the response, or Go's error text. */
function* exchange(
  context: RequestContext,
  { ip, port }: Endpoint,
  request: ApiRequest,
  timeoutMs: number,
): Coroutine<ApiResponse | string> {
  const { process, site } = context.server;
  const until = site.now + timeoutMs;
  let outcome: ApiResponse | string | undefined;
  const connection = process.net.connect(
    process,
    { ip, port },
    {
      opened: (open) => open.send({ type: 'request', id: 1, request }, `POST ${request.path}`),
      received: (payload) => {
        const message = payload as ServerMessage;
        outcome ??= message.type === 'response' ? message.response : plainHttpResponseError;
      },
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
