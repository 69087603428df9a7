import { expect, test } from 'vitest';
import { guessesFor } from './guessed-differences.ts';

const topicsFor = (text: string, revision: number) =>
  guessesFor([{ at: 0, input: { type: 'file', path: 'a', text } }], revision).map(
    ({ topic }) => topic,
  );

test.each([
  ['kubectl run a --image=busybox -- tail -f /dev/null', 2, ['tail']],
  ['command: ["tail", "-f", "/dev/null"]', 2, ['tail']],
  ['command:\n  - tail\n  - -f\n  - /dev/null', 2, ['tail']],
  ['tail -f /dev/null', 3, []],
  ['tail -f app.log 2>/dev/null', 2, []],
  ['while true; do :; done; kubectl top pods', 1, ['cpu']],
  ['while true; do :; done; kubectl top pods', 2, []],
  ['crictl logs $(crictl ps -q | head -1) > a.log', 3, ['crictl']],
  ['crictl logs 3f2a 2>&1 | tail', 3, []],
  ['crictl logs 3f2a', 3, []],
  ['date -d "$(openssl x509 -in a.crt -noout -enddate | cut -d= -f2)"', 3, ['date']],
  ['date -d yesterday', 3, []],
  ['kubectl top pods --sort-by=cpu --containers', 3, ['top']],
  ['kubectl top pods --sort-by=cpu', 3, []],
  ['openssl x509 -in /etc/kubernetes/pki/ca.crt -dates', 3, ['certificate-dates']],
  ['echo overlay >> /etc/modules', 3, ['modules']],
  ['echo overlay >> /etc/modules-load.d/k8s.conf', 3, []],
  ['- --etcd-servers=https://localhost:2379', 3, ['etcd-address']],
  ['echo overlay >> /etc/modules', 4, []],
  ['kubectl apply -f https://docs.projectcalico.org/manifests/calico.yaml', 4, ['calico']],
  ['rm /etc/cni/net.d/10-calico.conflist', 4, []],
  ['echo 1d | sed -f - a', 4, ['text-tools']],
  ['sed -f a -f b c', 4, ['text-tools']],
  ["sed 'N;s/^/#/mg' a", 4, ['text-tools']],
  ["sed 's/a/b/g' a | kubectl apply -f - ", 4, []],
  ['docker run debian:10 apt-get update', 4, ['old-debian']],
])('%j from revision %i is told about %j', (text, revision, topics) => {
  expect(topicsFor(text, revision)).toEqual(topics);
});

test('a session is told about cookies only if it used the browser', () => {
  const file = { at: 0, input: { type: 'file', path: 'a', text: 'affinity: cookie' } } as const;
  const visit = { at: 1, input: { type: 'visit', url: 'http://shop.example.com' } } as never;
  expect(guessesFor([file], 3)).toEqual([]);
  expect(guessesFor([file, visit], 3)).toMatchObject([{ topic: 'cookies' }]);
});
