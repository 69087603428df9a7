/** Chooses the checks for a container by its state. */
import { isSidecar } from '../../../api/kinds/pod/queries.ts';
import { isPullFailure } from '../../../api/kinds/pod/unpulled-images.ts';
import type { Examination, Findings } from '../examination.ts';
import { findService } from '../objects.ts';
import { checkExit } from './crashes.ts';
import { checkStandInHook } from './guesses.ts';
import { checkImage } from './images.ts';
import {
  described,
  logsCommand,
  originOf,
  type PodContainer,
  queryRun,
  unknownCause,
} from './objects.ts';
import { checkProbes, fatalProbeOf } from './probes.ts';
import { checkHookLimit, limitFinding } from './limits.ts';

/** An init container is mentioned when it has run for this many simulated ms. */
const longInitMs = 60_000;
const failedLookup =
  /(?:can't find|can't resolve|bad address|resolve host:|translate host name) ['"]?([a-z][\w.-]*)/;
/** The kubelet's errors for a missing object or key. `checkReferences` knows if they still hold. */
export const referenceError =
  /(configmap|secret)s? ".*" not found|couldn't find key|non-existent \w+ key|cache/;

export async function checkContainer(
  container: PodContainer,
  examination: Examination,
): Promise<Findings> {
  const { pod, spec, status } = container;
  const { reason = '', message = '' } = status.state?.waiting ?? {};
  if (isPullFailure(reason) || reason === 'InvalidImageName')
    return checkImage(container, examination);
  if (/runAsNonRoot|non-root policy/.test(message))
    return described(pod, {
      is: 'rootNotAllowed',
      container: spec.name,
      ...originOf(pod, examination),
    });
  const hook = await checkHookLimit(container, examination);
  if (hook.length > 0) return hook;
  const guessed = await checkStandInHook(container, examination);
  if (guessed.length > 0) return guessed;
  if (/^CreateContainer|HookError$/.test(reason))
    return referenceError.test(message) ? [] : unknownCause(pod, message);
  if (fatalProbeOf(container, examination)) return checkProbes(container, examination);
  const exit = await checkExit(container, examination);
  if (exit.length > 0 || !status.state?.running) return exit;
  const isInit = !pod.spec.containers.includes(spec) && !isSidecar(spec);
  return isInit ? checkRunningInit(container, examination) : checkProbes(container, examination);
}

async function checkRunningInit(
  container: PodContainer,
  examination: Examination,
): Promise<Findings> {
  const { pod, spec, status } = container;
  const ageMs = examination.since(status.state?.running?.startedAt);
  const { lines, limit } = await queryRun(pod, status.containerID, examination);
  const command = logsCommand(container);
  const words = new Set(
    [...(spec.command ?? []), ...(spec.args ?? [])].join(' ').split(/[^\w.-]+/),
  );
  // A resolver also logs the names that it builds from its search list.
  const hosts = lines.flatMap((line) => failedLookup.exec(line)?.[1] ?? []);
  const host =
    hosts.findLast((one) => words.has(one)) ??
    hosts.map((one) => one.replace(/\..*/, '')).findLast((one) => words.has(one)) ??
    hosts.at(-1);
  const [, name, namespace = pod.metadata.namespace ?? ''] =
    /^([\w-]+)(?:\.([\w-]+)\.svc(?:\.cluster\.local)?)?$/.exec(host ?? '') ?? [];
  if (name !== undefined) {
    const service = findService(examination, name, namespace);
    if (service === undefined)
      return [
        { cause: { is: 'initWaitsForService', container: spec.name, name, namespace }, command },
      ];
    if (examination.since(service.metadata.creationTimestamp) < longInitMs) return [];
  }
  // A loop that waits for a command to succeed meets the limit again and again.
  if (
    limit &&
    ageMs >= longInitMs &&
    examination.since(new Date(limit.at).toJSON()) < longInitMs / 2
  )
    return limitFinding(container, limit, examination);
  return ageMs < longInitMs
    ? []
    : [{ cause: { is: 'initStillRuns', container: spec.name }, command, mayBeIntended: true }];
}
