/** Finds the causes of what does not work, from the present state of a world. */
import type { ObservedWorld } from '../observed-world.ts';
import { clusterRules } from './cluster/rules.ts';
import type { ChainLink, Diagnosis, RootCause } from './diagnosis.ts';
import { Examination } from './examination.ts';
import { withTarget } from './kubectl-target.ts';
import { networkRules } from './network/rules.ts';
import { workloadRules } from './workloads/rules.ts';

/** A dead node explains more than its Pods' own state does, so the cluster's rules come first. */
const rules = [clusterRules, networkRules, workloadRules];
/** An object counts as new for this many simulated ms. */
const newMs = 4_000;

export const examine = (world: ObservedWorld, cluster?: string): Examination =>
  new Examination(world, cluster, rules);

/** Returns every cause once. Certain ones come first, and among them the one that affects most. */
export async function diagnose(world: ObservedWorld): Promise<readonly RootCause[]> {
  const found: RootCause[] = [];
  for (const name of world.definition.clusters?.map((each) => each.name) ?? [undefined])
    found.push(...(await diagnoseCluster(examine(world, name))));
  return found.sort((a, b) => doubtOf(a) - doubtOf(b) || b.affects.length - a.affects.length);
}

const doubtOf = ({ cause, mayBeIntended }: Diagnosis): number =>
  cause.is === 'unknown' ? 2 : Number(mayBeIntended === true);

async function diagnoseCluster(examination: Examination): Promise<RootCause[]> {
  const { cluster, observer } = examination;
  const diagnoses: Diagnosis[] = [];
  for (const check of rules.flatMap(({ checks = [] }) => checks))
    diagnoses.push(...(await check(examination)));
  const objects = [...cluster.objects.values()].filter(({ kind }) => kind !== 'Event');
  for (const object of objects) diagnoses.push(...(await examination.follow(object)));

  const groups = new Map<string, { longest: Diagnosis; affects: Set<string>; isNew: boolean }>();
  for (const diagnosis of diagnoses) {
    const { chain, cause, reference } = diagnosis;
    const root = chain.at(-1) as ChainLink;
    const metadata = cluster.objects.get(root.uid ?? '')?.metadata;
    // The replicas of a workload have one cause.
    const owner = root.kind === 'Pod' ? metadata?.ownerReferences?.[0]?.uid : undefined;
    const key = JSON.stringify([
      observer.clusterName,
      owner ?? idOf(root),
      cause.is,
      reference?.to?.kind,
      reference?.wanted,
    ]);
    const group = groups.get(key) ?? { longest: diagnosis, affects: new Set(), isNew: true };
    groups.set(key, group);
    if (chain.length > group.longest.chain.length) group.longest = diagnosis;
    for (const link of chain) group.affects.add(idOf(link));
    group.isNew &&= examination.since(metadata?.creationTimestamp) < newMs;
  }
  return [...groups].map(([id, { longest, affects, isNew }]) => ({
    ...longest,
    id,
    command: withTarget(longest.command, examination.world, observer.clusterName),
    cluster: observer.clusterName,
    affects: [...affects],
    isNew,
  }));
}

const idOf = ({ kind, uid, name }: ChainLink): string => (kind === 'Node' ? name : (uid ?? name));
