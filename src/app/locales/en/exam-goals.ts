/** The sentences about a task's goals. Text between backticks is shown as code. */
import { findings } from './findings.ts';
import { requestOutcomes } from './request-goal.ts';
import { messages as review } from './repair-review.ts';

export const messages = {
  review,
  met: 'Met',
  missed: 'Missed',
  points: (some: number, all: number) => `${some}/${all}`,
  pointsOf: (some: number, all: number) => `${some} of ${all} ${all === 1 ? 'point' : 'points'}`,
  required: 'required',
  checked: 'Checked',
  wanted: 'Wanted',
  found: 'Found',
  detail: 'The exact check',
  blockedBy: 'This is met, but earns nothing without:',
  unstable: 'It was true only for moments, or became true too late.',
  notTrue: 'This was not the case.',
  changedOrDeleted: 'Changed or deleted: ',
  notAlways: 'This had to be true during the whole task, and at one moment it was not.',
  // Objects, files and fields
  findings,
  count: 'how many',
  requestOutcomes,
  nothing: 'nothing',
  noFile: 'The file was missing or empty.',
  permission: (user: string, action: string, namespace: string) =>
    `whether \`${user}\` may \`${action}\` ${namespace ? `in \`${namespace}\`` : 'in the whole cluster'}`,
  allowed: 'allowed',
  denied: 'denied',
  // Commands
  script: 'A test script ran against the cluster.',
  succeeds: 'The command succeeds.',
  fails: 'The command fails. ',
  prints: 'Output like ',
  succeeded: 'It succeeded. ',
  failed: (code: number) => `It failed with exit code ${code}. `,
  neverEnded: 'It did not end in time. ',
  printed: 'Output: ',
  noOutput: 'No output.',
};
