/** Narrates a page load in the laptop's browser, with the Pod that responded. */
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { VisitRecord } from '../../../programs/browser/record.ts';
import type { RequestHop } from '../../views.ts';
import { type ActivityDraft, draft, learner, narratedObjectOf } from './draft.ts';

export function visitActivity(
  at: number,
  record: VisitRecord,
  by: readonly RequestHop[],
  { objects }: ClusterState,
): ActivityDraft | undefined {
  if (record.state !== 'loaded' && record.state !== 'failed') return undefined;
  const pods = by.flatMap(({ pod }) => objects.get(pod?.uid ?? '') ?? []);
  const url = record.url.replace(/^http:\/\//, '').replace(/\/$/, '');
  return draft(at, learner, 'visited', {
    things: pods.slice(-1).map(narratedObjectOf),
    facts: record.state === 'failed' ? { url, problem: record.problem } : { url },
    // Each visit gets its own sentence, because another Pod may have responded.
    about: `${at}`,
  });
}
