/** Joins the calls that an image's containers report with those of its description. */
import type { Service } from '../../api/types.gen.ts';
import { callKey } from '../../host/runtime/stand-in/find-calls.ts';
import { type AssumedCall, type CallNeed, callNeeds } from '../../lib/assumptions.ts';
import type { CardCall } from './card-data.ts';

/** A call, and the workload that makes it. */
export interface ReportedCall {
  readonly call: AssumedCall;
  readonly workload: string;
  readonly from: string;
}

/** Returns a Service's name as the callers in some namespaces write it. */
const keyOf = (name: string, namespace: string, callers: readonly string[]): string =>
  callers.every((caller) => caller === namespace) ? name : `${name}.${namespace}`;

/** Returns the key of a description that decides a call. One with a port wins, and then the last. */
function describedKeyOf({ call, from }: ReportedCall, keys: readonly string[]): string | undefined {
  const matching = keys.filter((key) => {
    const [, name, namespace = from, port = call.port] = callKey.exec(key) ?? [];
    return name === call.service && namespace === call.namespace && Number(port) === call.port;
  });
  return matching.findLast((key) => key.includes(':')) ?? matching.at(-1);
}

/** @param namespaces those of the workloads that use the image. */
export function cardCallsOf(
  reported: readonly ReportedCall[],
  described: Readonly<Record<string, CallNeed>>,
  services: readonly Service[],
  namespaces: readonly string[],
): CardCall[] {
  const found = reported.filter(({ call }) => call.source.in !== 'description');
  const rows = new Map<string, ReportedCall[]>();
  for (const one of found) {
    const { service, namespace, port } = one.call;
    const hasOtherPort = found.some(({ call }) => call.service === service && call.port !== port);
    const key =
      describedKeyOf(one, Object.keys(described)) ??
      keyOf(service, namespace, [one.from]) + (hasOtherPort ? `:${port}` : '');
    rows.set(key, [...(rows.get(key) ?? []), one]);
  }
  for (const key of Object.keys(described)) if (!rows.has(key)) rows.set(key, []);
  return [...rows].map(([key, calls]): CardCall => {
    const [, name, namespace] = callKey.exec(key) ?? [];
    const guesses = calls.map(({ call }) => call.guess ?? call.need);
    const places = calls.map(({ call, workload }) => ({ ...call.source, workload }));
    return {
      key,
      value: (Object.hasOwn(described, key) && described[key]) || '',
      guess: callNeeds.find((need) => guesses.includes(need)),
      places: [...new Map(places.map((place) => [JSON.stringify(place), place])).values()],
      hasService: services.some(
        ({ metadata: { name: own, namespace: place = '' } }) =>
          own === name &&
          (namespace ? namespace === place : namespaces.length === 0 || namespaces.includes(place)),
      ),
    };
  });
}

/** Returns a key for each Service, or for each of its TCP ports. Those near the callers come first. */
export function serviceKeysOf(
  services: readonly Service[],
  namespaces: readonly string[],
): string[] {
  const keysOf = (isNear: boolean): string[] =>
    services
      .filter(({ metadata }) => namespaces.includes(metadata.namespace ?? '') === isNear)
      .flatMap(({ metadata: { name, namespace = '' }, spec }) => {
        const key = keyOf(name, namespace, namespaces.length > 0 ? namespaces : ['default']);
        const ports = spec?.ports?.filter(({ protocol = 'TCP' }) => protocol === 'TCP') ?? [];
        return ports.length > 1 ? ports.map(({ port }) => `${key}:${port}`) : key;
      })
      .sort();
  return [...new Set([...keysOf(true), ...keysOf(false)])];
}
