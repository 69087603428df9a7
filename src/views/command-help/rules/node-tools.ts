/** The errors of kubeadm, etcdctl and etcdutl. */
import type { CommandProblem } from '../explanation.ts';
import { type CommandFinding, errorOf, type Invocation, readPath } from '../invocation.ts';

export async function checkKubeadm(invocation: Invocation): Promise<CommandFinding | undefined> {
  const problem = (await checkPreflight(invocation)) ?? checkDiscovery(invocation);
  return problem && { problem, revealsState: true };
}

async function checkPreflight(invocation: Invocation): Promise<CommandProblem | undefined> {
  const {
    world,
    address: { machine },
  } = invocation;
  const [file] = errorOf(invocation, /ERROR FileAvailable.*: (\S+) already exists/) ?? [];
  if (file && (await readPath(invocation, file))?.exists) return { is: 'kubeadmHasRun', machine };
  const [setting] =
    errorOf(invocation, /ERROR .*: \/proc\/sys\/(\S+) contents are not set to 1/) ?? [];
  if (setting && (await readPath(invocation, `/proc/sys/${setting}`))?.text?.trim() !== '1')
    return { is: 'kernelSetting', machine, setting: setting.replaceAll('/', '.') };
  if (
    !errorOf(
      invocation,
      /fatal errors[^]*failed to create new CRI runtime service.*containerd\.sock/,
    )
  )
    return undefined;
  if (errorOf(invocation, /unknown service runtime/)) return { is: 'criDisabled', machine };
  const isRunning = world.observer.machines.get(machine)?.components.get('containerd')?.isRunning;
  return isRunning ? undefined : { is: 'noRuntime', machine };
}

function checkDiscovery(invocation: Invocation): CommandProblem | undefined {
  if (invocation.verb !== 'join') return undefined;
  if (errorOf(invocation, /JWS signature|bootstrap token is invalid|discovery: Invalid value/))
    return { is: 'joinFlag', flag: '--token' };
  return (
    errorOf(invocation, /are pinned|token CA certificate hash|without caCertHashes/) && {
      is: 'joinFlag',
      flag: '--discovery-token-ca-cert-hash',
    }
  );
}

export async function checkEtcdTool(invocation: Invocation): Promise<CommandFinding | undefined> {
  const { line, shell } = invocation;
  const [path] = errorOf(invocation, /data-dir "(.*)" not empty/) ?? [];
  if (path && (await readPath(invocation, path))?.exists)
    return { problem: { is: 'dataDirectoryInUse', path } };
  const flags = ['cacert', 'cert', 'key']
    .filter((name) => !shell.variables?.includes(`ETCDCTL_${name.toUpperCase()}`))
    .map((name) => `--${name}`)
    .filter((flag) => !line.includes(flag));
  // A variable in the line may hold the flags.
  return flags.length > 0 &&
    !/\$|ETCDCTL_(CA|CERT|KEY)/.test(line) &&
    errorOf(invocation, /context deadline exceeded/)
    ? { problem: { is: 'etcdCertificates', flags }, revealsState: true }
    : undefined;
}
