import { expect, test } from 'vitest';
import { smallLesson } from '../lessons/small-lesson.ts';

const causesOf = (keys: string): readonly string[] =>
  smallLesson([`goals: [{id: g, cel: 'false'}], subject: {of: pods, ${keys}}`]).causes;

test.each([
  ['show: placement, path: reports, fields: [images]', 'cannot be drawn with "path: reports"'],
  ['show: placement, path: start, laterFields: [owners]', 'cannot be drawn with "path: start"'],
  ['show: placement, fields: [roles, scheduler]', '"scheduler" cannot be drawn with "laptop"'],
  ['show: service, fields: [rule]', '"rule" needs "path: request"'],
  ['show: service, fields: [virtual]', 'needs the field "address"'],
  ['show: replicas, fields: [strategy]', 'needs the field "revisions" or "rollout"'],
  ['show: replicas, fields: [rollout, node]', '"node" needs the field "replicaset"'],
  ['fields: [checks]', 'needs "path: apply"'],
  ['fields: [nesting], path: apply', 'cannot be drawn with "path: apply"'],
])('%s is refused', (keys, cause) => {
  expect(causesOf(keys)).toEqual([expect.stringContaining(cause)]);
});

test.each([
  'show: service',
  'show: placement, path: start',
  'show: service, fields: [virtual], laterFields: [address]',
])('%s is accepted', (keys) => {
  expect(causesOf(keys)).toEqual([]);
});
