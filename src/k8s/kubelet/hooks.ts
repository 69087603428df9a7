/**
 * Lifecycle hooks: exec, httpGet, sleep. Upstream: pkg/kubelet/lifecycle/handlers.go.
 */
import type {
  Container as ContainerSpec,
  HTTPGetAction,
  LifecycleHandler,
  Pod,
} from '../../api/types.gen.ts';
import type { Container } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { NodeContext } from './context.ts';
import { execIn, httpGet, portOf } from './handlers.ts';
import { plainHttpResponseError } from '../client/tls-port.ts';

/** The time for a stand-in to open its ports. Only `--start-delay` makes it too slow for a hook. */
const standInStartMs = 1_000;

/** Runs a hook. Returns an error message, or undefined on success. */
export function* runHook(
  kubelet: NodeContext,
  pod: Pod,
  container: Container,
  spec: ContainerSpec,
  hook: LifecycleHandler,
): Coroutine<string | undefined> {
  // Even a stand-in that runs no commands keeps a preStop delay.
  const ignoresHooks = container.config.standIn?.runsCommands === false;
  if (ignoresHooks && hook !== spec.lifecycle?.preStop && hook.sleep === undefined)
    return undefined;
  if (hook.exec !== undefined) {
    const { code, output, problem } = yield* execIn(
      kubelet,
      container,
      hook.exec.command ?? [],
      undefined,
    );
    if (ignoresHooks || (problem === undefined && code === 0)) return undefined;
    const what =
      problem ?? `command '${(hook.exec.command ?? []).join(' ')}' exited with ${code}: ${output}`;
    return (
      `Exec lifecycle hook (${formatGoList(hook.exec.command)}) for Container "${spec.name}" in ` +
      `Pod "${pod.metadata.name}" failed - error: ${what}`
    );
  }
  if (hook.httpGet !== undefined) {
    const port = portOf(hook.httpGet.port, spec);
    if (port === undefined) return 'no such port';
    const ip = container.sandbox.net?.ip ?? '';
    const host = hook.httpGet.host || ip;
    const ask = (action: HTTPGetAction) =>
      httpGet(kubelet, action, host, port, 60_000, 'lifecycle');
    if (container.config.standIn !== undefined && hook === spec.lifecycle?.postStart)
      yield* kubelet.timers.sleep(standInStartMs, `postStart hook ${spec.name}`);
    let answer = yield* ask(hook.httpGet);
    // Hooks used to ignore HTTPS, so fall back to HTTP to keep old manifests working.
    if (answer.error?.endsWith(plainHttpResponseError))
      answer = yield* ask({ ...hook.httpGet, scheme: 'HTTP' });
    // Any response counts as success, whatever its status.
    return answer.error;
  }
  if (hook.sleep !== undefined) {
    yield* kubelet.timers.sleep(hook.sleep.seconds * 1000, `sleep hook ${spec.name}`);
  }
  // The API accepts tcpSocket in a hook, but the kubelet cannot run it.
  return hook.tcpSocket === undefined ? undefined : 'invalid handler: tcpSocket';
}

const formatGoList = (words: readonly string[] = []): string => `[${words.join(' ')}]`;
