/** The controls of *Test my application*. The sentences of its report are in test-report.ts. */
import type { ExperimentKind } from '../../../lib/experiments/report.ts';

const findings = (count: number): string =>
  count === 0 ? 'no finding' : `${count} finding${count === 1 ? '' : 's'}`;

export const messages = {
  title: 'Test my application',
  about:
    'Kubarium sends visitors to copies of your cluster, and breaks one thing in each copy. It reports which requests failed, which data was lost, and why. Your own cluster does not change.',
  experiments: 'Experiments',
  kinds: {
    'delete-pod': { name: 'Delete a Pod', about: 'One Pod of each workload is deleted.' },
    rollout: { name: 'Roll out', about: 'Each workload replaces its Pods, as for a new version.' },
    drain: { name: 'Drain a node', about: 'A node’s Pods are evicted, as for maintenance.' },
    'lose-node': { name: 'Lose a node', about: 'A node loses power.' },
    'lose-zone': { name: 'Lose a zone', about: 'All nodes of a zone lose power.' },
    load: { name: 'Triple the load', about: 'Three times as many visitors come.' },
  } satisfies Record<ExperimentKind, object>,
  duration: 'A dozen services take a few minutes. You can go on working meanwhile.',
  start: 'Start the test',
  stop: 'Cancel the test',
  again: 'Test again',
  choose: 'Choose experiments',
  inBackground: 'Continue in the background',
  report: 'Report',
  findings,
  ended: 'The test of your application has finished.',
  failed: 'The test of your application has stopped with an error. Your cluster is not affected.',
  cancelled: (count: number) => `The test was cancelled, with ${findings(count)} so far.`,
  stalled:
    'The copy of your cluster stopped responding, so the test is incomplete. Your cluster is not affected.',
  crashed:
    'The copy of your cluster crashed, so the test is incomplete. That is a bug in Kubarium. Your cluster is not affected.',
  interrupted:
    'The last test has no result. It was still running when its page was reloaded, closed or given another session, or it is running in another tab.',
  unfinished: 'not finished',
  otherBuild:
    'Another release of Kubarium made this report. Its experiments could go differently now, so they cannot be shown. Test again to see them.',
  hasChanged: 'Your session has changed since this test started, so the report may be out of date.',
  outcomes: { passed: 'all held', untested: 'not fully tested' },
  copyMarkdown: 'Copy as Markdown',

  overview: 'Overview',
  findingsLabel: 'Findings: choose a workload',
  moreGaps: (count: number) => `Show ${count} more`,
  fewerGaps: 'Show fewer',
  aboutResults: 'Choose a result to see its evidence.',
  resultsFollow:
    'The results appear here when all experiments have run. Findings are listed as they are found.',
  noResults: 'There are no results.',
  notApplicable: 'does not apply',

  showProof: 'Show this run',
  provingChange: 'The change',
  answer: 'Answer on the image’s card…',
  conditions: 'The remedy’s conditions',
  showMoment: 'Show this moment',
  lesson: (title: string) => `Lesson: ${title} (new tab)`,
  correct: 'Correct this…',
  showImage: 'About this image',
  apply: 'Apply to my cluster',
  applied: 'Applied',
  applying: (step: number, all: number) => `Running command ${step} of ${all}…`,
  applyRest: 'Run the remaining commands',
  partlyApplied: (done: number, all: number) =>
    `Only ${done} of the ${all} commands ${done === 1 ? 'has' : 'have'} run.`,
  commandFailed: (step: number, all: number) =>
    all === 1
      ? 'Not applied: the command failed.'
      : `Not applied: command ${step} of ${all} failed.`,
  earlierCommandsRan: 'What ran before it stays in effect.',
  errorInConsole: 'The console shows its error.',
  remedyApplied: 'The remedy is applied. Test again to check the result.',
  remedyFailed: 'The remedy is not applied, because one of its commands failed.',
  applyAll: (count: number) => `Apply all ${count} of this kind`,
  applyAllAbout: 'Runs the commands of each remedy in turn. Afterwards, test again.',
  inTime: 'Over time',
  withoutRemedy: 'Without the remedy',
  withRemedy: 'With the remedy',
  showRemedy: 'Show the run that passed',
  commands: 'Commands',
  copyDiff: 'Copy the diff',
  copyCommands: 'Copy the commands',
  copied: 'Copied',
  copyFailed: 'The browser did not allow copying. Select the text, and copy it yourself.',
  changeFiles:
    'The commands change only the cluster. Make the same change in your manifests or your chart.',

  replaying: 'Replaying the experiment…',
  branches: {
    loss: (experiment: string) => `Experiment: ${experiment}`,
    proof: (experiment: string) => `Without the cause: ${experiment}`,
    remedy: (experiment: string) => `With the remedy: ${experiment}`,
  },
  copy: 'A copy of your cluster',
  onCopy: 'This branch is a copy of your cluster.',
  onChangedCopy: 'Your commands change only this copy, which stays as a branch.',
  lookAround:
    'You are looking at an experiment on a copy of your cluster, which may have had other experiments before it. Play it, drag the timeline, or click a Pod or a failed request. Your own cluster is paused meanwhile.',
  backToReport: 'Back to my cluster and the report',
  backToCluster: 'Back to my cluster',

  toCloud: 'Continue in a cloud cluster…',
  builtImages:
    'If a Pod there waits for an image that you have built, build and push it again, or run `standin --all`.',
  cloudTitle: 'Continue in a cloud cluster',
};
