/**
 * Container networking with CNI: a configuration file in /etc/cni/net.d names the plugins that set
 * up a Pod's network. Supported plugins: `flannel` (reads /run/flannel/subnet.env, then delegates
 * to bridge), `bridge` and `portmap`, with `host-local` addresses; and `calico`. Upstream:
 * containerd/go-cni, flannel-io/cni-plugin, containernetworking/plugins.
 *
 * Simplified (Pod network): A sandbox needs its CNI plugins in /opt/cni/bin to start, but not to stop.
 */
import { type GivenSetting, listConfigFields, settingsOfFields } from '../../lib/settings.ts';
import { executable, programIn } from '../files/executable.ts';
import type { Files, FileTable } from '../files/files.ts';
import { forwardingPath } from '../kernel-facts/forwarding.ts';
import { reportNotSimulated } from '../notes/not-simulated.ts';
import type { PodNetworks, SandboxConfig } from '../runtime/config.ts';
import { failure, type RuntimeResult, success } from '../runtime/runtime-error.ts';
import type { NetNamespace } from './socket.ts';
import { systemdOf } from '../systemd/index.ts';
import { bridgeProblem } from './bridge.ts';
import { cniKeys, cniPluginNames, cniPlugins } from './cni-settings.ts';
import { HostLocal } from './host-local.ts';
import { mapPorts, unmapPorts } from './port-map.ts';
import { attachRouted, blockAddresses, endpointsDirectory } from './routed-pod.ts';
import type { NetStack } from './stack.ts';

const confDirectory = '/etc/cni/net.d';
const binDirectory = '/opt/cni/bin';
const subnetFile = '/run/flannel/subnet.env';

/** Returns the files of the package kubernetes-cni. */
export const cniPackage = (): FileTable =>
  Object.fromEntries(
    cniPluginNames.split(' ').map((name) => [`${binDirectory}/${name}`, executable(name)]),
  );

/** The effective configuration of the bridge plugin. */
interface BridgeConf {
  readonly network: string;
  readonly subnet: string;
  readonly clusterCidr: string | undefined;
  readonly mtu: number;
}

interface PluginFile {
  readonly name?: string;
  readonly type?: string;
  readonly mtu?: number;
  readonly subnetFile?: string;
  readonly delegate?: { readonly type?: string };
  readonly ipam?: {
    readonly type?: string;
    readonly subnet?: string;
    readonly ranges?: readonly (readonly { readonly subnet?: string }[])[];
  };
}
interface ConfList extends PluginFile {
  readonly plugins?: readonly PluginFile[];
}

/** A request to connect a sandbox. `plugin` is the first one of `conf`. */
interface PluginCall {
  readonly sandboxId: string;
  readonly config: Pick<SandboxConfig, 'hostPorts' | 'namespace' | 'name'> | undefined;
  readonly conf: ConfList;
  readonly plugin: PluginFile;
}

const podKeyOf = ({ config }: PluginCall): string => `${config?.namespace}/${config?.name}`;

const hostPortsOf = ({ conf, config }: PluginCall): NonNullable<SandboxConfig['hostPorts']> =>
  conf.plugins?.some(({ type }) => type === 'portmap') ? (config?.hostPorts ?? []) : [];

/** A machine's network plugin, as its container runtime calls it. */
export class Cni implements PodNetworks {
  private readonly stack: NetStack;
  private readonly attached = new Map<string, { readonly network: string; readonly ip: string }>();
  private conf: ConfList | undefined;
  private isStale = true;
  private lastRoutedIp = '';

  constructor(stack: NetStack) {
    this.stack = stack;
    stack.machine.files.watch((path) => {
      if (path.startsWith(confDirectory)) this.isStale = true;
    });
    // A power-off removes the sandboxes, but not the files that reserve their addresses.
    stack.machine.onHalt(() => this.attached.clear());
  }

  get problem(): string | undefined {
    return this.load() === undefined ? 'cni plugin not initialized' : undefined;
  }

  add(sandboxId: string, config?: PluginCall['config']): RuntimeResult<NetNamespace> {
    const conf = this.load();
    if (conf === undefined) return failure('Unknown', 'cni plugin not initialized');
    const [plugin = conf] = conf.plugins ?? [];
    const failed = this.checkPlugins([{ type: 'loopback' }, plugin]);
    if (failed !== undefined) return failed;
    const call = { sandboxId, config, conf, plugin };
    return plugin.type === 'calico' ? this.addRouted(call) : this.addBridged(call);
  }

