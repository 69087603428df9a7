/** Makes a suggested command reach the right cluster and namespace, whatever the current context is. */
import type { ObservedWorld } from '../observed-world.ts';
import { namespaceOfContext } from '../queries/current-context.ts';

export function withTarget(command: string, world: ObservedWorld, cluster?: string): string {
  if (command.startsWith('ssh ')) return command;
  const needsNamespace =
    namespaceOfContext(world, cluster) !== 'default' && !/ (-n|-A)\b/.test(command);
  const flags = (cluster ? `--context ${cluster} ` : '') + (needsNamespace ? '-n default ' : '');
  return command.replaceAll(/(?<![\w/-])kubectl (?!config )/g, `kubectl ${flags}`);
}
