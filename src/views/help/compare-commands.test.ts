import { expect, it } from 'vitest';
import { compareCommands, otherVerb } from './compare-commands.ts';

const scale = 'kubectl scale deployment web --replicas=5';
const run = 'kubectl run web --image=nginx';

it.each([
  ['k scale --replicas 5 deploy/web', scale],
  [`${scale} -n default -o yaml`, scale],
  [`${run}:latest`, run],
  ['kubectl apply -f ./b.yaml -f a.yaml', 'kubectl apply -f a.yaml -f b.yaml'],
  ['ssh a "sudo swapoff -a"', 'ssh a swapoff -a'],
  ['git commit -am fix', 'git commit -am "Release 2"'],
])('%s means the same as %s', (typed, wanted) => {
  expect(compareCommands(typed, wanted)).toBe('same');
});

it.each([
  ['kubectl scale deployment web', scale, { missing: ['--replicas=5'], extra: [] }],
  [`${scale} -n shop`, scale, { missing: [], extra: ['-n shop'] }],
  ['kubectl scale deploy/wbe --replicas 5', scale, { missing: ['web'], extra: ['wbe'] }],
  ['kubectl run nginx --image=web', run, { extra: ['nginx', 'web'], form: 'swapped' }],
  ['ssh a date > b', 'ssh a "date > b"', { form: 'unquoted' }],
  ['kubectl logs a', 'kubectl logs a > a.log', { missing: ['> a.log'] }],
  ['ssh b swapoff -a', 'ssh a swapoff -a', { missing: ['a'], extra: ['b'] }],
])('%s nearly matches %s', (typed, wanted, difference) => {
  expect(compareCommands(typed, wanted)).toMatchObject(difference);
});

it.each(['kubectl delete pod web', 'kubectl run test --image=busybox', '', '"', '| |'])(
  '“%s” is another command',
  (typed) => expect(compareCommands(typed, run)).toBeUndefined(),
);

it('does not correct a command that applies one of two files, or that prints a unit', () => {
  expect(compareCommands('kubectl apply -f a', 'kubectl apply -f a -f b')).toBeUndefined();
  expect(otherVerb('systemctl cat kubelet', 'systemctl restart kubelet')).toBeUndefined();
});