  private addBridged(call: PluginCall): RuntimeResult<NetNamespace> {
    const { sandboxId, conf, plugin } = call;
    const { files, site } = this.stack.machine;
    const type = plugin.type ?? '';
    const bridge = bridgeConf(conf, plugin, files);
    if (typeof bridge === 'string') return this.failed(type, bridge);
    const { network, subnet } = bridge;
    const delegated = type === 'flannel' ? 'failed to delegate add: ' : '';
    const problem = delegateProblem(files, plugin) ?? bridgeProblem(this.stack, subnet);
    if (problem !== undefined) return this.failed(type, delegated + problem);
    const failed = this.checkChained(conf);
    if (failed !== undefined) return failed;
    const ip = new HostLocal(files, network, subnet).allocate(sandboxId, (next, isFree) =>
      site.choices.choose(`address Pod ${podKeyOf(call)}`, next, isFree),
    );
    if (ip === undefined) return this.failed(type, delegated + exhausted(subnet));
    const namespace = this.stack.addPodNamespace(sandboxId);
    this.stack.attach(namespace, { ip, podCidr: subnet, ...bridge });
    this.attached.set(sandboxId, { network, ip });
    // The bridge plugin always enables IP forwarding.
    if (!this.stack.forwards) files.write(forwardingPath, '1\n');
    const hostPorts = hostPortsOf(call);
    mapPorts(this.stack.filter.tables, { sandboxId, network, ip, subnet, hostPorts });
    return success(namespace);
  }

  private addRouted(call: PluginCall): RuntimeResult<NetNamespace> {
    const { sandboxId, conf, plugin } = call;
    const { files, site } = this.stack.machine;
    if (plugin.ipam?.type !== 'calico-ipam')
      return this.failed('calico', refusal('calico without calico-ipam'));
    const all = pluginProblem(files, 'calico-ipam') ?? blockAddresses(files);
    if (typeof all === 'string') return this.failed('calico', all);
    const failed = this.checkChained(conf);
    if (failed !== undefined) return failed;
    const isFree = (ip: string) => all.includes(ip) && this.stack.podAt(ip) === undefined;
    // The first address comes last: the real Calico gives it to its tunnel.
    const next = [...all.slice(Math.max(all.indexOf(this.lastRoutedIp), 0) + 1), ...all].find(
      isFree,
    );
    if (next === undefined)
      return this.failed(
        'calico',
        'failed to request IPv4 addresses: Assigned 0 out of 1 requested IPv4 addresses',
      );
    const ip = site.choices.choose(`address Pod ${podKeyOf(call)}`, next, isFree);
    this.lastRoutedIp = ip;
    const namespace = this.stack.addPodNamespace(sandboxId);
    attachRouted(this.stack, namespace, { ip, mtu: plugin.mtu || 1_500 });
    files.write(`${endpointsDirectory}/${sandboxId}`, `${podKeyOf(call)} ${ip}`);
    const mapping = { sandboxId, network: conf.name ?? '', ip, subnet: `${ip}/32` };
    mapPorts(this.stack.filter.tables, { ...mapping, hostPorts: hostPortsOf(call) });
    return success(namespace);
  }

  /** Returns the failure of the first plugin whose program cannot be run. */
  private checkPlugins(plugins: readonly PluginFile[]): RuntimeResult<NetNamespace> | undefined {
    for (const { type = '' } of plugins) {
      const problem = pluginProblem(this.stack.machine.files, type);
      if (problem !== undefined) return this.failed(type, problem);
    }
    return undefined;
  }

  /** Checks the plugins that run after the first one. */
  private checkChained(conf: ConfList): RuntimeResult<NetNamespace> | undefined {
    const failed = this.checkPlugins(conf.plugins?.slice(1) ?? []);
    if (failed === undefined) this.reportSettings(conf);
    return failed;
  }

  remove(sandboxId: string): void {
    const { network, ip } = this.attached.get(sandboxId) ?? {};
    unmapPorts(this.stack.filter.tables, sandboxId);
    this.stack.removeNamespace(sandboxId);
    this.attached.delete(sandboxId);
    if (network !== undefined && ip !== undefined) {
      new HostLocal(this.stack.machine.files, network, '').release(ip);
    }
  }

