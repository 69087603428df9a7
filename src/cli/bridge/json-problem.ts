/**
 * Builds kube-apiserver's error message for a body that is not valid JSON. Follows apiserver
 * pkg/endpoints/handlers/{rest,patch}.go (transformDecodeError).
 */
import { kinds } from '../../api/kinds/index.ts';
import { unrecognized } from '../../k8s/apiserver/yaml.ts';
import type { ApiRequest } from '../../k8s/client/wire.ts';
import { goJsonError } from '../../lib/go/json-syntax.ts';

/** Returns the BadRequest message for an invalid body of this media type. */
export function jsonProblem(request: ApiRequest, type: string, text: string): string {
  const problem = goJsonError(text);
  if (type === 'application/strategic-merge-patch+json') return problem;
  if (type.endsWith('-patch+json')) return `error decoding patch: ${problem}`;
  return unrecognized(
    kindOf(request.path),
    `couldn't get version/kind; json parse error: ${problem}`,
    text,
  );
}

/** Returns the kind of the resource in a path, or `Status` if there is none. */
function kindOf(path: string): string {
  const parts = path.split('/').filter((part) => part !== '');
  const isCore = parts[0] === 'api';
  const group = isCore ? '' : (parts[1] ?? '');
  const below = parts.slice(isCore ? 2 : 3);
  const isNamespaced = below[0] === 'namespaces' && below.length > 2;
  const plural = isNamespaced ? below[2] : below[0];
  const kind = kinds.find((each) => each.group === group && each.plural === plural);
  return kind?.kind ?? 'Status';
}
