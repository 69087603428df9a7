/** The narration for a first lesson, which has not taught the components, ReplicaSets or the pause container. */
import type { Activity } from '../../../worker/protocol.ts';

const UNTAUGHT: ReadonlySet<Activity['did']> = new Set([
  'grounded',
  'strayed',
  'tainted',
  'untainted',
  'took-over',
]);

const isComponent = ({ by, program }: Activity): boolean =>
  by.startsWith('system:') && program === undefined;

const isUntaught = ({ did, things, facts }: Activity): boolean =>
  UNTAUGHT.has(did) || facts['why'] === 'pause' || things.some(({ kind }) => kind === 'ReplicaSet');

/** Attributes the components' work to Kubernetes, and leaves out their internal steps. */
export function plainNarration(story: readonly Activity[]): Activity[] {
  let isRollout = false;
  return story.flatMap((activity): Activity | [] => {
    const { did, things, facts } = activity;
    if (things[0]?.kind === 'Deployment' && /changed|renewed|complete/.test(did))
      isRollout = did !== 'complete';
    if (facts['isExchange'] !== undefined) isRollout = true;
    if (did === 'booted') return { ...activity, facts: { ...facts, isBare: 1 } };
    if (!isComponent(activity)) return activity;
    if (isUntaught(activity)) return [];
    const plain = { ...activity, by: 'Kubernetes', because: undefined };
    if (!activity.by.endsWith(':replicaset-controller')) return plain;
    // A ReplicaSet's numbers are those of its Deployment, except during a rollout.
    const { had: _, ...uncounted } = facts;
    const owner = String(facts['owner']).replace(/-[b-df4-9]{6,10}$/, '');
    return { ...plain, facts: isRollout ? uncounted : { ...facts, owner } };
  });
}
