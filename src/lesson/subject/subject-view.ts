import type { PictureSubject, StepSubject, SubjectView } from './subject.ts';

/** The subject of a step that has none, such as an exam's task. */
export const wholeCluster: StepSubject = { show: 'nodes' };

export const isPicture = (subject: StepSubject | undefined): subject is PictureSubject =>
  subject?.show === 'picture';

/** @param isKept whether it is an earlier step's, whose numbers this step's explanation does not share. */
export function subjectView(subject: StepSubject = wholeCluster, isKept = false): SubjectView {
  const { show, diagram, reveal } = subject;
  const { form, beside, numbers } = isPicture(subject) ? subject : {};
  return {
    show,
    ...(form && { form }),
    ...(beside && { beside }),
    ...(numbers && !isKept && { numbers }),
    ...(diagram && { diagram: diagram.show }),
    ...(reveal && { reveal }),
  };
}
