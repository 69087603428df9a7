/** `describe service`, `endpoints`, `endpointslice`. */
import { formatLabels } from '../../../api/selectors.ts';
import type { EndpointSlice, Endpoints, Service } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { itemsOf } from '../targets.ts';
import { type DescribeTarget, type Describer, eventsOf, writeHead } from './describer.ts';
import { writeEvents } from './events.ts';
import { nonEmpty, writeRows } from './rows.ts';
import { type DescribeWriter, orNone } from './writer.ts';

export const describeService: Describer = function* (w, subject) {
  const { metadata, spec = {}, status } = subject.object as unknown as Service;
  const slices = yield* listSlices(subject, subject.name);
  const events = yield* eventsOf(subject);
  writeHead(w, metadata);
  writeRows(w, [
    {
      Selector: orNone(formatLabels(spec.selector)),
      Type: spec.type ?? '',
      'IP Family Policy': spec.ipFamilyPolicy || undefined,
      'IP Families': orNone(spec.ipFamilies?.join(',')),
      IP: spec.clusterIP ?? '',
      IPs: orNone(spec.clusterIPs?.join(',')),
      'External IPs': nonEmpty(spec.externalIPs)?.join(','),
      'Desired LoadBalancer IP': spec.loadBalancerIP || undefined,
      'External Name': spec.externalName || undefined,
      'LoadBalancer Ingress': nonEmpty(status?.loadBalancer?.ingress)
        ?.map(({ ip, ipMode, hostname }) =>
          ip ? ip + (ipMode === undefined ? '' : ` (${ipMode})`) : hostname,
        )
        .join(', '),
    },
    spec.ports?.map(({ name = '', port, protocol = 'TCP', targetPort, appProtocol, nodePort }) => ({
      Port: `${name || '<unset>'}\t${port}/${protocol}`,
      TargetPort: `${targetPort ?? port}/${protocol}`,
      AppProtocol: (w.has('describeAppProtocol') && appProtocol) || undefined,
      NodePort: nodePort ? `${name || '<unset>'}\t${nodePort}/${protocol}` : undefined,
      Endpoints: endpointsText(slices, name),
    })),
    {
      'Session Affinity': spec.sessionAffinity ?? '',
      'External Traffic Policy': spec.externalTrafficPolicy || undefined,
      'Internal Traffic Policy': spec.internalTrafficPolicy || undefined,
      'HealthCheck NodePort': spec.healthCheckNodePort || undefined,
      'LoadBalancer Source Ranges': nonEmpty(spec.loadBalancerSourceRanges)?.join(','),
      'Traffic Distribution':
        (w.has('describeTrafficDistribution') && spec.trafficDistribution) || undefined,
    },
  ]);
  writeEvents(w, events);
};

/** Lists the EndpointSlices of a Service in the described object's namespace. */
export function* listSlices(
  { context, namespace }: DescribeTarget,
  service: string,
): Coroutine<readonly EndpointSlice[]> {
  const list = yield* context.request({
    path: `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`,
    query: { labelSelector: `kubernetes.io/service-name=${service}` },
  });
  return itemsOf(list) as unknown as readonly EndpointSlice[];
}

/** Formats the first three ready endpoints of a port, and the number of others. */
export function endpointsText(slices: readonly EndpointSlice[], portName: string): string {
  if (slices.length === 0) return '<none>';
  const found = slices.flatMap(({ ports, endpoints }) => {
    const ready = (endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
      .map(({ addresses }) => addresses?.[0] ?? '');
    if (ports === undefined || ports === null || ports.length === 0) return ready;
    return ports
      .filter(({ name = '' }) => (name ?? '') === portName)
      .flatMap(({ port }) => ready.map((address) => `${address}:${port ?? 0}`));
  });
  const text = found.slice(0, 3).join(',');
  return found.length > 3 ? `${text} + ${found.length - 3} more...` : text;
}

export const describeEndpoints: Describer = function* (w, subject) {
  const { metadata, subsets = [] } = subject.object as unknown as Endpoints;
  const events = yield* eventsOf(subject);
  writeHead(w, metadata);
  w.write(0, 'Subsets:\n');
  for (const { addresses = [], notReadyAddresses = [], ports = [] } of subsets) {
    w.field(1, 'Addresses', orNone(addresses.map(({ ip }) => ip).join(',')));
    w.field(1, 'NotReadyAddresses', orNone(notReadyAddresses.map(({ ip }) => ip).join(',')));
    if (ports.length > 0) {
      w.write(1, 'Ports:\n');
      w.write(2, 'Name\tPort\tProtocol\n');
      w.write(2, '----\t----\t--------\n');
    }
    for (const { name, port, protocol } of ports) {
      w.write(2, `${name || '<unset>'}\t${port}\t${protocol ?? ''}\n`);
    }
    w.write(0, '\n');
  }
  writeEvents(w, events);
};

export const describeEndpointSlice: Describer = function* (w, subject) {
  const slice = subject.object as unknown as EndpointSlice;
  const events = yield* eventsOf(subject);
  writeHead(w, slice.metadata);
  w.field(0, 'AddressType', slice.addressType);
  const ports = slice.ports ?? [];
  if (ports.length === 0) w.write(0, 'Ports: <unset>\n');
  else {
    w.write(0, 'Ports:\n');
    w.write(1, 'Name\tPort\tProtocol\n');
    w.write(1, '----\t----\t--------\n');
    for (const { name, port, protocol } of ports) {
      w.write(1, `${name || '<unset>'}\t${port ?? '<unset>'}\t${protocol ?? ''}\n`);
    }
  }
  writeSliceEndpoints(w, slice);
  writeEvents(w, events);
};

function writeSliceEndpoints(w: DescribeWriter, { endpoints }: EndpointSlice): void {
  if (!endpoints?.length) {
    w.write(0, 'Endpoints: <none>\n');
    return;
  }
  w.write(0, 'Endpoints:\n');
  for (const { addresses, conditions, hostname, targetRef, nodeName, zone } of endpoints) {
    w.field(1, '- Addresses', orNone((addresses ?? []).join(', ')));
    w.write(2, 'Conditions:\n');
    w.field(3, 'Ready', conditions?.ready ?? '<unset>');
    w.field(2, 'Hostname', hostname ?? '<unset>');
    if (targetRef !== undefined)
      w.field(2, 'TargetRef', `${targetRef.kind ?? ''}/${targetRef.name ?? ''}`);
    w.field(2, 'NodeName', nodeName ?? '<unset>');
    w.field(2, 'Zone', zone ?? '<unset>');
  }
}
