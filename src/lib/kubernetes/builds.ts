/**
 * The build information and the user agents of Kubernetes' programs.
 *
 * Simplified (Packages): The patches of a minor release of Kubernetes differ only in their version.
 * Most of them report the commit and the build date of another patch.
 */
import { type Minor, minorNumberOf, minorOf, baseRelease } from './releases.ts';

type Build = readonly [commit: string, date: string, go: string];

/** One real build of each minor release. */
const builds: Readonly<Record<Minor, Build>> = {
  '1.33': ['60a317eadfcb839692a68eab88b2096f4d708f4f', '2025-04-23T13:05:48Z', 'go1.24.2'],
  '1.34': ['df11db1c0f08fab3c0baee1e5ce6efbf816af7f1', '2025-12-09T15:05:15Z', 'go1.24.11'],
  '1.35': ['96cb9ab4201d88ce5e549fde047a686171838fdb', '2026-07-22T17:53:59Z', 'go1.25.12'],
  '1.36': ['bb826b1d48562f110659e64e8ec444327433db95', '2026-08-20T03:08:41Z', 'go1.26.5'],
  '1.37': ['f54c212e3a2f75d674b717a9b29052b20b60aefc', '2026-08-26T10:44:25Z', 'go1.26.6'],
};

/** The base release has its own build, in which each program has its own time. */
function buildOf(program: string, release: string): Build {
  if (release !== baseRelease) return builds[minorOf(release)];
  const time = { kubeadm: '08:25:36', kubectl: '08:27:33' }[program] ?? '08:19:08';
  return ['8adc0f041b8e7ad1d30e29cc59c6ae7a15e19828', `2025-05-15T${time}Z`, 'go1.24.2'];
}

/** A program's version.Info, with its fields in Go's order. */
export type BuildInfo = {
  readonly major: string;
  readonly minor: string;
  readonly gitVersion: string;
  readonly gitCommit: string;
  readonly gitTreeState: string;
  readonly buildDate: string;
  readonly goVersion: string;
  readonly compiler: string;
  readonly platform: string;
};

export function buildInfo(program: string, release: string): BuildInfo {
  const [gitCommit, buildDate, goVersion] = buildOf(program, release);
  return {
    major: '1',
    minor: String(minorNumberOf(release)),
    gitVersion: release,
    gitCommit,
    gitTreeState: 'clean',
    buildDate,
    goVersion,
    compiler: 'gc',
    platform: 'linux/amd64',
  };
}

/** Returns client-go's default user agent: `kubelet/v1.34.3 (linux/amd64) kubernetes/df11db1`. */
export const userAgentOf = (program: string, release: string): string =>
  `${program}/${release} (linux/amd64) kubernetes/${buildOf(program, release)[0].slice(0, 7)}`;

export interface MinikubeBuild {
  readonly version: string;
  readonly commit: string;
  readonly baseImage: string;
}

/** The minikube of the worlds at each minor release. */
export const minikubeBuilds: Readonly<Record<Minor, MinikubeBuild>> = {
  '1.33': {
    version: 'v1.36.0',
    commit: 'f8f52f5de11fc6ad8244afac475e1d0f96841df1',
    baseImage: 'v0.0.47',
  },
  '1.34': {
    version: 'v1.37.0',
    commit: '65318f4cfff9c12cc87ec9eb8f4cdd57b25047f3',
    baseImage: 'v0.0.48',
  },
  '1.35': {
    version: 'v1.38.1',
    commit: 'c93a4cb9311efc66b90d33ea03f75f2c4120e9b0',
    baseImage: 'v0.0.50',
  },
  '1.36': {
    version: 'v1.39.0',
    commit: '7a9f6a841470a207de8cf4bafcccee0969d8ba10',
    baseImage: 'v0.0.51',
  },
  '1.37': {
    version: 'v1.39.0',
    commit: '7a9f6a841470a207de8cf4bafcccee0969d8ba10',
    baseImage: 'v0.0.51',
  },
};

/** The line of kubectl's helpers.go that its first warning about `--dry-run` names. */
export const dryRunWarningLines: Readonly<Record<Minor, number>> = {
  '1.33': 703,
  '1.34': 731,
  '1.35': 719,
  '1.36': 719,
  '1.37': 714,
};
