/** The close-up of a Service: its address, the way of a request, and the Pods that answer. */
import { say } from '../../../../lib/picture/words/service.ts';
import type { Form } from '../../form.ts';
import { withShownMoments } from '../../shown-moments.ts';
import { arrangeService } from './arrange.ts';
import { readFacts, serviceOf } from './facts.ts';
import { momentsOf } from './moments.ts';

export const service: Form = {
  title: say('title'),
  appliesTo: (context) => serviceOf(context) !== undefined,
  async draw(context) {
    const facts = await readFacts(context);
    return withShownMoments({ root: arrangeService(facts), links: [] }, momentsOf(facts));
  },
};
