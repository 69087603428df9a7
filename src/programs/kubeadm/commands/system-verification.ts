/** Checks that the kernel supports containers. Follows k8s.io/system-validators. */
import { cgroupsOf, kernelRelease } from '../../../host/kernel-facts/index.ts';
import { differences, releaseHas } from '../../../lib/kubernetes/differences.ts';
import type { KubeadmCall } from './call.ts';

const cgroupV1Deprecation =
  'cgroups v1 support is deprecated and will be removed in a future release. Please migrate to cgroups v2. ' +
  `To explicitly enable cgroups v1 support for kubelet v${differences.refusesCgroupV1} or newer, you must set the kubelet ` +
  "configuration option 'FailCgroupV1' to 'false'. You must also explicitly skip this validation. For more " +
  'information, see https://git.k8s.io/enhancements/keps/sig-node/5573-remove-cgroup-v1';

/** Returns the errors and warnings. If there are errors, it prints the full report. */
export function verifySystem(
  call: KubeadmCall,
  kubeletRelease: string | undefined,
): { errors: string[]; warnings: string[] } {
  const { files } = call.process;
  const { version, controllers } = cgroupsOf(files);
  const required = `cpu ${version === 1 ? 'cpuacct ' : ''}cpuset devices freezer memory pids`.split(
    ' ',
  );
  const optional = ['hugetlb', version === 1 ? 'blkio' : 'io'];
  const missing = (kind: string, names: readonly string[]) => {
    const gone = names.filter((name) => !controllers.includes(name));
    return gone.length === 0 ? [] : [`missing ${kind} cgroups: ${gone.join(' ')}`];
  };
  const errors = missing('required', required);
  const warnings = missing('optional', optional);
  if (version === 1 && call.has('refusesCgroupV1')) {
    const isRefused = kubeletRelease !== undefined && releaseHas(kubeletRelease, 'refusesCgroupV1');
    (isRefused ? errors : warnings).push(cgroupV1Deprecation);
  } else if (version === 1)
    warnings.push('cgroups v1 support is in maintenance mode, please migrate to cgroups v2');
  if (errors.length === 0) return { errors, warnings };
  const options =
    'NAMESPACES NET_NS PID_NS IPC_NS UTS_NS CGROUPS CGROUP_BPF CGROUP_CPUACCT CGROUP_DEVICE ' +
    'CGROUP_FREEZER CGROUP_PIDS CGROUP_SCHED CPUSETS MEMCG INET EXT4_FS PROC_FS ' +
    'NETFILTER_XT_TARGET_REDIRECT NETFILTER_XT_MATCH_COMMENT FAIR_GROUP_SCHED OVERLAY_FS AUFS_FS ' +
    'BLK_DEV_DM CFS_BANDWIDTH CGROUP_HUGETLB SECCOMP SECCOMP_FILTER';
  call.println(
    '[preflight] The system verification failed. Printing the output from the verification:',
  );
  call.println(`KERNEL_VERSION: ${kernelRelease(files)}`);
  for (const name of options.split(' ')) {
    const how = /^(NETFILTER|OVERLAY)/.test(name) ? 'enabled (as module)' : 'enabled';
    call.println(`CONFIG_${name}: ${name === 'AUFS_FS' ? 'not set - Required for aufs.' : how}`);
  }
  call.println('OS: Linux');
  for (const name of [...required, ...optional]) {
    call.println(
      `CGROUPS_${name.toUpperCase()}: ${controllers.includes(name) ? 'enabled' : 'missing'}`,
    );
  }
  return { errors, warnings };
}
