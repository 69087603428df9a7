/** Lists the devices on a packet's way: those that it passed, and those that it was still to pass. */
import type { Pod } from '../../../../../api/types.gen.ts';
import type { Device } from '../../../../../host/net/device.ts';
import { ipOf } from '../../../../diagrams/request-path/services.ts';
import type { Hop, TracedRequest } from '../../../../diagrams/request-path/tracker.ts';
import type { FormContext } from '../../../form.ts';
import { exchangeOf, isOnPodNetwork, subjectPods } from '../facts.ts';
import type { MachineDevices } from './device-reader.ts';

/** A Pod, a device of a machine, or a machine's own program. */
export interface Station {
  readonly id: string;
  readonly machine: string;
  /** Empty for a Pod or a program. */
  readonly name: string;
  readonly pod?: Pod | undefined;
  /** For a Pod, its eth0. */
  readonly device?: Device | undefined;
  /** The packet's hops here. Empty if it did not get here. */
  readonly hops: Hop[];
}

type StationFacts = Omit<Station, 'id'>;
type DevicesOf = (machine: string) => MachineDevices;

const noDevices: MachineDevices = { host: [], pods: [] };

/** The hops whose `device` the packet passes. A hop that is named after its device is another. */
const deviceHops = new Set(['veth', 'bridge', 'encapsulate', 'decapsulate', 'wire', 'route']);

/** Reads the devices of the subject's machines, and of those that a request passed. */
export async function queryDevices(
  context: FormContext,
  request: TracedRequest | undefined,
): Promise<DevicesOf> {
  const { world, observer, machines } = context;
  const names = new Set([
    ...machines,
    ...subjectPods(context).map((pod) => observer.machineOf(pod)),
    ...(request ? exchangeOf(request).packet.hops.map(({ machine }) => machine) : []),
  ]);
  const found = new Map<string, MachineDevices | undefined>();
  for (const name of names)
    found.set(name, (await world.queryMachine(name, { type: 'devices' }))?.devices);
  return (machine) => found.get(machine) ?? noDevices;
}

function podPlace(pod: Pod, machine: string, devicesOf: DevicesOf): StationFacts {
  const device = devicesOf(machine).pods.find(({ addresses }) =>
    addresses.some(({ ip }) => ip === pod.status?.podIP),
  );
  return { machine, name: '', pod, device, hops: [] };
}

function devicePlace(name: string, machine: string, devicesOf: DevicesOf): StationFacts {
  const device = devicesOf(machine).host.find((each) => each.name === name);
  return { machine, name, device, hops: [] };
}

const placesNamed = (
  names: readonly (string | undefined)[],
  machine: string,
  devicesOf: DevicesOf,
): StationFacts[] => names.flatMap((name) => (name ? devicePlace(name, machine, devicesOf) : []));

/** Returns a Pod, its veth and its bridge. */
function placesOfPod(pod: Pod, { observer }: FormContext, devicesOf: DevicesOf): StationFacts[] {
  const own = podPlace(pod, observer.machineOf(pod), devicesOf);
  const [veth] = placesNamed([own.device?.peer?.device], own.machine, devicesOf);
  return [own, ...placesNamed([veth?.name, veth?.device?.master], own.machine, devicesOf)];
}

/** Returns the devices through which Pod traffic leaves a machine. */
function exitOf(machine: string, devicesOf: DevicesOf): StationFacts[] {
  const tunnel = devicesOf(machine).host.find(({ kind }) => kind === 'vxlan');
  return placesNamed([tunnel?.name, 'eth0'], machine, devicesOf);
}

/** Numbers the stations, and merges a device with the same one before it. */
const asWay = (places: readonly StationFacts[]): Station[] =>
  places
    .filter(({ name, machine }, index) => {
      const previous = places[index - 1];
      return name === '' || previous?.name !== name || previous.machine !== machine;
    })
    .map((place, index) => ({ ...place, id: `station-${index}` }));

/** Returns the usual way from the subject's first Pod or machine to its last Pod. */
export function usualWay(context: FormContext, devicesOf: DevicesOf): Station[] {
  const { machines, observer } = context;
  const pods = subjectPods(context).filter(isOnPodNetwork);
  const outside = machines.find((machine) => !observer.nodeOn(machine));
  const [first, last] = [pods[0], pods.at(-1)];
  if (!first || !last) return [];
  const end = placesOfPod(last, context, devicesOf).toReversed();
  const home = observer.machineOf(last);
  if (outside === undefined && first === last) return asWay(end);
  const entry = machines.find((machine) => observer.nodeOn(machine)) ?? home;
  const start: StationFacts[] =
    outside === undefined
      ? placesOfPod(first, context, devicesOf)
      : [{ machine: outside, name: '', hops: [] }, devicePlace('eth0', entry, devicesOf)];
  const near = start.at(-1)?.machine ?? home;
  const across =
    near === home ? [] : [...exitOf(near, devicesOf), ...exitOf(home, devicesOf).toReversed()];
  return asWay([...start, ...across, ...end]);
}

function passedPlaces(request: TracedRequest, devicesOf: DevicesOf): StationFacts[] {
  const { packet, arrival } = exchangeOf(request);
  const places: StationFacts[] = [];
  for (const hop of packet.hops) {
    const { machine, where, device } = hop;
    const previous = places.at(-1);
    const isInPod = previous?.pod !== undefined && where !== 'veth';
    const isSame = previous?.machine === machine && previous.name === device;
    if (where === 'socket') {
      const pod = previous ? arrival?.pod : request.pod;
      places.push(pod ? podPlace(pod, machine, devicesOf) : { machine, name: '', hops: [] });
    } else if (!isInPod && !isSame && (deviceHops.has(where) || where === device))
      places.push(devicePlace(device, machine, devicesOf));
    places.at(-1)?.hops.push(hop);
  }
  return places;
}

/** Returns a request's way. If it ended early, the way goes on to the subject's Pod that it was for. */
export function wayOf(
  request: TracedRequest,
  context: FormContext,
  devicesOf: DevicesOf,
): Station[] {
  const passed = passedPlaces(request, devicesOf);
  const last = passed.at(-1) as StationFacts;
  const lastHop = last.hops.at(-1) as Hop;
  const existing = request.cluster.of('Pod');
  const pods = subjectPods(context).filter(
    (pod) =>
      isOnPodNetwork(pod) &&
      existing.has(pod.metadata.uid) &&
      pod.metadata.uid !== request.pod?.metadata.uid,
  );
  const receiver = pods.find(({ status }) => status?.podIP === ipOf(lastHop.dst)) ?? pods.at(-1);
  if (receiver === undefined || (passed.length > 1 && lastHop.where === 'socket'))
    return asWay(passed);
  const home = context.observer.machineOf(receiver);
  const end = placesOfPod(receiver, context, devicesOf);
  const isFromAfar = passed[0]?.machine !== home;
  const whole = [...end, ...(isFromAfar ? exitOf(home, devicesOf) : [])].toReversed();
  const reached = last.machine === home ? whole.findIndex(({ name }) => name === last.name) : -1;
  return asWay([...passed, ...whole.slice(reached + 1)]);
}
