import type { MachineData, RunningContainer } from '../../../worker/protocol.ts';
import { translated } from './definition.ts';

const gibibytes = (bytes: number): string => `${Number((bytes / 2 ** 30).toFixed(1))} GiB`;
const names = { iaas: 'IaaS', paas: 'PaaS', saas: 'SaaS' };

const en = {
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
  describe,
};

const zh: typeof en = {
  title: '机器内部',
  empty: '选择一台机器，查看它的各层结构。',
  options: { label: '由谁负责？', names },
  inside: '容器内 PID',
  onHost: '节点上 PID',
  moreProcesses: (count) => `另有 ${count} 个进程`,
  containers: '容器',
  noContainers: '没有运行中的容器',
  moreContainers: (count) => `另有 ${count} 个`,
  host: '系统程序',
  kernel: '共用一个内核',
  off: '已关机',
  vm: '虚拟机',
  size: en.size,
  hypervisor: '虚拟机管理程序',
  hardware: '物理机',
  you: '你',
  provider: '云厂商',
  models: {
    iaas: 'IaaS：云厂商负责硬件、虚拟机管理程序和虚拟机，你负责操作系统和容器。',
    paas: 'PaaS：云厂商还负责内核和系统程序，你只负责自己的容器。',
    saas: 'SaaS：云厂商负责每一层，包括应用本身。',
  },
  container: ({ name, pod, image, distribution, command, pidInside, pidOnHost }) =>
    `${pod && `Pod ${pod} 的`}容器 ${name}，镜像为 ${image}${distribution && `，带有 ${distribution} 的文件`}。` +
    `进程 ${command} 在容器内的 PID 是 ${pidInside}，在节点上是 ${pidOnHost}。`,
  shared: (release) => `节点和所有容器共用一个内核：Linux ${release}。`,
  runsOn: (name, size, hypervisor) =>
    `${name} 是一台虚拟机（${size}），由虚拟机管理程序 ${hypervisor} 在物理机上运行。`,
  describe,
};

function describe(data: MachineData, _now: number, option = ''): string[] {
  const words = machineMessages.current;
  const { containers, moreContainers, daemons } = data;
  const running = [
    ...containers.map((each) =>
      [
        words.container(each),
        each.moreProcesses > 0 ? words.moreProcesses(each.moreProcesses) : '',
      ].join(' '),
    ),
    containers.length === 0 ? words.noContainers : '',
    moreContainers > 0 ? `${words.containers}: ${words.moreContainers(moreContainers)}` : '',
    `${words.host} (${data.distribution}): ${daemons.map(({ name, pid }) => `${name} (PID ${pid})`).join(', ')}`,
    words.shared(data.kernel),
  ];
  return [
    words.runsOn(data.name, words.size(data), data.hypervisor),
    ...(data.isOn ? running : [words.off]),
    words.models[option] ?? '',
  ].filter(Boolean);
}

export const machineMessages = translated(en, zh);
