import { networkFailureOf } from '../client/network-failure.ts';
import type { ApiResponse } from '../client/wire.ts';
import type { NodeContext } from './context.ts';
import { responseErrorMessage } from './object-reader.ts';

/**
 * Formats a failed heartbeat request as Go does, with the URL if there was no response.
 *
 * @param verb such as `Get`.
 * @param query the parameters before `timeout`, which all these requests have.
 */
// oxlint-disable-next-line max-params -- a call and its answer
export function formatRequestError(
  { config }: Pick<NodeContext, 'config'>,
  verb: string,
  path: string,
  response: ApiResponse,
  query = '',
): string {
  const failure = networkFailureOf(response);
  if (failure === undefined) return responseErrorMessage(response);
  const { ip = '', port = 0 } = config.server ?? {};
  return `${verb} "https://${ip}:${port}${path}?${query}timeout=10s": ${failure.body}`;
}

/** Formats several errors as Go's aggregate error does. */
export const aggregate = (problems: readonly string[]): string =>
  problems.length === 1 ? (problems[0] as string) : `[${problems.join(', ')}]`;
