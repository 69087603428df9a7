import { networkFailureOf } from '../client/network-failure.ts';
import type { ApiResponse } from '../client/wire.ts';
import type { NodeContext } from './context.ts';
import { messageOf } from './object-reader.ts';

/**
 * Why a sign of life did not arrive, as Go tells it: with the call, if nobody answered.
 * @param verb `Get`. @param query before the timeout, which all these calls have.
 */
// oxlint-disable-next-line max-params -- a call and its answer
export function failedCall(
  { config }: Pick<NodeContext, 'config'>,
  verb: string,
  path: string,
  response: ApiResponse,
  query = '',
): string {
  const failure = networkFailureOf(response);
  if (failure === undefined) return messageOf(response);
  const { ip = '', port = 0 } = config.server ?? {};
  return `${verb} "https://${ip}:${port}${path}?${query}timeout=10s": ${failure.body}`;
}
