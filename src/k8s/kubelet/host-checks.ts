/**
 * The kubelet's checks of its machine at start-up: the container runtime, cgroups, swap and
 * kernel parameters. Upstream: cmd/kubelet/app/server.go, pkg/kubelet/cm/container_manager_linux.go.
 */
import { type Files, type Machine, parentOf, type Process } from '../../host/index.ts';
import { cgroupsOf } from '../../host/kernel-facts/index.ts';
import { parameterPath, startParameters } from '../../host/kernel-facts/sysctl.ts';
import { type ContainerRuntime, runtimeOf } from '../../host/runtime/index.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { releaseOf } from '../client/release.ts';
import { aggregate } from './request-error.ts';

/** Returns an error if no container runtime responds at the endpoint. */
export function runtimeEndpointProblem(machine: Machine, endpoint: string): string | undefined {
  const problem = callProblem(runtimeOf(machine), endpoint.replace(/^unix:\/\//, ''));
  if (problem === undefined) return undefined;
  return (
    'validate service connection: validate CRI v1 runtime API for endpoint ' +
    `"${endpoint}": rpc error: code = ${problem}`
  );
}

function callProblem(runtime: ContainerRuntime | undefined, socket: string): string | undefined {
  const isSocket = /^(\/var)?\/run\/containerd\/containerd\.sock$/.test(socket);
  if (runtime === undefined || !isSocket || !runtime.isUp) {
    const why = runtime?.hasSocket && isSocket ? 'connection refused' : 'no such file or directory';
    return (
      'Unavailable desc = connection error: desc = "transport: Error while dialing: ' +
      `dial unix ${socket}: connect: ${why}"`
    );
  }
  return runtime.hasCri
    ? undefined
    : 'Unimplemented desc = unknown service runtime.v1.RuntimeService';
}

export function cgroupProblem({ files }: Process): string | undefined {
  const { controllers } = cgroupsOf(files);
  const missing = ['cpu', 'cpuset', 'memory'].filter((name) => !controllers.includes(name));
  if (controllers.length === 0 || missing.length === 0) return undefined;
  return `system validation failed - Following Cgroup subsystem not mounted: [${missing.join(' ')}]`;
}

/** @param failCgroupV1 the kubelet's setting, if it is given. */
export function cgroupVersionProblem(process: Process, failCgroupV1: unknown): string | undefined {
  const refuses = failCgroupV1 ?? releaseHas(releaseOf(process), 'refusesCgroupV1');
  const { version, controllers } = cgroupsOf(process.files);
  if (!refuses || version !== 1 || controllers.length === 0) return undefined;
  return (
    'failed to validate kubelet configuration, error: kubelet is configured to not run on a host using cgroup v1. ' +
    'cgroup v1 support is unsupported and will be removed in a future release, path: &TypeMeta{Kind:,APIVersion:,}'
  );
}

/** /proc/swaps has a header line, and one line per device. */
export function swapProblem({ files }: Process): string | undefined {
  return (files.read('/proc/swaps') ?? '').trim().includes('\n')
    ? 'running with swap on is not supported, please disable swap or set --fail-swap-on flag to false'
    : undefined;
}

const kernelParameters: Readonly<Record<string, string>> = {
  'vm.overcommit_memory': '1',
  'vm.panic_on_oom': '0',
  'kernel.panic': '10',
  'kernel.panic_on_oops': '1',
  'kernel.keys.root_maxkeys': '1000000',
  'kernel.keys.root_maxbytes': '25000000',
};

/**
 * Sets the kernel parameters that the kubelet needs. With protectKernelDefaults, it returns an
 * error message for those that differ instead.
 */
export function tuneKernel(files: Files, isProtected: boolean): string | undefined {
  const problems: string[] = [];
  if (isProtected) startParameters(files);
  for (const [name, expected] of Object.entries(kernelParameters)) {
    const path = parameterPath(name);
    const actual = files.read(path)?.trim();
    if (actual === expected) continue;
    if (isProtected) {
      const flag = name.replaceAll('.', '/');
      problems.push(
        `invalid kernel flag: ${flag}, expected value: ${expected}, actual value: ${actual}`,
      );
    } else {
      files.makeDirectory(parentOf(path));
      files.write(path, `${expected}\n`);
    }
  }
  return problems.length === 0 ? undefined : aggregate(problems);
}
