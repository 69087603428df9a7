/** The texts of the diagram "Probes". */
import type { ProbeAttempt, ProbeTrack } from '../../../worker/protocol.ts';

export const count = (attempts: readonly ProbeAttempt[], wanted: ProbeAttempt['result']): number =>
  attempts.filter(({ result }) => result === wanted).length;

export const messages = {
  title: 'Probes',
  empty: 'Add a readiness, liveness or startup probe to a container to see its attempts here.',
  types: { startup: 'Startup', readiness: 'Readiness', liveness: 'Liveness' },
  every: (seconds: number) => `every ${seconds} s`,
  failures: 'failures',
  results: { success: 'passed', failure: 'failed', error: 'could not run' },
  start: 'container started',
  restarts: (restarts: number) => (restarts === 1 ? '1 restart' : `${restarts} restarts`),
  /** Returns what a probe's state means; empty if the marks say it all. */
  state({ state, type, failureThreshold }: ProbeTrack): string {
    const isReadiness = type === 'readiness';
    return {
      waiting: 'No result since the container started',
      blocked: 'Waits for the startup probe',
      stopped: 'The container is not running',
      passing: type === 'startup' ? 'Passed, so it does not run again' : '',
      failing: `${isReadiness ? 'Not ready' : 'Restart'} after ${failureThreshold} failures in a row`,
      failed: isReadiness
        ? 'Not ready: no traffic from Services'
        : 'The kubelet restarts the container',
    }[state];
  },
  pod: (name: string, ready: string, status: string) => `Pod ${name}: ${status}, ${ready} ready.`,
  track: (container: string, track: ProbeTrack, seconds: number): string =>
    `${messages.types[track.type]} probe of ${container} (${track.check}, every ${track.periodSeconds} s): ` +
    `${count(track.attempts, 'success')} passed and ${count(track.attempts, 'failure')} failed in the last ${seconds} s. ` +
    `Failures in a row: ${track.failures}; threshold: ${track.failureThreshold}.`,
};
