/** A selector against each Pod's labels. */
import { say } from '../../../../lib/picture/words/labels.ts';
import type { Form } from '../../form.ts';
import { arrange, type Options } from './arrange.ts';
import { compare, momentsOf } from './facts.ts';
import { conditionsOf, selectsPods } from './selectors.ts';

const choices: readonly Options[] = [
  { shape: 'cards', places: 6, labels: 4 },
  { shape: 'rows', places: 6, labels: 3 },
  { shape: 'list', places: 6, labels: 2 },
  { shape: 'cards', places: 3, labels: 3 },
  { shape: 'list', places: 4, labels: 1 },
  { shape: 'stack', places: 3, labels: 2 },
  { shape: 'stack', places: 1, labels: 1 },
];

export const labels: Form = {
  title: say('title'),
  appliesTo: ({ objects }) =>
    objects.some(
      (each) => each.kind === 'Pod' || (selectsPods(each) && conditionsOf(each) !== undefined),
    ),
  draw(context) {
    const comparison = compare(context);
    return {
      arrangements: choices.map((options) => arrange(comparison, context, options)),
      moments: momentsOf(comparison),
    };
  },
};
