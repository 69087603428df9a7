/** Narrates Karmada's decisions: where a workload goes, and whether a member is ready. */
import { karmadaFacts } from '../karmada-cards.ts';
import {
  type ActivityDraft,
  type ObservedWrite,
  draft,
  learner,
  narratedObjectOf,
} from './draft.ts';
import { objectActivity } from './objects.ts';

/** Returns the draft for a write to one of Karmada's own kinds. */
export function karmadaActivity(write: ObservedWrite): ActivityDraft | undefined {
  const { at, user, verb, object, previous, because } = write;
  if (user === learner) return objectActivity(write);
  // A Work is narrated by what it creates in its member.
  if (object.kind === 'Work') return undefined;
  if (verb === 'delete' || previous === undefined) return objectActivity(write);
  const [before, after] = [karmadaFacts(previous), karmadaFacts(object)];
  const options = {
    because,
    things: [narratedObjectOf(object)],
    about: `${object.metadata.uid} ${at}`,
  };
  if (after.member !== undefined) {
    const isReady = after.member.ready === 'True';
    if (isReady !== (before.member?.ready === 'True'))
      return draft(at, user, isReady ? 'member-ready' : 'member-lost', options);
    return after.member.isEvicting === before.member?.isEvicting
      ? undefined
      : objectActivity(write);
  }
  const [was, is] = [before, after].map(({ targets = [] }) =>
    targets
      .filter(({ isLeaving }) => !isLeaving)
      .map(({ cluster, replicas }) =>
        replicas === undefined ? cluster : `${cluster}: ${replicas}`,
      )
      .join(', '),
  );
  if (!is || is === was) return undefined;
  const [kind = '', name = ''] = after.leadsTo?.[0]?.split('/') ?? [];
  return draft(at, user, 'propagated', { ...options, facts: { kind, name, clusters: is } });
}
