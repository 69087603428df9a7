/** A course plan as its learner sees it. */
const count = (number: number, noun: string): string =>
  `${number} ${noun}${number === 1 ? '' : 's'}`;

export const messages = {
  loading: 'Looking for your work…',
  noPlan: 'This browser does not have that course plan',
  noPlanAbout:
    'Open the link that your teacher gave you, or drop the plan’s file on this page. This short address works only in a browser that already has the plan.',
  noWeeks: 'This plan has no weeks yet.',
  yourPlan: 'Your course plan',
  openPlan: 'Open the plan',
  backToPlan: 'Back to your course plan',
  otherPlans: 'Your other plans:',
  next: 'Next',
  nextIs: (title: string) => `Next: ${title}`,
  nextInPlan: 'Next in your plan',
  start: 'Start',
  resume: 'Continue',
  allDone: 'You have done every task that has points.',
  useMenu: 'Open each task from your learning platform’s menu, so that it records your score.',
  demoAbout:
    'Below are your teacher’s notes. To see only the demo, choose “Watch it”, and press the → key for each step.',
  watchDemo: 'Watch it',
  overdue: 'Overdue',
  overdueCount: (tasks: number) => `${count(tasks, 'task')} overdue`,
  more: (tasks: number) => `and ${tasks} more`,
  due: (day: string, daysLeft: number) => {
    if (daysLeft < 0) return `Was due ${day}`;
    if (daysLeft < 2) return daysLeft === 0 ? 'Due today' : 'Due tomorrow';
    return daysLeft <= 7 ? `Due ${day} (in ${daysLeft} days)` : `Due ${day}`;
  },
  outcomes: 'Afterwards you can:',
  kinds: {
    demo: 'Demo',
    lesson: 'Lesson',
    challenge: 'Challenge',
    assignment: 'Assignment',
    incident: 'Incident',
    set: 'Practice set',
    exam: 'Mock exam',
  },
  states: { new: 'Not started', started: 'Started', done: 'Done' },
  incidentTitle: (level: number) => `On call: level ${level}`,
  incidentAbout: 'The shop is failing. Find the cause, and repair it.',
  firstAttemptCounts: 'Your first attempt counts.',
  missingTask: 'This site does not have this task. Ask your teacher.',
  minutes: (minutes: number) =>
    minutes < 120 ? `${minutes} min` : `${Math.round(minutes / 30) / 2} hours`,
  optional: 'Optional',
  points: (points: number) => count(points, 'point'),
  pointsOf: (earned: number, points: number) => `${earned} of ${count(points, 'point')}`,
  tasksDone: (done: number, tasks: number) => `${done} of ${count(tasks, 'task')} done`,
  estimate: 'Your browser counts these points. Your teacher gives the final mark.',
  revision: (revision: number) => `This is revision ${revision} of the plan.`,
  retired: 'No longer in the plan',
  retiredAbout: 'Your work on these tasks is still handed in. It adds no points.',

  changed: 'Your teacher has changed this plan.',
  workIsKept: 'Your work is kept.',
  changes: {
    added: (task: string, week: string) => `New in “${week}”: ${task}`,
    moved: (task: string, week: string) => `Moved to “${week}”: ${task}`,
    removed: (task: string) => `Removed: ${task}`,
    reworded: (task: string) => `Same goals, new version: ${task}. You continue where you were.`,
    replaced: (task: string) =>
      `New version: ${task}. It starts again. Your earlier points stay, and the best version counts.`,
    points: (task: string, before: number, now: number) =>
      `${task} now has ${count(now, 'point')} instead of ${before}.`,
    due: (week: string, day: string | undefined) =>
      day === undefined ? `“${week}” no longer has a due date.` : `“${week}” is now due ${day}.`,
    texts: 'Only texts or the order have changed.',
  },
  dismiss: 'Got it',
  remove: 'Remove this plan',
  removeAbout:
    'The plan is removed from this browser. Your work stays, and is shown again when you open your teacher’s link.',

  handIn: 'Hand in',
  oneFile: 'You hand in one file for all tasks.',
  neverHandedIn: 'Nothing has been handed in from this browser yet.',
  lastHandIn: (time: string, tasks: number) =>
    tasks === 0
      ? `The file of ${time} has all your work.`
      : `New work on ${count(tasks, 'task')} since the file of ${time}.`,
  handInAbout: (plan: string) =>
    `One file has your best work on every task of “${plan}”. You can hand in again later.`,
  name: 'Your name',
  learnerId: 'Student number or email (optional)',
  noName: 'Enter your name, as it is on the class list.',
  noWork: 'There is nothing to hand in yet. Start a task first.',
  inFile: (tasks: number) => `In the file: ${count(tasks, 'task')}`,
  notInFile: (tasks: number) => `Missing: ${count(tasks, 'task')}`,
  firstOf: (attempts: number) => `first of ${attempts} attempts`,
  stillRunning: 'Finish the attempt first',
  thisBrowser:
    'The file has the work in this browser: your commands, files and answers, and the help that you used.',
  notForeign: 'The open session came from a link or a file. Only your own work is handed in.',
  saveFile: 'Save the file',
  onlyThisTask: 'Only this task…',
  saved: (file: string) =>
    `Saved as ${file}. Nothing was sent: upload the file to your course, or give it to your teacher.`,
  saveFailed: 'The file could not be made. Check your connection, and try again.',
  tooLarge: (megabytes: number, tasks: readonly string[]) =>
    `The limit for the file is ${megabytes} MB, so it lacks work on: ${tasks.join(', ')}. Open each of these, and hand in its own file too.`,
  unloaded: (tasks: readonly string[]) =>
    `These tasks could not be loaded, so the file lacks them: ${tasks.join(', ')}. Check your connection, and save the file again.`,

  restoreTitle: 'Handed-in work',
  restoreAbout: (name: string, plan: string, time: string) =>
    `This file has the work of ${name} on “${plan}”, saved ${time}.`,
  restoreHelp:
    'If it is yours, add it to this browser to continue here. The work that is already here stays.',
  restore: 'It is my work: add it',
  mark: 'I am the teacher: mark it',
  restored: (added: number, all: number) =>
    added === all
      ? 'Your work was added to this browser.'
      : `${added} of ${all} results were added. The others are damaged, or could not be stored.`,
  restoredNoPlan: 'Open your teacher’s link to see the course plan.',
};
