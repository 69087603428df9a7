/** The messages of an exam's review, and of the panel of a reviewed task. */

const tasks = (count: number): string => (count === 1 ? 'One task' : `${count} tasks`);

const pointCount = (n: number): string => `${n} point${n === 1 ? '' : 's'}`;
const costsTime = (): string => 'This costs time, not points.';
const mayHaveCost = (n: number): string => `This may have cost you up to ${pointCount(n)}.`;

export const messages = {
  heading: (exam: string) => `Review: ${exam}`,
  practiceMode: 'Practice mode',
  timeUsed: (minutes: number, limit: number) => `${minutes} of ${limit} min`,
  seed: (seed: number) => `Seed ${seed}`,
  loading: 'Loading the exam…',
  loadFailed: 'The exam could not be loaded. Check your network connection.',
  retry: 'Try again',
  judging: (done: number, all: number) => `Scoring your tasks: ${done} of ${all}`,
  judgingAbout: 'Each task is replayed in this browser. A reload continues where it stopped.',
  passed: 'Passed',
  notPassed: 'Not passed',
  incomplete: 'Incomplete',
  points: (some: number, all: number, pass: number) =>
    `${some} of ${all} points. You need ${pass}% to pass.`,
  answers: (some: number, all: number, pass: number) =>
    `${some} of ${all} answers are right. You need ${pass}% to pass.`,
  notJudged: (count: number) => `${tasks(count)} could not be scored, and earned 0 points for now.`,
  unsaved: 'This browser could not store the result. Download it to keep it.',
  domains: 'Score by domain',
  name: 'Your name, for a teacher',
  download: 'Download the result',
  again: 'Take the exam again',
  ofPoints: (all: number) => `of ${all} points`,
  noPrediction: 'This does not predict your score in the real exam.',
  // The advice
  next: 'What to do next',
  nextPending: 'This appears when your tasks have been scored.',
  startHere: 'Start here',
  startAbout: 'This is the earliest lesson that teaches something you missed.',
  placementAbout: 'The advice rests on only one task for each domain.',
  nothingMissed: 'You missed nothing. Continue with a longer set or a mock exam.',
  nothingTried: 'Nothing was scored, so this result says nothing about your topics.',
  noWeakTopic: 'This result shows no weak topic.',
  weakSoFar: 'Weak topics, with your points so far',
  weakHere: 'Weak topics in this result',
  showAll: (count: number) => `Show all ${count} lessons`,
  showFewer: 'Show fewer',
  notReachedAbout: (items: string) =>
    `You did not reach ${items}. That does not make a topic weak.`,
  tookLong: (which: string) => `${which} took much longer than planned.`,
  drillsAdded: (count: number) =>
    `${count === 1 ? 'One drill was' : `${count} drills were`} added for your weak topics.`,
  openDaily: 'Open the daily review',
  newSet: (minutes: number) => `Practise a new set (${minutes} min)`,
  // The topics
  topicsSoFar: (exam: string) => `Your ${exam} results so far, by topic`,
  topicsHere: 'This result by topic',
  topicCounts: (tried: number, all: number, weak: number) =>
    `${tried} of ${all} tried, ${weak} weak`,
  weakRule: 'A topic is weak if you earned less than two thirds of its points.',
  latestCounts:
    'The latest result of each task that you opened counts, for each topic that it tests.',
  taskCount: (count: number) => `${count} task${count === 1 ? '' : 's'}`,
  questionCount: (count: number) => `${count} question${count === 1 ? '' : 's'}`,
  topicPoints: (some: number, all: number, items: string) => `${some}/${all} points in ${items}`,
  weak: 'Weak',
  notTried: 'Not tried yet',
  notReached: (items: string) => `${items} not reached`,
  // The tasks
  took: (time: string) => `Took ${time}`,
  planned: (minutes: number) => `${minutes} min planned`,
  slow: 'Slow',
  notOpened: 'Not reached',
  tasks: 'Tasks',
  taskOf: (number: number, all: number) => `Task ${number} of ${all}`,
  waiting: 'Waiting',
  replaying: 'Scoring…',
  notScored: 'Not scored',
  failure: (reason: string) => `This task could not be scored (${reason}).`,
  notStarted: 'You did not start this task.',
  task: 'The task',
  goals: 'Goals',
  explanation: 'Explanation',
  lesson: 'Lesson:',
  lost: (when: string) => `This was met until ${when} on the cluster’s timeline.`,
  changed: (when: string) => `This last changed at ${when} on the cluster’s timeline.`,
  lastChange: 'Your last change before that:',
  rewind: (when: string) => `Rewind to ${when}`,
  seeEnd: 'See the cluster as handed in',
  atEnd: 'This is the cluster as you handed it in.',
  openAttempt: 'Open your cluster',
  playSolution: 'Play the solution',
  practise: 'Practise this task',
  opening: 'Opening the cluster…',
  // The questions
  questions: 'Questions',
  onlyMissed: (count: number) => `Only the missed ones (${count})`,
  noneMissed: 'You answered every question correctly.',
  right: 'Right',
  wrong: 'Wrong',
  unanswered: 'Not answered',
  yourAnswer: 'Your answer',
  rightAnswer: 'Right answer',
  relatedLesson: 'Related lesson:',
  officialDocs: 'Official documentation',
  // The panel of a task
  review: 'Review',
  exam: 'Exam',
  workOn: 'Work on this host:',
  noEffect: 'What you do here does not change your exam’s score.',
  beforeLine: 'Go to just before this command',
  tryFromHere: 'You can continue from here, and then press Check.',
  check: 'Check',
  checking: 'Checking…',
  checked: (some: number, all: number, when: string) => `${some} of ${all} points at ${when}`,
  restart: 'Restart',
  restarted: 'The task was restarted. Your changes are on another branch of the timeline.',
  solution: 'Solution',
  showing: 'A solution, played from the start of the task',
  waits: (seconds: number) => `Waits ${seconds} s for the cluster.`,
  endSolution: 'Back to my cluster',
  // A dropped file
  damaged: (detail: string) => `This exam file is damaged (${detail}).`,
  unknownExam: (id: string) =>
    `This page has no exam “${id}”. The file may be from a newer release.`,
  notInFrame:
    'An exam’s file cannot be opened inside another page. Open Kubarium in its own window.',

  habitsTitle: 'Habits to change before the real exam',
  habitsAbout: 'Nothing extra is deducted for them. Open a task below to see your command.',
  inTasks: (numbers: readonly number[]) =>
    `Task${numbers.length === 1 ? '' : 's'} ${numbers.join(', ')}`,
  habits: {
    wrongHost: {
      title: 'Writing an answer on the wrong host',
      advice:
        'Only a file on the task’s host counts. Run the task’s ssh command first, and check the host in the prompt.',
      cost: (n: number) => `The missing answer was worth ${pointCount(n)}.`,
    },
    unsaved: {
      title: 'Leaving a file open in the editor',
      advice:
        'This editor was still open, so no change in it had taken effect. Save and quit before you move on: in vim, with :wq.',
      cost: mayHaveCost,
    },
    refused: {
      title: 'Not repeating a refused command with sudo',
      advice:
        'This change needed root, and was refused. Repeat it with sudo. If the command has a >, run sudo -i first.',
      cost: mayHaveCost,
    },
    root: {
      title: 'Working as root without sudo',
      advice:
        'In the real exam you log in as an ordinary user, and this command is refused. Use sudo, or run sudo -i first.',
      cost: (n: number) =>
        n === 0
          ? costsTime()
          : `This costs time, and up to ${pointCount(n)} if you miss the error.`,
    },
    baseHost: {
      title: 'Changing the cluster from the base host',
      advice:
        'The real exam’s base host has no kubectl or helm, so this command fails there. Log in with ssh first.',
      cost: costsTime,
    },
    ordinaryEditor: {
      title: 'Relying on the ordinary editor',
      advice:
        'In the real exam’s terminal, you edit with vim or nano. Practise their keys until you need not think about them.',
      cost: costsTime,
    },
  },
};
