/** The description of a container, as a client gives it to the engine. */
import type { Signal } from '../../../host/index.ts';
import type { SecurityConfig } from '../../../host/runtime/config.ts';

/** A port of the machine that leads to a container's port. */
export interface PortBinding {
  /** `0.0.0.0` for all addresses. */
  readonly hostIp: string;
  /** 0 lets the engine choose one at each start. */
  readonly hostPort: number;
  readonly containerPort: number;
  readonly protocol: 'tcp' | 'udp';
}

export interface MountSpec {
  readonly type: 'bind' | 'volume' | 'tmpfs';
  /** A path on the machine or a volume's name. Empty for an anonymous volume and for a tmpfs. */
  readonly source: string;
  readonly target: string;
  readonly isReadOnly: boolean;
  /** Whether a missing directory on the machine is created, as with Docker's `-v`. */
  readonly createsSource?: boolean;
}

export interface RestartPolicy {
  readonly name: 'no' | 'always' | 'unless-stopped' | 'on-failure';
  /** The limit for `on-failure`. 0 means none. */
  readonly maxRetries: number;
}

/** A container's settings. Those that are left out come from the image or the engine. */
export interface ContainerSpec {
  /** The image's name, as lists show it. */
  readonly imageName: string;
  readonly isBuildStep?: boolean;
  readonly name?: string | undefined;
  /** Replaces the image's entry point, and drops its command. */
  readonly entrypoint?: readonly string[] | undefined;
  readonly command?: readonly string[] | undefined;
  readonly env?: Readonly<Record<string, string>> | undefined;
  readonly workingDir?: string | undefined;
  /** `USER` or `USER:GROUP`, as names or numbers. */
  readonly user?: string | undefined;
  readonly hostname?: string | undefined;
  readonly labels?: Readonly<Record<string, string>>;
  readonly network?: string | undefined;
  /** Further names under which the other containers of its network find it. */
  readonly aliases?: readonly string[];
  /** Further entries of /etc/hosts. The address `host-gateway` stands for the machine. */
  readonly extraHosts?: readonly (readonly [name: string, ip: string])[];
  readonly ports?: readonly PortBinding[];
  /** Ports besides those of the image, such as `80/tcp`. */
  readonly exposedPorts?: readonly string[];
  readonly publishesAll?: boolean;
  readonly mounts?: readonly MountSpec[];
  readonly restart?: RestartPolicy;
  readonly isAutoRemoved?: boolean;
  /** Whether the client that started it has left it running, as with `run -d`. */
  readonly isDetached?: boolean;
  readonly hasTty?: boolean;
  readonly hasStdin?: boolean;
  /** Whether standard input closes when the attached client's input ends. */
  readonly isStdinOnce?: boolean;
  readonly memoryBytes?: number | undefined;
  readonly cpuMillis?: number | undefined;
  readonly security?: SecurityConfig;
  readonly stopSignal?: Signal | undefined;
  readonly stopTimeoutMs?: number | undefined;
}
