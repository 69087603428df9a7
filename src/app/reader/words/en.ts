/** What the reader's column says, in English; fetched with it. A lesson brings its own words. */
import { whyUnschedulable } from '../../words/unschedulable.ts';
export const en = {
  lessons: 'Lessons',
  lessonOf: (number: number, all: number) => `Lesson ${number} of ${all}`,
  stepOf: (number: number, all: number) => `Step ${number} of ${all}`,
  solved: 'done',
  minutes: (count: number) => `${count} min`,
  courses: 'Courses',
  finishedOf: (count: number, all: number) => `${count} of ${all} finished`,
  finished: 'finished',
  underWay: 'under way',
  preparing: 'Getting your cluster ready…',
  fetchFailed: 'The lesson could not be fetched. Is there a network?',
  fetchAgain: 'Try again',
  // A step
  typeIt: 'Run',
  visit: 'Open',
  showVisits: 'Opens in the browser',
  typeAgain: 'Again',
  guess: 'First, a guess',
  skip: 'Skip the question',
  watch: 'Now watch what comes true…',
  guessedRight: 'You saw it coming.',
  guessedWrong: 'A surprise! Those are remembered best.',
  notGuessed: 'This is what came true.',
  yourGuess: 'your guess',
  cameTrue: 'came true',
  goals: 'Goals',
  met: 'reached',
  broken: (when: string) => `At ${when} this did not hold.`,
  goThere: 'Go back there',
  brokeHere: 'Here it broke. What you did before:',
  takeBack: 'Take it back',
  held: (seconds: number) => `So it is. ${seconds} s more, and it counts.`,
  pick: 'Click it on the stage.',
  answer: 'Answer',
  whyMissing: (what: string) => `There is no ${what} yet.`,
  whyDifferent: (what: string, field: string, actual: string, want: string) =>
    `${what}: ${field} is ${actual}, not ${want}.`,
  whyPresent: (what: string) => `${what} is still there.`,
  whyUntrue: (actual: string, want: string) => `Now: ${actual}. Wanted: ${want}.`,
  whyBroken: (actual: string, want: string) => `Then: ${actual}. Wanted: ${want}.`,
  whyNoTraffic: 'Nobody has asked yet.',
  whyTraffic: (requests: number, failed: number) =>
    `${failed} of ${requests} requests had no good answer.`,
  whyUnused: (command: string) => `Not used yet: ${command}`,
  whyUsed: (command: string) => `It was to go without ${command}.`,
  whyTooMany: (count: string, most: string) => `That took ${count} commands. ${most} are enough.`,
  whyWrong: (answer: string) => `${answer} is not it.`,
  again: 'Start this step again',
  hint: 'Hint',
  nextHint: 'Another hint',
  advice: 'By the way',
  whatHappened: 'What the cluster did',
  cost: (actions: number, least: number) =>
    `You changed something ${actions === 2 ? 'twice' : `${actions} times`}. ${['', 'Once', 'Twice'][least] ?? `${least} times`} would have been enough.`,
  costLeast: (actions: number) =>
    `You changed something ${['', 'once', 'twice'][actions] ?? `${actions} times`}. It cannot be done with less.`,
  buildsOn: 'This builds on ',
  next: 'Next',
  finish: 'Finish',
  quizRight: 'That is right.',
  quizWrong: 'Not quite. Try again.',
  earlier: (what: string) => `Earlier: ${what}`,
  later: (what: string) => `Later: ${what}`,
  // A step is shown
  showMe: 'Show me',
  showing: 'Watch how it can be done.',
  showAbout: 'It earns you nothing. Your own attempt waits, just as you left it.',
  showWrites: 'Writes the file',
  showAnswers: 'Answers',
  showClicks: 'Clicks',
  showWaits: 'Now there is nothing to do but wait and watch.',
  showAnother: 'Another way',
  showEnough: 'Enough, let me try',
  yourTurn: 'Now you',
  // Time stands still for something to be seen
  standsStill: 'Time stands still, so that you can look.',
  goOn: 'Go on',
  // The past
  inPast: 'You are looking back.',
  toNow: 'Back to now',
  // The end
  ended: 'Lesson finished',
  nextCourse: 'The next course begins',
  nextLesson: 'Next lesson',
  anew: 'Once more from the start',
  sandbox: 'Your own cluster',
  sandboxAnew: 'Put everything back',
  sandboxAbout: 'No goals, nothing to lose. It is as you left it.',
  // What stays
  stepsReached: (count: number) => (count === 1 ? '1 step done' : `${count} steps done`),
  stepReset: 'The step begins again. What you did in it is undone.',
  lessonReset: 'The lesson begins again. Its cluster is new, and its ticks are gone.',
  lessonResetAbout: 'Takes away the ticks of the lesson you are in, and its cluster:',
  lessonResetDo: 'Begin this lesson again',
  allReset:
    'All ticks are gone, and every lesson has a new cluster. Your own cluster is as it was.',
  allResetAbout: 'Takes away the ticks and the clusters of all lessons. Your own cluster stays:',
  allResetDo: 'Forget all progress',
  progress: 'Your progress',
  progressAbout:
    'This browser remembers it, without an account. For another one, take it with you:',
  progressAdded: 'Your progress is here now, beside what was here already.',
  progressForeign: 'This file holds no progress.',
  saveFile: 'Save as a file',
  openFile: 'Open a file…',
  handIn: 'Your certificate',
  handInAbout:
    'A small file with what you did, for your teacher or anybody else: whoever opens it here sees what you reached.',
  somebody: 'somebody without a name',
  certificateTrue: (name: string, some: number, all: number) =>
    `Played again, the certificate of ${name} holds: ${some} of ${all} steps reached.`,
  certificateFalse: (name: string, some: number, all: number) =>
    `The certificate of ${name} claims more than its replay reaches: ${some} of ${all} steps.`,
  yourName: 'Your name',
  // Free play: what to try next
  tryApply: 'Your cluster has nothing to do yet. Give it something to run:',
  tryInstall: 'Only Linux is here. Log in, and follow “Installing kubeadm” on kubernetes.io:',
  tryInit: 'These machines are no cluster yet. Make the first one a control plane:',
  tryConfig: 'The cluster answers, but your kubectl does not know it. Fetch the key:',
  tryNetwork: 'The node waits for a network between Pods. Bring one:',
  tryJoin: (machine: string) => `${machine} is not part of it yet. Let it join:`,
  tryWatch: 'Now watch who does what.',
  tryTaint: 'The only node keeps ordinary Pods away. Let them in:',
  tryDelete: 'Delete a Pod and watch who notices:',
  tryScale: 'Ask for more:',
  tryExpose: 'Give the Pods one address:',
  tryImage: 'Roll out a new version:',
  tryTypo: 'Now one that does not exist:',
  tryUndo: 'Take it back:',
  tryRelabel: 'Change the label of one. Who lets it go, who steps in?',
  tryPause: (pod: string) => `Each Pod hangs on one tiny process. Kill that of ${pod}:`,
  tryPower: 'Now take a whole machine away:',
  tryPowerAction: (machine: string) => `Power off ${machine}`,
  tryNotice: (seconds: number) =>
    `Nobody has noticed yet: a node may be silent for ${seconds} seconds.`,
  tryEvict: 'Now it is NotReady. Its Pods have 5 minutes before others take their place.',
  tryPowerOn: 'All Pods are back, elsewhere. Give the machine its power again:',
  tryRewind: 'Nothing is lost. Drag the timeline back, or see it all again:',
  tryAgain: 'From the first command',
  tryPast: 'This is the past. What you do here starts another course of events.',
  // Something of the learner's does not get on
  stuckImage: (name: string) =>
    `${name} cannot start: its image cannot be fetched. Is its name right?`,
  stuckCrash: (name: string) => `${name} starts and ends, again and again. What did it say last?`,
  stuckConfig: (name: string, why: string) =>
    `${name} waits for something that is not there: ${why}.`,
  stuckNode: (name: string, why: string) =>
    `No machine will do for ${name}: ${whyUnschedulable(why, 'en') ?? why}.`,
  stuckClaim: (name: string) =>
    `The claim ${name} waits for a volume, and nobody provides one. Why?`,
  stuckService: (name: string, labels: string) =>
    `Service ${name} leads nowhere: no Pod has the labels ${labels}. Which do they have?`,
  stuckVolume: (name: string, why: string) => `${name} waits for one of its volumes: ${why}.`,
  stuckProbe: (name: string) =>
    `${name} runs, but fails its probe, so it gets no visitors. What does the probe ask?`,
  stuckRefused: (name: string) => `${name} wants Pods, and the API server refuses them. Why?`,
  stuckDeleted: (name: string, finalizers: string) =>
    `${name} was deleted and is still here: it waits for its finalizer ${finalizers}.`,
  stuckIngress: (name: string) =>
    `No controller has taken up the Ingress ${name}. Is one installed, and of which class?`,
  stuckBalancer: (name: string) =>
    `Service ${name} waits for a load balancer, and this cluster has none. Its node port works.`,
  stuckOther: (name: string, why: string) => `${name} is stuck: ${why}`,
  tryFree:
    'Right-click anything, or rest a finger on it, to see what can be done to it. The lessons below have broken clusters to mend.',
} as const;

type Widen<T> = T extends string
  ? string
  : T extends (...args: infer A) => string
    ? (...args: A) => string
    : never;

export type ReaderWords = { readonly [K in keyof typeof en]: Widen<(typeof en)[K]> };
