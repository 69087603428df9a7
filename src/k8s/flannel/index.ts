/**
 * flannel's programs: flanneld, and what its Pod's init containers run to put the CNI plugin and
 * its configuration onto the machine. Upstream: flannel-io/flannel, Documentation/kube-flannel.yml.
 */
import {
  type Daemon,
  type Files,
  type Process,
  type Program,
  isCapable,
} from '../../host/index.ts';
import { executable } from '../../host/files/executable.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { versions } from './versions.ts';
import { inClusterConfig } from '../client/in-cluster.ts';
import { klog } from '../client/klog.ts';
import { parseFlannelFlags } from './command-line.ts';
import { flannelFlags } from './flags.ts';
import { Flanneld, type FlannelOptions } from './flanneld.ts';
import { interfaceProblem } from './interface.ts';
import { isBackendType, readNetConf } from './net-conf.ts';

export const flanneld: Program = {
  name: 'flanneld',
  start(process) {
    const flags = parseFlannelFlags(process);
    // flanneld's usage function exits with 0, also after an error.
    if (typeof flags === 'string')
      return exit(process, 0, `${flags}\nUsage: ${process.args[0]} [OPTION]...`);
    if (flags.get('version')?.at(-1) === 'true') return exit(process, 0, versions.flannel);
    const given = [...flags].map(([name, values]) => [name, values.at(-1) ?? ''] as const);
    reportNotSimulated(process, flannelFlags, given);
    const options = readOptions(process, new Map(given));
    if (typeof options === 'string')
      return exit(process, 1, `Failed to create SubnetManager: ${options}`, 'main.go:251');
    const noInterface = interfaceProblem(process, flags);
    if (noInterface !== undefined) return exit(process, 1, noInterface, 'main.go:367');
    const { backendType: type } = options;
    if (!isBackendType(type))
      return exit(
        process,
        1,
        `Error fetching backend: unknown backend type: ${type}`,
        'main.go:376',
      );
    if (!isCapable(process.identity, 'NET_ADMIN'))
      return exit(process, 1, 'Error registering network: operation not permitted', 'main.go:384');
    if (type !== 'vxlan' && type !== 'host-gw')
      process.printError(`Kubarium runs flannel with the backend vxlan instead of ${type}.\n`);
    return new Flanneld(process, options);
  },
};

// oxlint-disable-next-line max-params -- a message with a location is logged by klog
function exit(process: Process, code: number, message: string, location?: string): Daemon {
  if (location === undefined) process.printError(`${message}\n`);
  else klog(process, 'E', location, message);
  process.end(code);
  return {};
}

/** `cp -f SOURCE TARGET` and `install-conf SOURCE TARGET`: both copy one file. */
function copyProgram(name: string): Program {
  return {
    name,
    *main(process) {
      const paths = process.args.slice(1).filter((arg) => !arg.startsWith('-'));
      const [from = '', to = ''] = paths;
      return copy(process.files, from, to) ? 0 : fail(process, from);
    },
  };
}

/** init container `install-cni-plugin` (the image's `cp`): /flannel → /opt/cni/bin/flannel. */
export const installCniPlugin = copyProgram('cp');
/** init container `install-cni`: cni-conf.json → /etc/cni/net.d/10-flannel.conflist. */
export const installConf = copyProgram('install-conf');

/** The files in the root of the flannel-cni-plugin image. */
export const cniPluginFiles: Readonly<Record<string, string>> = {
  '/flannel': executable('flannel'),
};

function copy(files: Files, from: string, to: string): boolean {
  const source = files.stat(from);
  return source?.type === 'file' && files.write(to, source.text, source.mode) === undefined;
}

function fail(process: Process, path: string): number {
  process.printError(
    `${process.args[0] ?? 'cp'}: can't stat '${path}': No such file or directory\n`,
  );
  return 1;
}

function readOptions(
  process: Process,
  flags: ReadonlyMap<string, string>,
): FlannelOptions | string {
  if (flags.get('kube-subnet-mgr') !== 'true')
    return 'Kubarium does not simulate flannel with etcd, only with --kube-subnet-mgr';
  const client = inClusterConfig(process);
  if (typeof client === 'string') return `unable to initialize inclusterconfig: ${client}`;
  const conf = readNetConf(
    process,
    flags.get('net-config-path') ?? '/etc/kube-flannel/net-conf.json',
  );
  if (typeof conf === 'string') return conf;
  return {
    ...conf,
    client,
    health: {
      ip: flags.get('healthz-ip') ?? '0.0.0.0',
      port: Number(flags.get('healthz-port') ?? 0),
    },
    subnetFile: flags.get('subnet-file') ?? '/run/flannel/subnet.env',
    isMasquerading: flags.get('ip-masq') === 'true',
    isRandomFully: flags.get('ip-masq-fully-random-disable') !== 'true',
    hasForwardRules: flags.get('iptables-forward-rules') !== 'false',
    resyncMs: Number(flags.get('iptables-resync') ?? 5) * 1000,
    setsCondition: flags.get('set-node-network-unavailable') !== 'false',
  };
}