  /** Logs the plugins and keys that have no effect, in containerd's log. */
  private reportSettings(conf: ConfList): void {
    const { machine } = this.stack;
    const process = systemdOf(machine)?.services.get('containerd')?.process;
    if (process === undefined) return;
    const plugins = conf.plugins ?? [conf];
    const types = plugins.map(({ type = '' }) => [type, ''] as const);
    reportNotSimulated(process, cniPlugins, types.slice(1));
    const keys = plugins.flatMap((plugin) => effectiveKeys(plugin, machine.files));
    reportNotSimulated(process, cniKeys, keys);
  }

  private failed(type: string, why: string): RuntimeResult<NetNamespace> {
    return failure('Unknown', `plugin type="${type}" failed (add): ${why}`);
  }

  /**
   * Returns the first configuration by file name. Like containerd, rereads the folder after a
   * change.
   */
  private load(): ConfList | undefined {
    if (!this.isStale) return this.conf;
    this.isStale = false;
    const { files } = this.stack.machine;
    const name = files.list(confDirectory)?.find((n) => /\.(?:conf|conflist|json)$/.test(n));
    this.conf = name === undefined ? undefined : parsed(files.read(`${confDirectory}/${name}`));
    return this.conf;
  }
}

/** Lists a plugin's settings. For flannel, they include a default and a line of its subnet file. */
function effectiveKeys(plugin: PluginFile, files: Files): GivenSetting[] {
  const isFlannel = plugin.type === 'flannel';
  const own = isFlannel ? { delegate: { hairpinMode: false, ...plugin.delegate } } : {};
  const keys = settingsOfFields(listConfigFields(cniKeys, { ...plugin, ...own }));
  const text = isFlannel ? files.read(plugin.subnetFile ?? subnetFile) : undefined;
  return text?.includes('FLANNEL_IPMASQ=false') ? [...keys, ['FLANNEL_IPMASQ', 'false']] : keys;
}

function parsed(text: string | undefined): ConfList | undefined {
  if (text === undefined) return undefined;
  try {
    return JSON.parse(text) as ConfList;
  } catch (error) {
    // containerd logs a broken file and stays uninitialized, as if there were none.
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Returns libcni's error if a plugin's program cannot be run. */
function pluginProblem(files: Files, name: string): string | undefined {
  const path = `${binDirectory}/${name}`;
  const entry = files.stat(path);
  if (entry?.type !== 'file') return `failed to find plugin "${name}" in path [${binDirectory}]`;
  if ((entry.mode & 0o111) !== 0 && programIn(entry.text) !== undefined) return undefined;
  const reason = (entry.mode & 0o111) === 0 ? 'permission denied' : 'exec format error';
  return `netplugin failed with no error message: fork/exec ${path}: ${reason}`;
}

/** Checks the plugins that the first one calls: bridge for flannel, and host-local for the address. */
function delegateProblem(files: Files, { delegate, ipam }: PluginFile): string | undefined {
  const called = { bridge: delegate?.type, 'host-local': ipam?.type };
  for (const [simulated, name = simulated] of Object.entries(called)) {
    const problem = pluginProblem(files, name) ?? (name === simulated ? undefined : refusal(name));
    if (problem !== undefined) return problem;
  }
  return undefined;
}

const refusal = (name: string): string => `the CNI plugin ${name} is not simulated in Kubarium`;

function bridgeConf(conf: ConfList, plugin: PluginFile, files: Files): BridgeConf | string {
  const network = conf.name ?? 'cbr0';
  if (plugin.type === 'bridge') {
    const subnet = plugin.ipam?.subnet ?? plugin.ipam?.ranges?.[0]?.[0]?.subnet;
    if (subnet === undefined) return 'no IP ranges specified';
    return { network, subnet, clusterCidr: undefined, mtu: plugin.mtu ?? 1_500 };
  }
  if (plugin.type !== 'flannel') return refusal(`${plugin.type ?? ''} as the first plugin`);
  const at = plugin.subnetFile ?? subnetFile;
  const text = files.read(at);
  if (text === undefined) {
    return (
      `failed to load flannel 'subnet.env' file: open ${at}: no such file or directory. ` +
      'Check the flannel pod log for this node.'
    );
  }
  const value = (name: string) => new RegExp(`^${name}=(.*)$`, 'm').exec(text)?.[1];
  const gateway = value('FLANNEL_SUBNET') ?? '';
  return {
    network,
    subnet: gateway.replace(/\.\d+\//, '.0/'),
    clusterCidr: value('FLANNEL_NETWORK'),
    mtu: Number(value('FLANNEL_MTU') ?? 1_450),
  };
}

const exhausted = (subnet: string): string =>
  `failed to allocate for range 0: ` +
  `no IP addresses available in range set: ${HostLocal.rangeText(subnet)}`;
