/**
 * How kubeadm waits: first for the kubelet, then for the three components of the control plane, all
 * at once. Follows cmd/kubeadm/app/util/apiclient/wait.go.
 */
import { formatGoDuration } from '../../../lib/go/duration.ts';
import { type Endpoint, sleep } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ControlPlaneMachine } from '../configuration.ts';
import { ask, type Call, messageOf, Refusal, together } from './call.ts';
import { exchange } from '../../../host/net/exchange.ts';
import { httpRequest, isHttpResponse } from '../../../host/net/http.ts';

const periodMs = 500;
/** One who does not answer must not keep the others from being asked. */
const answerMs = 2_000;

/** What is wrong with somebody there; undefined when it says that it is well. */
function* ailmentOf(call: Call, server: Endpoint, url: string): Coroutine<string | undefined> {
  const request = { method: 'GET', path: url.slice(url.lastIndexOf('/')) } as const;
  const response = yield* ask(call, { server, timeoutMs: answerMs }, request);
  if (response.status === 200) return undefined;
  return response.status === 0
    ? `Get "${url}": ${messageOf(response)}`
    : `status: ${response.status}`;
}

/** The same of the kubelet, whose port for that has no TLS. */
function* kubeletAilment({ process }: Call, url: string): Coroutine<string | undefined> {
  const result = yield* exchange(
    process,
    { ip: '127.0.0.1', port: 10_248 },
    httpRequest('GET', '/healthz'),
    { note: 'GET /healthz', timeoutMs: answerMs },
  );
  if (result.type === 'failure') {
    const isRefused = result.reason === 'refused';
    return `Get "${url}": ${isRefused ? 'dial tcp 127.0.0.1:10248: connect: connection refused' : 'context deadline exceeded'}`;
  }
  const status = isHttpResponse(result.payload) ? result.payload.status : 0;
  return status === 200 ? undefined : `status: ${status}`;
}

/** @throws Refusal after four minutes, with what people look at then. */
export function* waitForKubelet(call: Call): Coroutine {
  if (call.isDryRun) return;
  const patienceMs = call.timeoutMs('kubeletHealthCheck');
  const patience = formatGoDuration(patienceMs);
  const { site } = call.process;
  const url = 'http://127.0.0.1:10248/healthz';
  const startedAt = site.now;
  const after = () => formatGoDuration(site.now - startedAt);
  call.say(
    `[kubelet-check] Waiting for a healthy kubelet at ${url}. This can take up to ${patience}`,
  );
  call.trace({ event: 'wait', for: 'kubelet', dueAt: startedAt + patienceMs });
  yield* sleep(periodMs);
  for (;;) {
    const ailment = yield* kubeletAilment(call, url);
    if (ailment === undefined) break;
    if (site.now - startedAt >= patienceMs) {
      call.say(`[kubelet-check] The kubelet is not healthy after ${after()}\n\n${kubeletHelp}`);
      throw new Refusal(
        'failed while waiting for the kubelet to start: The HTTP call equal to ' +
          `'curl -sSL ${url}' returned error: ${ailment}\n`,
      );
    }
    yield* sleep(periodMs);
  }
  call.say(`[kubelet-check] The kubelet is healthy after ${after()}`);
}

const kubeletHelp = `Unfortunately, an error has occurred, likely caused by:
	- The kubelet is not running
	- The kubelet is unhealthy due to a misconfiguration of the node in some way (required cgroups disabled)

If you are on a systemd-powered system, you can try to troubleshoot the error with the following commands:
	- 'systemctl status kubelet'
	- 'journalctl -xeu kubelet'
`;

interface Component {
  readonly name: string;
  readonly server: Endpoint;
  readonly path: string;
}

/** @throws Refusal after four minutes, with how to find the container that fails. */
export function* waitForControlPlane(call: Call, machine: ControlPlaneMachine): Coroutine {
  if (call.isDryRun) return;
  const patienceMs = call.timeoutMs('controlPlaneComponentHealthCheck');
  const patience = formatGoDuration(patienceMs);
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
  call.say(
    '[control-plane-check] Waiting for healthy control plane components. This can take up to ' +
      patience,
  );
  for (const component of components) {
    call.say(`[control-plane-check] Checking ${component.name} at ${url(component)}`);
  }
  const startedAt = site.now;
  const after = () => formatGoDuration(site.now - startedAt);
  call.trace({ event: 'wait', for: 'control-plane', dueAt: startedAt + patienceMs });
  let waiting = components;
  const ailments = new Map<Component, string | undefined>();
  for (;;) {
    const still: Component[] = [];
    for (const component of waiting) {
      ailments.set(component, yield* ailmentOf(call, component.server, url(component)));
      if (ailments.get(component) === undefined) {
        call.say(`[control-plane-check] ${component.name} is healthy after ${after()}`);
      } else still.push(component);
    }
    waiting = still;
    if (waiting.length === 0) return;
    if (site.now - startedAt >= patienceMs) break;
    yield* sleep(periodMs);
  }
  for (const { name } of waiting) {
    call.say(`[control-plane-check] ${name} is not healthy after ${after()}`);
  }
  call.say(`\n${containerHelp}`);
  const problems = waiting.map(
    (each) => `${each.name} check failed at ${url(each)}: ${ailments.get(each)}`,
  );
  throw new Refusal(`failed while waiting for the control plane to start: ${together(problems)}`);
}

const crictl = 'crictl --runtime-endpoint unix:///var/run/containerd/containerd.sock';
const containerHelp = `A control plane component may have crashed or exited when started by the container runtime.
To troubleshoot, list all containers using your preferred container runtimes CLI.
Here is one example how you may list all running Kubernetes containers by using crictl:
	- '${crictl} ps -a | grep kube | grep -v pause'
	Once you have found the failing container, you can inspect its logs with:
	- '${crictl} logs CONTAINERID'
`;
