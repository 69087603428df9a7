/** The messages of the catalogue and the cheat sheet. */
import type { Difficulty, ExamName, Topic } from '../../../worker/protocol.ts';

const count = (number: number, noun: string): string =>
  `${number} ${noun}${number === 1 ? '' : 's'}`;

export const messages = {
  catalogue: 'Catalogue',
  cheatSheet: 'Cheat sheet',
  mockExams: 'Mock exams',
  dailyReview: 'Daily review',
  plans: 'Course plans',
  marks: 'Marks',
  pages: 'Pages',
  docs: 'Kubernetes docs',
  docsAddress: 'https://kubernetes.io/docs/home/',
  backToLesson: 'Back to the lesson',
  backToTask: 'Back to the task',
  backToCluster: 'Back to the cluster',
  heading: 'Learn Kubernetes',
  intro: (lessons: number, challenges: number) =>
    `${count(lessons, 'lesson')} and ${count(challenges, 'challenge')}, each with a cluster of its own.`,
  // The next step
  reasons: {
    exam: 'You have not handed this in yet',
    unfinished: 'You have started this lesson',
    weakTopic: 'You lost points on this topic in a recent result',
    drills: 'You have drills due today',
    path: (title: string) => `Next in “${title}”`,
    added: 'From your teacher, or from a file that you opened',
    first: 'The first lesson needs no experience',
    following: 'The next lesson that you have not finished',
    newSteps: 'This lesson has grown since you finished it',
    practice: 'You have finished the lessons for this exam',
    challenge: 'You have finished every lesson: try a challenge',
    onCall: 'You have finished every lesson and challenge',
  },
  timeLeft: (minutes: number) => `About ${count(minutes, 'minute')} left.`,
  timeIsUp: 'The time is up. Open it to get your result.',
  dueToday: 'Also due today:',
  experienced: 'Already use Kubernetes? Find where to start:',
  placementOf: (exam: string) => `${exam} placement set`,
  placementKeywords: 'test level assessment experienced',
  // Learning paths
  pathsTitle: 'Choose a path',
  pathKeywords: 'learning paths roadmap',
  paths: {
    new: {
      title: 'New to Kubernetes',
      about: 'Pods, Services, containers and kubectl.',
      audience:
        'For anyone who has not used Kubernetes. Run a first application, and learn to inspect it with kubectl.',
      keywords: 'beginner introduction getting started',
    },
    deploy: {
      title: 'Deploy applications',
      about: 'Configure, release and keep them running.',
      audience:
        'For developers who know Pods, Services and kubectl. Configure and expose an application, and update it without downtime.',
      keywords: 'developer apps',
    },
    run: {
      title: 'Run clusters',
      about: 'Build, upgrade, repair and harden a cluster.',
      audience:
        'For administrators who have deployed applications. Build a cluster with kubeadm, then operate, harden and extend it.',
      keywords: 'administrator operations platform',
    },
    exam: {
      title: 'Pass an exam',
      about: 'Find your weak topics, and practise with a clock.',
      audience:
        'For candidates for a certification. This preparation is unofficial, and follows the public curriculum.',
      keywords: 'certification prepare preparation',
    },
    teach: {
      title: 'Teach',
      about: 'Present, set assignments and follow a class.',
      audience:
        'For teachers and trainers. Your learners need only a browser, and no account. Each step also works alone.',
      keywords: 'teacher teaching trainer live classroom assignment',
    },
  },
  passExam: (exam: string) => `Pass the ${exam}`,
  certification: 'Certification',
  pathLength: (lessons: number, minutes: number) =>
    `${count(lessons, 'lesson')} · ${minutes < 60 ? `${minutes} min` : count(Math.round(minutes / 60), 'hour')}`,
  teachLength: 'A first assignment in 15 min',
  yourPath: 'Your path',
  allPaths: 'All courses and paths',
  noSuchPath: 'There is no such path',
  nextOnPath: 'Next lesson of this path',
  startPath: 'Start this path',
  followPath: 'Follow this path',
  leavePath: 'Stop following this path',
  step: (number: number) => `Step ${number}`,
  pathSteps: {
    placement: {
      title: 'Find where to start',
      about:
        'If you have experience, solve one task of each domain. The review links a lesson for each weak topic.',
    },
    lessons: {
      title: 'Learn the topics',
      about: 'The lessons on this exam’s topics, and those that they build on. Skip what you know.',
    },
    practice: {
      title: 'Practise with a clock',
      about: 'Each set is drawn again, with unseen and missed tasks first.',
    },
    review: {
      title: 'Review every day',
      about: 'Five minutes of drills on your finished lessons and weak topics.',
    },
    mock: {
      title: 'Take a mock exam',
      about: 'A whole exam with a time limit, and a review afterwards.',
    },
    plan: {
      title: 'Plan the course',
      about: 'Adapt a ready plan for a term or a workshop, and give your class one link.',
    },
    present: {
      title: 'Present a demo',
      about:
        'A demo plays while you speak, and has speaker notes. “Present” enlarges any session for a projector.',
    },
    assign: {
      title: 'Make an assignment',
      about:
        'Solve a task in your own cluster. Then choose “Session → Make an assignment…”, and send the link to your class.',
    },
    classSet: {
      title: 'Give the class a practice set',
      about:
        'Open a set, and press “Copy its link” on its start page. Everyone gets the same tasks.',
    },
    mark: {
      title: 'Mark the results',
      about:
        'Drop the files that learners hand in on the page “Marks”. It verifies each one, and exports the marks as CSV.',
    },
    liveClass: {
      title: 'Follow a live class',
      about:
        'This command prints an address for your learners, and one for a board that shows who is stuck.',
    },
    write: {
      title: 'Write your own lessons',
      about:
        'Start from a working lesson, check it, and pack it into a file that any Kubarium page opens.',
    },
  },
  commandPlace: 'Run this on your own computer, in a folder where Kubarium is installed.',
  // Search and filters
  search: 'Search the catalogue',
  searchExample: 'Search titles, terms, commands',
  clearSearch: 'Clear the search',
  topic: 'Topic',
  difficulty: 'Difficulty',
  topics: {
    basics: 'Basics',
    workloads: 'Workloads',
    networking: 'Networking',
    configuration: 'Configuration',
    storage: 'Storage',
    scheduling: 'Scheduling',
    security: 'Security',
    observability: 'Observability',
    cluster: 'Cluster admin',
  } satisfies Record<Topic, string>,
  difficulties: {
    beginner: 'Beginner',
    intermediate: 'Intermediate',
    advanced: 'Advanced',
  } satisfies Record<Difficulty, string>,
  results: (number: number) => count(number, 'result'),
  noResults: 'Nothing matches',
  noResultsHelp: 'Try fewer words, or a Kubernetes term such as “Service” or “kubectl get”.',
  hiddenByFilters: (number: number) => `Show ${count(number, 'result')} without the filters`,
  showAll: 'Show everything',
  featuresTitle: 'Features',
  startsTitle: 'Starting points',
  startKeywords: 'sandbox playground free play',
  features: {
    whatIf: {
      title: 'What if?',
      about:
        'Go back, change one thing, and compare the results. The button is beside the Visitors chart. Try it in the first step of this lesson.',
      keywords: 'whatif compare comparison branches replay rewind experiment',
    },
    testApplication: {
      title: 'Test my application',
      about: 'Deploy your application in the sandbox, and see which failures would break it.',
      keywords:
        'own app manifests chart experiments chaos resilience availability outage check try',
    },
    onCall: {
      title: 'On call',
      about: 'Find and repair the cause of a random incident in a running shop.',
      keywords: 'oncall random incidents outages postmortem SRE',
    },
    exams: {
      title: 'Mock exams',
      about: 'Practise for the KCNA, CKAD and CKA, with a clock and a review.',
      keywords: 'practice test certification KCNA CKAD CKA',
    },
    practice: {
      title: 'Practice sets',
      about: 'Timed CKA or CKAD tasks, with unseen and missed ones first.',
      keywords: 'practise timed tasks weak topics exam CKA CKAD 15 30 120 minutes',
    },
    hardening: {
      title: 'Harden a cluster',
      about: 'A course on some of the CKS topics. There is no CKS mock exam.',
      keywords: 'CKS hardening security specialist course',
    },
    review: {
      title: 'Daily review',
      about: 'Short drills that repeat what you have learned.',
      keywords: 'drills practice practise spaced repetition',
    },
    cheatSheet: {
      title: 'Cheat sheet',
      about: 'The terms and commands of the lessons that you have finished.',
      keywords: 'cheatsheet glossary reference',
    },
    plans: {
      title: 'Course plans',
      about: 'For teachers: plan a term or a workshop, and give your class one link.',
      keywords: 'syllabus curriculum term semester weeks workshop teacher SCORM Moodle',
    },
    marks: {
      title: 'Marks',
      about: 'For teachers: check the files that learners handed in.',
      keywords: 'grades grading marking results teacher homework assignment CSV',
    },
    challenges: {
      title: 'Challenges',
      about: 'Clusters with one fault each, and the challenge of the day.',
      keywords: 'day puzzle',
    },
    demos: {
      title: 'Demos',
      about: 'For teachers: presentations with speaker notes, and printable lessons.',
      keywords: 'presentation projector lecture speaker notes teacher handouts printable',
    },
    sandboxes: {
      title: 'Sandboxes',
      about: 'Your own cluster, and other clusters without tasks.',
      keywords: 'playground free play',
    },
    progress: {
      title: 'Your progress',
      about: 'Export, import or reset what this browser stores.',
      keywords: 'export import',
    },
  },
  matchedIn: { title: 'Title', about: 'Summary', topic: 'Topic', term: 'Term', command: 'Command' },
  // Courses
  contents: 'Contents',
  courses: 'Courses',
  lessons: 'Lessons',
  course: (number: number) => `Course ${number}`,
  minutes: (number: number) => `${number} min`,
  finishedOf: (number: number, all: number) => `${number} of ${all} finished`,
  startHere: 'Start here',
  continueHere: 'Continue here',
  start: 'Start',
  resume: 'Continue',
  finished: 'Finished',
  notFinished: 'not finished',
  inProgress: 'In progress',
  stepsDone: (number: number, all: number) => `${number} of ${count(all, 'step')} done`,
  newSteps: (number: number) => count(number, 'new step'),
  requires: 'Builds on',
  startAgain: 'Start again',
  // Exams
  exams: 'Exam topics',
  examsAbout: (version: string) =>
    `A topic counts as covered when you have finished all its lessons. This is an unofficial guide to the curricula (CKAD and CKA v1.35, KCNA of November 2025). The lessons run Kubernetes ${version}.`,
  examNames: {
    KCNA: 'Concepts, as multiple choice',
    CKAD: 'For application developers',
    CKA: 'For cluster administrators',
  } satisfies Record<ExamName, string>,
  topicsCovered: (number: number, all: number) => `${number} of ${count(all, 'topic')} covered`,
  topicsStarted: (number: number) => `${number} started`,
  examWeight: (percent: number) => `${percent}% of the exam`,
  covered: 'Covered',
  noLessonYet: 'No lesson yet',
  // Challenges, demos and sandboxes
  challenges: 'Challenges',
  challengesAbout: 'Each one is a cluster with a fault. Find the cause and fix it.',
  today: 'Challenge of the day',
  solve: 'Solve it',
  solveAgain: 'Solve it again',
  surprise: 'Surprise me',
  solved: 'Solved',
  solvedOf: (number: number, all: number) => `${number} of ${all} solved`,
  demos: 'Demos',
  demosAbout: 'For teachers: the cluster plays while you speak, and you get speaker notes.',
  courseDemo: 'Demo for a class',
  handout: 'Handout',
  handouts: 'Printable lessons, with solutions',
  sandboxes: 'Sandboxes',
  sandboxesAbout: 'Clusters without tasks, for trying things out.',
  ownCluster: 'Your own cluster',
  ownClusterAbout: 'Lessons never change it. It is as you left it.',
  // Progress
  progress: 'Your progress',
  progressAbout:
    'This browser stores your progress, sessions and exams. Export them as one file, to keep a copy or to import it in another browser.',
  resetAbout:
    'A reset deletes the progress and the clusters of lessons; resetting all also deletes your best results. Your own cluster and your exams stay.',
  resetLesson: 'Reset the open lesson',
  resetAll: 'Reset all progress',
  // The cheat sheet
  sheetIntro: (number: number, all: number) =>
    `The terms, facts and commands of the lessons that you have finished: ${number} of ${all} so far.`,
  sheetSearch: 'Search the cheat sheet',
  sheetResults: (number: number) => `Found in ${count(number, 'lesson')}`,
  sheetEmpty: 'Your cheat sheet is still empty',
  sheetEmptyHelp:
    'Each lesson ends with a recap. When you finish a lesson, its terms, facts and commands are added to this page, where you can search, copy and print them.',
  sheetNoResults: 'The cheat sheet has only the lessons that you have finished.',
  searchCatalogue: 'Search all lessons',
  sheetFailed:
    'The cheat sheet could not be downloaded. Check your connection and reload the page.',
  terms: 'Terms',
  facts: 'Facts',
  commands: 'Commands',
  documentation: 'Documentation',
  print: 'Print',
  copy: (command: string) => `Copy ${command}`,
  copied: 'Copied',
  copyFailed: 'The browser did not allow copying. The command is selected: copy it by hand.',
};
