/** Commands whose output is known to differ, each with the reason. */
export const knownDifferences: ReadonlyMap<string, string> = new Map([
  [
    'kubectl get events --sort-by=.lastTimestamp -o custom-columns=R:.reason,M:.message',
    'events in the same second are sorted by name, and names contain a time that differs per run',
  ],
  [
    'kubectl drain worker-1 --ignore-daemonsets --force --delete-emptydir-data --dry-run=client',
    'the real kubectl prints its warnings in random map order',
  ],
]);
