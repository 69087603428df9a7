/** `karmadactl taint`, `cordon` and `uncordon`. Upstream: karmada pkg/karmadactl/taint, pkg/karmadactl/cordon. */
import type { Taint } from '../../../api/types.gen.ts';
import { objectPath } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import {
  applyTaints,
  checkConflicts,
  readTaints,
  splitArguments,
} from '../../kubectl/commands/taint.ts';
import { cmdError } from '../../kubectl/errors.ts';
import { type Cluster, clusters } from '../api.ts';
import { booleanFlag, type Command, dryRunFlag, type Invocation } from './context.ts';

function* readCluster({ karmada }: Invocation, name: string): Coroutine<Cluster> {
  return (yield* karmada.request({ path: objectPath(clusters, name) })) as unknown as Cluster;
}

function* setTaints(
  { karmada, flags }: Invocation,
  cluster: Cluster,
  taints: readonly Taint[],
): Coroutine {
  const spec = { taints: taints.length === 0 ? null : taints };
  if (!flags['dry-run']) yield* karmada.patch(clusters, cluster.metadata.name, { spec });
}

/** Runs kubectl's code for taints, and words its errors for karmadactl. */
function forClusters<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    const message = error.message.replace(/^error: node /, 'error: cluster ');
    throw new CommandError(message.replace("See 'kubectl ", "See 'karmadactl "));
  }
}

export const taint: Command = {
  summary: 'Add or remove taints, which keep workloads off a cluster',
  usage: 'taint clusters NAME KEY[=VALUE]:EFFECT[-] ...',
  flags: {
    'dry-run': dryRunFlag,
    overwrite: booleanFlag('Replace a taint with the same key and effect.'),
  },
  *run(invocation) {
    const { resources, specs } = splitArguments(invocation.args);
    const [type = '', ...names] = resources;
    const [add, remove] = forClusters(() => readTaints(specs));
    if (!/^clusters?$/i.test(type))
      throw cmdError(`invalid resource type ${type}, only ["cluster" "clusters"] are supported`);
    checkConflicts({ add, remove });
    if (names.length === 0) throw cmdError('at least one resource name must be specified');
    for (const name of names) {
      const cluster = yield* readCluster(invocation, name);
      const overwrite = invocation.flags['overwrite'] === true;
      const { taints, done } = forClusters(() => applyTaints(cluster, { add, remove }, overwrite));
      yield* setTaints(invocation, cluster, taints);
      invocation.process.print(`cluster/${name} ${done}\n`);
    }
  },
};

export const cordonCommand = (verb: 'cordon' | 'uncordon'): Command => ({
  summary: `Mark cluster as ${verb === 'cordon' ? 'un' : ''}schedulable`,
  usage: `${verb} CLUSTER`,
  flags: { 'dry-run': dryRunFlag },
  *run(invocation) {
    const [name, ...more] = invocation.args;
    if (name === undefined) throw cmdError('cluster name is required');
    if (more.length > 0) throw cmdError('more than one cluster name is not supported');
    const cluster = yield* readCluster(invocation, name);
    const own: Taint = { key: 'cluster.karmada.io/unschedulable', effect: 'NoSchedule' };
    const { taints: old = [] } = cluster.spec;
    const others = old.filter(({ key, effect }) => key !== own.key || effect !== own.effect);
    const taints = verb === 'cordon' ? [...others, own] : others;
    if (taints.length === old.length)
      return invocation.process.print(`${name} cluster already ${verb}ed\n`);
    yield* setTaints(invocation, cluster, taints);
    invocation.process.print(`${name} cluster ${verb}ed\n`);
  },
});
