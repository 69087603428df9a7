import { grid } from '../../../../lib/picture/items.ts';
import { say } from '../../../../lib/picture/words/labels.ts';
import { podsOf } from '../../../diagrams/builder.ts';
import type { Form } from '../../form.ts';
import { podBox } from '../../object-items.ts';

export const labels: Form = {
  title: say('title'),
  appliesTo: () => false,
  draw(context) {
    const pods = context.objects.flatMap((object) => podsOf(object, context.observer));
    const root = grid(
      3,
      pods.map((each) => podBox(each, context)),
    );
    return { arrangements: [{ root, links: [] }], moments: [] };
  },
};
