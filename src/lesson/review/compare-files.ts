/** Compares the machines' configuration files with their start and with the healthy cluster's. */
import { insecureSetting, without } from './pod-rules.ts';
import type { Difference, SideEffect } from './review.ts';
import type { ComparedStates } from './world-state.ts';

const adminKubeconfigs = ['/etc/kubernetes/admin.conf', '/etc/kubernetes/super-admin.conf'];

export function fileDifferences({ start, end, healthy }: ComparedStates): Difference[] {
  return [...end.machines].flatMap(([subject, { files, isReachable }]) => {
    const earlier = start.machines.get(subject)?.files ?? files;
    const wanted = healthy.machines.get(subject)?.files ?? earlier;
    const paths = isReachable ? new Set([...earlier.keys(), ...files.keys()]) : [];
    return [...paths].flatMap((path): Difference[] => {
      const [before, text, ideal] = [earlier, files, wanted].map((each) => each.get(path));
      if (text === before || text === ideal) return [];
      if (text === undefined) return [{ is: 'removed', subject, path }];
      if (ideal === undefined && before === undefined) return [{ is: 'added', subject, path }];
      // New keys and certificates are random, so those that the solution also creates are not compared.
      if (/-----BEGIN |-data: /.test(text))
        return ideal === before ? [{ is: 'changed', subject, path }] : [];
      const lines = differingLines(`${text}\n`, ideal ?? before);
      return (lines.actual ?? lines.healthy) ? [{ is: 'changed', subject, path, ...lines }] : [];
    });
  });
}

const sortItems = (list: string): string => list.split(',').toSorted().join(',');

/** Reduces texts of several lines to those that the other lacks, without comments. */
export function differingLines(
  actual: string | undefined,
  healthy: string | undefined,
): Pick<Difference, 'actual' | 'healthy'> {
  if (!`${actual}${healthy}`.includes('\n')) return { actual, healthy };
  const [own = [], other = []] = [actual, healthy].map((text = '') =>
    text
      .split('\n')
      // kubeadm lists etcd's members in the order of their random IDs.
      .map((line) => line.trim().replace(/(?<=--initial-cluster=)\S+/, sortItems))
      .filter((line) => line !== '' && !line.startsWith('#')),
  );
  return {
    actual: without(own, other).join('; ') || undefined,
    healthy: without(other, own).join('; ') || undefined,
  };
}

/** Returns the side effects among the differences. The rules for Pods cover a static Pod's manifest. */
export const fileEffects = (
  files: readonly Difference[],
  { start, end }: ComparedStates,
): SideEffect[] =>
  files.flatMap(({ subject, path = '', actual, healthy }): SideEffect[] => {
    if (path.includes('/manifests/')) return [];
    const textOf = (each: string): string | undefined => end.machines.get(subject)?.files.get(each);
    const [setting] = insecureSetting.exec(actual ?? '') ?? [];
    if (setting !== undefined) return [{ rule: 'credentials', subject, detail: setting }];
    const [key] = /client-key-data: \S+/.exec(textOf(path) ?? '') ?? [];
    const admin =
      key && adminKubeconfigs.find((each) => each !== path && textOf(each)?.includes(key));
    if (admin) return [{ rule: 'credentials', subject, detail: `${path} = ${admin}` }];
    const earlier = start.machines.get(subject)?.files.get(path) ?? '';
    const lost = actual === undefined ? (healthy?.split('; ') ?? []) : [];
    return lost
      .filter((line) => earlier.includes(line))
      .map((line) => ({ rule: 'lost-setting', subject, detail: `${path}: ${line}` }));
  });
