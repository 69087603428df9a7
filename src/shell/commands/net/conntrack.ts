/** `conntrack` 1.4.7: lists, counts and deletes the flows of its network namespace. */
import type { Program } from '../../../host/index.ts';
import { isInCidr, parseCidr } from '../../../host/net/address.ts';
import type { Flow } from '../../../host/net/conntrack.ts';
import { notSimulatedError } from '../../command.ts';
import { NetCommandError, isNetAdmin, netCommand } from './net-command.ts';

const name = 'conntrack v1.4.7 (conntrack-tools)';

const usage = `Usage: conntrack -L|-D|-F|-C [-p PROTOCOL] [-s|-d|-r|-q ADDRESS] [-n] [-g] [-j]
       with -p: [--sport PORT] [--dport PORT] [--reply-port-src PORT] [--reply-port-dst PORT] [--state STATE]
`;

type FlowTest = (flow: Flow) => boolean;

export const conntrack: Program = netCommand('conntrack', function* (process, net) {
  const { verb, tests } = parseCommand(process.args.slice(1));
  if (verb === 'V' || verb === 'h') return process.print(verb === 'V' ? `${name}\n` : usage);
  if (!isNetAdmin(process)) {
    const reason = 'sorry, you must be root or get CAP_NET_ADMIN capability to do this';
    throw new NetCommandError(`${name}: Operation failed: ${reason}`, 1);
  }
  const table = net.filter?.conntrack;
  const flows = new Set(table?.flows.filter((flow) => tests.every((test) => test(flow))));
  if (verb === 'C') return process.print(`${flows.size}\n`);
  if (verb !== 'L') table?.delete((flow) => flows.has(flow));
  if (verb === 'F')
    return process.printError(`${name}: connection tracking table has been emptied.\n`);
  for (const flow of flows) process.print(`${flowText(flow, process.site.now)}\n`);
  const done = verb === 'L' ? 'shown' : 'deleted';
  process.printError(`${name}: ${flows.size} flow entries have been ${done}.\n`);
  return verb === 'D' && flows.size === 0 ? 1 : 0;
});

const usageError = (message: string): NetCommandError =>
  new NetCommandError(
    `${name}: ${message}\nTry \`conntrack -h' or 'conntrack --help' for more information.`,
    2,
  );

const shortNames = (): ReadonlyMap<string, string> =>
  new Map(
    `dump=L delete=D flush=F count=C version=V help=h src=s orig-src=s dst=d orig-dst=d reply-src=r
    reply-dst=q proto=p protonum=p family=f src-nat=n dst-nat=g any-nat=j get=G create=I add=A update=U
    event=E stats=S load-file=R mark=m secmark=c event-mask=e zero=z output=o label=l timeout=t status=u
    zone=w buffer-size=b`
      .split(/\s+/)
      .map((pair) => [`--${pair.slice(0, -2)}`, `-${pair.slice(-1)}`]),
  );

function parseCommand(args: readonly string[]): { verb: string; tests: FlowTest[] } {
  const rest = args.flatMap((arg) => (arg.startsWith('--') ? arg.split('=') : [arg]));
  const tests: FlowTest[] = [];
  let verb = 'h';
  let hasProtocol = false;
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const option = shortNames().get(word) ?? word;
    if (/^-[LDFCVh]$/.test(option)) verb = option.slice(1);
    else if (
      /^(-[GIAUESRmcezoltuwb]|--(mask|tuple|icmp|label)-.*|expect|dying|unconfirmed)$/.test(option)
    )
      throw notSimulatedError(word);
    else if (/^-[ngj]$/.test(option)) {
      tests.push(natTest(option, /^\d/.test(rest[0] ?? '') ? rest.shift() : undefined));
    } else if (word !== 'conntrack') {
      if (!/^-[sdrqpf]$/.test(option) && !(hasProtocol && protocolOptions.test(option)))
        throw usageError(`unknown option \`${word}'`);
      const value = rest.shift();
      if (value === undefined) throw usageError(`option \`${word}' requires an argument`);
      hasProtocol ||= option === '-p';
      tests.push(fieldTest(option, value));
    }
  }
  if (tests.length > 0 && 'FC'.includes(verb)) throw usageError('Illegal option with this command');
  return { verb, tests };
}

const protocolOptions = /^--([sd]port|(orig|reply)-port-(src|dst)|state)$/;

function fieldTest(option: string, value: string): FlowTest {
  if (option === '-f') return () => value === 'ipv4';
  if (option === '--state') return (flow) => stateOf(flow) === value;
  if (option === '-p') {
    if (!/^(tcp|udp|icmp|udplite|sctp|dccp|gre|icmpv6|\d+)$/i.test(value))
      throw usageError(`\`${value}' unsupported protocol`);
    return ({ protocol }) => protocol === value.toLowerCase() || numbers[protocol] === +value;
  }
  const direction = /^-[rq]$|reply/.test(option) ? 'reply' : 'original';
  const isSource = /^-[sr]$|sport|src/.test(option);
  if (option.includes('port'))
    return (flow) => flow[direction][isSource ? 'sport' : 'dport'] === +value;
  if (parseCidr(value) === undefined) throw usageError(`Invalid IP address \`${value}'`);
  return (flow) => isInCidr(flow[direction][isSource ? 'src' : 'dst'], value);
}

/** `-n`, `-g` and `-j`: flows whose source, destination or either was translated, to `ip` if given. */
const natTest =
  (option: string, ip: string | undefined): FlowTest =>
  ({ original, reply }) =>
    (option !== '-g' && reply.dst !== original.src && reply.dst === (ip ?? reply.dst)) ||
    (option !== '-n' && reply.src !== original.dst && reply.src === (ip ?? reply.src));

const numbers = { tcp: 6, udp: 17, icmp: 1 };

function stateOf({ protocol, isAnswered, closedBy }: Flow): string {
  if (protocol !== 'tcp') return '';
  if (closedBy !== undefined) return closedBy === 'FIN' ? 'TIME_WAIT' : 'CLOSE';
  return isAnswered ? 'ESTABLISHED' : 'SYN_SENT';
}

function flowText(flow: Flow, now: number): string {
  const { protocol, original, reply, isAnswered, expiresAt } = flow;
  const ends = ({ src, dst, sport, dport }: Flow['reply'], icmpType: number) =>
    protocol === 'icmp'
      ? `src=${src} dst=${dst} type=${icmpType} code=0 id=${sport || dport}`
      : `src=${src} dst=${dst} sport=${sport} dport=${dport}`;
  const left = `${Math.ceil((expiresAt - now) / 1000)} ${stateOf(flow)}`.trim();
  return (
    `${protocol.padEnd(8)} ${numbers[protocol]} ${left} ${ends(original, 8)}` +
    `${isAnswered ? '' : ' [UNREPLIED]'} ${ends(reply, 0)}` +
    `${isAnswered && protocol !== 'icmp' ? ' [ASSURED]' : ''} mark=0 use=1`
  );
}
