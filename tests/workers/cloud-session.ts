/** A session in which a disk is taken from a node that still writes to it, and moves to a new machine. */
import { currentRevision } from '../../src/lib/corrections.ts';
import type { SessionFile } from '../../src/worker/protocol.ts';

const manifest = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  template:
    metadata: {labels: {app: db}}
    spec:
      nodeSelector: {topology.kubernetes.io/zone: zone-a}
      containers:
      - name: main
        image: busybox:1.36
        command: [sh, -c, 'while true; do echo $NODE >> /data/log; sleep 2; done']
        env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
        volumeMounts: [{name: data, mountPath: /data}]
`;

const line = (at: number, text: string) => ({
  at,
  input: { type: 'line' as const, terminal: 'console', text },
});

/** The console's output if the lines of both nodes are on the disk. */
export const cloudSessionOutput = /\d\d worker-1\s+\d+ worker-4/;

export const cloudSession: SessionFile = {
  format: 'kubarium-session',
  version: 1,
  revision: currentRevision,
  world: 'cloud@1.37',
  seed: 3,
  epoch: Date.UTC(2026, 0, 1),
  inputs: [
    { at: 121_000, input: { type: 'file', path: 'db.yaml', text: manifest } },
    line(122_000, 'kubectl apply -f db.yaml; nodepool resize 2 --zone zone-a --no-wait'),
    { at: 150_000, input: { type: 'fault', fault: { do: 'cut-cable', machine: 'worker-1' } } },
    line(210_000, 'kubectl taint node worker-1 node.kubernetes.io/out-of-service:NoExecute'),
    line(285_000, 'kubectl exec db-0 -- uniq -c /data/log'),
  ],
  until: 290_000,
};
