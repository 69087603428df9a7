import { messages as english, names } from '../en/diagram-machine.ts';

export const messages: typeof english = {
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
  size: english.size,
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
};
