import { expect, it } from 'vitest';
import type { Node, Pod } from '../../api/types.gen.ts';
import { admissionProblem } from './admission.ts';

const node = {
  metadata: { name: 'worker-1', labels: { disk: 'ssd' } },
  spec: { taints: [{ key: 'mended', effect: 'NoExecute' }] },
} as unknown as Node;
const allocatable = { pods: 110, cpu: 2000, memory: 1e9 };
const pod = (spec: object, port?: object): Pod =>
  ({
    metadata: { name: 'p' },
    spec: {
      tolerations: [{ operator: 'Exists' }],
      containers: [{ name: 'c', ports: port === undefined ? [] : [port] }],
      ...spec,
    },
  }) as unknown as Pod;
const web = pod({}, { containerPort: 80, hostPort: 80, hostIP: '10.0.0.1' });

it.each([
  ['another address', pod({}, { containerPort: 80, hostPort: 80, hostIP: '10.0.0.2' }), undefined],
  ['another protocol', pod({}, { containerPort: 80, hostPort: 80, protocol: 'UDP' }), undefined],
  ['a port that is taken', pod({}, { containerPort: 8080, hostPort: 80 }), 'NodePorts'],
  ['a selector that does not match', pod({ nodeSelector: { disk: 'hdd' } }), 'NodeAffinity'],
  ['a taint that it does not tolerate', pod({ tolerations: [] }), 'TaintToleration'],
])('admits or rejects a manually bound Pod with %s', (_, bound, reason) => {
  expect(admissionProblem(bound, [web], allocatable, node)?.reason).toBe(reason);
});
