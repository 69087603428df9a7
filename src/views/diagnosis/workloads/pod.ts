/** The rule for Pods. */
import { isPodActive, isPodReady, podPhase } from '../../../api/kinds/pod/queries.ts';
import { unpulledImagesOf } from '../../../api/kinds/pod/unpulled-images.ts';
import type { Pod, StatefulSet } from '../../../api/types.gen.ts';
import { controllerRefOf } from '../../../k8s/controllers/owner.ts';
import { requirementsOf } from '../../../api/kinds/pod/requirements.ts';
import { withScaleUpVerdict } from '../autoscaler/rules.ts';
import type { RuleFinding } from '../diagnosis.ts';
import { type Examination, type Findings, isCertain } from '../examination.ts';
import { isOutdated, networkPlugins, workloadOf } from '../objects.ts';
import { checkCapabilities } from './capabilities.ts';
import { checkDataPath, checkSettings } from './configuration.ts';
import { checkContainer, referenceError } from './containers.ts';
import { checkAttachments } from './disks.ts';
import { checkUntested, withGuesses } from './guesses.ts';
import {
  asFacts,
  dependentsOf,
  described,
  isBeingInstalled,
  patienceMs,
  type PodContainer,
  unknownCause,
} from './objects.ts';
import { checkNfsMount } from './nfs.ts';
import { checkReferences } from './references.ts';
import { checkMemoryUnit } from './resources.ts';
import { checkScheduling } from './scheduling.ts';

function containersOf(pod: Pod): PodContainer[] {
  const statuses = [
    ...(pod.status?.initContainerStatuses ?? []),
    ...(pod.status?.containerStatuses ?? []),
  ];
  return [...(pod.spec.initContainers ?? []), ...pod.spec.containers].flatMap((spec) => {
    const status = statuses.find(({ name }) => name === spec.name);
    return status ? { pod, spec, status } : [];
  });
}

export async function examinePod(pod: Pod, examination: Examination): Promise<Findings> {
  const owner = controllerRefOf(pod)?.kind;
  // The cluster's rules answer for the control plane's static Pods, once they have an image.
  if (
    owner === 'Node' &&
    pod.metadata.labels?.['tier'] === 'control-plane' &&
    !unpulledImagesOf(pod).some(({ hasFailed }) => hasFailed)
  )
    return [];
  // A controller replaces its failed Pods, and a Job reports them itself.
  if (!isPodActive(pod))
    return podPhase(pod) === 'Failed' && !owner ? checkOneOffPod(pod, examination) : [];
  if (!isOutdated(pod, examination)) return checkActivePod(pod, examination);
  if (owner !== 'StatefulSet' || isPodReady(pod)) return [];
  const findings = await checkActivePod(pod, examination);
  const { metadata, spec, status } = workloadOf(pod, examination) as StatefulSet;
  const ordinal = Number(/\d+$/.exec(pod.metadata.name)?.[0]);
  if (
    !findings.some(isCertain) ||
    !status?.updateRevision ||
    ordinal < (spec.updateStrategy?.rollingUpdate?.partition ?? 0)
  )
    return findings;
  if (spec.podManagementPolicy === 'Parallel' && spec.updateStrategy?.type !== 'OnDelete')
    return [];
  return described(pod, { is: 'statefulPodOutdated', ownerKind: owner, owner: metadata.name });
}

const isProgramFailure = ({ cause }: RuleFinding): boolean =>
  cause.is === 'programFails' || cause.is === 'programThrows';

/** A command that is run once, such as a test of a connection, may be meant to fail. */
const checkOneOffPod = async (pod: Pod, examination: Examination): Promise<Findings> =>
  (await checkFailedPod(pod, examination)).map((finding) => ({
    ...finding,
    mayBeIntended: isProgramFailure(finding),
  }));

export async function checkFailedPod(pod: Pod, examination: Examination): Promise<Findings> {
  // An interactive Pod ends with the code of its user's last command.
  if (pod.spec.containers.some(({ stdin }) => stdin)) return [];
  const message = pod.status?.message;
  return message ? unknownCause(pod, message) : checkContainers(pod, examination);
}

