/** A selector against each Pod's labels. */
import { say } from '../../../../lib/picture/words/labels.ts';
import type { Form } from '../../form.ts';
import { arrange } from './arrange.ts';
import { compare, momentsOf } from './facts.ts';
import { conditionsOf, selectsPods } from './selectors.ts';

export const labels: Form = {
  title: say('title'),
  appliesTo: ({ objects }) =>
    objects.some(
      (each) => each.kind === 'Pod' || (selectsPods(each) && conditionsOf(each) !== undefined),
    ),
  draw(context) {
    const comparison = compare(context);
    return {
      ...arrange(comparison, context),
      moments: momentsOf(comparison),
    };
  },
};
