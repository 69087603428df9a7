/** The simulated patch releases of Kubernetes. They differ only in their version strings. */
import type { Process } from '../../host/index.ts';
import { baseRelease, releases } from '../../lib/kubernetes/releases.ts';

/** The newest release, which programs report unless their package or image sets another. */
export const kubernetesVersion = baseRelease;

/** Oldest first. */
export const kubernetesReleases: readonly string[] = releases;

/** Returns the release of a running program. */
export const releaseOf = ({ program, machine }: Process): string =>
  program.release ?? machine.kubernetesRelease;

/** Returns a program's build information, given that of the newest release. */
export const buildInfoOf = <Build extends object>(process: Process, newest: Build): Build =>
  releaseOf(process) === kubernetesVersion
    ? newest
    : {
        ...newest,
        gitVersion: releaseOf(process),
        gitCommit: '60a317eadfcb839692a68eab88b2096f4d708f4f',
        buildDate: '2025-04-23T13:05:48Z',
      };
