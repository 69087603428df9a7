/**
 * ComponentStatuses are not stored: each request probes the components. The real server probes the
 * scheduler, the controller manager and each etcd server
 * (pkg/registry/core/componentstatus/rest.go). Here, etcd's health is the state of the API server's
 * own connection to it.
 */
import { StatusError, methodNotAllowed, notFound } from '../../../api/status.ts';
import type { ApiObject } from '../../../api/object.ts';
import { httpRequest } from '../../../host/net/http.ts';
import type { Connection } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { type RequestContext, jsonResponse, statusResponse } from '../request-context.ts';
import { present, presentList } from '../present.ts';
import type { Resource } from '../resource.ts';
import type { StoredEntry } from '../stored.ts';
import { fromTls, overTls, plainHttpResponseError } from '../../client/tls-port.ts';

interface Health {
  readonly isHealthy: boolean;
  readonly message: string;
}

type Probe = (context: RequestContext, found: (health: Health) => void) => void;

const probes: Readonly<Record<string, Probe>> = {
  'controller-manager': (context, found) => probe(context, 10_257, found),
  scheduler: (context, found) => probe(context, 10_259, found),
  'etcd-0': ({ server }, found) =>
    found(server.etcd.isConnected ? healthy : unhealthy('context deadline exceeded')),
};

const healthy: Health = { isHealthy: true, message: 'ok' };
const unhealthy = (message: string): Health => ({ isHealthy: false, message });

/** The probe timeout, from pkg/probe/http. */
const probeTimeoutMs = 20_000;

// oxlint-disable-next-line require-yield -- it answers when the components have
export function* componentStatus(context: RequestContext): Coroutine<ApiResponse | undefined> {
  const { verb, name } = context.route;
  const resource = context.route.resource as Resource;
  if (verb !== 'get' && verb !== 'list') throw new StatusError(methodNotAllowed());
  const names = Object.keys(probes).filter((one) => verb === 'list' || one === name);
  const found = new Map<string, Health>();
  const respond = () => {
    if (found.size < names.length) return;
    const entries = names.map((one) => entryOf(one, found.get(one) as Health));
    const [first] = entries;
    if (verb === 'list') {
      context.stream.respond(
        jsonResponse(
          context,
          200,
          presentList(context, resource, entries, { resourceVersion: '' }),
        ),
      );
    } else if (first !== undefined)
      context.stream.respond(jsonResponse(context, 200, present(context, resource, first)));
    else context.stream.respond(statusResponse(context, notFound(resource.kind, name)));
  };
  for (const one of names) {
    probes[one]?.(context, (health) => {
      found.set(one, health);
      respond();
    });
  }
  if (names.length === 0) respond();
  return undefined;
}

/** Probes a component's /healthz on the API server's own machine. */
function probe(
  { server: { process } }: RequestContext,
  port: number,
  found: (health: Health) => void,
) {
  let isOver = false;
  const finish = (health: Health) => {
    if (isOver) return;
    isOver = true;
    found(health);
    connection.close();
  };
  const failed = (problem: string) =>
    finish(
      unhealthy(`Get "https://127.0.0.1:${port}/healthz": dial tcp 127.0.0.1:${port}: ${problem}`),
    );
  const connection: Connection = process.net.connect(
    process,
    { ip: '127.0.0.1', port },
    {
      opened: (opened) => opened.send(overTls(httpRequest('GET', '/healthz')), 'GET /healthz'),
      received: (payload) => {
        const { status, body = plainHttpResponseError } = fromTls(payload) ?? {};
        finish(status === 200 ? healthy : unhealthy(body));
      },
      closed: (reason) =>
        failed(reason === 'refused' ? 'connect: connection refused' : 'i/o timeout'),
    },
    { timeoutMs: probeTimeoutMs, detail: 'brief' },
  );
}

function entryOf(name: string, { isHealthy, message }: Health): StoredEntry {
  const status = isHealthy ? 'True' : 'False';
  const object = {
    apiVersion: 'v1',
    kind: 'ComponentStatus',
    metadata: { name },
    conditions: [{ type: 'Healthy', status, message }],
  } as unknown as ApiObject;
  return { key: name, object, modRevision: 0, history: undefined };
}
