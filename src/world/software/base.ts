/**
 * The programs and images of a first visit: those that boot the default world, the shell with its
 * commands, kubectl and nginx. All others are in `extras.ts`.
 */
import { type Program, programKey } from '../../host/index.ts';
import { containerd } from '../../host/runtime/index.ts';
import { runc } from '../../host/runtime/containerd/oci-runtime.ts';
import { systemdPrograms } from '../../host/systemd/index.ts';
import { bindHost, dig } from '../../images/bind-tools.ts';
import type { ImagePrograms } from '../../images/define-image.ts';
import { nginx } from '../../images/nginx.ts';
import { imagesByRelease } from '../../images/tags-by-release.ts';
import { kubeletProgram } from '../../k8s/kubelet/index.ts';
import { releases } from '../../lib/kubernetes/releases.ts';
import { kubeadm } from '../../programs/kubeadm/kubeadm-program.ts';
import { kubectl } from '../../programs/kubectl/kubectl.ts';
import { clientProgramNames, laptopProgramNames } from '../../programs/names.ts';
import { entryPointTools } from '../../shell/commands/entry-point-tools.ts';
import { commands } from '../../shell/commands/index.ts';
import { machineCommands, unitPrograms } from '../../shell/commands/machine/index.ts';
import { busyboxHttpd } from '../../shell/commands/net/busybox-httpd.ts';
import { networkCommands } from '../../shell/commands/net/index.ts';
import { sshd } from '../../shell/commands/net/sshd.ts';
import { arping } from '../../shell/commands/net/arping.ts';
import { apk } from '../../shell/commands/packages/apk.ts';
import { dpkgReconfigure } from '../../shell/commands/packages/contents.ts';
import { packageTools } from '../../shell/commands/packages/machine/tools.ts';
import { busybox } from '../../shell/commands/wrappers.ts';
import { shell } from '../../shell/shell.ts';

type Programs = ReadonlyMap<string, Program>;

/** Returns a table of programs by their keys, with some more programs. */
export const withPrograms = (table: Programs, programs: readonly Program[]): Programs =>
  new Map([
    ...table,
    ...programs.map((program) => [programKey(program.name, program.release), program] as const),
  ]);

export const atReleases = (programs: readonly Program[], all = releases): readonly Program[] =>
  all.flatMap((release) => programs.map((program) => ({ ...program, release })));

const shellPrograms: readonly Program[] = [
  shell('sh'),
  shell('bash'),
  ...commands,
  ...networkCommands,
  ...machineCommands,
  ...packageTools,
  ...systemdPrograms,
  dig,
  bindHost,
];

/** The executables that every machine has in its path. */
export const commandsInPath = [...shellPrograms.map(({ name }) => name), ...clientProgramNames];
export const commandsOnLaptop = [...commandsInPath, ...laptopProgramNames];

/** The programs that a container can have or install. */
export const inContainers = withPrograms(new Map(), [
  ...shellPrograms,
  kubectl,
  apk,
  arping,
  dpkgReconfigure,
  ...entryPointTools,
  busybox,
  busyboxHttpd,
]);

/** The laptop can download another release of kubectl or kubeadm. */
export const onLaptop = withPrograms(inContainers, atReleases([kubeadm, kubectl]));

export const onNodes = withPrograms(onLaptop, [
  kubeadm,
  kubeletProgram(),
  containerd,
  runc,
  sshd,
  ...unitPrograms,
  ...atReleases([kubeletProgram()]),
]);

export const imagePrograms: ImagePrograms = {
  sh: shell('sh'),
  commands: Object.fromEntries(inContainers),
};

/** Returns the images that a registry serves without the extras. */
export const images = imagesByRelease([nginx], imagePrograms);
