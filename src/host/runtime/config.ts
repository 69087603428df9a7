import type { Files } from '../files/files.ts';
import type { NetNamespace } from '../net/socket.ts';
import type { RuntimeResult } from './runtime-error.ts';
import type { StandInPlan } from './stand-ins.ts';

/** A sandbox's configuration: the relevant part of CRI's PodSandboxConfig. */
export interface SandboxConfig {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  /** Starts at 0, and increases with each new sandbox for the same Pod. */
  readonly attempt: number;
  /** The name of the Pod's owner, for Kubarium's work budget. */
  readonly workload?: string;
  readonly hostname: string;
  readonly isHostNetwork: boolean;
  /** If the Pod has its own user namespace: the machine's user and group ID for its root. */
  readonly firstHostId?: number;
  /** The Pod's QoS class, which determines its control group. */
  readonly qosClass?: string;
  /** The memory limit of that control group. */
  readonly memoryLimitBytes?: number | undefined;
  readonly labels: Readonly<Record<string, string>>;
  readonly hostPorts: readonly HostPort[];
  /** The kernel parameters that the Pod sets, by their names with dots. */
  readonly sysctls?: Readonly<Record<string, string>>;
  /** The OCI runtime that a RuntimeClass names. The default is runc. */
  readonly runtimeHandler?: string;
}

/** A host port that is forwarded to the Pod. */
export interface HostPort {
  readonly hostPort: number;
  readonly containerPort: number;
  readonly protocol: string;
}

/** Mounts the path `from` of `files` into a container. */
export interface ContainerMount {
  readonly containerPath: string;
  readonly files: Files;
  readonly from: string;
  readonly isReadOnly: boolean;
  /** The size limit, if the volume is memory-backed. */
  readonly memoryBytes?: number;
  /** The size of a page, if the volume consists of huge pages. */
  readonly hugePageBytes?: number;
}

/** A container's security settings (CRI's LinuxContainerSecurityContext). */
export interface SecurityConfig {
  readonly isPrivileged?: boolean;
  readonly isRootReadOnly?: boolean;
  /** Whether privilege escalation is forbidden (no_new_privs). */
  readonly hasNoNewPrivileges?: boolean;
  /** Whether seccomp filters its system calls. */
  readonly isFiltered?: boolean;
  /** The path of a seccomp profile on the machine, if it is not the runtime's default. */
  readonly seccompPath?: string | undefined;
  /** The name of an AppArmor profile, which the machine's kernel must have loaded. */
  readonly appArmorProfile?: string | undefined;
  /** Whether it runs without the runtime's default AppArmor profile. */
  readonly isUnconfined?: boolean;
  /** Names of capabilities without `CAP_`, or `ALL`. */
  readonly add?: readonly string[];
  readonly drop?: readonly string[];
}

/** A container's configuration (CRI's ContainerConfig). */
export interface ContainerConfig {
  readonly name: string;
  /** 0 for the first run, then one more for each restart. */
  readonly attempt: number;
  /** The image name as written in the Pod's spec. */
  readonly image: string;
  /** The command. If it is empty, the image's entry point is used. */
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly workingDir: string | undefined;
  readonly user: string | undefined;
  /** The primary group. The default is that of the image's user. */
  readonly group?: number;
  readonly supplementalGroups?: readonly number[];
  /** Whether the user's groups in the image's /etc/group are left out. */
  readonly ignoresImageGroups?: boolean;
  readonly security?: SecurityConfig;
  readonly mounts: readonly ContainerMount[];
  /** The file to which the container can write its termination message. */
  readonly terminationMessagePath?: string;
  readonly hasTty: boolean;
  readonly hasStdin: boolean;
  /** Whether stdin closes when the first attached client leaves. */
  readonly isStdinOnce: boolean;
  /** The kernel kills the container if it uses more memory than this. */
  readonly memoryLimitBytes: number | undefined;
  /** If the containers of the sandbox together use more, the kernel kills the largest. */
  readonly podMemoryLimitBytes?: number | undefined;
  /** The OOM score adjustment: 1000 is killed first when memory runs out, and -1000 never. */
  readonly oomScoreAdjust?: number;
  /** The CPU limit, in thousandths of a core. */
  readonly cpuLimitMillis?: number | undefined;
  /** The CPU request, which is its weight when the machine's CPUs are all busy. */
  readonly cpuRequestMillis?: number;
  /** The same two for the containers of the sandbox together. */
  readonly podCpuLimitMillis?: number | undefined;
  readonly podCpuRequestMillis?: number;
  /** The CPUs that it may run on. The default is all. */
  readonly cpuSet?: readonly number[];
  /** The swap that it may use in addition to its memory limit. */
  readonly swapLimitBytes?: number;
  readonly labels: Readonly<Record<string, string>>;
  /** The PID namespace to join: another container's, the sandbox's, or `host`. */
  readonly pidNamespace?: string;
  /** If the image is a stand-in, the facts that it needs. */
  readonly standIn?: StandInPlan;
}

/** The network plugin, as the runtime calls it. */
export interface PodNetworks {
  /**
   * Why the plugin is not ready, such as `cni plugin not initialized`. Undefined if it is ready.
   */
  readonly problem: string | undefined;
  /** Creates a network namespace with an address. */
  add(sandboxId: string, config: SandboxConfig): RuntimeResult<NetNamespace>;
  /** Removes a network namespace, if it exists. */
  remove(sandboxId: string): void;
}
