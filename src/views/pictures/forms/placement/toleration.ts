/** Shows how long a Pod tolerates its node's taint, or else an unreachable node. */
import type { Pod } from '../../../../api/types.gen.ts';
import { toleratedSeconds } from '../../../../k8s/controllers/node-lifecycle/taint-eviction.ts';
import { column, row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Item, Part } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import type { Facts } from './facts.ts';
import type { NodeFacts } from './node-facts.ts';
import type { PlacedPod } from './pod-facts.ts';

const unreachable = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' } as const;

function secondsOf(pod: Pod, { taints }: NodeFacts): number {
  const evicting = taints.filter(({ effect }) => effect === 'NoExecute');
  return toleratedSeconds(pod, evicting.length > 0 ? evicting : [unreachable]);
}

const durationOf = (seconds: number): Phrase =>
  seconds === Infinity ? say('forever') : say('seconds', seconds);
const hasExpired = ({ evictedBy, deletedAt }: PlacedPod): boolean =>
  evictedBy === 'taint' && deletedAt !== undefined;
const isAffected = ({ fault, back, taints }: NodeFacts): boolean =>
  (fault ?? back) !== undefined || taints[0]?.effect === 'NoExecute';
const applies = (placed: PlacedPod): boolean =>
  hasExpired(placed) || !(placed.isGone || placed.pod.metadata.deletionTimestamp);

export function podToleration(
  placed: PlacedPod,
  node: NodeFacts,
  { context, nodes }: Facts,
): Item | false {
  if (!context.fields.has('tolerations') || !applies(placed)) return false;
  if (!isAffected(node) && nodes.some(isAffected)) return false;
  const label = say('toleration');
  const { pod, predecessor = pod } = placed;
  const [seconds, before] = [secondsOf(pod, node), secondsOf(predecessor, node)];
  const part: Part = {
    priority: isAffected(node) ? undefined : 'high',
    names: ['toleration', 'tolerations', 'tolerationSeconds'],
    field: { path: 'spec.tolerations', uid: pod.metadata.uid },
  };
  const ended = { tone: 'accent', badge: 'expired', addedIn: 'expired' } as const;
  if (seconds === 0) return text('caption', say('noToleration'), { ...part, ...ended });
  const { evictsAt } = context.observer.verdicts.get(pod.metadata.uid) ?? {};
  if (hasExpired(placed) || seconds === Infinity || evictsAt === undefined)
    return row(
      [
        text('caption', label),
        before !== seconds && text('caption', durationOf(before), { removedIn: 'stored' }),
        text('caption', durationOf(seconds), {
          tone: before !== seconds || hasExpired(placed) ? 'accent' : 'plain',
        }),
        hasExpired(placed) && text('caption', say('over'), ended),
      ],
      { ...part, wraps: 'rows' },
    );
  const left = Math.max(0, Math.ceil((evictsAt - context.world.now) / 1000));
  return column(
    [
      row(
        [text('caption', label), text('caption', say('secondsLeft', left), { tone: 'warning' })],
        { wraps: 'whole' },
      ),
      { type: 'meter', share: Math.min(1, left / seconds), width: 110, tone: 'warning' },
    ],
    part,
  );
}
