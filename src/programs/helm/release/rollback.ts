/**
 * Rolls a release back, as a new revision. The rules are those of helm/helm pkg/action/rollback.go.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import { HelmError } from '../errors.ts';
import { timestamp } from '../timestamps.ts';
import type { Cluster } from './cluster.ts';
import { type RolloutOptions, usesServerSide } from './options.ts';
import { releaseNameProblem } from './release.ts';
import {
  type Procedure,
  type Rollout,
  buildObjects,
  cleanUpIfAsked,
  recordFailure,
  rollOut,
  storeRevision,
  supersedeReplaced,
} from './rollout.ts';
import { releaseNotFound, systemLabels } from './storage.ts';

export interface RollbackOptions extends RolloutOptions {
  /** The revision to return to; 0 is the one before the last. */
  readonly version: number;
  /** The value of `--server-side`. */
  readonly serverSide: string;
  readonly maxHistory: number;
  readonly cleansUp: boolean;
  readonly isDryRun: boolean;
}

const rollback: Procedure<RollbackOptions> = {
  command: 'rollback',
  checks: [],
  setup: [storeRevision, buildObjects],
  isCancellable: false,
  onSuccess: [
    ({ cluster, release }) => cluster.releases.supersedeDeployed(release.name),
    markDeployed,
  ],
  onFailure({ stage }) {
    if (stage === 'write')
      return [
        logFailure,
        supersedeReplaced,
        recordFailure('Rollback'),
        (rollout) => cleanUpIfAsked(rollout),
      ];
    // As in Helm, a failed hook leaves the revision pending.
    return stage === 'wait' ? [recordFailure('Release'), failWithName] : [];
  },
};

export function* rollBack(cluster: Cluster, name: string, options: RollbackOptions): Coroutine {
  if (releaseNameProblem(name))
    throw new HelmError(`prepareRollback: Release name is invalid: ${name}`);
  if (options.version < 0) throw new HelmError('invalid release revision');
  const history = yield* cluster.releases.history(name);
  const replaced = history.at(-1);
  if (replaced === undefined) throw new HelmError(releaseNotFound);
  const wanted = options.version || replaced.version - 1;
  const restored = history.find(({ version }) => version === wanted);
  if (restored === undefined) throw new HelmError(`release has no ${wanted} version`);
  const isServerSide = usesServerSide(options.serverSide, restored.apply_method);
  const labels = Object.entries(restored.labels).filter(([key]) => !systemLabels.includes(key));
  yield* rollOut(rollback, {
    cluster,
    replaced,
    release: {
      ...restored,
      version: replaced.version + 1,
      info: {
        first_deployed: replaced.info.first_deployed,
        last_deployed: timestamp(cluster.helm.nowMs),
        status: 'pending-rollback',
        description: `Rollback to ${wanted}`,
        notes: restored.info.notes,
      },
      apply_method: isServerSide ? 'ssa' : 'csa',
      labels: Object.fromEntries(labels),
    },
    options: { ...options, isServerSide, migratesFields: true },
    isDryRun: options.isDryRun,
  });
}

function markDeployed({ cluster, release }: Rollout): Coroutine {
  release.info.status = 'deployed';
  return cluster.releases.update(release);
}

function* logFailure({ cluster, release }: Rollout, message: string): Coroutine {
  cluster.helm.log('WARN', `Rollback "${release.name}" failed: ${message}`);
}

function failWithName({ release }: Rollout, message: string): never {
  throw new HelmError(`release ${release.name} failed: ${message}`);
}
