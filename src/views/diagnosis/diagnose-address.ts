/** Finds why a request to an address fails, from its recorded packets and the present state. */
import type { Pod } from '../../api/types.gen.ts';
import { parseUrl } from '../../lib/web/url.ts';
import type { ObservedWorld } from '../observed-world.ts';
import { examine } from './diagnose.ts';
import type { AddressDiagnosis, RequestOrigin } from './diagnosis.ts';
import { withTarget } from './kubectl-target.ts';
import { followRequest } from './network/address/follow-request.ts';
import { suggestAddresses, workingAddressFor } from './network/address/suggestions.ts';
import { checkLastAttempt } from './requests/last-attempt.ts';

/** No DNS name is longer. */
const maxHostLength = 253;

export async function diagnoseAddress(
  world: ObservedWorld,
  url: string,
  from: RequestOrigin = {},
): Promise<AddressDiagnosis> {
  const { definition, observer } = world;
  const address = parseUrl(url);
  const clusters = (definition.clusters?.map(({ name }) => name) ?? [undefined]).map((name) =>
    examine(world, name),
  );
  const own = from.cluster ?? observer.clusterOf(from.machine ?? '');
  const examination = clusters.find((one) => one.observer.clusterName === own) ?? clusters[0];
  if (!examination) return {};
  const namespace = from.pod?.namespace;
  const pod = from.pod && examination.cluster.find<Pod>('Pod', from.pod.name, namespace);
  const laptop = definition.machines.find(({ role }) => role === 'workstation')?.name;
  const machine = (from.pod ? pod && observer.machineOf(pod) : (from.machine ?? laptop)) ?? '';
  const details = machine
    ? await world.queryMachine(machine, { type: 'network', uid: pod?.metadata.uid })
    : undefined;
  const client = { machine, namespace, pod, network: details?.network, examination, clusters };
  if (url === '') return { suggestions: await suggestAddresses(client) };
  if (!address || address.host.length > maxHostLength) return {};
  const host = (from.hostHeader ?? address.host).replace(/:\d+$/, '').toLowerCase();
  const request = { ...client, address, host };
  const present = await followRequest(request);
  const recorded = await checkLastAttempt(request, from, present.diagnosis);
  const result = recorded ? { ...present, diagnosis: recorded, instead: undefined } : present;
  const { diagnosis, instead } = result;
  if (diagnosis === undefined) return result;
  const cluster =
    diagnosis.chain.map(({ uid, name }) => observer.clusterOf(uid ?? name)).find(Boolean) ?? own;
  return {
    ...result,
    link: instead && (await workingAddressFor(client, instead)),
    diagnosis: { ...diagnosis, cluster, command: withTarget(diagnosis.command, world, cluster) },
  };
}
