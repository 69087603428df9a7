/** Finds what the packets of a client's last request to an address show, and the objects do not. */
import { PathDescription, targetOf } from '../../diagrams/request-path/describe.ts';
import { httpRequestOf, type TracedRequest } from '../../diagrams/request-path/tracker.ts';
import type { Diagnosis, RequestOrigin } from '../diagnosis.ts';
import { resolveHost } from '../network/address/names.ts';
import type { Request } from '../network/address/request.ts';
import { type CauseNames, isBehind } from './fitting-causes.ts';

/** These stop a packet before it reaches any other fault. */
const obstacles: CauseNames = ['firewallBlocks', 'routeMissing', 'networkPartitioned'];
/** These may result from another fault. */
const symptoms: CauseNames = ['packetDropped', 'packetLost', 'dnsError'];

/** Returns the recorded cause, if it says more than the diagnosis of the present state. */
export async function checkLastAttempt(
  request: Request,
  from: RequestOrigin,
  present: Diagnosis | undefined,
): Promise<Diagnosis | undefined> {
  const attempt = await findLastAttempt(request, from);
  const { recorded } =
    (attempt && new PathDescription(attempt, request.examination.observer).failure) ?? {};
  if (!recorded || (present && isBehind(recorded, present))) return undefined;
  const { is } = recorded.cause;
  // The policies of a Pod that is gone cannot be checked again.
  const isOnlyRecorded =
    symptoms.includes(is) || (is === 'policyBlocksRequest' && from.pod && !request.pod);
  return obstacles.includes(is) || (isOnlyRecorded && !present) ? recorded : undefined;
}

async function findLastAttempt(
  request: Request,
  from: RequestOrigin,
): Promise<TracedRequest | undefined> {
  const { machine, namespace, host, address, examination } = request;
  const ip = await resolveHost(request);
  const { byClient } = examination.observer.requests ?? {};
  const sent = from.pod
    ? [...(byClient?.values() ?? [])]
        .flat()
        .filter(
          ({ pod }) =>
            pod?.metadata.name === from.pod?.name && pod?.metadata.namespace === namespace,
        )
    : byClient?.get(`${machine} host`);
  return sent?.findLast((one) => {
    if (one.call === undefined) return `${targetOf(one)}.`.startsWith(`${address.host}.`);
    const { path = address.path, headers } = httpRequestOf(one.call.message) ?? {};
    const isSamePage = path === address.path && (headers?.['host'] ?? host).split(':')[0] === host;
    return typeof ip === 'string' && targetOf(one) === `${ip}:${address.port}` && isSamePage;
  });
}
