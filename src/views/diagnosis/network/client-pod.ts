/** The rule for a Pod that is not ready because its readiness probe cannot reach another server. */
import { isPodReady } from '../../../api/kinds/pod/queries.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { parseUrl, type WebAddress } from '../../../lib/web/url.ts';
import type { Cause } from '../diagnosis.ts';
import type { Examination, Findings } from '../examination.ts';
import { followRequest } from './address/follow-request.ts';
import { isOutdated } from '../objects.ts';

/** The causes that may pass by themselves. */
const temporary: ReadonlySet<Cause['is']> = new Set([
  'noReadyEndpoint',
  'endpointBeingReplaced',
  'podPortClosed',
  'kubeProxyNotRunning',
]);

/** Returns the remote address that the probe of a running but unready container fetches. */
export function probedAddress({ spec, status }: Pod): WebAddress | undefined {
  const unready = status?.containerStatuses?.find(({ ready, state }) => !ready && state?.running);
  const command =
    spec.containers
      .find(({ name }) => name === unready?.name)
      ?.readinessProbe?.exec?.command?.join(' ') ?? '';
  const address = parseUrl(/https?:\/\/[\w.:/-]+(?=$|[\s"';])/.exec(command)?.[0] ?? '');
  return address && /\b(curl|wget) /.test(command) && !/^(localhost$|127\.)/.test(address.host)
    ? address
    : undefined;
}

export async function examineClientPod(pod: Pod, examination: Examination): Promise<Findings> {
  const address = isPodReady(pod) ? undefined : probedAddress(pod);
  if (address === undefined || isOutdated(pod, examination)) return [];
  const { uid, namespace } = pod.metadata;
  const machine = examination.observer.machineOf(pod);
  const { network } =
    (await examination.world.queryMachine(machine, { type: 'network', uid })) ?? {};
  if (network === undefined) return [];
  const { diagnosis } = await followRequest({
    address,
    host: address.host,
    machine,
    namespace,
    pod,
    network,
    examination,
    clusters: [examination],
  });
  if (diagnosis === undefined || temporary.has(diagnosis.cause.is)) return [];
  return [{ ...diagnosis, chain: diagnosis.chain.filter((link) => link.uid !== uid) }];
}
