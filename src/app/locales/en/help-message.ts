/** The message after a mistake. Names and values arrive in backquotes. */
import type { HelpActivity } from '../../../worker/protocol.ts';
import { findings } from './findings.ts';
import { requestOutcomes } from './request-goal.ts';

export const messages = {
  // The task's commands
  and: ' and ',
  models: { task: 'the task’s command', solution: 'a working command' },
  swapped: (values: string, model: string) =>
    `${values} have changed places, compared with ${model}.`,
  replaced: (typed: string, wanted: string, model: string) =>
    `You typed ${typed} where ${model} has ${wanted}.`,
  lacks: (parts: string, model: string) => `Your command lacks ${parts}, which ${model} has.`,
  adds: (parts: string, model: string) => `Your command has ${parts}, and ${model} does not.`,
  unquoted: (part: string, model: string) =>
    `In ${model}, ${part} is in quotes. Without them, your own shell splits it up.`,
  place: (command: string, found: string, wanted: string) =>
    `You ran ${command} ${found}. For this task, run it ${wanted}.`,
  places: {
    laptop: () => 'on the laptop',
    machine: (name: string) => `on ${name}`,
    node: () => 'on a node',
    pod: () => 'in a container',
    context: (name: string) => `with the context ${name}`,
  },
  wayThere: (command: string) => `Use ${command}.`,
  skipped: 'The task has an earlier command, which you have not run in this step.',
  inTheWay: (object: string) => `The ${object} is in the way.`,
  afterDeleting: {
    repeat: 'Delete it, then run your command again.',
    create: 'This field cannot be changed. Delete the object, then create it again.',
    'change-back': 'You changed it in this step. Change it back, or restart the step.',
    nothing: 'Without it, a goal is met.',
  },
  unknownError: 'Kubarium has no explanation for this error.',
  answerAsCommand: 'The console runs only commands. Enter an answer in the field below its goal.',
  otherProblem: 'Another problem:',
  failed: (error: string) => `The command failed: ${error}`,
  // The state
  namespace: (object: string, found: string, wanted: string) =>
    `Your ${object} is in the namespace ${found}. The open goals are about ${wanted}.`,
  needed: (object: string) => `The ${object} was deleted, and this step uses it.`,
  deleted: (object: string) =>
    `You deleted the ${object} in this step. The task may still need it.`,
  unapplied: (path: string) =>
    `You edited ${path}. The cluster changes only when you apply the file.`,
  causeGone: 'The cause is gone. Open the page again.',
  activities: {
    start: (object) => `${object} is starting.`,
    retry: (object) =>
      `${object} has what it needs now, and the kubelet will try to start it again.`,
    stop: (object) => `${object} is shutting down.`,
    run: (object) => `${object} is still running.`,
    notice: (object) => `The control plane has not yet noticed that ${object} is unreachable.`,
    evict: (object) =>
      `${object} is on an unreachable node, and is evicted when its toleration ends.`,
  } as Readonly<Record<HelpActivity['does'], (object: string) => string>>,
  wait: 'Wait and watch.',
  noCause: 'Kubarium finds no cause for the open goals. This does not count as a hint.',
  // The comparison with a solution
  comparing: 'Comparing your objects with a solution’s, on a copy of the cluster…',
  inNamespace: (object: string, namespace: string) => `${object} in the namespace ${namespace}`,
  missing: (object: string) => `A solution has the ${object}, and your cluster does not.`,
  differs: (object: string) => `A goal depends on the ${object}.`,
  field: {
    other: (field: string, own: string, other: string) =>
      `In ${field}, you have ${own} where a solution has ${other}.`,
    surplus: (field: string, own: string) =>
      `In ${field}, you have ${own}, and a solution does not.`,
    lacking: (field: string, other: string) =>
      `In ${field}, a solution has ${other}, and you do not.`,
    secret: (field: string) => `${field} differs from a solution’s.`,
  },
  untested: (test: string) => `Your objects already meet a goal, once you test them with ${test}.`,
  needsTime: 'A goal only needs more time.',
  // Goals
  unmet: ['The goal “', '” is not met yet.'],
  lost: ['The goal “', '” can no longer be met.'],
  findings,
  requestOutcomes,
  noTraffic: 'No request has reached it yet.',
  fewRequests: (count: number, least: number) => `Requests answered so far: ${count} of ${least}.`,
  traffic: (requests: number, failed: number) => `${failed} of ${requests} requests failed.`,
  request: (request: string, actual: string, want: string) =>
    `Request: ${request}. Result: ${actual}. Expected: ${want}.`,
  unused: (command: string) => `Not used yet: ${command}.`,
  used: (command: string) => `Solve this without ${command}.`,
  tooMany: (count: string, most: string) => `You used ${count} commands. The limit is ${most}.`,
  wrong: (answer: string) => `${answer} is not the answer.`,
  // Actions
  lackingImages: (names: readonly string[], more: number) =>
    `Kubarium does not have the ${names.length === 1 ? 'image' : 'images'} ${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}. A stand-in covers all tags, without the real program.`,
  standInBuild:
    'Kubarium cannot build or run this program. A stand-in keeps the settings of your Dockerfile, and serves a test page.',
  repeatCommand: 'Afterwards, run your command again.',
  standInsGuess: 'A stand-in guesses how the real program behaves. You can correct that.',
  useStandIns: (count: number, retries: boolean) =>
    `Use ${count === 1 ? 'a stand-in' : 'stand-ins'}${retries ? ' and run again' : ''}`,
  actions: { run: 'Use', replace: 'Undo yours, and use', look: 'Try', visit: 'Open' },
  atLine: (line: number) => `Line ${line} of the file: `,
  orRestart: 'Or restart this step',
  fix: 'Fix',
  goToLine: 'Go to the line',
};
