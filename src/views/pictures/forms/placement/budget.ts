/** Draws a PodDisruptionBudget, and the evictions that the API server refused because of it. */
import type { PodDisruptionBudget } from '../../../../api/types.gen.ts';
import type { ApiReport } from '../../../../k8s/apiserver/active-request.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { row, text } from '../../../../lib/picture/items.ts';
import type { Group } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import type { FormContext } from '../../form.ts';
import { objectCard, outlineCard } from '../../cards.ts';
import { isDeleted } from '../../object-items.ts';

const tooManyRequests = 429;

/** Returns the first refused eviction of each Pod, by the Pod's name. */
export function refusedEvictions({ observer, changes, fields }: FormContext): Map<string, Ms> {
  const reports = fields.has('budget') ? observer.history.apiReports : [];
  return new Map(
    reports.toReversed().flatMap(({ at, record }) => {
      const { attributes, status } = record as unknown as ApiReport;
      const isRefusal = attributes.subresource === 'eviction' && status === tooManyRequests;
      return isRefusal && at >= changes.start ? [[attributes.name, at] as const] : [];
    }),
  );
}

export function budgetItem(context: FormContext): Group | undefined {
  const kind = 'PodDisruptionBudget';
  const budget = context.objects.findLast(
    (each) => each.kind === kind && !isDeleted(each, context),
  );
  const outline = context.outlines.find((each) => each.kind === kind);
  if (budget === undefined) return outline && outlineCard(outline, { columns: 2, padding: 'slim' });
  const { status } = budget as PodDisruptionBudget;
  const { currentHealthy = 0, desiredHealthy = 0, disruptionsAllowed = 0 } = status ?? {};
  const counts = row(
    [
      text('caption', say('budgetCounts', currentHealthy, desiredHealthy)),
      text('title', say('evictionsAllowed', disruptionsAllowed), {
        tone: disruptionsAllowed > 0 ? 'ready' : 'warning',
      }),
    ],
    { gap: 12 },
  );
  return objectCard(budget, context, [counts], {
    columns: 2,
    wraps: 'whole',
    gap: [20, 0],
    padding: 'slim',
  });
}
