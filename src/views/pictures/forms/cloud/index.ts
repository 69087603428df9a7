/** A provider's zones, nodes and disks: how they come, go and move. */
import { say } from '../../../../lib/picture/words/cloud.ts';
import type { Form } from '../../form.ts';
import { subjectPods } from '../../pod-history.ts';
import { withShownMoments } from '../../shown-moments.ts';
import { arrangeProvider } from './arrange-provider.ts';
import { arrangeZones } from './arrange-zones.ts';
import { readFacts } from './facts.ts';
import { Moments } from './moments.ts';

export const cloud: Form = {
  title: say('title'),
  appliesTo: (context) =>
    context.observer.provider !== undefined &&
    (context.machines.some((name) => name !== 'laptop') ||
      context.objects.some(({ kind }) => /^(Node|PersistentVolume)/.test(kind)) ||
      subjectPods(context).length > 0),

  async draw(context) {
    const facts = await readFacts(context);
    const moments = new Moments(facts);
    const arrange = context.path === 'provider' ? arrangeProvider : arrangeZones;
    return withShownMoments(
      { root: arrange({ ...facts, moments }), links: [] },
      moments.all.map(({ id, at, sentence }) => ({ id, at, sentence })),
    );
  },
};
