const count = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`;

export const messages = {
  whatIf: 'What if?',
  intro:
    'Go back, change one thing, and let the later commands and faults happen again. Your history is kept as a branch.',
  goBackBefore: 'Go back to just before…',
  goBackTo: 'Go back to…',
  shownTime: 'the time that the timeline shows',
  stepStart: 'the start of this step',
  timelineHint: 'For any other moment, first drag the timeline there.',
  nothingYet:
    'There is nothing to repeat yet. First make something happen: delete a Pod, update an image, or drain a node.',
  onlyThisStep: 'In a lesson, you can go back as far as the start of the current step.',
  showReadOnly: 'Also list commands that only read',
  scripted: 'an event of the lesson',
  scriptedHint: 'The lesson causes its own events again. They do not wait for your change.',
  save: (path: string) => `save ${path}`,
  close: 'Close',
  cancel: 'Cancel',

  makeChange: 'Make your change in the console or the editor: more replicas, a probe, a budget…',
  changeMade: 'When your change is complete, let the later commands and faults happen again.',
  offer: 'You changed the past. Let the later commands and faults happen again?',
  closeEditor: 'Save and close the open file first.',
  laterInputs: (kept: number, all: number) =>
    `${kept < all ? `${kept} of ` : ''}${count(all, 'later input')}`,
  chooseInputs: 'These happen again. Clear a box to leave one out.',
  replay: 'Replay and compare',
  dismiss: 'No, thanks',
  replaying: 'Repeating the later commands and faults…',
  comparing: 'Comparing the two branches…',

  compare: 'Compare branches',
  compareWith: 'Compare the current branch with…',
  comparison: 'Two branches compared',
  onBranch: (letter: string) => `You are on branch ${letter}.`,
  showComparison: 'Show the comparison',
  branch: (letter: string) => `Branch ${letter}`,
  inTime: 'The Pods over time',
  unchanged: 'without the change',
  here: 'You are here',
  switchTo: (letter: string) => `Switch to ${letter}`,
  tryAnother: 'Try another change on A',
  verdict: (a: number, b: number) =>
    a + b === 0
      ? 'No request failed on either branch.'
      : `${count(a, 'request')} failed on A, and ${b === 0 ? 'none' : b} on B.`,
  verdictSoFar: (a: number, b: number) => `Failed requests so far: ${a} on A, and ${b} on B.`,
  notFinal: (letters: readonly string[]) =>
    `Not final: on ${letters.join(' and ')}, a rollout is unfinished or Pods are not ready.`,
  failed: (failed: number, all: number, percent: number) =>
    `${failed} of ${all} failed (${percent}%)`,
  slowest: (time: string) => `slowest ${time}`,
  noVisitors:
    'Neither branch had visitors, so there are no charts. To get them, click a Service and send visitors before the failure.',
  noVisitorsHere: 'This branch had no visitors.',
  span: (seconds: number) => `Both charts show ${seconds} s, on equal scales.`,
  shifted: (seconds: number) =>
    `They are aligned on the shared inputs, which start ${seconds} s later on B.`,
  failedEarlier: (letter: string, failed: number) =>
    `On ${letter}, ${count(failed, 'more request')} failed before the chart starts, during the change.`,
  extended: (letter: string, seconds: number) =>
    `${letter} was simulated for ${seconds} s past its end, without inputs.`,
  notSettled: 'The Pods of your change were still not ready when the later inputs started.',
  notApplied: (inputs: number) => `${count(inputs, 'input')} no longer applied`,
  overwritten: 'A later input overwrote your change',

  inputs: 'Commands and faults',
  sameInputs: 'Both branches have the same inputs.',
  onlyOn: (letter: string) => `only ${letter}`,
  onBoth: 'both',
  fields: 'Objects at the end, A → B',
  sameFields: 'The objects have the same settings on both branches.',
  unset: 'not set',
  more: (items: number) => `Show ${items} more`,

  targetGone: (target: string) => `${target} does not exist on B, and nothing corresponds to it.`,
  programGone: (program: string) => `It was input for “${program}”, which was not open on B.`,
  forbidden: 'The lesson did not allow this command at that point on B.',
  notNeeded: 'Its command was not running on B.',
  failedOnB: 'It failed on B, but not on A.',
  unfinished: (seconds: number) =>
    `It finished on A. On B it was still running after ${seconds} s.`,
  succeeded: 'It succeeded on B, but not on A.',
  adapted: 'On B it names the corresponding target. On A it was:',
  delayed: (seconds: number) => `It came another ${seconds} s later on B.`,
  overwroteFile: (path: string) =>
    `It replaced your version of ${path}. Leave it out, or make your change after it.`,
  overwroteField: (object: string) => `It replaced what you had set in ${object}:`,
};
