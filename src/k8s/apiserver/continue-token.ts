/**
 * The continue token of a paged list. Follows apiserver pkg/storage/continue.go: JSON in unpadded
 * base64, with the start key relative to the list's prefix.
 */
import type { JsonObject } from '../../lib/json.ts';
import { StatusError, badRequest } from '../../api/status.ts';
import { decodeBase64Url, encodeBase64Url } from '../../lib/formats/base64.ts';

interface Position {
  readonly key: string;
  /** The list's revision, or -1 for the latest. */
  readonly revision: number;
}

export const encodeContinue = (key: string, scope: string, revision: number): string =>
  encodeBase64Url(
    JSON.stringify({ v: 'meta.k8s.io/v1', rv: revision, start: key.slice(scope.length) }),
  );

/** Parses a continue token. Throws a BadRequest with upstream's message if it is invalid. */
export function decodeContinue(token: string, scope: string): Position {
  const data = read(token);
  const { v, rv, start } = data;
  if (v !== 'meta.k8s.io/v1') {
    refuse(
      `continue key is not valid: server does not recognize this encoded version ${JSON.stringify(v)}`,
    );
  }
  if (typeof rv !== 'number' || rv === 0) {
    refuse(
      'continue key is not valid: incorrect encoded start resourceVersion (version meta.k8s.io/v1)',
    );
  }
  if (typeof start !== 'string' || start === '') {
    refuse('continue key is not valid: encoded start key empty (version meta.k8s.io/v1)');
  }
  if (`/${start}`.includes('/../')) refuse(`continue key is not valid: ${start}`);
  return { key: scope + start, revision: rv };
}

function read(token: string): JsonObject {
  const text = decodeBase64Url(token);
  if (text === undefined) refuse('continue key is not valid: illegal base64 data at input byte 0');
  try {
    return JSON.parse(text) as JsonObject;
  } catch {
    return refuse('continue key is not valid: invalid character in the token');
  }
}

function refuse(message: string): never {
  throw new StatusError(badRequest(message));
}
