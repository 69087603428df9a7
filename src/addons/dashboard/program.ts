/**
 * The server of the Dashboard and of Headlamp: its start, its keys and its port. Upstream:
 * kubernetes/dashboard v2.7.0, src/app/backend/dashboard.go.
 *
 * Simplified (Dashboard): The Dashboard v2.7.0 and Headlamp show the same pages, in Kubarium's own
 * design and in English. They are rendered in the Pod, without scripts, so they change only when you
 * reload them. You can view objects and logs, scale and delete. There are no forms to create or edit
 * objects, and no shell, search, graphs, settings or custom resources. You sign in with a token, not
 * with a kubeconfig. The cookie is signed, but not encrypted.
 */
import type { Secret } from '../../api/types.gen.ts';
import type { Connection, Daemon, Process, Program } from '../../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpResponse,
  responseFor,
} from '../../host/net/http.ts';
import { httpConnection, listenOrExit, sendResponse } from '../../images/http-server.ts';
import { type ApiClient, exitingDaemon, isOk } from '../../k8s/client/index.ts';
import { fromTlsRequest, rejectPlainHttp, toTlsResponse } from '../../k8s/client/tls-port.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { encodeBase64 } from '../../lib/formats/base64.ts';
import type { Json } from '../../lib/json.ts';
import { callOne, errorOf, runHandler } from './api-calls.ts';
import { dashboardFlags, headlampFlags } from './flags.ts';
import { handleRequest } from './routes.ts';
import { log, startClient } from './start-up.ts';
import type { ServerSettings } from './visit.ts';

export const dashboard: Program = {
  name: 'dashboard',
  onSigterm: 'go',
  start: startDashboard,
};
export const headlamp: Program = {
  name: 'headlamp-server',
  onSigterm: { exitCode: 0 },
  start: startHeadlamp,
};

function startDashboard(process: Process): Daemon {
  const started = startClient(process, dashboardFlags, 'dashboard/v2.7.0');
  if (started === undefined) return exitingDaemon(process, 2);
  const { client, flags } = started;
  const isSet = (name: string) => flags.get(name) === 'true';
  const namespace = flags.get('namespace') ?? process.env['POD_NAMESPACE'] ?? 'kube-system';
  const hasTls = isSet('auto-generate-certificates');
  const port = hasTls ? (flags.get('port') ?? 8443) : (flags.get('insecure-port') ?? 9090);
  const ip = flags.get(hasTls ? 'bind-address' : 'insecure-bind-address') ?? '127.0.0.1';
  log(process, `Using namespace: ${namespace}`);
  runHandler(client, loadKeys(process, namespace), (keys) => {
    if (keys === undefined) return process.end(2);
    log(process, `Serving ${hasTls ? 'securely on HTTPS' : 'insecurely on HTTP'} port: ${port}`);
    serve(client, `${ip}:${port}`, {
      ...keys,
      title: 'Kubernetes Dashboard',
      cookieName: 'jweToken',
      hasTls,
      hasLogin: hasTls || isSet('enable-insecure-login'),
      needsSecureAccess: true,
      canSkipLogin: isSet('enable-skip-login'),
      sessionSeconds: Number(flags.get('token-ttl') ?? 900),
      metrics: flags.get('metrics-provider') === 'none' ? 'none' : { scraperIn: namespace },
    });
  });
  return {};
}

function startHeadlamp(process: Process): Daemon {
  const started = startClient(process, headlampFlags, 'headlamp');
  if (started === undefined) return exitingDaemon(process, 2);
  const address = `:${started.flags.get('port') ?? 4466}`;
  log(process, `Listen address: ${address}`);
  serve(started.client, address, {
    // Headlamp keeps no keys. Its cookie only carries the token, which the API server verifies.
    csrfKey: '',
    cookieKey: '',
    title: 'Headlamp',
    cookieName: 'headlamp-auth-main.0',
    hasTls: false,
    hasLogin: true,
    needsSecureAccess: false,
    canSkipLogin: false,
    sessionSeconds: 86_400,
    metrics: 'api',
  });
  return {};
}

/** Reads the keys from their Secrets, so that all replicas and restarts accept the same cookies. */
function* loadKeys(
  process: Process,
  namespace: string,
): Coroutine<Pick<ServerSettings, 'csrfKey' | 'cookieKey'> | undefined> {
  const secrets = `/api/v1/namespaces/${encodeURIComponent(namespace)}/secrets/kubernetes-dashboard`;
  log(process, 'Initializing csrf token from kubernetes-dashboard-csrf secret');
  const csrfKey = yield* loadKey(process, `${secrets}-csrf`, 'csrf');
  const cookieKey = csrfKey && (yield* loadKey(process, `${secrets}-key-holder`, 'priv'));
  return csrfKey && cookieKey ? { csrfKey, cookieKey } : undefined;
}

/** Returns a Secret's key, which is generated if it is empty. Prints the error if that fails. */
function* loadKey(process: Process, path: string, field: string): Coroutine<string | undefined> {
  let response = yield* callOne({ method: 'GET', path });
  const secret = response.body as unknown as Secret;
  if (isOk(response) && !secret.data?.[field]) {
    const { choices } = process.site;
    const key = encodeBase64(choices.choose(`key Dashboard ${field}`, process.random.uuid()));
    const body = { ...secret, data: { ...secret.data, [field]: key } } as unknown as Json;
    response = yield* callOne({ method: 'PUT', path, body });
    // Another replica was faster.
    if (response.status === 409) response = yield* callOne({ method: 'GET', path });
  }
  if (isOk(response)) return (response.body as unknown as Secret).data?.[field];
  process.printError(`panic: ${errorOf(response)}\n`);
  return undefined;
}

const unknownAuthority =
  'tls: failed to verify certificate: x509: certificate signed by unknown authority';

function serve(client: ApiClient, address: string, settings: ServerSettings): void {
  const { process } = client;
  const answer = (request: HttpRequest, from: Connection, send: (sent: HttpResponse) => void) => {
    if (request.headers['user-agent']?.startsWith('kube-probe/') === true)
      return send(httpResponse(200, 'ok\n'));
    runHandler(client, handleRequest(settings, request, process.site.clock), (response) => {
      log(process, `${request.method} ${request.path} from ${from.remote.ip}: ${response.status}`);
      if (from.isOpen) send(response);
    });
  };
  const receivedOverTls = (payload: unknown, from: Connection) => {
    const tls = rejectPlainHttp(payload, from) ? undefined : fromTlsRequest(payload);
    if (tls === undefined) return;
    const send = (sent: HttpResponse) =>
      from.send(
        toTlsResponse(tls.id, responseFor(tls.request, sent)),
        `${sent.status} ${sent.reason}`,
      );
    // The certificate is self-signed.
    if (tls.trust === undefined) answer(tls.request, from, send);
    else from.send(toTlsResponse(tls.id, httpResponse(0, unknownAuthority)), 'TLS alert');
  };
  listenOrExit(process, address, () =>
    settings.hasTls
      ? { received: receivedOverTls }
      : httpConnection((request, from) => {
          answer(request, from, (sent) => sendResponse(from, request, sent));
          return undefined;
        }),
  );
}
