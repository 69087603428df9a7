/** Connects a program of the provider to the cluster's API server. */
import { ControlLoop } from '../../addons/control-loop.ts';
import { type Process, sleep } from '../../host/index.ts';
import { clientConfig, parseKubeconfig } from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';

/** Returns the path of a program's kubeconfig on the provider's machine. */
export const providerKubeconfigPath = (program: string): string => `/etc/cloud/${program}.conf`;

/** Returns a control loop with the program's own kubeconfig, once the API server is ready. */
export function* connectProvider(process: Process): Coroutine<ControlLoop | undefined> {
  const text = process.files.read(providerKubeconfigPath(process.program.name)) ?? '';
  const logError = (message: string): void => process.printError(`${message}\n`);
  const loop = ControlLoop.connect(process, logError, clientConfig(parseKubeconfig(text)));
  // An informer would back off for up to a minute while the API server starts.
  if (loop) while (!(yield* loop.call({ method: 'GET', path: '/readyz' }))) yield* sleep(1_000);
  return loop;
}