async function checkContainers(pod: Pod, examination: Examination): Promise<Findings> {
  const findings: RuleFinding[] = [];
  for (const container of containersOf(pod))
    if (
      !container.status.ready ||
      container.status.restartCount > 0 ||
      container.spec.livenessProbe
    )
      findings.push(
        ...(await withGuesses(
          await checkContainer(container, examination),
          container,
          examination,
        )),
      );
  return findings;
}

async function checkActivePod(pod: Pod, examination: Examination): Promise<Findings> {
  const requirements = requirementsOf(pod);
  const broken = checkReferences(pod, requirements, examination);
  if (broken.length > 0) return isBeingInstalled(pod, examination) ? [] : broken;
  if (!pod.spec.nodeName)
    return withScaleUpVerdict(pod, await checkScheduling(pod, examination), examination);
  const unattached = checkAttachments(pod, examination);
  if (unattached !== undefined) return unattached;
  const findings = await checkContainers(pod, examination);
  const facts = checkCapabilities(pod, examination);
  if (facts.length > 0 && findings.some(isProgramFailure)) return [...facts, ...findings];
  for (const container of requirements.length > 0 ? containersOf(pod) : [])
    facts.push(
      ...(await checkSettings(container, examination)),
      ...(await checkDataPath(container, examination)),
    );
  for (const container of findings.length === 0 ? containersOf(pod) : [])
    facts.push(...(await checkUntested(container, examination)));
  // A failing probe says little, and a wrong setting is then unlikely to be on purpose.
  if (findings.some(({ cause }) => cause.is === 'probeFails')) return [...facts, ...findings];
  if (findings.length > 0 || isPodReady(pod)) return [...findings, ...asFacts(facts)];
  return [
    ...checkJobContainers(pod, examination),
    ...(await checkSetup(pod, examination)),
    ...asFacts(facts),
  ];
}

/** Reports a container that keeps a Job's Pod running long after another has finished. */
function checkJobContainers(pod: Pod, examination: Examination): RuleFinding[] {
  const statuses = pod.status?.containerStatuses ?? [];
  const running = statuses.find(({ state }) => state?.running);
  const finished = statuses.find(
    ({ state }) => examination.since(state?.terminated?.finishedAt) > 3 * patienceMs,
  );
  if (controllerRefOf(pod)?.kind !== 'Job' || !running || !finished) return [];
  return described(pod, { is: 'jobKeptRunning', container: running.name, finished: finished.name });
}

/** Reports the kubelet's warning about a Pod whose volumes or sandbox it cannot set up. */
async function checkSetup(pod: Pod, examination: Examination): Promise<Findings> {
  if (podPhase(pod) !== 'Pending') return [];
  const { reason = '', message = '' } = examination.eventsOf(pod).at(-1) ?? {};
  if (message.includes('init was OOM-killed')) return checkMemoryUnit(pod, examination);
  if (examination.since(pod.status?.startTime) < 2 * patienceMs) return [];
  const isFailing = /^Failed(Mount|Attach|CreatePod)/.test(reason) && !referenceError.test(message);
  // The cluster's rules know whether the container runtime is still down.
  if (!isFailing || message.includes('code = Unavailable')) return [];
  const ofNfs = checkNfsMount(pod, message);
  if (ofNfs.length > 0) return ofNfs;
  const plugin =
    message.includes('setup network') &&
    networkPlugins(examination)
      .flatMap((set) => dependentsOf<Pod>(set, 'Pod', examination))
      .find(({ spec }) => spec.nodeName === pod.spec.nodeName);
  // The next attempt may succeed if the network plugin has only just started.
  const isSettled =
    !plugin ||
    examination.since(plugin.status?.containerStatuses?.[0]?.state?.running?.startedAt) >
      3 * patienceMs;
  return isSettled ? unknownCause(pod, message) : examination.follow(plugin);
}
