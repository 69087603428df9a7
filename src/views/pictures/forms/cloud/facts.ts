/** Collects what the form draws. */
import { podCondition } from '../../../../api/kinds/pod/queries.ts';
import type { NodePool } from '../../../../api/node-pool.ts';
import type { ApiObject } from '../../../../api/object.ts';
import type { HorizontalPodAutoscaler, Pod, Service } from '../../../../api/types.gen.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { isInfrastructureNamespace } from '../../../reference-views.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted } from '../../object-items.ts';
import { namedOf } from '../network/shared.ts';
import { refusedEvictions } from '../placement/budget.ts';
import { readCpuUsage } from '../placement/fit-facts.ts';
import { type PlacedPod, readPods } from '../placement/pod-facts.ts';
import { type PoolNode, readPoolNodes } from './node-facts.ts';
import { type DiskFacts, readDisks, readShares, type VolumeFacts } from './volume-facts.ts';

export interface BalancerFacts {
  readonly service: Service;
  /** Undefined while the Service waits for it. */
  readonly address: string | undefined;
  readonly addressAt: Ms | undefined;
  readonly releasedAt: Ms | undefined;
}

export interface HpaFacts {
  readonly hpa: HorizontalPodAutoscaler;
  readonly countBefore: number | undefined;
  readonly scaledAt: Ms | undefined;
}

export interface CloudFacts {
  readonly context: FormContext;
  readonly pool: NodePool | undefined;
  readonly nodes: readonly PoolNode[];
  /** With the field `usage`: the millicores that each node's containers use. */
  readonly usage: ReadonlyMap<string, number>;
  readonly pods: readonly PlacedPod[];
  /** When the scheduler first found no node for a Pod. */
  readonly pendingAt: ReadonlyMap<PlacedPod, Ms>;
  /** When each Pod's eviction was first refused, by its name. */
  readonly refusals: ReadonlyMap<string, Ms>;
  readonly disks: readonly DiskFacts[];
  readonly shares: readonly VolumeFacts[];
  readonly balancers: readonly BalancerFacts[];
  readonly hpas: readonly HpaFacts[];
}

export const isWorkload = ({ kind }: ApiObject): boolean =>
  /^(Pod|Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|CronJob)$/.test(kind);

export async function readFacts(context: FormContext): Promise<CloudFacts> {
  const { fields, changes, observer } = context;
  const pods = readSubjectPods(context);
  const isUnschedulable = (pod: ApiObject | undefined): boolean =>
    pod !== undefined && podCondition(pod as Pod, 'PodScheduled')?.reason === 'Unschedulable';
  const nodes = readPoolNodes(context);
  const running = nodes.filter(({ phase }) => phase === 'Running').map(({ name }) => name);
  return {
    context,
    pods,
    pool: observer.provider?.pool,
    nodes,
    usage: await readCpuUsage(context, running),
    pendingAt: new Map(
      pods.flatMap((placed) => {
        const write = changes
          .writesOf(placed.pod)
          .find(
            ({ record, previous }) => isUnschedulable(record.object) && !isUnschedulable(previous),
          );
        return write && !placed.isGone ? [[placed, write.at] as const] : [];
      }),
    ),
    refusals: new Map([...refusedEvictions(context), ...refusalsOfPool(context)]),
    disks: fields.has('disks') ? readDisks(pods, context) : [],
    shares: fields.has('disks') ? readShares(pods, context) : [],
    balancers: fields.has('load-balancer') ? readBalancers(context) : [],
    hpas: fields.has('hpa') ? readHpas(context) : [],
  };
}

/** Only users' requests are reported, so the pool's refused evictions come from its status. */
function refusalsOfPool({ observer, changes, fields }: FormContext): (readonly [string, Ms])[] {
  const pool = fields.has('budget') ? observer.provider?.pool : undefined;
  if (pool === undefined) return [];
  const versions = [
    [changes.before(pool), changes.start] as const,
    ...changes.writesOf(pool).map(({ at, record }) => [record.object as NodePool, at] as const),
  ];
  return versions.toReversed().flatMap(([version, at]) =>
    (version?.status?.machines ?? []).flatMap(({ message = '' }) => {
      const name = /^cannot evict Pod [^/]+\/([^:]+):/.exec(message)?.[1];
      return name === undefined ? [] : [[name, at] as const];
    }),
  );
}

/** A subject without Pods or workloads has all of the user's Pods. */
function readSubjectPods(context: FormContext): PlacedPod[] {
  const objects = context.objects.filter(isWorkload);
  const pods = readPods({ ...context, objects, machines: ['any'] }, context.changes);
  return objects.length > 0
    ? pods
    : pods.filter(({ pod }) => !isInfrastructureNamespace(pod.metadata.namespace ?? ''));
}

function readBalancers(context: FormContext): BalancerFacts[] {
  const addressOf = (service: ApiObject | undefined): string | undefined =>
    (service as Service | undefined)?.status?.loadBalancer?.ingress?.[0]?.ip;
  const services = context.objects.filter((each): each is Service => each.kind === 'Service');
  return services.flatMap((service) => {
    const writes = context.changes.writesOf(service);
    const isWanted = service.spec.type === 'LoadBalancer' && !isDeleted(service, context);
    const release = isWanted ? undefined : writes.findLast(({ previous }) => addressOf(previous));
    if (!isWanted && release === undefined) return [];
    return {
      service,
      address: addressOf(release?.previous ?? service),
      addressAt: writes.findLast(
        ({ record, previous }) => addressOf(record.object) && !addressOf(previous),
      )?.at,
      releasedAt: release?.at,
    };
  });
}

function readHpas(context: FormContext): HpaFacts[] {
  const countOf = (hpa: ApiObject | undefined): number | undefined =>
    (hpa as HorizontalPodAutoscaler | undefined)?.status?.desiredReplicas || undefined;
  return namedOf<HorizontalPodAutoscaler>('HorizontalPodAutoscaler', context).map((hpa) => {
    const first = context.changes.writesOf(hpa).flatMap(({ at, record }) => {
      const { currentReplicas, desiredReplicas } = (record.object as typeof hpa).status ?? {};
      return currentReplicas && desiredReplicas && currentReplicas !== desiredReplicas
        ? { at, currentReplicas }
        : [];
    })[0];
    const isChanged = first !== undefined && first.currentReplicas !== countOf(hpa);
    return {
      hpa,
      countBefore: isChanged ? first.currentReplicas : undefined,
      scaledAt: isChanged ? first.at : undefined,
    };
  });
}
