/** `describe ingress`, `ingressclass`. The rules are those of kubectl pkg/describe/describe.go. */
import type { Ingress, IngressBackend, IngressClass, Service } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { ServerError, bareMessage } from '../errors.ts';
import { type DescribeTarget, type Describer, eventsOf, writeHead } from './describer.ts';
import { writeEvents } from './events.ts';
import { annotationsText, distinctText, labelsText } from './metadata.ts';
import { nonEmpty, table, writeRows } from './rows.ts';
import { endpointsText, listSlices } from './service.ts';

export const describeIngress: Describer = function* (w, subject) {
  const { metadata, spec, status } = subject.object as unknown as Ingress;
  const events = yield* eventsOf(subject);
  const fallback = spec?.defaultBackend
    ? yield* resolveBackend(subject, spec.defaultBackend)
    : '<default>';
  const routes: string[][] = [];
  for (const { host, http } of spec?.rules ?? []) {
    if (http) routes.push([host || '*', '']);
    for (const { path = '', backend } of http?.paths ?? [])
      routes.push(['  ', `${path} `, yield* resolveBackend(subject, backend)]);
  }
  writeRows(w, {
    Name: metadata.name ?? '',
    Labels: labelsText(metadata.labels),
    Namespace: metadata.namespace ?? '',
    Address: distinctText(status?.loadBalancer?.ingress?.map(({ ip, hostname }) => ip || hostname)),
    'Ingress Class': spec?.ingressClassName ?? '<none>',
    'Default backend': fallback,
    TLS: nonEmpty(spec?.tls)?.map(
      ({ secretName, hosts = [] }) =>
        `${secretName ? `${secretName} terminates` : 'SNI routes'} ${hosts.join(',')}`,
    ),
    Rules: table(['Host', 'Path', 'Backends'], nonEmpty(routes) ?? [['*', '*', fallback]]),
    Annotations: annotationsText(metadata.annotations),
  });
  writeEvents(w, events);
};

/** Formats a backend. For a Service, fetches the endpoints: `web:80 (10.244.1.2:8080)`. */
function* resolveBackend(
  subject: DescribeTarget,
  { service, resource }: IngressBackend = {},
): Coroutine<string> {
  if (!service)
    return resource
      ? `APIGroup: ${resource.apiGroup ?? '<none>'}, Kind: ${resource.kind}, Name: ${resource.name}`
      : '';
  const { number, name } = service.port ?? {};
  const address = `${service.name}:${number || (name ?? '')}`;
  try {
    const slices = yield* listSlices(subject, service.name);
    const path = `/api/v1/namespaces/${subject.namespace}/services/${service.name}`;
    const { spec } = (yield* subject.context.request({ path })) as unknown as Service;
    const port = spec?.ports?.findLast((one) => (number ? one.port === number : one.name === name));
    return `${address} (${endpointsText(slices, port?.name ?? '')})`;
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
    return `${address} (<error: ${bareMessage(error)}>)`;
  }
}

export const describeIngressClass: Describer = function* (w, subject) {
  const { metadata, spec } = subject.object as unknown as IngressClass;
  const events = yield* eventsOf(subject);
  writeHead(w, metadata);
  w.field(0, 'Controller', spec?.controller);
  const { parameters } = spec ?? {};
  if (parameters !== undefined) {
    w.write(0, 'Parameters:\n');
    if (parameters.apiGroup !== undefined) w.field(1, 'APIGroup', parameters.apiGroup);
    w.field(1, 'Kind', parameters.kind);
    w.field(1, 'Name', parameters.name);
  }
  writeEvents(w, events);
};
