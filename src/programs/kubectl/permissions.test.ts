import { expect, it } from 'vitest';
import { allows } from './permissions.ts';

const log = { verbs: ['get'], apiGroups: [''], resources: ['pods/log'] };
const named = { ...log, resourceNames: ['a'] };
const url = { verbs: ['get'], nonResourceURLs: ['/healthz'] };

it.each([
  ['*/log allows pods/log', { ...log, resources: ['*/log'] }, log, true],
  ['pods does not allow pods/log', { ...log, resources: ['pods'] }, log, false],
  ['a rule without names allows any name', log, named, true],
  ['a rule with names allows only those', named, log, false],
  ['a final * allows longer URLs', { ...url, nonResourceURLs: ['/h*'] }, url, true],
])('%s', (_, rule, permission, expected) => {
  expect(allows(rule, permission)).toBe(expected);
});
