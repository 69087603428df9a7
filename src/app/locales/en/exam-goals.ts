/** The sentences about a task's goals. Text between backticks is shown as code. */
import type { Relation } from '../../../worker/for-lessons.ts';

export const messages = {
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
  missing: (kind: string, name: string | undefined) =>
    name === undefined ? `There was no ${kind}.` : `There was no ${kind} named \`${name}\`.`,
  noMatch: (kind: string, name: string | undefined) =>
    `There was no matching ${kind}${name === undefined ? '' : ` named \`${name}\``}.`,
  present: (kind: string, name: string) => `The ${kind} \`${name}\` still existed.`,
  objects: (kind: string) => `the matching ${kind} objects`,
  file: (path: string) => `the file \`${path}\``,
  machine: (name: string) => `on \`${name}\``,
  count: 'how many',
  notSet: 'not set',
  nothing: 'nothing',
  noFile: 'The file was missing or empty.',
  /** The words before a wanted value, if the relation must hold and if it must not. */
  relations: {
    '==': ['', 'anything but '],
    '<': ['less than ', 'at least '],
    '<=': ['at most ', 'more than '],
    '>': ['more than ', 'at most '],
    '>=': ['at least ', 'less than '],
    in: ['one of ', 'none of '],
    contains: ['includes ', 'does not include '],
    startsWith: ['starts with ', 'does not start with '],
    endsWith: ['ends with ', 'does not end with '],
    matches: ['text like ', 'no text like '],
    same: ['as at the start: ', 'not as at the start: '],
    set: ['set', 'not set'],
    any: ['not empty', 'empty'],
  } as Readonly<Record<Relation, readonly [string, string]>>,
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
