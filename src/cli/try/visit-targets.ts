/** Turns the values of `--visit` into the visitors' targets. */
import type { ApiObject } from '../../api/object.ts';
import type { Service } from '../../api/types.gen.ts';
import { visitorsProblem, visitorStreamId } from '../../lib/traffic/visitor-input.ts';
import { defaultVisitorRate, type VisitorTarget } from '../../lib/traffic/visitors.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { UsageError } from '../command.ts';

export interface Visit {
  readonly text: string;
  readonly kind: VisitorTarget['kind'];
  /** `NAME` or `NAME.NAMESPACE`. */
  readonly name: string;
  readonly port: number | undefined;
  readonly path: string | undefined;
}

export function parseVisit(text: string): Visit {
  const [, kind = '', name, port, path] =
    /^(?:(service|svc|ingress|ing)\/)?([\w.-]+)(?::(\d+))?(\/\S*)?$/i.exec(text) ?? [];
  const isIngress = /^ing/i.test(kind);
  if (name === undefined || (isIngress && port !== undefined)) {
    throw new UsageError(
      `--visit needs SERVICE[.NAMESPACE][:PORT][/PATH] or ingress/NAME[.NAMESPACE][/PATH], not ${text}`,
    );
  }
  return {
    text,
    kind: isIngress ? 'Ingress' : 'Service',
    name: name.toLowerCase(),
    port: port === undefined ? undefined : Number(port),
    path,
  };
}

const fullName = ({ metadata }: ApiObject): string => `${metadata.name}.${metadata.namespace}`;

function findTarget({ text, kind, name, port }: Visit, cluster: ClusterState): VisitorTarget {
  const all = [...cluster.of<Service>(kind).values()];
  const found = all.filter((each) => each.metadata.name === name || fullName(each) === name);
  const [object] = found;
  if (object === undefined || found.length > 1) {
    const cause = object ? `several namespaces have this ${kind}` : `there is no such ${kind}`;
    const names = (object ? found : all).map(fullName).sort().join(', ') || 'none';
    throw new UsageError(`--visit ${text}: ${cause}; available: ${names}`);
  }
  const ports = object.spec?.ports?.map((each) => each.port) ?? [];
  if (port !== undefined && !ports.includes(port))
    throw new UsageError(`--visit ${text}: the Service's ports are ${ports.join(', ') || 'none'}`);
  const { namespace = 'default', name: own } = object.metadata;
  return { kind, namespace, name: own, ...(port !== undefined && { port }) };
}

/** Returns one target for each Service or Ingress, with all of its paths. */
export function resolveVisits(visits: readonly Visit[], cluster: ClusterState): VisitorTarget[] {
  const targets = new Map<string, VisitorTarget>();
  for (const visit of visits) {
    const target = findTarget(visit, cluster);
    const earlier = targets.get(visitorStreamId(target));
    if (earlier && earlier.port !== target.port)
      throw new UsageError(`--visit ${visit.text}: visitors can use only one port of a Service`);
    const paths = earlier
      ? [...(earlier.paths ?? ['/']), visit.path ?? '/']
      : visit.path && [visit.path];
    const to = { ...target, ...(paths && { paths }) };
    const problem = visitorsProblem({ type: 'visitors', to, rate: defaultVisitorRate }, []);
    if (problem !== undefined) throw new UsageError(`--visit ${visit.text}: ${problem}`);
    targets.set(visitorStreamId(target), to);
  }
  return [...targets.values()];
}
