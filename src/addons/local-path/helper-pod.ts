/** The Pod that removes a volume's directory on its node. Upstream: `createHelperPod`. */
import type { PersistentVolume } from '../../api/types.gen.ts';
import { parentOf } from '../../host/index.ts';

export const helperPodPrefix = 'helper-pod-delete-';

export const defaultTeardown = '#!/bin/sh\nset -eu\nrm -rf "$VOL_DIR"';

export interface HelperSettings {
  readonly namespace: string;
  /** The script that removes `$VOL_DIR`. */
  readonly teardown: string;
}

export function helperPodFor(
  { metadata, spec }: PersistentVolume,
  nodeName: string,
  { namespace, teardown }: HelperSettings,
): object {
  const path = spec?.hostPath?.path ?? '';
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `${helperPodPrefix}${metadata.name}`, namespace },
    spec: {
      nodeName,
      priorityClassName: 'system-node-critical',
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
      containers: [
        {
          name: 'helper-pod',
          image: 'busybox',
          imagePullPolicy: 'IfNotPresent',
          command: ['/bin/sh', '-c', teardown],
          env: [{ name: 'VOL_DIR', value: path }],
          volumeMounts: [{ name: 'data', mountPath: parentOf(path) }],
        },
      ],
      volumes: [{ name: 'data', hostPath: { path: parentOf(path), type: 'DirectoryOrCreate' } }],
    },
  };
}
