/** The name and the fields with which a saved state records an object. */
import type { ApiObject } from '../../api/object.ts';
import type { RecordedObject } from '../session-file.ts';

/** Returns an object's kind and name: `Deployment default/web`, or `Node a (member2)`. */
export const nameOf = ({ kind, metadata: { name, namespace }, cluster }: RecordedObject): string =>
  `${kind} ${namespace === undefined ? '' : `${namespace}/`}${name}${cluster ? ` (${cluster})` : ''}`;

/** Returns an object as a manifest, without status and server-managed metadata. */
export function manifestOf(object: ApiObject): ApiObject {
  const { status: _status, ...rest } = object as ApiObject & { readonly status?: unknown };
  const { name, namespace, labels, annotations } = object.metadata;
  const metadata = { name, namespace, labels, annotations };
  return JSON.parse(JSON.stringify({ ...rest, metadata })) as ApiObject;
}
