/** The parts that the picture of a step and the close-up of an object share. */
import type { FormName } from '../../lesson/subject/subject.ts';
import type { Picture } from '../../lib/picture/picture.ts';
import { forms } from './all-forms.ts';
import type { FormContext } from './form.ts';

export const drawsRequests = (form: FormName, path: string | undefined): boolean =>
  form === 'overlay' || path === 'request' || path === 'browser';

/** Whether a form draws all that happened in a step, and not only the last action. */
export const drawsWholeStep = (form: FormName): boolean => form === 'exchange' || form === 'lanes';

/** @param numbers the moments to number, in this order. By default, all in the order of time. */
export async function drawForm(
  name: FormName,
  context: FormContext,
  numbers?: readonly string[],
): Promise<Picture> {
  const { arrangements, moments } = await forms[name].draw({ ...context, numbers });
  const order = numbers ?? moments.toSorted((a, b) => a.at - b.at).map(({ id }) => id);
  const byTime = moments.filter(({ id }) => order.includes(id)).toSorted((a, b) => a.at - b.at);
  const numbered = order.flatMap((id, index) => {
    const moment = moments.find((each) => each.id === id);
    const followers = moments
      .filter(
        (each) => !order.includes(each.id) && byTime.findLast(({ at }) => at <= each.at) === moment,
      )
      .map((each) => each.id);
    return moment ? { ...moment, number: index + 1, followers } : [];
  });
  return { title: forms[name].title, arrangements, moments: numbered };
}
