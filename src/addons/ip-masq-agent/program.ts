/**
 * ip-masq-agent: gives outgoing packets the node's address, except for the configured destinations.
 * Upstream: github.com/kubernetes-sigs/ip-masq-agent.
 */
import { type Process, type Program, isCapable, sleep } from '../../host/index.ts';
import { cidrText, parseCidr } from '../../host/net/address.ts';
import { type IptablesRule, jump } from '../../host/net/rule.ts';
import { stackOf } from '../../host/net/stack.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { klog, readYaml } from '../../k8s/client/index.ts';
import { goDurationProblem, parseGoDuration } from '../../lib/go/duration.ts';
import { isList, isObject } from '../../lib/json.ts';
import { YamlError } from '../../lib/yaml/index.ts';
import { readGoFlags } from '../go-flags.ts';
import { masqAgentConfig, masqAgentFlags } from './settings.ts';

interface MasqConfig {
  /** The destinations for which packets keep their source. */
  readonly ranges: readonly string[];
  readonly resyncMs: number;
}

const privateRanges = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'];

export const masqAgent: Program = {
  name: 'ip-masq-agent',
  onSigterm: 'go',
  *main(process) {
    const flags = readGoFlags(process, masqAgentFlags);
    if (flags === undefined) return 2;
    const logError = (message: string) => klog(process, 'E', 'ip-masq-agent.go:160', message);
    let resyncMs = 60_000;
    for (;;) {
      const config = readConfig(process);
      if (typeof config === 'string') logError(`error syncing configuration: ${config}`);
      else if (isCapable(process.identity, 'NET_ADMIN')) {
        // Without hostNetwork, the rules would not reach the node.
        if (process.net === stackOf(process).host) writeRules(process, flags, config);
        resyncMs = config.resyncMs;
      } else logError('error syncing masquerade rules: Permission denied (you must be root)');
      yield* sleep(Math.max(resyncMs, 1_000));
    }
  },
};

/** Returns the configuration with its defaults, or an error. */
function readConfig(process: Process): MasqConfig | string {
  let file: unknown;
  try {
    file = readYaml(process.files.read('/etc/config/ip-masq-agent') ?? '');
  } catch (error) {
    if (error instanceof YamlError) return error.message;
    throw error;
  }
  const wrongType = 'json: cannot unmarshal the file into Go value of type main.MasqConfig';
  if (!isObject(file)) return wrongType;
  const given = Object.entries(file).map(([name, value]) => [name, String(value)] as const);
  reportNotSimulated(process, masqAgentConfig, given);
  const {
    nonMasqueradeCIDRs = privateRanges,
    masqLinkLocal = false,
    resyncInterval = '60s',
  } = file;
  const list = nonMasqueradeCIDRs ?? [];
  if (!isList(list) || typeof masqLinkLocal !== 'boolean') return wrongType;
  const resyncMs = parseGoDuration(String(resyncInterval));
  if (resyncMs === undefined) return goDurationProblem(String(resyncInterval));
  const ranges = [...(masqLinkLocal ? [] : ['169.254.0.0/16']), ...list.map(String)];
  return ranges.map(rangeProblem).find(Boolean) ?? { ranges, resyncMs };
}

function rangeProblem(text: string): string | undefined {
  const range = text.includes('/') ? parseCidr(text) : undefined;
  if (range === undefined)
    return `CIDR "${text}" could not be parsed, invalid CIDR address: ${text}`;
  if (cidrText(range) === text) return undefined;
  return `CIDR "${text}" is not aligned to a CIDR block, ip: "${text.split('/')[0]}" network: "${cidrText(range)}"`;
}

function writeRules(
  process: Process,
  flags: ReadonlyMap<string, string>,
  { ranges }: MasqConfig,
): void {
  const { tables } = stackOf(process).filter;
  const chain = flags.get('masq-chain') ?? 'IP-MASQ-AGENT';
  // A chain that jumps to itself would never end, and iptables refuses it.
  if (chain === 'POSTROUTING') return;
  tables.setChain('nat', chain, [
    ...ranges.map((destination): IptablesRule => ({
      comment: 'ip-masq-agent: local traffic is not subject to MASQUERADE',
      destination,
      target: { type: 'RETURN' },
    })),
    {
      comment: 'ip-masq-agent: outbound traffic is subject to MASQUERADE (must be last in chain)',
      target: { type: 'MASQUERADE', isRandomFully: flags.get('random-fully') !== 'false' },
    },
  ]);
  const comment = `ip-masq-agent: ensure nat POSTROUTING directs all non-LOCAL destination traffic to our custom ${chain} chain`;
  tables.ensureRule(
    'nat',
    'POSTROUTING',
    { comment, isToLocal: false, target: jump(chain) },
    'last',
  );
}
