/** The texts about the browser's storage, the progress file, and whose session is open. */

export const messages = {
  problems: {
    full: 'This browser’s storage is full, so new work is not saved. Export your progress to keep it. Then free disk space, or delete sessions under Session → Stored work.',
    blocked:
      'This browser does not allow the page to save. Export your progress before you close the page.',
    damaged:
      'Some stored data was damaged and could not be read. A copy of it is kept, and is included when you export your progress.',
    newer:
      'A newer version of Kubarium has stored data here, so this page cannot save all your work. Export your progress, and then reload the page.',
  },
  notPersistent:
    'This browser may delete your work when disk space is low or a private window closes. Safari also deletes it after 7 days without a visit, unless you work in the app that “Add to Home Screen” creates. Export your progress to keep a copy, or to move it to that app.',
  persist: 'Ask the browser to keep my work',
  persistence: {
    unasked: 'Your browser may ask for your permission.',
    granted: 'The browser has agreed to keep your work, even when disk space is low.',
    refused: 'The browser did not agree. Export your progress instead.',
  },
  exportProgress: 'Export progress',
  importProgress: 'Import progress…',
  exportIncomplete:
    'The browser’s storage could not be read, so the file may lack work from earlier visits.',
  importing: 'Importing the file…',
  imported: 'The progress in the file was added to yours.',
  importedPartly: (parts: readonly string[]) =>
    `The progress in the file was added to yours, except some of its ${parts.join(', ')}. They are damaged, cannot be stored here, or would replace your unfinished work. Keep the file.`,
  parts: {
    sessions: 'sessions',
    drafts: 'editor drafts',
    exams: 'exam results',
    runningExams: 'running exams',
    incidents: 'incidents',
    help: 'notes on the help that was used',
    packs: 'lesson packs',
    assignment: 'assignment draft',
    assignments: 'assignments',
    plans: 'course plans',
    planRecords: 'notes on handed-in work',
    gradebooks: 'gradebooks',
    history: 'command history',
    settings: 'settings',
  },
  notProgress: 'This is not a progress file. Choose one that was made with “Export progress”.',
  damagedFile: (line: number, column: number) =>
    `This progress file is damaged at line ${line}, column ${column}. Nothing was imported.`,
  newerFile:
    'This progress file is from a newer version of Kubarium. Reload the page, and try again.',
  // The list of stored sessions
  title: 'Stored work',
  about:
    'This browser keeps these sessions. One file exports them with your progress, exams and lesson packs.',
  none: 'No session is stored yet.',
  ownCluster: 'Your own cluster',
  bestResult: 'Best result',
  original: 'Original, from before an update',
  hasDrafts: 'Has unsaved edits',
  fromLink: 'From a link or file',
  solved: (count: number) => `${count} ${count === 1 ? 'step' : 'steps'} solved`,
  points: (points: number, all: number) => `${points} of ${all} points`,
  isOpen: 'In this tab',
  open: 'Open',
  delete: 'Delete',
  // The lesson panel
  foreign: 'This session is from a link or file. Its steps do not count as your work.',
  backToOwn: 'Go to my own session',
  isMine: 'It is mine…',
  confirmMine:
    'Did you do this work yourself, for example in another browser? A teacher can see when two learners hand in the same session.',
  adopt: 'Yes, continue as my own',
  cancel: 'Cancel',
  best: (solved: number, steps: number) => `Your best result: ${solved} of ${steps}`,
  bestUnverified: (release: string, steps: string) =>
    `It is kept, but not verified: it is from release ${release}, and the replay does not solve ${steps}.`,
  openBest: 'Open it',
  handsInBest: 'This is your best result. The open session has a lower one.',
  handsInOwn: 'The open session is from a link or file, so only your own work is handed in.',
};
