/** Self-healing: what a ReplicaSet wants and finds, and who corrects the difference. */

import { say } from '../../../../lib/picture/words/replicas.ts';
import type { Form } from '../../form.ts';
import { withShownMoments } from '../../shown-moments.ts';
import { readActors } from './actors.ts';
import { arrangeCounts } from './arrange-counts.ts';
import { arrangeRevisions } from './arrange-revisions.ts';
import { isWorkload, readFacts, setUidOf } from './facts.ts';
import { momentsOf } from './moments.ts';
import { rolloutOf } from './rollout.ts';

export const replicas: Form = {
  title: say('title'),
  appliesTo: (context) =>
    context.objects.some((each) => isWorkload(each) || setUidOf(each, context) !== undefined),
  async draw(context) {
    const { fields } = context;
    const facts = readFacts(context);
    const { deployment, showsRevisions, tallies } = facts;
    const actors = fields.has('controller') ? await readActors(facts, context) : [];
    const rollout = showsRevisions && fields.has('rollout') ? rolloutOf(facts) : undefined;
    const arrangement =
      showsRevisions && deployment
        ? arrangeRevisions({ ...facts, deployment, rollout }, actors, context)
        : arrangeCounts(facts, actors, context);
    const moments = momentsOf(
      facts,
      rollout,
      tallies.some(({ holder }) => holder.object.kind === 'ReplicaSet'),
    );
    return withShownMoments(arrangement, moments);
  },
};
