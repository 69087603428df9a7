/** Pods on their nodes: how they get there, and what happens when a node fails. */
import { placementLayout } from '../../../../lesson/subject/forms/placement.ts';
import type { Group } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import type { Form } from '../../form.ts';
import { subjectPods } from '../../pod-history.ts';
import { withShownMoments } from '../../shown-moments.ts';
import { arrangeCluster } from './cluster.ts';
import { type Facts, readFacts } from './facts.ts';
import { readFit } from './fit-facts.ts';
import { arrangeFit, fitMoments } from './fit.ts';
import { momentsOf } from './moments.ts';
import { arrangeStart } from './start.ts';
import { arrangeWorkers } from './workers.ts';
import { arrangeZones } from './zones.ts';

export const placement: Form = {
  title: say('title'),
  appliesTo: (context) =>
    context.machines.some((name) => context.observer.nodeOn(name)) ||
    context.objects.some(({ kind }) => kind === 'Node') ||
    subjectPods(context).length > 0,

  async draw(context) {
    const facts = readFacts(context);
    if (context.path !== 'fit')
      return withShownMoments({ root: arrange(facts), links: [] }, momentsOf(facts));
    const fit = await readFit(facts);
    return withShownMoments({ root: arrangeFit(fit), links: [] }, [
      ...fitMoments(fit),
      ...momentsOf(fit),
    ]);
  },
};

function arrange(facts: Facts): Group {
  const { path, fields } = facts.context;
  const layout = placementLayout(fields, path);
  if (layout === 'start') return arrangeStart(facts);
  if (layout === 'zones') return arrangeZones(facts);
  return layout === 'cluster' ? arrangeCluster(facts) : arrangeWorkers(facts);
}
