/** The messages of the teacher's pages for course plans. */

const count = (number: number, noun: string): string =>
  `${number} ${noun}${number === 1 ? '' : 's'}`;

function duration(minutes: number): string {
  const [hours, rest] = [Math.floor(minutes / 60), minutes % 60];
  if (hours === 0) return `${rest} min`;
  return rest === 0 ? `${hours} h` : `${hours} h ${rest} min`;
}

export const messages = {
  // The list
  about:
    'For teachers: arrange demos, lessons and assignments in weeks, and give your class one link.',
  yourPlans: 'Your plans',
  start: 'Start a plan',
  received: 'Plans that you were given',
  adapt: 'Adapt this plan',
  read: 'Read it',
  edit: 'Edit',
  copy: 'Make a copy',
  copyOf: (title: string) => `${title} (copy)`,
  delete: 'Delete',
  deletePlan: 'Delete the plan',
  deleteQuestion: (title: string) =>
    `This deletes “${title}” and your notes from this browser. Learners keep their copy and their work. To keep the plan, first download your file in “Give to the class”.`,
  fromScratch: 'Your own plan',
  fromScratchAbout: 'Start with an empty week, or with a file from you or a colleague.',
  newPlan: 'New empty plan',
  importFile: 'Import a file…',
  openAsLearner: 'Open',
  teach: 'Teach with it…',
  untitled: 'Untitled plan',
  missingPlan:
    'This browser does not have that plan. If you are a learner, ask your teacher for the link from “Give to the class”. If it is your plan, import its file.',
  allPlans: 'All plans',
  // Importing
  importTitle: (title: string) => `Import “${title}”`,
  importAsCopy: 'Adapt a copy for my class',
  importAsCopyAbout:
    'For a colleague’s plan, or for a new term. The copy is a separate plan, with new incidents and practice sets.',
  importAsOwn: 'Continue this plan',
  importAsOwnAbout:
    'For your own plan, with the same class. Your next link updates the plan that these learners have.',
  importIsOlder: 'This browser has this plan with the same or later changes, and keeps them.',
  importIsNewer: 'The file was changed later than this browser’s copy, and replaces it.',
  unreadable: (file: string, problem: string) => `${file} cannot be imported: ${problem}`,
  noPlanInFile:
    'it has lessons, but no course plan. Open it with “Session → Import a file…”, then add its lessons to a plan',
  damagedFile: 'its list of the tasks that the class has is damaged',
  // The editor
  state(revision: number, hasChanges: boolean): string {
    if (revision === 0) return 'Not given to the class yet.';
    return hasChanges
      ? 'The class does not have your latest changes yet.'
      : `Version ${revision} was given out. No changes since then.`;
  },
  saved: (state: string) => `Saved in this browser. ${state}`,
  unsaved: 'This browser cannot save the plan. Download your file in “Give to the class”.',
  preview: 'Preview',
  previewTitle: 'What learners see',
  previewAbout: 'It shows the progress in this browser. Links and “Hand in” are off here.',
  print: 'Print',
  giveOut: 'Give to the class',
  title: 'Title',
  titleExample: 'For example: Cloud computing, spring term',
  description: 'Description for learners',
  firstDue: 'First due date',
  interval: 'The other due dates',
  intervals: {
    7: 'then every week',
    14: 'then every two weeks',
    1: 'then every day',
    0: 'all on that day',
  },
  fillDates: 'Fill in all dates',
  datesFilled: 'Filled in the due dates.',
  week: (number: number) => `Week ${number}`,
  weekTitle: 'Title of the week',
  due: 'Due',
  dueOn: (day: string) => `Due ${day}`,
  outcomes: 'Learning outcomes',
  outcomesField: 'Learning outcomes, one on each line',
  notes: 'Notes for the teacher',
  notesField: 'Your notes (learners do not get them)',
  addWeek: 'Add a week',
  addTask: 'Add a task',
  moveUp: (name: string) => `Move up: ${name}`,
  moveDown: (name: string) => `Move down: ${name}`,
  remove: (name: string) => `Remove: ${name}`,
  removed: (name: string) => `Removed “${name}”.`,
  undo: 'Undo',
  retired: 'Removed tasks',
  retiredAbout:
    'The class was given these tasks. Work on them is still handed in and shown, but adds to no total.',
  // Tasks
  duration,
  totals: (tasks: number, minutes: number, points: number) =>
    `${count(tasks, 'task')} · ${duration(minutes)} · ${count(points, 'point')}`,
  points: 'points',
  pointCount: (points: number) => count(points, 'point'),
  pointsFor: (title: string) => `Points for ${title}`,
  optional: 'optional',
  seed: (seed: string) => `seed ${seed}`,
  setCode: (code: string) => `set ${code}`,
  newSeed: 'Draw another incident',
  earlierVersions: (versions: number) =>
    `work on ${count(versions, 'earlier version')} also counts`,
  editAssignment: 'Edit the assignment',
  showsSolution: 'It is made for practice, so learners can watch its solution.',
  comesLater: (title: string) => `It builds on “${title}”, which comes later in this plan.`,
  unknownTask: 'This version of Kubarium does not have this task. Remove it, or use a newer page.',
  try: 'Try',
  tryNamed: (title: string) => `Try in a new tab: ${title}`,
  present: 'Present',
  presentNamed: (title: string) => `Present in a new tab: ${title}`,
  // Adding tasks
  addTo: (number: number, title: string) => `Add to week ${number}${title && `: ${title}`}`,
  search: 'Search for a title or a topic',
  type: 'Type of task',
  allTypes: 'All types',
  yours: 'Made by you',
  imported: 'From a lesson pack',
  add: 'Add',
  added: 'Added',
  moveHere: (week: number) => `Move from week ${week}`,
  wasAdded: (title: string) => `Added “${title}”.`,
  weekIsFull: 'This week is full.',
  nothingFound: 'Nothing was found. Try fewer words, or all types.',
  done: 'Done',
  tooManyLessons:
    'A plan holds up to 1 MB of lessons that are not built in. Remove some, or make a second plan.',
  lessonFailed: (problem: string) => `The lesson cannot be added: ${problem}`,
  makeAssignment: 'Make a new assignment',
  howToMake:
    'Build the start and solve the task in this cluster. Then choose “Session → Make an assignment…”. Its form has a button that adds the assignment to your plan.',
  backToPlan: 'Back to the plan',
  addToPlan: (week: number) => `Add to week ${week} of the plan`,
  assignmentAdded: (title: string, week: number) => `“${title}” is now in week ${week}.`,
  // Giving out
  forLearners: 'For learners',
  forLearnersAbout:
    'The link and the file have the whole plan, without your notes. You can change the plan later: learners keep their work.',
  giveAgain: (revision: number) =>
    `Send the new link or file to your class: earlier links do not change. It updates their plan to version ${revision}, and they keep their work.`,
  needsTitle: 'Give the plan a title first.',
  needsTask: 'Add a task to the plan first.',
  copyLink: 'Copy the link',
  downloadFile: 'Download the file',
  tooLong: (limit: number) =>
    `This plan needs more than the ${limit.toLocaleString('en')} characters that a link can safely have, because it contains your own texts and lessons. Give the file instead: learners drop it on any Kubarium page.`,
  linkCopied: 'The link is copied. Paste it into a message or your learning platform.',
  copyByHand: 'The browser did not allow copying. Copy this link yourself:',
  fileSaved: 'The file is downloaded. Learners drop it on any Kubarium page.',
  forYou: 'For you and your colleagues',
  forYouAbout:
    'Your file also has your notes. Keep it as a backup, or import it on another computer.',
  downloadOwn: 'Download my file',
  ownFileSaved: 'Your file is downloaded. Do not give it to learners: it has your notes.',
};
