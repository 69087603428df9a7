/** Inside a Pod: its containers, its address, and what the kubelet does when one of them ends. */
import { column, shrinking, text } from '../../../../lib/picture/items.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { Form } from '../../form.ts';
import { outlineCard } from '../../cards.ts';
import { subjectPods } from '../../pod-history.ts';
import { momentAt, withShownMoments } from '../../shown-moments.ts';
import { sideBySide, surrounded } from './arrange.ts';
import { logRequestsOf } from './container-logs.ts';
import { momentsOf, readPods } from './facts.ts';
import { onNode } from './node.ts';
import { drawEvents } from './pod-events.ts';
import { readSources } from './sources.ts';
import { drawTermination } from './termination.ts';

export const pod: Form = {
  title: say('title'),
  appliesTo: (context) =>
    context.objects.every(({ kind }) => kind !== 'Node') && subjectPods(context).length > 0,

  async draw(context) {
    const pods = await readPods(context);
    const [facts] = pods;
    if (facts === undefined) {
      const events = drawEvents(context);
      if (events) return events;
      const outline = context.outlines.find(({ kind }) => kind === 'Pod');
      const item = outline
        ? outlineCard(outline, { minWidth: 240, minHeight: 140 })
        : text('caption', say('noPod'));
      return { root: column([item]), links: [], moments: [] };
    }
    if (context.fields.has('termination')) return drawTermination(facts, context);
    const sources = pods.length > 1 ? [] : await readSources(facts, context);
    const root =
      pods.length > 1
        ? shrinking([3, 3, 3, 2], (count) =>
            onNode(sideBySide(pods, count, context), pods.slice(0, count), context),
          )
        : onNode(surrounded(facts, sources, context), pods, context);
    const logRequest = pods.flatMap((each) => logRequestsOf(each, context)).at(-1);
    return withShownMoments({ root, links: [] }, [
      ...pods.flatMap((each) => momentsOf(each, context)),
      ...sources.flatMap(({ type, readAt }) =>
        momentAt(`${type}-read`, readAt, say(`${type}Read`)),
      ),
      ...momentAt('log-read', logRequest?.at, say('logRead')),
    ]);
  },
};
