/** The messages about lesson packs. */

export const messages = {
  title: 'Added lessons',
  about:
    'Lessons from your teacher, or from a file that you opened. They are not part of Kubarium.',
  remove: (count: number) => (count === 1 ? 'Remove this lesson' : `Remove these ${count} lessons`),
  added: (count: number) =>
    count === 1
      ? 'The lesson was added to the catalogue.'
      : `${count} lessons were added to the catalogue.`,
  unreadable: (file: string, problem: string) =>
    `The lessons in ${file} cannot be opened: ${problem}`,
  builtInId: (id: string) =>
    `A built-in lesson has the id “${id}”, and is shown instead. Give your lesson another id.`,
  olderPlan: 'You already have a newer version of this course plan. It is shown instead.',
  startsAgain:
    'The goals or the cluster of this task have changed, so it starts again. Your points for the earlier version stay.',
  link: 'this link',
  damagedLink: 'This link to a lesson is incomplete. Copy all of it, or ask for the file.',
  otherServer: 'the file must be on the same web server as this page',
  status: (code: number) => `the web server answered with status ${code}`,
  offline: 'the web server cannot be reached',
};
