/** Explains a visitor's failed request from its calls, and from the world at the time when it ended. */
import type { Pod, Service } from '../../api/types.gen.ts';
import { failedCallsOf } from '../../lib/traffic/failed-calls.ts';
import type { VisitorCall, VisitorRequest, VisitorStream } from '../../lib/traffic/visitors.ts';
import { isIngressController, isTraefik } from '../../trace/ingress-controller.ts';
import { examine } from '../diagnosis/diagnose.ts';
import type { Examination } from '../diagnosis/examination.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { RequestExplanation, RequestFinding, RequestStop } from './explanation.ts';
import type { FailedCall } from './failed-call.ts';
import { guessesOf } from './guesses.ts';
import { checkNode, explainAtPod } from './pod-causes.ts';
import {
  checkRulesUpdated,
  diagnoseRules,
  explainBeforePod,
  explainTarget,
} from './route-causes.ts';

const isProxy = (pod: Pod | undefined): boolean =>
  pod !== undefined && (isIngressController(pod) || isTraefik(pod));

export async function explainRequest(
  world: ObservedWorld,
  request: VisitorRequest,
): Promise<RequestExplanation> {
  const { observer, definition } = world;
  const stream = observer.traffic.streams.get(request.stream);
  const [first] = request.calls;
  const cluster =
    stream?.to?.cluster ??
    observer.clusterOf(first?.machine ?? first?.from ?? '') ??
    definition.clusters?.[0]?.name;
  const examination = examine(world, cluster);
  const calls = failedCallsOf(request);
  // A Pod on a lost node could not have passed on any answer.
  const lost = calls.findIndex(
    ({ status, machine }) => status === undefined && checkNode(machine, examination),
  );
  const chain = calls
    .slice(0, lost < 0 ? undefined : lost + 1)
    .map((call) => describeCall(call, request, examination))
    // ingress-nginx gets its 404 page from itself.
    .filter(({ isProxied, pod, caller }) => !isProxied || pod !== caller);
  const finding = await findCause(chain, stream, examination);
  return { stops: stopsOf(chain, stream), ...finding, guesses: guessesOf(chain, finding.cause) };
}

function describeCall(
  call: VisitorCall,
  request: VisitorRequest,
  examination: Examination,
): FailedCall {
  const pods = examination.cluster.of<Pod>('Pod');
  const caller = pods.get(request.calls[call.parent ?? -1]?.pod?.uid ?? '');
  const service = examination.cluster.of<Service>('Service').get(call.service?.uid ?? '');
  return {
    request,
    call,
    service,
    pod: pods.get(call.pod?.uid ?? ''),
    caller,
    isProxied: isProxy(caller),
    examination,
  };
}

async function findCause(
  chain: readonly FailedCall[],
  stream: VisitorStream | undefined,
  examination: Examination,
): Promise<RequestFinding> {
  const [first, last] = [chain[0], chain.at(-1)];
  if (first === undefined || last === undefined) return {};
  const node = first.call.from ?? '';
  const entry = checkNode(node, examination);
  if (entry && first.call.status === undefined && first.call.machine !== node)
    return { cause: { is: 'entryDown', node }, diagnosis: entry };
  if (stream?.to && first.call.problem === 'no-address')
    return explainTarget(stream.to, examination);
  const status = isProxy(last.pod) ? last.call.status : undefined;
  if (status !== undefined || (last.isProxied && last.call.problem === 'no-address')) {
    const diagnosis = await diagnoseRules(first, stream);
    if (diagnosis) return { diagnosis };
    if (status !== undefined) return { cause: { is: 'proxyResponse', status } };
  }
  if (last.call.pod === undefined) return explainBeforePod(last);
  const finding = explainAtPod(last);
  const isStale = finding.cause?.is === 'podDeleted' || finding.cause?.is === 'terminating';
  return (isStale && checkRulesUpdated(last)) || finding;
}

function stopsOf(chain: readonly FailedCall[], stream: VisitorStream | undefined): RequestStop[] {
  return chain.flatMap(({ call: { service, pod, machine, address, status, problem } }, index) => {
    const target = index === 0 ? stream?.to : undefined;
    const stops: RequestStop[] = target ? [{ kind: target.kind, name: target.name }] : [];
    // An Ingress stands for its controller, unless that did not work.
    if (target?.kind !== 'Ingress' || (status === undefined && chain.length === 1)) {
      if (service && target?.kind !== 'Service')
        stops.push({ kind: 'Service', name: service.name });
      if (pod) stops.push({ kind: 'Pod', name: pod.name, node: machine });
    }
    const last: RequestStop = stops.pop() ?? { kind: 'address', name: address };
    return [...stops, { ...last, status, problem }];
  });
}
