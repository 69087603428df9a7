import type { Process } from './process.ts';

/** Returns a running program's release of Kubernetes: its package's or image's, or else the world's. */
export const releaseOf = ({ program, machine }: Process): string =>
  program.release ?? machine.kubernetesRelease;
