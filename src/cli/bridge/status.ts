/** Errors that the bridge itself returns, as Kubernetes Status objects. */
import type { JsonObject } from '../../lib/json.ts';
import type { ApiResponse } from '../../k8s/client/wire.ts';

/** Returns a response with a failed Status. */
export function failureResponse(code: number, reason: string, message: string): ApiResponse {
  const body: JsonObject = {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    ...(reason === '' ? {} : { reason }),
    code,
  };
  return { status: code, headers: { 'content-type': 'application/json' }, body };
}

/** Thrown while a request is parsed. It carries the error response. */
export class RequestError extends Error {
  readonly response: ApiResponse;
  constructor(response: ApiResponse) {
    super('refused');
    this.response = response;
  }
}
