/** The messages of a live class. */
import { classLimits } from '../../../lib/classroom.ts';

export const { learners, nameLength, sessionBytes, learnerBytes } = classLimits;
export const [sessionMb, learnerMb] = [sessionBytes / 2 ** 20, learnerBytes / 2 ** 20];

export const messages = {
  joinTitle: 'Join the class',
  memberTitle: (name: string) => `You are in the class as ${name}`,
  sharedIntro: 'If you join, your teacher can see:',
  sharedNow: 'Your teacher can see:',
  shared: [
    'your name, your lesson and step, and how long you have worked on a goal',
    'your answers to predictions and questions, the help that you asked for, your best result in each lesson, and your mock exams and practice sets',
    'a read-only copy of your cluster and console, with every command that you have typed there and every file that you have added',
  ],
  kept: 'This data is stored on your teacher’s computer, and is sent without encryption. Other learners cannot open it, but your teacher may show it to the class. When you leave, you can have it deleted.',
  name: 'Your name',
  join: 'Join',
  decline: 'Continue without joining',
  leave: 'Leave the class',
  close: 'Close',
  goBack: 'Back',
  confirmTitle: (name: string) => `Are you ${name}?`,
  confirmAbout: (name: string) =>
    `${name} used this browser last. Each learner has their own work here, and switching deletes nothing.`,
  notMe: (name: string) => `Not ${name}?`,
  continueAs: (name: string) => `Continue as ${name}`,
  rejoinAs: (name: string) => `Join again as ${name}`,
  guestWork: 'This browser has work that was done without joining. Is it yours?',
  earlierWork: (owner: string) =>
    `This browser has earlier work by ${owner}. Is it yours, and should it count in this class?`,
  earlierWorkAbout: (name: string) =>
    `If so, your teacher gets it under the name ${name}. If not, it stays in this browser, apart from your new work.`,
  bringWork: 'Yes, continue with it',
  startEmpty: 'No, start without it',
  leaveTitle: (name: string) => `Leave the class as ${name}?`,
  leaveAbout:
    'Nothing more is sent to your teacher. Your work stays in this browser, and you can join again. At the end of a lesson you need not leave: just close the page.',
  leaveUnsent: 'Your latest work may not have reached your teacher yet.',
  deleteWork: 'Also delete my work on the teacher’s computer',
  deleteWarning:
    'Your teacher will have none of your lessons or exams, and cannot give you marks for them.',
  leaveAndKeep: 'Leave',
  leaveAndDelete: 'Leave and delete my work',
  stay: 'Stay in the class',
  refusals: {
    removed: (name: string) => `The teacher has removed ${name} from this class. The work is kept.`,
    unknown: (name: string) =>
      `This is not the class that ${name} joined. That work stays in this browser.`,
  },
  importAsOwn: 'Import as my work',
  confirmImport: (name: string) =>
    `This file does not have your name. Its lessons and exams would go to your teacher as the work of ${name}. Is it your own work?`,
  allSent: 'Your teacher has all your work.',
  sending: 'Your work is being sent.',
  sentAs: {
    lesson: (name: string) =>
      `Your best result is sent to your teacher automatically, as ${name}. You need a file only if your teacher asks for one.`,
    exam: (name: string) =>
      `Your work in this exam and its score are sent to your teacher, as ${name}. Your teacher sees every attempt.`,
  },
  sentLater:
    'The class is offline. Your work is sent when this page can reach the teacher’s computer again.',
  nothingSent: 'You have not joined the class, so nothing is sent to your teacher.',
  leaving: 'You have left. Your data will be deleted when the teacher’s computer can be reached.',
  inClass: (name: string) => `In class: ${name}`,
  notInClass: 'Join the class',
  notSending: 'Class offline',
  willResend: 'Keep working, and do not reload the page. Your progress will be sent later.',
  sessionTooLarge: `Your session is too large to share (${sessionMb} MB, or ${learnerMb} MB for all lessons). Your teacher still sees your progress. For a mark, save the result as a file, and give that to your teacher.`,
  downloading: 'Lessons are being downloaded, so that they work without a connection.',
  downloaded:
    'All lessons are downloaded. They work without a connection until you reload the page.',
  problems: {
    offline: 'The teacher’s computer cannot be reached.',
    name: `Enter a name of 1 to ${nameLength} characters.`,
    full: `The class is full: the limit is ${learners} learners.`,
    'too-fast': 'There are too many requests. Try again in a few seconds.',
    storage: 'The teacher’s computer cannot store the data.',
  } as Readonly<Record<string, string>>,
  refused: 'The teacher’s computer refused the request.',

  board: 'Class board',
  joinAt: 'Join at',
  needsSecret: 'Open the board address that “kubarium classroom” printed. It contains the secret.',
  boardOffline: 'The server cannot be reached, so the board is out of date.',
  learners: 'Learners',
  summary: (all: number, stuck: number, offline: number) =>
    `${all} joined · ${stuck} stuck · ${offline} offline`,
  noLearners: 'Nobody has joined yet.',
  stuckAfter: 'Stuck after',
  duration: (ms: number) =>
    ms < 60_000
      ? `${Math.floor(ms / 1_000)} s`
      : ms < 7_200_000
        ? `${Math.floor(ms / 60_000)} min`
        : `${Math.floor(ms / 3_600_000)} h`,
  stuck: (time: string) => `Stuck for ${time}`,
  offline: (time: string) => `Offline for ${time}`,
  gaveUp: 'Gave up',
  working: (time: string) => `Working for ${time}`,
  finished: 'Finished',
  noOpenGoal: 'No open goal',
  noLesson: 'Not in a lesson',
  step: (number: number, all: number) => `Step ${number} of ${all}`,
  goal: 'Goal: ',
  openCopy: 'Open a read-only copy',
  remove: (name: string) => `Remove ${name}`,
  confirmRemove: (name: string) =>
    `Remove ${name} from the board and the marks? Their work moves to “removed” in the data folder, and returns if they join again.`,
  best: (solved: number, all: number) => `best result: ${solved} of ${all}`,
  points: (points: number, all: number) => `${points} of ${all} points`,
  inForeign: 'In a session from a link or a file, which is not sent',
  inExam: 'In an exam',
  opened: (count: number, all: number) => `${count} of ${all} tasks opened`,
  answered: (count: number, all: number) => `${count} of ${all} answered`,
  timeLeft: (minutes: number): string => (minutes > 0 ? `${minutes} min left` : 'time is up'),
  relaxed: ' (practice mode, relaxed conditions)',
  practice: ' (practice mode)',
  handedIn: (exam: string, scores: readonly string[]) => `Handed in ${exam}: ${scores.join(', ')}`,
  withSet: (title: string, code: string) => `${title}, set ${code}`,
  mixedSets: (sets: string) => `Learners are working on different practice sets: ${sets}.`,
  notScored: 'not scored yet',
  outdated: (titles: readonly string[]) =>
    `Too large to send, so your copy is old or missing: ${titles.join('; ')}`,
  ownCluster: 'Own cluster',
  examTask: 'Exam task',
  marks: 'Marks',
  download: 'Download sessions',
  failed: 'The server did not complete the request. Try again.',
  predictions: 'Predictions',
  lesson: 'Lesson',
  showOutcomes: 'Show what happened',
  happened: 'happened',
  noPredictions: 'There are no answers yet.',
  back: 'Board',
  readOnly: 'Read-only copy',
  refresh: 'Refresh',
  cannotChange: 'This is a read-only copy. Nothing that you do here reaches the learner.',
  noSession: 'This learner has not sent a session that can be opened.',
  unknownLesson: 'You do not have this lesson, so only its cluster and console are shown.',
};
