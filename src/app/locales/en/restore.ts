/** The texts of "Start this step from a working cluster". */
export const messages = {
  title: 'Start this step from a working cluster',
  gives: 'You get a new cluster on which the earlier steps are done correctly.',
  givesFirst: 'You get a new cluster, as it was when the lesson began.',
  givesChallenge:
    'You get the cluster as it was when the challenge began. It still has the problem that you must fix.',
  keeps:
    'You keep your solved steps, your answers and the files in your home folder. Your present cluster stays on the timeline as a branch.',
  difference:
    '“Restart this step” only undoes what you did in this step. A mistake from an earlier step stays.',
  differenceFirst: '“Restart this step” also undoes the changes to your files.',
  start: 'Start',
  cancel: 'Cancel',
  back: 'Back to the step',
  building: 'Building a new cluster…',
  played: (done: number, all: number) => `Earlier steps done: ${done} of ${all}`,
  ready: 'The step starts from a working cluster.',
  challengeReady: 'The challenge starts again, with its original problem.',
  failed:
    'The lesson’s own solution does not reach this step, so no cluster could be built. Your work is unchanged. Use Undo to go back before the mistake, and tell the lesson’s author.',
  versionGap: (session: string, lesson: string) =>
    `You started on Kubernetes ${session}. The text now describes ${lesson}.`,
  continueOn: (version: string) => `Continue on Kubernetes ${version}`,
  solutionFails: (version: string) =>
    `This step’s solution does not work on ${version}. You can see it with “Show me” on the new cluster.`,
  keepsSession:
    'You keep your solved steps, your answers and the files in your home folder. Your present session stays in your stored work.',
  moved: (version: string) => `You continue at this step on Kubernetes ${version}.`,
  files: 'Your files',
  copyOf: {
    learner: (path: string, copy: string) =>
      `Your \`${path}\` may not fit the new cluster, so it is now \`${copy}\`.`,
    lesson: (path: string, copy: string) =>
      `\`${path}\` has your changes. The lesson’s version is \`${copy}\`.`,
  },
  moreCopies: (count: number) => `To see ${count} more, run \`ls -AR ~/*-files*\`.`,
};
