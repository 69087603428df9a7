/** Asks the diagnosis what is behind the failure of a traced request. */
import type { Service } from '../../../api/types.gen.ts';
import { parseUrl } from '../../../lib/web/url.ts';
import { diagnoseAddress } from '../../diagnosis/diagnose-address.ts';
import type { Diagnosis } from '../../diagnosis/diagnosis.ts';
import { Examination } from '../../diagnosis/examination.ts';
import { via } from '../../diagnosis/findings.ts';
import { routeRequest } from '../../diagnosis/network/address/routing.ts';
import { causesBehind, isBehind } from '../../diagnosis/requests/fitting-causes.ts';
import type { ObservedWorld } from '../../observed-world.ts';
import type { PathStep } from '../request-path-data.ts';
import { type PathDescription, type PathFailure, targetOf } from './describe.ts';
import { noEndpoints } from './drops.ts';
import { statusOf } from './result.ts';
import { hasReadyEndpoints, portOf } from './services.ts';
import { httpRequestOf } from './tracker.ts';

/** Returns the last step of a failed request, and nothing for any other. */
export async function problemSteps(
  { failure, objects }: PathDescription,
  world: ObservedWorld,
): Promise<PathStep[]> {
  if (failure === undefined) return [];
  const { machine, isReply } = failure;
  const recorded = (await diagnoseProxy(failure, world)) ?? failure.recorded;
  const { cluster } = world.observer;
  const service = objects.findLast(({ kind }) => kind === 'Service') as Service | undefined;
  const uid = service?.metadata.uid ?? '';
  const present = cluster.of<Service>('Service').get(uid);
  // Any fault of its Pods can leave a Service without endpoints, and a headless one without a name.
  const isStillEmpty =
    /^(noReadyEndpoint|selectorMatchesNothing|nameUnresolved)$/.test(recorded.cause.is) &&
    present !== undefined &&
    !hasReadyEndpoints(cluster, present);
  const isUnchanged = JSON.stringify(present?.spec) === JSON.stringify(service?.spec);
  const mayKnowMore = isUnchanged && (isStillEmpty || recorded.cause.is in causesBehind);
  const found = mayKnowMore ? await diagnoseNow(failure, world) : undefined;
  const fits =
    found &&
    (isBehind(recorded, found) || (isStillEmpty && found.chain.some((one) => one.uid === uid)));
  return [{ type: 'problem', machine, isReply, recorded, diagnosis: fits ? found : undefined }];
}

async function diagnoseNow(
  { request }: PathFailure,
  world: ObservedWorld,
): Promise<Diagnosis | undefined> {
  const { pod, call, lookups } = request;
  const { machine, device, protocol } = (call ?? lookups[0])?.start ?? {};
  // The diagnosis follows only TCP, and not from Docker's containers.
  if ((call && protocol !== 'tcp') || (!pod && device !== 'host')) return undefined;
  const { path = '', headers } = httpRequestOf(call?.message) ?? {};
  const { name = '', namespace = '' } = pod?.metadata ?? {};
  const from = { machine, pod: pod && { name, namespace }, hostHeader: headers?.['host'] };
  return (await diagnoseAddress(world, targetOf(request) + path, from)).diagnosis;
}

/** Explains a proxy's own response by the rules that existed at that time. */
async function diagnoseProxy(
  { proxy, machine }: PathFailure,
  world: ObservedWorld,
): Promise<Diagnosis | undefined> {
  const http = httpRequestOf(proxy?.call.message);
  const address = http && parseUrl(`${http.headers?.['host'] ?? ''}${http.path ?? ''}`);
  if (!proxy || !address) return undefined;
  const { pod, call, cluster } = proxy;
  const examination = new Examination(world, undefined, [], cluster);
  const host = address.host.toLowerCase();
  const request = { address, host, http, machine, network: undefined, examination, clusters: [] };
  const routing = await routeRequest(request, pod, Number(portOf(call.arrival?.hop.dst ?? '')));
  // The proxy's configuration may have been older than the objects.
  const hadRule = statusOf(call) !== 404;
  if (!routing || !('owner' in routing)) return hadRule ? undefined : routing?.diagnosis;
  const faults = routing.backends.flatMap((one) => {
    if ('cause' in one) return one;
    return hasReadyEndpoints(cluster, one.service) ? [] : noEndpoints(cluster, one.service, true);
  });
  return hadRule ? via(routing.owner, faults)[0] : undefined;
}
