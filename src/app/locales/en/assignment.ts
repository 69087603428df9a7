/** The messages of the assignment dialog. */

export const messages = {
  title: 'Make an assignment',
  nothingDone:
    'First build the cluster that learners should start with, and solve the task yourself. Then open this dialog again.',
  reading: 'Reading your session…',
  splitTitle: '1. Where does your solution begin?',
  splitAbout:
    'Choose its first action. The actions before it build the cluster that learners start with.',
  start: 'start',
  solution: 'solution',
  saved: 'Saved',
  reads: 'only reads: left out',
  failed: 'failed or stopped: left out',
  unsupported: 'cannot be repeated',
  goalsTitle: '2. Goals',
  goalsAbout:
    'Learners see these sentences, and may meet the goals in any way. Editing a sentence does not change what is tested.',
  proposing: 'Finding what your solution changed…',
  noChange:
    'This solution changes nothing that a goal can test. Choose an earlier action, or close this dialog and finish your solution.',
  useGoal: (n: number) => `Use goal ${n}`,
  sentence: (n: number) => `Sentence of goal ${n}`,
  met: 'Your solution meets it.',
  metAtStart: 'It is met without doing anything.',
  notMet: 'Your solution does not meet it on a new cluster.',
  textTitle: '3. Text',
  language: 'Language',
  titleField: 'Title',
  task: 'Task',
  taskAbout: 'Put `code` in backticks. Indented lines are shown as a listing.',
  hint: (n: number) => `Hint ${n}`,
  addHint: 'Add a hint',
  removeHint: (n: number) => `Remove hint ${n}`,
  check: 'Check',
  checking: 'Playing the assignment on a new cluster…',
  checkFirst: 'Check the assignment before you share it.',
  noGoal: 'Tick at least one goal.',
  noSentence: 'Each ticked goal needs a sentence.',
  noTitle: 'Write a title.',
  noTask: 'Write the task.',
  passed: 'It works: the start is built, doing nothing does not solve it, and your solution does.',
  'setup-unfinished':
    'The start is not built within 15 simulated minutes. One of its commands does not end, or it has too many waits.',
  'solved-by-waiting':
    'Learners would solve this by doing nothing. Tick a goal that needs your solution, or choose an earlier action.',
  'not-solved':
    'Your solution does not meet the goals marked above. Untick them, or change your solution.',
  invalid: (detail: string) => `This cannot be saved as a lesson: ${detail}`,
  'cannot-repeat': (action: string) =>
    `An assignment cannot repeat “${action}”. Undo it, and make the change with a command.`,
  'generated-name': (action: string) =>
    `“${action}” names a Pod that has another name in a learner’s cluster. Undo it, and use a command such as kubectl delete pod.`,
  'never-ends': (action: string) => `“${action}” does not end on a new cluster.`,
  'command-failed': (action: string, output: string) =>
    `“${action}” fails on a new cluster, where generated names and addresses differ. ${output}`,
  failure: (detail: string) => `Your session could not be played: ${detail}`,
  tryIt: 'Try it as a learner',
  download: 'Download',
  copyLink: 'Copy a link',
  downloaded:
    'Learners drop this file on the page. Keep it: you need it to mark their results elsewhere.',
  copied: (length: number) =>
    `The link is copied. It has ${length} characters, and contains the assignment.`,
  copyByHand: 'Copy this link:',
  tooLong: (max: number) =>
    `A link can have ${max} characters, and this assignment needs more. Download it instead.`,
};
