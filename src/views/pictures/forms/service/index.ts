/** The close-up of a Service: its address, the way of a request, and the Pods that answer. */
import { itemsIn } from '../../../../lib/picture/items.ts';
import type { Arrangement } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/service.ts';
import type { Form } from '../../form.ts';
import { shownBackends } from './backend-items.ts';
import type { Backend } from './backends.ts';
import { readFacts, type ServiceFacts, serviceOf } from './facts.ts';
import { momentsOf } from './moments.ts';
import { arrangeAlias, arrangeChain, arrangeDirect, arrangeTree } from './plain-arrangements.ts';
import { arrangeRule } from './rule-arrangement.ts';
import type { Width } from './service-box.ts';

/** Each width with the most Pods that it shows, best first. */
const sizes: readonly (readonly [Width, number])[] = [
  ['wide', 5],
  ['wide', 4],
  ['wide', 3],
  ['medium', 4],
  ['medium', 3],
  ['narrow', 4],
  ['narrow', 3],
  ['narrow', 2],
  ['narrow', 1],
];

function arrange(facts: ServiceFacts, shown: readonly Backend[], width: Width): Arrangement {
  if (facts.context.path === undefined) return arrangeTree(facts, shown, width);
  if (facts.access.by === 'endpoints') return arrangeDirect(facts, shown, width);
  return facts.rule
    ? arrangeRule(facts, facts.rule, shown, width)
    : arrangeChain(facts, shown, width);
}

function arrangementsOf(facts: ServiceFacts): Arrangement[] {
  const { type, externalName = '' } = facts.service?.spec ?? {};
  if (type === 'ExternalName') return [arrangeAlias(facts, externalName)];
  // A limit above the number of Pods would draw the same as the next one.
  return sizes
    .filter(
      ([width, limit], index) => limit <= facts.backends.length || sizes[index + 1]?.[0] !== width,
    )
    .map(([width, limit]) => arrange(facts, shownBackends(facts, limit), width));
}

export const service: Form = {
  title: say('title'),
  appliesTo: (context) => serviceOf(context) !== undefined,
  async draw(context) {
    const facts = await readFacts(context);
    const arrangements = arrangementsOf(facts);
    const parts = arrangements
      .slice(0, 1)
      .flatMap(({ root, links }) => [...itemsIn(root), ...links]);
    return {
      arrangements,
      moments: momentsOf(facts).filter(({ id }) => parts.some(({ badge }) => badge === id)),
    };
  },
};
