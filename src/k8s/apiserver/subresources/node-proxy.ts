/**
 * Proxies logs, exec, attach and port-forward to the kubelet of the Pod's node, on port 10250, with
 * the same messages. Follows pkg/registry/core/pod/rest/{log,subresources}.go and strategy.go.
 */
import { kubeletClientProblem } from '../tls.ts';
import type { CloseReason, Connection } from '../../../host/index.ts';
import {
  type Status,
  StatusError,
  badRequest,
  internalError,
  serviceUnavailable,
} from '../../../api/status.ts';
import type { Node, Pod } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import {
  type ApiRequest,
  type ApiResponse,
  channels,
  type ServerMessage,
} from '../../client/wire.ts';
import { type RequestContext, param, plainFailure, statusResponse } from '../request-context.ts';
import type { Resource } from '../resource.ts';
import { findEntry } from '../verbs/get.ts';

export const kubeletPort = 10_250;

/** The kubelet's paths (pkg/kubelet/server/server.go). */
const kubeletPaths: Readonly<Record<string, string>> = {
  log: 'containerLogs',
  exec: 'exec',
  attach: 'attach',
  portforward: 'portForward',
};

export function* nodeProxy(context: RequestContext): Coroutine<ApiResponse | undefined> {
  const { object } = yield* findEntry(context, context.route.resource as Resource);
  const pod = object as Pod;
  const isForward = context.route.subresource === 'portforward';
  const container = isForward ? '' : containerOf(pod, param(context, 'container'));
  // A request that cannot be upgraded has no streams (apimachinery pkg/util/proxy/upgradeaware.go).
  if (context.request.headers?.['upgrade'] === '') {
    throw new StatusError(badRequest('Upgrade request required'));
  }
  const nodeName = pod.spec?.nodeName ?? '';
  if (nodeName === '') {
    // An unscheduled Pod has no logs yet.
    if (context.route.subresource === 'log') return { status: 200, headers: plain, body: '' };
    throw new StatusError(badRequest(`pod ${pod.metadata.name} does not have a host assigned`));
  }
  forwardTo(context, nodeName, kubeletRequest(context, pod, container));
  return undefined;
}

const plain = Object.freeze({ 'content-type': 'text/plain' });

/** Returns the requested or only container. Otherwise throws the error of strategy.go. */
function containerOf({ metadata, spec }: Pod, asked: string): string {
  const names = (spec?.containers ?? []).map(({ name }) => name);
  const initial = (spec?.initContainers ?? []).map(({ name }) => name);
  const debug = (spec?.ephemeralContainers ?? []).map(({ name }) => name);
  if (asked !== '') {
    if ([...names, ...initial, ...debug].includes(asked)) return asked;
    throw new StatusError(badRequest(`container ${asked} is not valid for pod ${metadata.name}`));
  }
  if (names.length === 1 && initial.length === 0 && debug.length === 0) return names[0] as string;
  if (names.length === 1 && initial.length > 0)
    return throwAmbiguousContainer(metadata.name, names, initial);
  if (names.length === 0) {
    throw new StatusError(
      badRequest(`a container name must be specified for pod ${metadata.name}`),
    );
  }
  return throwAmbiguousContainer(metadata.name, names, initial);
}

function throwAmbiguousContainer(
  pod: string,
  names: readonly string[],
  initial: readonly string[],
): never {
  const inits =
    initial.length === 0 ? '' : ` or one of the init containers: [${initial.join(' ')}]`;
  throw new StatusError(
    badRequest(
      `a container name must be specified for pod ${pod}, ` +
        `choose one of: [${names.join(' ')}]${inits}`,
    ),
  );
}

function nodeOf(context: RequestContext, name: string): Node | undefined {
  const nodes = context.server.registry.named('nodes') as Resource;
  return nodes.cache.get(nodes.key('', name))?.object as Node | undefined;
}

/** Returns a node's InternalIP. Throws upstream's error if it has none. */
export function nodeAddressOf(context: RequestContext, name: string): string {
  const node = nodeOf(context, name);
  const address = node?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
  if (address !== undefined) return address;
  throw new StatusError(
    node === undefined
      ? internalError(`nodes "${name}" not found`)
      : internalError('no preferred addresses found; known addresses: []'),
  );
}

function kubeletRequest(context: RequestContext, { metadata }: Pod, container: string): ApiRequest {
  const { request, route } = context;
  const { container: _, ...query } = request.query ?? {};
  const base = `/${kubeletPaths[route.subresource]}/${metadata.namespace}/${metadata.name}`;
  return {
    method: request.method,
    path: container === '' ? base : `${base}/${container}`,
    query: { ...query, podUID: metadata.uid },
    ...(request.headers === undefined ? {} : { headers: request.headers }),
    credential: {
      type: 'certificate',
      commonName: 'kube-apiserver-kubelet-client',
      organizations: ['system:masters'],
    },
    ...(request.because === undefined ? {} : { because: request.because }),
  };
}

