import { expect, it } from 'vitest';
import type { Pod } from '../../api/types.gen.ts';
import { withoutNewerFields } from './newer-fields.ts';

const initContainers = [{ name: 'sidecar', restartPolicy: 'Always' }];
const pod = {
  spec: { initContainers, containers: [{ name: 'c', restartPolicy: 'Never' }] },
} as unknown as Pod;

it('an older kubelet ignores a newer field, and names its release', () => {
  expect(withoutNewerFields(pod, 'v1.34.3')).toEqual({
    pod: { spec: { initContainers, containers: [{ name: 'c' }] } },
    notes: [
      "A container's restartPolicy needs Kubernetes 1.35 or later, and this kubelet is v1.34.3",
    ],
  });
  expect(withoutNewerFields(pod, 'v1.35.0').pod).toBe(pod);
});
