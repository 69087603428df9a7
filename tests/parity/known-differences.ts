/** Commands whose output is known to differ, each with the reason. */
export const knownDifferences: ReadonlyMap<string, string> = new Map([
  [
    'kubectl get events --sort-by=.lastTimestamp -o custom-columns=R:.reason,M:.message',
    'events in the same second stay in the order of their names, which contain a time that differs per run',
  ],
  [
    'kubectl drain worker-1 --ignore-daemonsets --force --delete-emptydir-data --dry-run=client',
    'the real kubectl prints its warnings in random map order',
  ],
]);

/** The same for kubectl 1.34 alone, which was recorded with conda-forge's build of 1.34.3. */
export const knownDifferencesOf134: ReadonlyMap<string, string> = new Map([
  [
    `kubectl get cm b -o go-template='{{eq 1 "a"}}'`,
    'that build uses Go 1.25, whose error names the types; the official one uses Go 1.24',
  ],
  ...[
    'kubectl get cm a --match-server-version',
    'kubectl version -o json --client',
    'kubectl version -o yaml',
    'kubectl version -o json',
  ].map((line) => [line, 'that build has other build information than the official one'] as const),
  [
    'kubectl drain worker-1 --dry-run=client --ignore-daemonsets --force',
    'the real kubectl prints its warnings in random map order',
  ],
  [
    'kubectl wait pod/solo --for=delete --timeout=1s',
    'the real kubectl may log that its watch lasted less than a second',
  ],
]);

/** Commands after whose error Kubarium prints a note of its own. The rest must be the same. */
export const notedCommands: ReadonlySet<string> = new Set([
  'kubectl get volumeattributesclasses.v1beta1.storage.k8s.io',
]);
