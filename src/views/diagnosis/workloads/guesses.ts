/** Adds to a container's findings the guess of a stand-in that they rest on. */
import { allContainersOf } from '../../../api/kinds/pod/queries.ts';
import type { Container, Pod } from '../../../api/types.gen.ts';
import { summarize } from '../../../host/runtime/stand-in/run.ts';
import { limitOf } from '../../../k8s/kubelet/cgroup-settings.ts';
import type { Guess } from '../../../lib/guesses/guess.ts';
import { guessBehind, type Outcome } from '../../../lib/guesses/guess-behind.ts';
import type { Cause, RuleFinding } from '../diagnosis.ts';
import { describeCommand, type Examination } from '../examination.ts';
import { type PodContainer, queryRun } from './objects.ts';
import type { ContainerRun } from './runtime-reader.ts';

const missingFile = /no such file|not found|can(no|')t (open|stat|find)|ENOENT|does not exist/i;

const isStandIn = (pod: Pod, name: string, { observer }: Examination): boolean =>
  observer.runtime.get(pod.metadata.uid)?.containers.get(name)?.isStandIn === true;

/** Returns what a cause says about its container, in the terms of `guessBehind`. */
function outcomeOf(
  cause: Cause,
  { spec }: PodContainer,
  { standIn }: ContainerRun,
): Outcome | undefined {
  const script = [...(spec.command ?? []), ...(spec.args ?? [])].join(' ');
  switch (cause.is) {
    case 'programFails':
      return { is: 'stopped', script, error: standIn?.error ?? '', code: Number(cause.code) };
    case 'programEnds':
    case 'initStillRuns':
      return { is: 'stopped', script, error: standIn?.error ?? '' };
    case 'memoryLimitExceeded':
      return { is: 'outOfMemory' };
    case 'limitOfKubarium':
      return cause.field === '' ? { is: 'stopped', script, error: '' } : undefined;
    case 'probeFails':
    case 'probeGetsError':
    case 'probePortClosed':
    case 'probeTooEarly': {
      const command = spec[cause.probe as 'readinessProbe']?.exec?.command;
      return {
        is: 'probeFailed',
        isReadiness: cause.probe === 'readinessProbe',
        isStarting:
          cause.is === 'probeFails'
            ? /refused|is starting/.test(cause.message)
            : cause.is !== 'probeGetsError',
        command: command && summarize(command),
        missingPath:
          cause.is === 'probeGetsError' && cause.status === '404' ? cause.path : undefined,
      };
    }
    default:
      return undefined;
  }
}

/** Whether a cause may come from a volume that nothing has filled. */
const lacksFile = (cause: Cause): boolean =>
  cause.is === 'executableNotFound' ||
  (cause.is === 'probeGetsError' && /^40[34]$/.test(cause.status)) ||
  (cause.is === 'probeFails' && missingFile.test(cause.message)) ||
  (cause.is === 'programFails' && missingFile.test(cause.line)) ||
  (cause.is === 'programThrows' && missingFile.test(cause.error));

const writesVolumeOf = (writer: Container, reader: Container, { spec }: Pod): boolean =>
  (writer.volumeMounts ?? []).some(
    ({ name, readOnly }) =>
      !readOnly &&
      reader.volumeMounts?.some((mount) => mount.name === name) &&
      spec.volumes?.some(
        (one) => one.name === name && !(one.configMap ?? one.secret ?? one.projected),
      ),
  );

/** Returns the program that another container of the Pod skipped, if both mount one volume. */
async function guessInSiblings(
  { pod, spec }: PodContainer,
  examination: Examination,
): Promise<Guess | undefined> {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  for (const other of allContainersOf(pod.spec)) {
    if (other === spec || !isStandIn(pod, other.name, examination)) continue;
    if (!writesVolumeOf(other, spec, pod)) continue;
    const status = [...initContainerStatuses, ...containerStatuses].find(
      ({ name }) => name === other.name,
    );
    const { standIn } = await queryRun(pod, status?.containerID, examination);
    const guess = standIn && guessBehind({ is: 'volumeEmpty' }, standIn);
    if (guess !== undefined) return guess;
  }
  return undefined;
}

async function guessBehindCause(
  cause: Cause,
  container: PodContainer,
  examination: Examination,
): Promise<Guess | undefined> {
  const { pod, spec, status } = container;
  if (isStandIn(pod, spec.name, examination)) {
    // A container that runs again has failed in its previous run.
    const isOfExit = /^(program|memory)/.test(cause.is) && status.state?.running;
    const id = isOfExit ? status.lastState?.terminated?.containerID : status.containerID;
    const run = await queryRun(pod, id, examination);
    const outcome = outcomeOf(cause, container, run);
    const guess = outcome && run.standIn && guessBehind(outcome, run.standIn);
    if (guess !== undefined) return guess;
  }
  return lacksFile(cause) ? guessInSiblings(container, examination) : undefined;
}

export async function withGuesses<T extends RuleFinding>(
  findings: readonly T[],
  container: PodContainer,
  examination: Examination,
): Promise<T[]> {
  const all: T[] = [];
  for (const finding of findings) {
    const guess = await guessBehindCause(finding.cause, container, examination);
    all.push(guess ? { ...finding, guess } : finding);
  }
  return all;
}

/** Reports a stand-in that works, but only because of a guess. */
export async function checkUntested(
  { pod, spec, status }: PodContainer,
  examination: Examination,
): Promise<RuleFinding[]> {
  if (!status.ready || !isStandIn(pod, spec.name, examination)) return [];
  const { standIn } = await queryRun(pod, status.containerID, examination);
  if (standIn === undefined) return [];
  const limitBytes = limitOf(spec, 'memory') ?? limitOf(pod.spec, 'memory') ?? Infinity;
  const guess =
    guessBehind({ is: 'limited', limitBytes, settings: standIn.settings }, standIn) ??
    guessBehind({ is: 'probePassed' }, standIn);
  if (guess === undefined) return [];
  const cause = { is: 'worksAsStandIn', container: spec.name } as const;
  return [{ cause, guess, command: describeCommand(pod), mayBeIntended: true }];
}

/** Reports a stand-in that does not run because its postStart hook needs the real program. */
export async function checkStandInHook(
  { pod, spec, status }: PodContainer,
  examination: Examination,
): Promise<RuleFinding[]> {
  const command = spec.lifecycle?.postStart?.exec?.command;
  if (!command || status.state?.running || !isStandIn(pod, spec.name, examination)) return [];
  if (!examination.eventsOf(pod).some(({ reason }) => reason === 'FailedPostStartHook')) return [];
  const { standIn } = await queryRun(pod, status.containerID, examination);
  const guess = standIn && guessBehind({ is: 'hookFailed', command: summarize(command) }, standIn);
  const cause = { is: 'postStartFails', container: spec.name } as const;
  return guess ? [{ cause, guess, command: describeCommand(pod) }] : [];
}
