/** Inside a Pod: its containers, its address, and what the kubelet does when one of them ends. */
import { column, text } from '../../../../lib/picture/items.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { Form } from '../../form.ts';
import { outlineBox } from '../../object-items.ts';
import { subjectPods } from '../../pod-history.ts';
import { momentAt, withShownMoments } from '../../shown-moments.ts';
import { arrange, type Options } from './arrange.ts';
import { momentsOf, readPod } from './facts.ts';
import { readSources } from './sources.ts';

const sizes: readonly Options[] = [
  { hasOldBoxes: true, hasKubelet: true, maxContainers: 4, isTight: false, lineLength: 38 },
  { hasOldBoxes: true, hasKubelet: true, maxContainers: 4, isTight: true, lineLength: 29 },
  { hasOldBoxes: true, hasKubelet: false, maxContainers: 4, isTight: true, lineLength: 22 },
  ...[4, 3, 2, 1].map((maxContainers) => ({
    hasOldBoxes: false,
    hasKubelet: false,
    maxContainers,
    isTight: true,
    lineLength: 22,
  })),
];

export const pod: Form = {
  title: say('title'),
  appliesTo: (context) =>
    context.objects.every(({ kind }) => kind !== 'Node') && subjectPods(context).length > 0,

  async draw(context) {
    const facts = readPod(context);
    if (facts === undefined) {
      const outline = context.outlines.find(({ kind }) => kind === 'Pod');
      const item = outline
        ? outlineBox(outline, { minWidth: 240, minHeight: 140 })
        : text('caption', say('noPod'));
      return { arrangements: [{ root: column([item]), links: [] }], moments: [] };
    }
    const sources = await readSources(facts, context);
    return withShownMoments(
      sizes.map((options) => arrange(facts, sources, context, options)),
      [
        ...momentsOf(facts),
        ...sources.flatMap(({ type, readAt }) =>
          momentAt(`${type}-read`, readAt, say(`${type}Read`)),
        ),
      ],
    );
  },
};
