/** The parts that the picture of a step and the close-up of an object share. */
import type { Ms } from '../../kernel/index.ts';
import type { FormName } from '../../lesson/subject/subject.ts';
import type { Picture } from '../../lib/picture/picture.ts';
import { forms } from './all-forms.ts';
import type { FormContext } from './form.ts';
import { numberMoments } from './numbering.ts';

export const drawsRequests = (form: FormName, path: string | undefined): boolean =>
  form === 'overlay' || path === 'request' || path === 'browser';

/** Whether a form draws all that happened in a step, and not only the last action. */
export const drawsWholeStep = (form: FormName): boolean => form === 'exchange' || form === 'lanes';

export async function drawForm(
  name: FormName,
  context: FormContext,
  numbers?: readonly string[],
  solvedAt?: Ms,
): Promise<Picture> {
  const { root, links, moments } = await forms[name].draw({ ...context, numbers });
  return {
    title: forms[name].title,
    root,
    links,
    moments: numberMoments(moments, { numbers, solvedAt }),
  };
}
