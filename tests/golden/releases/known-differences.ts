/** Where the output differs from a recording. Each entry is an edit, and the rest must still match. */
import type { Minor } from '../../../src/lib/kubernetes/releases.ts';

interface KnownDifference {
  readonly cases: readonly number[];
  readonly only?: Minor;
  readonly reason: string;
  readonly side: 'real' | 'ours';
  readonly from: string | RegExp;
  readonly to: string;
}

export const knownDifferences: readonly KnownDifference[] = [
  {
    cases: [84],
    reason: 'The recorded cluster was built without kubeadm and flannel.',
    side: 'ours',
    from: /^.*\/(flannel|kubeadm:get-nodes|system:coredns)\n/gm,
    to: '',
  },
  {
    cases: [44],
    only: '1.33',
    reason: "A changed spec is shown as a unified diff, as it is since 1.34, not in Go's syntax.",
    side: 'real',
    from: /^ {2}core\.PodSpec\{\n[^]*?^ {2}\}\n/m,
    to: `@@ -95,7 +95,13 @@
    "WorkingDir": "",
    "Ports": null,
    "EnvFrom": null,
-   "Env": null,
+   "Env": [
+    {
+     "Name": "A",
+     "Value": "b",
+     "ValueFrom": null
+    }
+   ],
    "Resources": {
     "Limits": {
      "memory": "128Mi"
`,
  },
  {
    cases: [47, 48],
    only: '1.33',
    reason: 'Preemption skips nodes that are too small even when empty, as it does since 1.34.',
    side: 'real',
    from: '1 Preemption is not helpful for scheduling, 2 No preemption victims found for incoming pod',
    to: '3 Preemption is not helpful for scheduling',
  },
  {
    cases: [50],
    only: '1.33',
    reason: "The recording's stand-in for the kubelet did not support resizing.",
    side: 'real',
    from: '\n* spec: Forbidden: Pod running on node without support for resize\n* ',
    to: '',
  },
  {
    cases: [50],
    only: '1.34',
    reason: "The recording's stand-in for the kubelet did not support resizing.",
    side: 'real',
    from: 'The Pod "rs" is invalid: spec: Forbidden: Pod running on node without support for resize\nrc=1',
    to: 'pod/rs patched\nrc=0',
  },
];
