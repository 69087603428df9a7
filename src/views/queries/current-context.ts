/** Finds the cluster that kubectl on the laptop uses, in a world with several clusters. */
import { clientConfig, type Kubeconfig, parseKubeconfig } from '../../k8s/client/kubeconfig.ts';
import type { ReadFile } from '../../k8s/client/tls-config.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { CurrentContext } from '../views.ts';

type ContextSource = Pick<ObservedWorld, 'observer' | 'machines'>;

/** The last kubeconfig that was read, with the contexts that were looked up in it. */
let last:
  | {
      readonly text: string;
      readonly config: Kubeconfig | undefined;
      readonly servers: Map<string, string | undefined>;
    }
  | undefined;

/**
 * Returns a context of the laptop's `~/.kube/config`; undefined if the world has only one cluster, or
 * no context is set. `KUBECONFIG` is not followed.
 * @param named the context's name. Defaults to the current one.
 */
export function contextOf(
  { observer, machines }: ContextSource,
  named?: string,
): CurrentContext | undefined {
  const { definition } = observer;
  if (definition.clusters === undefined) return undefined;
  const { config, servers } = readKubeconfig(machines);
  const name = named ?? config?.currentContext;
  if (config === undefined || typeof name !== 'string' || name === '') return undefined;
  if (!servers.has(name)) servers.set(name, clientIfValid(config, name)?.server.ip);
  return { name, cluster: definition.machines.find(({ ip }) => ip === servers.get(name))?.cluster };
}

/** Returns the observer of the cluster that a context refers to, or else of all clusters. */
export const observerOfContext = (
  source: ContextSource,
  named?: string,
): ObservedWorld['observer'] => source.observer.forCluster(contextOf(source, named)?.cluster);

/** Passes the current context to the observer, which cannot see it in the trace. */
export function followContext(source: ContextSource): void {
  if (source.observer.definition.clusters) source.observer.setContext(contextOf(source));
}

/** Returns the namespace of a context of the laptop, by default of the current one. */
export function namespaceOfContext({ machines }: ContextSource, named?: string): string {
  const { config } = readKubeconfig(machines);
  return (config && clientIfValid(config, named)?.namespace) || 'default';
}

function readKubeconfig(machines: ContextSource['machines']): NonNullable<typeof last> {
  const text = machines.get('laptop')?.files.read('/home/learner/.kube/config') ?? '';
  if (last?.text !== text) last = { text, config: parseIfValid(text), servers: new Map() };
  return last;
}

export function parseIfValid(text: string, read?: ReadFile): Kubeconfig | undefined {
  try {
    return parseKubeconfig(text, read);
  } catch {
    // The learner may have written anything into the file.
    return undefined;
  }
}

export function clientIfValid(config: Kubeconfig, name?: string): ReturnType<typeof clientConfig> {
  try {
    return clientConfig(config, name);
  } catch {
    return undefined;
  }
}
