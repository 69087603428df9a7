/** How Docker and Podman run a stand-in, or an image that was built from one. */
import { defaultPath, type Machine } from '../../../host/index.ts';
import { findExecutable } from '../../../host/runtime/executables.ts';
import { type StandInPlan, standInPath } from '../../../host/runtime/stand-ins.ts';
import type { EngineContainer } from './container.ts';
import type { ContainerSpec } from './spec.ts';
import { hasCorrection } from '../../../lib/corrections.ts';
import { containerPrograms } from '../../../host/runtime/added-commands.ts';

/** Whether a client waits for the container's end, and has opened no port for a server in it. */
const isOneOff = (spec: ContainerSpec): boolean =>
  spec.isAutoRemoved === true &&
  spec.isDetached !== true &&
  spec.publishesAll !== true &&
  (spec.ports ?? []).length === 0 &&
  spec.network !== 'host';

/**
 * Returns the plan for a stand-in's container. Returns undefined for any other image. An earlier
 * history also has none for a typed command that the image has, as in `docker run IMAGE ls`.
 */
export function standInPlanOf(
  machine: Machine,
  container: EngineContainer,
): StandInPlan | undefined {
  const { image, spec, root, args, workingDir, exposedPorts, name } = container;
  if (image.standInFor === undefined) return undefined;
  const command = args[0] === standInPath ? [] : args;
  const isTyped = spec.entrypoint !== undefined || (spec.command ?? []).length > 0;
  const path = spec.env?.['PATH'] ?? image.env['PATH'] ?? defaultPath;
  const found = findExecutable(
    containerPrograms(image, machine),
    machine.programs,
    root,
    args,
    path,
    workingDir,
  );
  const runsCommands = hasCorrection(machine, 'standInCommands');
  if (!runsCommands && isTyped && command.length > 0 && typeof found !== 'string') return undefined;
  const portsOf = (protocol: string) =>
    exposedPorts.filter((port) => port.endsWith(protocol)).map((port) => parseInt(port, 10));
  return {
    runsCommands,
    hasEntrypoint:
      spec.entrypoint !== undefined || image.entrypoint.length > 0 || typeof found !== 'string',
    foreignPorts: spec.network === 'host' ? 'all' : [],
    completes: runsCommands && isTyped && isOneOff(spec),
    tcpPorts: portsOf('tcp'),
    udpPorts: portsOf('udp'),
    mayGuessPorts: spec.network !== 'host',
    command,
    secretVariables: [],
    facts: [
      ['Name', name],
      ['Machine', machine.name],
    ],
  };
}
