/** A request that is followed through the present state, without sending it. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod, Service } from '../../../../api/types.gen.ts';
import type { HttpRequest } from '../../../../host/net/http.ts';
import type { WebAddress } from '../../../../lib/web/url.ts';
import type { AddressDiagnosis, Cause } from '../../diagnosis.ts';
import { type Examination, type Findings, isCertain } from '../../examination.ts';
import { causeAt, causeOn, via } from '../../findings.ts';
import type { NetworkSettings } from '../network-reader.ts';
import { isOnLocalhost } from '../../../../programs/docker-desktop/forwards.ts';
import { isDesktop } from '../../objects.ts';
import type { Backend } from '../ingress.ts';

export interface Request {
  readonly address: WebAddress;
  /** The name in the Host header, in lower case. */
  readonly host: string;
  /** Known only for a recorded request. */
  readonly http?: Partial<Pick<HttpRequest, 'method' | 'headers'>> | undefined;
  /** The client's machine; empty for a Pod that is gone. */
  readonly machine: string;
  /** Set if the client is or was a Pod. */
  readonly namespace?: string | undefined;
  readonly pod?: Pod | undefined;
  /** The client's settings, if they can be read. */
  readonly network: NetworkSettings | undefined;
  /** The cluster that the request is in. */
  readonly examination: Examination;
  readonly clusters: readonly Examination[];
  /** Whether an Ingress controller or a Gateway has already forwarded it. */
  readonly isProxied?: boolean;
}

/** Returns the most certain of an object's findings. */
export function firstOf(object: ApiObject, findings: Findings): AddressDiagnosis {
  const all = via(object, findings);
  return { diagnosis: all.find(isCertain) ?? all[0] };
}

export const failsAt = (object: ApiObject, cause: Cause, command?: string): AddressDiagnosis => ({
  diagnosis: causeAt(object, cause, command),
});

export const failsOn = (machine: string, cause: Cause, command: string): AddressDiagnosis => ({
  diagnosis: causeOn(machine, cause, command),
});

/** Puts an object at the start of a result's chain. */
export const through = (object: ApiObject, result: AddressDiagnosis): AddressDiagnosis =>
  result.diagnosis ? { ...result, ...firstOf(object, [result.diagnosis]) } : result;

/** Returns a request's address with another host and port. */
export const addressAt = (
  { address: { scheme, path } }: Request,
  host: string,
  port: number,
): string => `${scheme === 'http' ? '' : `${scheme}://`}${host}:${port}${path === '/' ? '' : path}`;

/** Returns the IP address of a reachable node: a given Pod's, or else preferably a worker's. */
export function nodeIp({ observer }: Examination, pod?: Pod): string {
  const nodes = [...observer.machines.values()]
    .filter(
      ({ description, isOn, isCableCut }) =>
        isOn && !isCableCut && observer.nodeOn(description.name),
    )
    .map(({ description }) => description);
  const own = pod && nodes.find(({ name }) => name === observer.machineOf(pod));
  return (own ?? nodes.find(({ role }) => role === 'worker') ?? nodes[0])?.ip ?? '';
}

/** Returns the host at which the laptop best reaches a Service's `outerPort`. */
export const outerHost = (examination: Examination, pod?: Pod): string =>
  isDesktop(examination) ? 'localhost' : nodeIp(examination, pod);

/** Returns the node port, or the Service's own port if that is open on `localhost`. */
export const outerPort = ({ service, port }: Backend): number | undefined =>
  isOnLocalhost(service) ? port.port : port.nodePort;

/** Returns an address of a Service for clients outside the cluster, if it has a node port. */
export function nodePortAddress(request: Request, service: Service): string | undefined {
  const { examination, machine, address } = request;
  const { ports = [] } = service.spec;
  const port = ports.find((one) => one.port === address.port) ?? ports[0];
  if (!port?.nodePort) return undefined;
  const [host, number] = examination.observer.nodeOn(machine)
    ? [nodeIp(examination), port.nodePort]
    : [outerHost(examination), outerPort({ service, port })];
  return host && number ? addressAt(request, host, number) : undefined;
}

/** Reports a machine that is off or has no network. */
export function checkHardware(
  { examination }: Pick<Request, 'examination'>,
  name: string,
): AddressDiagnosis | undefined {
  const machine = examination.world.observer.machines.get(name);
  if (machine === undefined || (machine.isOn && !machine.isCableCut)) return undefined;
  return failsOn(
    name,
    { is: machine.isOn ? 'machineCableCut' : 'machinePoweredOff' },
    `ping -c 1 ${machine.description.ip}`,
  );
}
