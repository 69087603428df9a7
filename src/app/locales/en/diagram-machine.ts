/** The texts of the diagram "Inside a machine". */
import type { MachineData, RunningContainer } from '../../../worker/protocol.ts';

const gibibytes = (bytes: number): string => `${Number((bytes / 2 ** 30).toFixed(1))} GiB`;
export const names = { iaas: 'IaaS', paas: 'PaaS', saas: 'SaaS' };

export const messages = {
  title: 'Inside a machine',
  empty: 'Select a machine to see its layers.',
  options: { label: 'Who runs what?', names },
  inside: 'PID inside',
  onHost: 'PID on host',
  moreProcesses: (count: number) => (count === 1 ? '1 more process' : `${count} more processes`),
  containers: 'Containers',
  noContainers: 'No container is running',
  moreContainers: (count: number) => `${count} more`,
  host: 'Host programs',
  kernel: 'One kernel for all',
  off: 'Powered off',
  vm: 'VM',
  size: ({ cpus, memoryBytes }: MachineData) => `${cpus} vCPU · ${gibibytes(memoryBytes)}`,
  hypervisor: 'Hypervisor',
  hardware: 'Physical computer',
  you: 'You',
  provider: 'Provider',
  models: {
    iaas: 'IaaS: the provider runs the hardware, the hypervisor and the VM. You run the operating system and the containers.',
    paas: 'PaaS: the provider also runs the kernel and the host programs. You run only your containers.',
    saas: 'SaaS: the provider runs every layer, including the application.',
  } as Readonly<Record<string, string>>,
  container: ({
    name,
    pod,
    image,
    distribution,
    command,
    pidInside,
    pidOnHost,
  }: RunningContainer) =>
    `Container ${name}${pod && ` of Pod ${pod}`}, image ${image}${distribution && `, with the files of ${distribution}`}. ` +
    `Its process ${command} has PID ${pidInside} inside and PID ${pidOnHost} on the host.`,
  shared: (release: string) => `The host and all containers share one kernel: Linux ${release}.`,
  runsOn: (name: string, size: string, hypervisor: string) =>
    `${name} is a virtual machine (${size}). The hypervisor ${hypervisor} runs it on a physical computer.`,
};
