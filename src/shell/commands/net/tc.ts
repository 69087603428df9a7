/**
 * `tc qdisc … dev eth0 root netem delay 200ms 20ms loss 10%` (iproute2 6.1): adds delay and packet
 * loss to the outgoing traffic of a machine or a Pod.
 *
 * Simplified (Network tools): `tc` has only the qdisc `netem`, with `delay` and `loss`, on `eth0`.
 */
import type { Process, Program } from '../../../host/index.ts';
import type { Device } from '../../../host/net/device.ts';
import type { Namespace } from '../../../host/net/namespace.ts';
import { Netem, type NetemSettings } from '../../../host/net/netem.ts';
import { netemOf, qdiscOf } from './link-state.ts';
import { notSimulatedError } from '../../command.ts';
import { NetCommandError, isNetAdmin, netCommand } from './net-command.ts';
import { beforeChange } from '../../../host/processes/command-tracer.ts';

export const tc: Program = netCommand('tc', function* (process, net) {
  const [object = '', verb = 'show', ...rest] = process.args.slice(1);
  if (object === '' || !'qdisc'.startsWith(object)) {
    if (/^(-|$|class|filter|chain|action|monitor|exec|help)/.test(object))
      throw notSimulatedError(object || 'the usage', 1);
    throw new NetCommandError(`Object "${object}" is unknown, try "tc help".`, 1);
  }
  const [, name] = rest.includes('dev') ? rest.splice(rest.indexOf('dev'), 2) : [];
  const device = net.devices.get(name ?? '');
  if (name !== undefined && device === undefined)
    throw new NetCommandError(`Cannot find device "${name}"`, 1);
  if (/^(sh|show|list|ls)$/.test(verb)) {
    if (rest.some((word) => word !== 'root')) throw notSimulatedError(rest.join(' '), 1);
    for (const one of device === undefined ? net.devices.values() : [device])
      process.print(formatQdisc(process, one, device === undefined));
    return;
  }
  if (!/^(add|change|replace|del|delete)$/.test(verb))
    throw new NetCommandError(`Command "${verb}" is unknown, try "tc qdisc help".`, 255);
  if (!isNetAdmin(process))
    throw new NetCommandError('RTNETLINK answers: Operation not permitted', 2);
  if (device === undefined) throw new NetCommandError('RTNETLINK answers: No such device', 2);
  changeQdisc(process, net, device, [verb, ...rest]);
});

function changeQdisc(process: Process, net: Namespace, device: Device, words: string[]): void {
  const [verb = '', parent, kind, ...options] = words;
  const exists = qdiscOf(process, device) === 'netem';
  const refusal = (message: string) => new NetCommandError(`Error: ${message}`, 2);
  const isDeletion = verb.startsWith('del');
  if (parent !== 'root') throw notSimulatedError('a qdisc that is not "root"', 1);
  if (isDeletion && !exists) throw refusal('Cannot delete qdisc with handle of zero.');
  if (!isDeletion && kind !== 'netem') throw notSimulatedError(`"root ${kind ?? ''}"`, 1);
  const settings = parseNetem(isDeletion ? [] : options);
  if (device.name !== 'eth0') throw notSimulatedError(`netem on ${device.name}`, 1);
  if (verb === 'add' && exists) throw refusal('Exclusivity flag on, cannot modify.');
  if (verb === 'change' && !exists)
    throw refusal('Qdisc not found. To create specify NLM_F_CREATE flag.');
  beforeChange({ snapshot: () => formatQdisc(process, device, false) });
  if (!net.isHost) net.netem ??= new Netem(process.site, net.name);
  Object.assign(netemOf(process) as NetemSettings, settings);
}

function parseNetem(words: string[]): NetemSettings {
  const settings = { loss: 0, extraDelayMs: 0, jitterMs: 0 };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === 'delay' || word === 'latency') {
      const delay = msOf(words.shift() ?? '');
      const jitter = /^\d/.test(words[0] ?? '') ? msOf(words.shift() ?? '') : 0;
      if (delay === undefined || jitter === undefined)
        throw new NetCommandError('Illegal "latency"', 1);
      Object.assign(settings, { extraDelayMs: delay, jitterMs: jitter });
    } else if (word === 'loss' || word === 'drop') {
      if (words[0] === 'random') words.shift();
      if (/^(state|gemodel)$/.test(words[0] ?? '')) throw notSimulatedError(`loss ${words[0]}`, 1);
      settings.loss = Number(words.shift()?.replace(/%$/, '')) / 100;
      if (!(settings.loss >= 0 && settings.loss <= 1))
        throw new NetCommandError('Illegal "loss percent"', 1);
    } else if (/^\d/.test(word)) throw notSimulatedError('a correlation', 1);
    else if (/^(limit|distribution|corrupt|duplicate|ecn|reorder|gap|rate|slot)$/.test(word))
      throw notSimulatedError(`netem ${word}`, 1);
    else throw new NetCommandError(`What is "${word}"?`, 1);
  }
  return settings;
}

/** Parses `200ms`, `1s` or `500us` into ms. A bare number is in microseconds. */
function msOf(text: string): number | undefined {
  const [, amount, unit = 'us'] = /^(\d+(?:\.\d+)?)(s|ms|us)?$/.exec(text) ?? [];
  if (amount === undefined) return undefined;
  return Number(amount) * ({ s: 1000, ms: 1, us: 0.001 }[unit] ?? 1);
}

function formatQdisc(process: Process, device: Device, isNamed: boolean): string {
  const kind = qdiscOf(process, device);
  const handle = kind === 'netem' ? '8001' : '0';
  const head = `qdisc ${kind} ${handle}:${isNamed ? ` dev ${device.name}` : ''} root refcnt 2 `;
  if (kind === 'noqueue') return `${head}\n`;
  if (kind === 'fq_codel') return `${head}limit 10240p flows 1024 quantum 1514 \n`;
  const { extraDelayMs, jitterMs, loss } = netemOf(process) as NetemSettings;
  const delay = extraDelayMs > 0 ? ` delay ${extraDelayMs}ms` : '';
  const jitter = jitterMs > 0 ? `  ${jitterMs}ms` : '';
  const lost = loss > 0 ? ` loss ${Number((loss * 100).toFixed(3))}%` : '';
  return `${head}limit 1000${delay}${jitter}${lost}\n`;
}
