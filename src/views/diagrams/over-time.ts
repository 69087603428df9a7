/** Offers the form `lanes` in a tab beside a step's subject. A selection has it as a close-up. */
import { lanes as keys } from '../../lesson/subject/forms/lanes.ts';
import { lanes } from '../pictures/forms/lanes/index.ts';
import { type DiagramForm, latestOf } from './builder.ts';

export const overTime: DiagramForm = {
  appliesTo: () => false,
  draw(context) {
    const { subject, observer } = context;
    const object =
      subject?.object ?? latestOf('HorizontalPodAutoscaler', observer) ?? latestOf('Pod', observer);
    const fields = new Set(keys.closeUpFields);
    return object && lanes.draw({ ...context, objects: [object], fields, path: 'history' });
  },
};