/** Opens one connection to the kubelet for one stream. When either side ends, so does the other. */
export function forwardTo(context: RequestContext, nodeName: string, request: ApiRequest): void {
  const ip = nodeAddressOf(context, nodeName);
  const port =
    nodeOf(context, nodeName)?.status?.daemonEndpoints?.kubeletEndpoint?.Port || kubeletPort;
  const { process } = context.server;
  const { stream } = context;
  let isOver = false;
  let hasBegun = false;
  const finish = () => {
    isOver = true;
    connection.close();
  };
  const fail = (problem: string) => {
    if (isOver) return;
    isOver = true;
    if (!hasBegun)
      failStream(
        context,
        statusResponse(context, kubeletUnreachable(context, `${ip}:${port}`, request, problem)),
      );
    stream.end();
  };
  const connection: Connection = process.net.connect(
    process,
    { ip, port },
    {
      opened: (opened) => {
        opened.command = context.command ?? 0;
        const problem = kubeletClientProblem(context.server);
        if (problem === undefined)
          return opened.send(
            { type: 'request', id: 1, request },
            `${request.method} ${request.path}`,
          );
        fail(problem);
        opened.close();
      },
      received: (payload) => {
        const message = payload as ServerMessage;
        if (message.type === 'response' && message.response.status === 0) {
          fail(String(message.response.body));
          connection.close();
        } else if (message.type === 'response') {
          hasBegun = message.isStream === true;
          if (hasBegun) stream.begin(message.response);
          else {
            failStream(context, message.response);
            finish();
          }
        } else if (message.type === 'data') {
          stream.data(message.channel, message.text, message.isEnd);
        } else if (message.type === 'end') {
          stream.end();
          finish();
        }
      },
      closed: (reason) => fail(`dial tcp ${ip}:${port}: ${dialProblems[reason] ?? 'EOF'}`),
    },
    { timeoutMs: dialTimeoutMs },
  );
  stream.received = (channel, text, isEnd) => {
    if (!isOver)
      connection.send({ type: 'data', id: 1, channel, text, ...(isEnd ? { isEnd } : {}) });
  };
  stream.ended = finish;
}

/** Whether the client uses WebSocket v5, whose stream is opened before the kubelet is contacted. */
const isTranslated = ({ request, route }: RequestContext): boolean =>
  (route.subresource === 'exec' || route.subresource === 'attach') &&
  (request.headers?.['sec-websocket-protocol'] ?? '').includes('v5.channel.k8s.io');

/**
 * Reports that no stream was opened. A WebSocket v5 client gets the error on its error channel,
 * worded by the API server's own client (apiserver pkg/util/proxy/streamtranslator.go).
 */
function failStream(context: RequestContext, response: ApiResponse): void {
  const { stream } = context;
  if (!isTranslated(context)) return stream.respond(response);
  const { body } = response;
  const status =
    typeof body === 'string' ? internalError(`unable to upgrade connection: ${body.trim()}`) : body;
  stream.begin({ status: 101, body: null });
  stream.data(channels.error, JSON.stringify(status));
  stream.end();
}

/** The timeout for connecting to a kubelet (the dialer in kubelet/client). */
const dialTimeoutMs = 30_000;

const dialProblems: Partial<Record<CloseReason, string>> = {
  refused: 'connect: connection refused',
  unreachable: 'connect: no route to host',
  timeout: 'i/o timeout',
};

/**
 * Returns the error for an unreachable kubelet. Logs are an ordinary request; the others are
 * translated (apiserver pkg/util/proxy).
 */
// oxlint-disable-next-line max-params -- the context, the kubelet, the request and the error
function kubeletUnreachable(
  context: RequestContext,
  address: string,
  request: ApiRequest,
  problem: string,
): Status {
  const { subresource } = context.route;
  if (subresource === 'proxy') {
    const text = `error trying to reach service: ${problem}`;
    return serviceUnavailable(text);
  }
  const isLog = subresource === 'log';
  if (!isLog && !isTranslated(context)) {
    return plainFailure(500, `error dialing backend: ${problem}`);
  }
  const query = Object.entries(request.query ?? {})
    .filter(([key]) => key !== 'podUID')
    .flatMap(([key, value]) => [value].flat().map((one) => [key, one] as const))
    .map(([key, value]) => (isLog ? `${key}=${value}` : kubeletParameter(key, value)))
    .toSorted(byParameter)
    .join('&');
  const url = `https://${address}${request.path}${query === '' ? '' : `?${query}`}`;
  const failed = `${JSON.stringify(url)}: ${problem}`;
  return isLog
    ? plainFailure(500, `Get ${failed}`)
    : internalError(`error sending request: Post ${failed}`);
}

/** The kubelet's query parameters for the streams (pkg/kubelet/types… remotecommand constants). */
const streamParameters: Readonly<Record<string, string>> = {
  stdin: 'input=1',
  stdout: 'output=1',
  stderr: 'error=1',
  tty: 'tty=1',
};

/** Sorts query parameters by name, as Go does. A command's arguments keep their order. */
function byParameter(one: string, other: string): number {
  const [a = '', b = ''] = [one, other].map((text) => text.slice(0, text.indexOf('=')));
  return a < b ? -1 : a > b ? 1 : 0;
}

const kubeletParameter = (key: string, value: unknown): string =>
  streamParameters[key] ?? `${key}=${encodeURIComponent(String(value))}`;
