/** Inside a Pod: its containers, its address, and what the kubelet does when one of them ends. */
import { column, text } from '../../../../lib/picture/items.ts';
import type { Arrangement } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { Form } from '../../form.ts';
import { outlineCard } from '../../cards.ts';
import { subjectPods } from '../../pod-history.ts';
import { momentAt, withShownMoments } from '../../shown-moments.ts';
import { arrange, arrangeSeveral } from './arrange.ts';
import { logRequestsOf } from './container-logs.ts';
import { momentsOf, type PodFacts, readPods } from './facts.ts';
import type { InsideOptions } from './inside.ts';
import { onNode } from './node.ts';
import { drawEvents } from './pod-events.ts';
import { readSources } from './sources.ts';
import { drawTermination } from './termination.ts';

const sizes: readonly InsideOptions[] = [
  { hasOldBoxes: true, hasKubelet: true, maxContainers: 4, isTight: false, lineLength: 38 },
  { hasOldBoxes: true, hasKubelet: true, maxContainers: 4, isTight: true, lineLength: 29 },
  { hasOldBoxes: true, hasKubelet: false, maxContainers: 4, isTight: true, lineLength: 22 },
  ...[4, 3, 2, 1].flatMap((maxContainers) =>
    [false, true].map((isBare) => ({
      hasOldBoxes: false,
      hasKubelet: false,
      maxContainers,
      isTight: true,
      isBare,
      lineLength: isBare ? 16 : 22,
    })),
  ),
];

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
      return { arrangements: [{ root: column([item]), links: [] }], moments: [] };
    }
    if (context.fields.has('termination')) return drawTermination(facts, context);
    const sources = pods.length > 1 ? [] : await readSources(facts, context);
    const arranged = (shown: readonly PodFacts[], options: InsideOptions): Arrangement =>
      onNode(
        pods.length > 1
          ? arrangeSeveral(shown, pods.length - shown.length, context, options)
          : arrange(facts, sources, context, options),
        shown,
        context,
        options.isTight,
      );
    const logRequest = pods.flatMap((each) => logRequestsOf(each, context)).at(-1);
    return withShownMoments(
      [pods, ...(pods.length > 2 ? [pods.slice(0, 2)] : [])].flatMap((shown) =>
        sizes.map((options) => arranged(shown, options)),
      ),
      [
        ...pods.flatMap((each) => momentsOf(each, context)),
        ...sources.flatMap(({ type, readAt }) =>
          momentAt(`${type}-read`, readAt, say(`${type}Read`)),
        ),
        ...momentAt('log-read', logRequest?.at, say('logRead')),
      ],
    );
  },
};
