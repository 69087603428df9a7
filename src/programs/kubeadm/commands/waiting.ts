/**
 * Waits for the kubelet, and then for the three control plane components in parallel. Follows
 * cmd/kubeadm/app/util/apiclient/wait.go.
 */
import { formatGoDuration } from '../../../lib/go/duration.ts';
import { type Endpoint, sleep } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ControlPlaneMachine } from '../configuration.ts';
import {
  sendRequest,
  type KubeadmCall,
  errorMessageOf,
  KubeadmError,
  aggregateErrors,
} from './call.ts';
import { exchange } from '../../../host/net/exchange.ts';
import { httpRequest, isHttpResponse } from '../../../host/net/http.ts';

const periodMs = 500;
/** A short timeout, so that one unresponsive component does not delay checking the others. */
const requestTimeoutMs = 2_000;

/** Checks a component's health endpoint. Returns the error, or undefined if it is healthy. */
function* checkHealth(
  call: KubeadmCall,
  server: Endpoint,
  url: string,
): Coroutine<string | undefined> {
  const request = { method: 'GET', path: url.slice(url.lastIndexOf('/')) } as const;
  const response = yield* sendRequest(call, { server, timeoutMs: requestTimeoutMs }, request);
  if (response.status === 200) return undefined;
  return response.status === 0
    ? `Get "${url}": ${errorMessageOf(response)}`
    : `status: ${response.status}`;
}

/** Checks the kubelet's health endpoint, which uses plain HTTP. */
function* checkKubeletHealth({ process }: KubeadmCall, url: string): Coroutine<string | undefined> {
  const result = yield* exchange(
    process,
    { ip: '127.0.0.1', port: 10_248 },
    httpRequest('GET', '/healthz'),
    { note: 'GET /healthz', timeoutMs: requestTimeoutMs },
  );
  if (result.type === 'failure') {
    const isRefused = result.reason === 'refused';
    return `Get "${url}": ${isRefused ? 'dial tcp 127.0.0.1:10248: connect: connection refused' : 'context deadline exceeded'}`;
  }
  const status = isHttpResponse(result.payload) ? result.payload.status : 0;
  return status === 200 ? undefined : `status: ${status}`;
}

/** Waits until the kubelet is healthy. After four minutes it throws, with troubleshooting help. */
export function* waitForKubelet(call: KubeadmCall): Coroutine {
  if (call.isDryRun) return;
  const limitMs = call.timeoutMs('kubeletHealthCheck');
  const limit = formatGoDuration(limitMs);
  const { site } = call.process;
  const url = 'http://127.0.0.1:10248/healthz';
  const startedAt = site.now;
  const after = () => formatGoDuration(site.now - startedAt);
  call.println(
    `[kubelet-check] Waiting for a healthy kubelet at ${url}. This can take up to ${limit}`,
  );
  call.trace({ event: 'wait', for: 'kubelet', dueAt: startedAt + limitMs });
  yield* sleep(periodMs);
  for (;;) {
    const problem = yield* checkKubeletHealth(call, url);
    if (problem === undefined) break;
    if (site.now - startedAt >= limitMs) {
      call.println(`[kubelet-check] The kubelet is not healthy after ${after()}\n\n${kubeletHelp}`);
      throw new KubeadmError(
        'failed while waiting for the kubelet to start: The HTTP call equal to ' +
          `'curl -sSL ${url}' returned error: ${problem}\n`,
      );
    }
    yield* sleep(periodMs);
  }
  call.println(`[kubelet-check] The kubelet is healthy after ${after()}`);
}

const kubeletHelp = `Unfortunately, an error has occurred, likely caused by:
	- a kubelet that has not started
	- a setting of the node that makes the kubelet fail, such as disabled cgroups

These commands show the kubelet's state and its log:
	- 'systemctl status kubelet'
	- 'journalctl -xeu kubelet'
`;

interface Component {
  readonly name: string;
  readonly server: Endpoint;
  readonly path: string;
}

/** Waits until the control plane is healthy. After four minutes it throws, with help for crictl. */
export function* waitForControlPlane(call: KubeadmCall, machine: ControlPlaneMachine): Coroutine {
  if (call.isDryRun) return;
  const limitMs = call.timeoutMs('controlPlaneComponentHealthCheck');
  const limit = formatGoDuration(limitMs);
  const { site } = call.process;
  const local = (port: number) => ({ ip: '127.0.0.1', port });
  const components: readonly Component[] = [
    {
      name: 'kube-apiserver',
      server: { ip: machine.advertiseAddress, port: machine.bindPort },
      path: '/livez',
    },
    { name: 'kube-controller-manager', server: local(10_257), path: '/healthz' },
    { name: 'kube-scheduler', server: local(10_259), path: '/livez' },
  ];
  const url = ({ server, path }: Component) => `https://${server.ip}:${server.port}${path}`;
  call.println(
    '[control-plane-check] Waiting for healthy control plane components. This can take up to ' +
      limit,
  );
  for (const component of components) {
    call.println(`[control-plane-check] Checking ${component.name} at ${url(component)}`);
  }
  const startedAt = site.now;
  const after = () => formatGoDuration(site.now - startedAt);
  call.trace({ event: 'wait', for: 'control-plane', dueAt: startedAt + limitMs });
  let waiting = components;
  const errors = new Map<Component, string | undefined>();
  for (;;) {
    const still: Component[] = [];
    for (const component of waiting) {
      errors.set(component, yield* checkHealth(call, component.server, url(component)));
      if (errors.get(component) === undefined) {
        call.println(`[control-plane-check] ${component.name} is healthy after ${after()}`);
      } else still.push(component);
    }
    waiting = still;
    if (waiting.length === 0) return;
    if (site.now - startedAt >= limitMs) break;
    yield* sleep(periodMs);
  }
  for (const { name } of waiting) {
    call.println(`[control-plane-check] ${name} is not healthy after ${after()}`);
  }
  call.println(`\n${containerHelp}`);
  const problems = waiting.map(
    (each) => `${each.name} check failed at ${url(each)}: ${errors.get(each)}`,
  );
  throw new KubeadmError(
    `failed while waiting for the control plane to start: ${aggregateErrors(problems)}`,
  );
}

const crictl = 'crictl --runtime-endpoint unix:///var/run/containerd/containerd.sock';
const containerHelp = `A control plane component may have crashed or exited when started by the container runtime.
kubectl needs the API server, so ask the container runtime instead.
List the containers, and look for one that has exited:
	- '${crictl} ps -a | grep kube | grep -v pause'
	Then read its log:
	- '${crictl} logs CONTAINERID'
`;
