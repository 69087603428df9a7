/** Compares ports with the sockets that Pods really have open. A `containerPort` proves nothing. */
import { isPodReady } from '../../../api/kinds/pod/queries.ts';
import type { Pod, Service, ServicePort } from '../../../api/types.gen.ts';
import { findPort } from '../../../k8s/controllers/endpoints/backends.ts';
import type { Diagnosis } from '../diagnosis.ts';
import {
  describeCommand,
  type Examination,
  type Findings,
  linkTo,
  namespaceFlag,
} from '../examination.ts';
import { listOf, via } from '../findings.ts';
import { isOutdated, nameOf, workloadOf } from '../objects.ts';

/** A program without a readiness probe may need this many simulated ms to open its port. */
const startMs = 20_000;

/** Returns a Pod's bound TCP ports. They are unknown on the host's network and on a hollow node. */
export function boundPorts(pod: Pod, { observer }: Examination): readonly number[] | undefined {
  const facts = observer.runtime.get(pod.metadata.uid);
  const isOn = observer.machines.get(observer.machineOf(pod))?.isOn;
  return facts && isOn && !pod.spec.hostNetwork ? (facts.listening ?? []) : undefined;
}

/** Returns the ports on which a Pod answers. They are also unknown if a stand-in answers on any. */
export function openPorts(pod: Pod, examination: Examination): readonly number[] | undefined {
  const facts = examination.observer.runtime.get(pod.metadata.uid);
  return facts?.hasFallback ? undefined : boundPorts(pod, examination);
}

/** Returns a command that lists a Pod's sockets from its node, since many images have no tools. */
export function socketsCommand(pod: Pod, { observer }: Examination): string {
  const pid = observer.runtime.get(pod.metadata.uid)?.pausePid;
  return pid
    ? `ssh ${observer.machineOf(pod)} sudo nsenter -t ${pid} -n ss -ltn`
    : describeCommand(pod);
}

/** Reports a port that is open only inside its Pod. */
export function checkLoopback(pod: Pod, port: number, examination: Examination): Diagnosis[] {
  const { listening, loopbackPorts } = examination.observer.runtime.get(pod.metadata.uid) ?? {};
  if (!listening?.includes(port) || !loopbackPorts?.includes(port)) return [];
  return via(pod, [
    { cause: { is: 'listensOnLoopback', port }, command: socketsCommand(pod, examination) },
  ]);
}

export function checkTargetPort(
  service: Service,
  port: ServicePort,
  selected: readonly Pod[],
  examination: Examination,
): Findings {
  const pods = selected.filter((pod) => !isOutdated(pod, examination));
  const [first] = pods;
  if (first === undefined) return [];
  const to = linkTo(workloadOf(first, examination));
  if (pods.every((pod) => findPort(pod, port) === undefined)) {
    const names = first.spec.containers.flatMap(({ ports = [] }) =>
      ports.flatMap(({ name }) => name ?? []),
    );
    const values = { wanted: `${port.targetPort}`, found: listOf(names) };
    const reference = { type: 'portName', to, ...values } as const;
    return [
      {
        cause: { is: 'targetPortNameUnknown', ...values },
        command: describeCommand(service),
        reference,
      },
    ];
  }
  const targetOf = (pod: Pod): number => findPort(pod, port) ?? 0;
  const ready = pods.filter(
    (pod) => port.protocol === 'TCP' && isPodReady(pod) && targetOf(pod) > 0,
  );
  const open = ready.filter((pod) => openPorts(pod, examination)?.includes(targetOf(pod)) ?? true);
  const working = new Set(open.map((pod) => workloadOf(pod, examination)));
  const closed = ready.find(
    (pod) => !working.has(workloadOf(pod, examination)) && hasStarted(pod, examination),
  );
  if (closed === undefined)
    return open[0] ? checkLoopback(open[0], targetOf(open[0]), examination) : [];
  const values = {
    wanted: `${targetOf(closed)}`,
    found: listOf(openPorts(closed, examination) ?? []),
  };
  // A program without any port may only be slow to start.
  const mayBeIntended = values.found === '';
  if (open.length > 0) {
    const cause = {
      is: 'selectorMatchesStrayPod',
      pod: nameOf(closed),
      port: values.wanted,
    } as const;
    return [
      {
        cause,
        command: `kubectl get pods --show-labels${namespaceFlag(to.namespace)}`,
        mayBeIntended,
      },
    ];
  }
  const reference = mayBeIntended ? undefined : ({ type: 'targetPort', to, ...values } as const);
  return [
    {
      cause: { is: 'targetPortClosed', ...values },
      command: describeCommand(service),
      reference,
      mayBeIntended,
    },
  ];
}

/** Whether a Pod has had time to open its ports. After a reboot, its status is still Ready. */
function hasStarted(pod: Pod, examination: Examination): boolean {
  const { observer, world } = examination;
  const { containers, listening = [] } = observer.runtime.get(pod.metadata.uid) ?? {};
  const minMs = listening.length >= pod.spec.containers.length ? 0 : startMs;
  return pod.spec.containers.every(({ name }) => {
    const container = containers?.get(name);
    return container?.state === 'running' && world.now - container.since >= minMs;
  });
}
