/** Says how two runs differ: "without preStop" and "with preStop". */
import type { Phrase } from '../../lib/picture/phrase.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import type { Ms } from '../../kernel/index.ts';
import type { Run } from '../../lib/picture/lanes.ts';
import { type Choice, type Scope, scopeOf } from './scope.ts';
import { type SpecChange, specChanges } from './spec-changes.ts';
import type { Track, Tracks } from './tracks.ts';

const existsAt = ({ createdAt, end }: Track, at: Ms): boolean =>
  createdAt <= at && at < (end?.at ?? Infinity);

/** Returns the spec of the last written object of each role, as it was at a time. */
function specsAt(scope: Scope, at: Ms): unknown[] {
  const { workloads, cronJobs, jobs, pods, autoscalers, budgets } = scope;
  const main = [workloads, cronJobs, jobs, pods].find(({ length }) => length > 0) ?? [];
  return [main, autoscalers, budgets].map((tracks: readonly Track[]) => {
    const track =
      tracks.findLast((each) => existsAt(each, at)) ??
      (tracks === main ? tracks.findLast(({ createdAt }) => createdAt <= at) : undefined);
    const version = track?.versions.findLast((each) => each.at <= at && each.spec);
    return version?.spec ?? (track?.object as { spec?: unknown } | undefined)?.spec;
  });
}

const roles = ['', 'HorizontalPodAutoscaler', 'PodDisruptionBudget'];

function changeBetween(scope: Scope, first: Ms, second: Ms): SpecChange | undefined {
  const [before, after] = [specsAt(scope, first), specsAt(scope, second)];
  const changes = roles
    .flatMap((role, index) => specChanges(before[index], after[index], role))
    .filter(
      ({ setting, before, after }) => before !== after && !/^(image|restartedAt|)$/.test(setting),
    );
  return changes.find(({ setting }) => setting !== 'replicas') ?? changes[0];
}

export function labelsOf(
  tracks: Tracks,
  choice: Choice,
  first: Run,
  second: Run,
): [Phrase, Phrase] {
  const scope = scopeOf(tracks, choice, second.to);
  const atEnd = changeBetween(scope, first.to, second.to);
  // A Pod stops with the settings that it was created with.
  const change = atEnd ?? changeBetween(scope, first.from, second.from);
  if (change === undefined) return [say('before'), say('now')];
  const labelOf = (value: SpecChange['after']): Phrase => {
    if (typeof value === 'string') return `${change.setting}: ${value}`;
    const words = atEnd ? (['without', 'with'] as const) : (['oldWithout', 'oldWith'] as const);
    return say(words[value ? 1 : 0], change.setting);
  };
  return [labelOf(change.before), labelOf(change.after)];
}
