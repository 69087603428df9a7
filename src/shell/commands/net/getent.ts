/** getent: looks up entries in /etc/passwd, /etc/group, /etc/hosts and DNS. */
import type { Program } from '../../../host/index.ts';
import { resolve } from '../../../host/net/resolver.ts';
import { command, failWith, splitLines, notSimulatedError } from '../../command.ts';

const tables = new Set(['passwd', 'group', 'hosts', 'services', 'protocols', 'networks']);

export const getent: Program = command(
  'getent',
  { simulated: '' },
  function* (process, { operands }) {
    const [table, ...keys] = operands;
    if (table === undefined) return failWith(process, 'wrong number of arguments');
    const isHosts = table === 'hosts' || /^ahosts(v4)?$/.test(table);
    if (/^(ahostsv6|aliases|ethers|g?shadow|initgroups|netgroup|rpc)$/.test(table))
      throw notSimulatedError(`the database ${table}`);
    if (!isHosts && !tables.has(table)) return failWith(process, `Unknown database: ${table}`);
    const lines = splitLines(process.files.read(`/etc/${isHosts ? 'hosts' : table}`) ?? '');
    if (keys.length === 0) {
      for (const line of lines)
        process.print(
          `${line.replace(/^(\S+)\s+/, (_, ip: string) => (isHosts ? ip.padEnd(16) : _))}\n`,
        );
      return 0;
    }
    let status = 0;
    for (const key of keys) {
      if (isHosts) {
        const ip = yield* resolve(process, key);
        if (ip === undefined) status = 2;
        else if (table === 'hosts') process.print(`${ip.padEnd(15)} ${key}\n`);
        else
          for (const kind of ['STREAM', 'DGRAM', 'RAW'])
            process.print(`${ip.padEnd(15)} ${kind.padEnd(6)} ${kind === 'STREAM' ? key : ''}\n`);
        continue;
      }
      const line = lines.find((one) => {
        const [name, , id] = one.split(':');
        return name === key || id === key;
      });
      if (line === undefined) status = 2;
      else process.print(`${line}\n`);
    }
    return status;
  },
);
