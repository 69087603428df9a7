/** The layers of a machine, from its containers down to its hypervisor. */
export interface MachineData {
  readonly name: string;
  readonly isOn: boolean;
  /** The user's containers; on a machine without any, the cluster's own. */
  readonly containers: readonly RunningContainer[];
  /** The number of running containers that are left out. */
  readonly moreContainers: number;
  readonly daemons: readonly { readonly name: string; readonly pid: number }[];
  /** `Ubuntu 24.04.2 LTS` */
  readonly distribution: string;
  /** `6.8.0-60-generic` */
  readonly kernel: string;
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly hypervisor: string;
}

export interface RunningContainer {
  readonly id: string;
  /** Empty for a container of Docker or Podman. */
  readonly pod: string;
  readonly name: string;
  readonly image: string;
  /** From the container's /etc/os-release; empty if it has none. */
  readonly distribution: string;
  /** Its first process. */
  readonly command: string;
  readonly pidInside: number;
  readonly pidOnHost: number;
  readonly moreProcesses: number;
}
