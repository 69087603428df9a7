/** The line that `delete`, `replace --force` and `run --rm` print for a deleted object. */
import type { Context } from '../context.ts';
import { kindName } from '../discovery.ts';
import type { Info } from '../targets.ts';

/** Returns `pod "web" deleted from default namespace`, or the release's shorter form. */
export function deletedText(
  context: Context,
  { resource, namespace, name }: Pick<Info, 'resource' | 'namespace' | 'name'>,
  operation = 'deleted',
): string {
  const text = `${kindName(resource)} "${name}" ${operation}`;
  const namesNamespace = resource.isNamespaced && context.has('deleteNamesNamespace');
  return namesNamespace ? `${text} from ${namespace} namespace` : text;
}
