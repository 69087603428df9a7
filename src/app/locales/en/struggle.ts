/** The messages about the details of a mark, and about where a class struggled. */
import { englishHelpWords, englishProblemWords } from '../../../worker/for-marks.ts';

export const messages = {
  help: englishHelpWords,
  problems: englishProblemWords,
  step: (number: number) => `Step ${number}`,
  task: 'Task',
  earlierStep: 'Earlier step',
  missedGoals: 'Missed goals',
  points: (points: number) => (points === 1 ? '1 point' : `${points} points`),
  helpUsed: 'Help used',
  unverified: 'Reported by the learner’s browser, and not verified.',
  review: 'Review',
  reviewAbout: 'The review does not change the mark.',
  notReviewed: {
    waiting: 'Not reviewed yet.',
    failed: 'The review failed or took too long.',
  },
  withoutSolution:
    'Without a solution, it only tests whether the work lasts and keeps its safeguards.',
  empty: 'Add your learners’ files. Each step appears here when they have been verified.',
  hardest: 'Hardest steps',
  hardestAbout: (struggled: number, reached: number) =>
    `${struggled} of ${reached} did not solve it or needed help`,
  mistakesAbout: (mistaken: number, reached: number) => `${mistaken} of ${reached} made a mistake`,
  noTrouble: 'Everyone solved each step that they reached, with no recorded help or mistake.',
  learners: (count: number) => (count === 1 ? '1 learner' : `${count} learners`),
  columns: {
    step: 'Step',
    reached: 'Reached',
    solved: 'Solved',
    helped: 'Needed help',
    mistaken: 'Made a mistake',
  },
  legend: { unsolved: 'Not solved', helped: 'Solved with help', solved: 'Solved' },
  unrecorded: (count: number) => `${count} not recorded`,
  noProblems: 'No wrong predictions, mistakes or help in this step.',
  more: (count: number) => `Show ${count} more`,
  replay: 'Replay',
  replayOf: (name: string, problem: string) => `Replay ${name}: ${problem}`,
  nextLearner: 'Another learner',
  download: 'Export without names',
  downloadAbout: 'For a lesson’s author. It has no typed text, and nothing is sent.',
  counting:
    'All numbers count learners. Help is reported by their browsers, and not verified. Work that a learner undid by going back is not in their file.',
};
