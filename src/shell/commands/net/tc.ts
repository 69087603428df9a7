/**
 * `tc qdisc … dev eth0 root netem delay 200ms 20ms loss 10%` (iproute2 6.1): adds delay and packet
 * loss to the machine's outgoing traffic. No other qdiscs are simulated.
 */
import type { Process, Program } from '../../../host/index.ts';
import { type Nic, stackOf } from '../../../host/net/index.ts';
import { failWith } from '../../command.ts';
import { netNamespaceOf } from './ip.ts';

export const tc: Program = {
  name: 'tc',
  *main(process) {
    const [object = '', verb = 'show', ...rest] = process.args.slice(1);
    const net = netNamespaceOf(process);
    const device = rest[rest.indexOf('dev') + 1];
    if (object !== 'qdisc' && object !== 'q') {
      return failWith(process, `only "qdisc" is simulated, not "${object}"`);
    }
    const { nic } = stackOf(process);
    if (['show', 'list', 'ls'].includes(verb)) {
      process.print(formatQdiscs(nic));
      return 0;
    }
    if (device !== 'eth0' || !net.isHost) {
      process.printError(`Cannot find device "${device ?? ''}"\n`);
      return 1;
    }
    if (verb === 'del' || verb === 'delete') {
      if (isPlain(nic)) {
        process.printError('Error: Cannot delete qdisc with handle of zero.\n');
        return 2;
      }
      nic.reset();
      return 0;
    }
    return applyNetem(process, nic, rest);
  },
};

const isPlain = ({ loss, extraDelayMs, jitterMs }: Nic): boolean =>
  loss === 0 && extraDelayMs === 0 && jitterMs === 0;

function applyNetem(process: Process, nic: Nic, words: readonly string[]): number {
  const from = words.indexOf('netem');
  if (from < 0) return failWith(process, 'only "netem" is simulated');
  const given = words.slice(from + 1);
  const after = (name: string, place = 1) =>
    given.includes(name) ? (given[given.indexOf(name) + place] ?? '') : undefined;
  const delay = after('delay');
  const loss = after('loss');
  const delayMs = delay === undefined ? 0 : msOf(delay);
  const lost = loss === undefined ? 0 : Number(loss.replace(/%$/, '')) / 100;
  if (delayMs === undefined || !(lost >= 0 && lost <= 1)) {
    process.printError(`Illegal "${delayMs === undefined ? 'latency' : 'loss percent'}"\n`);
    return 1;
  }
  nic.extraDelayMs = delayMs;
  nic.jitterMs = msOf(after('delay', 2) ?? '') ?? 0;
  nic.loss = lost;
  return 0;
}

/** Parses `200ms`, `1s` or `500us` into ms. A bare number is in microseconds. */
function msOf(text: string): number | undefined {
  const [, amount, unit = 'us'] = /^(\d+(?:\.\d+)?)(s|ms|us)?$/.exec(text) ?? [];
  if (amount === undefined) return undefined;
  return Number(amount) * ({ s: 1000, ms: 1, us: 0.001 }[unit] ?? 1);
}

function formatQdiscs(nic: Nic): string {
  const lo = 'qdisc noqueue 0: dev lo root refcnt 2 \n';
  if (isPlain(nic)) {
    return `${lo}qdisc fq_codel 0: dev eth0 root refcnt 2 limit 10240p flows 1024 quantum 1514 \n`;
  }
  const delay = nic.extraDelayMs > 0 ? ` delay ${nic.extraDelayMs}ms` : '';
  const jitter = nic.jitterMs > 0 ? `  ${nic.jitterMs}ms` : '';
  const loss = nic.loss > 0 ? ` loss ${Number((nic.loss * 100).toFixed(3))}%` : '';
  return `${lo}qdisc netem 8001: dev eth0 root refcnt 2 limit 1000${delay}${jitter}${loss}\n`;
}
