import { describe, expect, it } from 'vitest';
import { podSpecDiff } from './pod-spec.ts';
import { baseRelease } from '../../../lib/kubernetes/releases.ts';

const spec = (container: object = {}, more: object = {}) => ({
  containers: [{ name: 'c', image: 'i', resources: {}, ...container }],
  securityContext: {},
  ...more,
});

/** Returns the lines that have a sign, joined and without spaces or quotes. */
const linesWith = (sign: string, diff: string) =>
  diff
    .split('\n')
    .flatMap((line) => (line.startsWith(sign) ? line.slice(1) : []))
    .join('')
    .replaceAll(/[ "]/g, '');

describe('podSpecDiff', () => {
  it.each<[string, object, object, string, string]>([
    [
      'a string',
      spec({}, { nodeName: 'a' }),
      spec({}, { nodeName: 'b' }),
      'NodeName:a,',
      'NodeName:b,',
    ],
    [
      'an added list',
      spec(),
      spec({}, { imagePullSecrets: [{ name: 's' }] }),
      'ImagePullSecrets:null,',
      'ImagePullSecrets:[{Name:s}],',
    ],
    [
      'a port',
      spec({ ports: [{ containerPort: 3000 }] }),
      spec({ ports: [{ containerPort: 3001 }] }),
      'ContainerPort:3000,',
      'ContainerPort:3001,',
    ],
    ['a command', spec({ command: ['shh', '-c'] }), spec({ command: ['sh', '-c'] }), 'shh,', 'sh,'],
    [
      'an environment where there was none',
      spec(),
      spec({ env: [{ name: 'A', value: 'b' }] }),
      'Env:null,',
      'Env:[{Name:A,Value:b,ValueFrom:null}],',
    ],
    [
      'a request',
      spec({ resources: { requests: { cpu: '20' } } }),
      spec({ resources: { requests: { cpu: '100m' } } }),
      'cpu:20',
      'cpu:100m',
    ],
    [
      'a limit and a request',
      spec({ resources: { limits: { cpu: '5' }, requests: { cpu: '5' } } }),
      spec({ resources: { limits: { cpu: '7' }, requests: { cpu: '4' } } }),
      'cpu:5cpu:5',
      'cpu:7cpu:4',
    ],
  ])('shows %s', (_, before, after, removed, added) => {
    const diff = podSpecDiff(before, after, baseRelease);
    expect([linesWith('-', diff), linesWith('+', diff)]).toEqual([removed, added]);
  });

  it('shows host namespace fields inside the security context', () => {
    expect(podSpecDiff(spec(), spec({}, { hostNetwork: true }), baseRelease)).toContain(
      '"SecurityContext": {\n-  "HostNetwork": false,\n+  "HostNetwork": true,\n',
    );
  });
});
