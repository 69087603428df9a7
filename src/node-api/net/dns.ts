/** The modules `dns` and `dns/promises`. */
import type { DnsRecord, NetworkFailure } from '../../images/node/calls/network/protocol.ts';
import { callHost } from '../engine.ts';
import {
  type Callback,
  checkCallback,
  invalidType,
  missingFunctions,
  nodeError,
  notSimulated,
} from '../errors.ts';
import { Handle, onHostEvent } from '../event-loop.ts';
import { isIP } from './addresses.ts';
import { errorOf } from './transfer.ts';

type Answer = string[] | DnsRecord[];

const waiting = new Map<number, (answer: Answer | NetworkFailure) => void>();

onHostEvent('dnsAnswer', (id: number, answer: Answer | NetworkFailure) => {
  waiting.get(id)?.(answer);
  waiting.delete(id);
});

const ask = (name: unknown, type?: string): Promise<Answer> =>
  new Promise((fulfil, reject) => {
    if (typeof name !== 'string') throw invalidType('hostname', 'string', name);
    const id = callHost<number>('queryDns', name, type);
    const handle = new Handle();
    waiting.set(id, (answer) => {
      handle.close();
      if (Array.isArray(answer)) fulfil(answer);
      else reject(errorOf(answer));
    });
  });

interface Address {
  readonly address: string;
  readonly family: number;
}

async function lookup(
  name: string,
  given?: number | { family?: number; all?: boolean },
): Promise<Address | Address[]> {
  const options = typeof given === 'number' ? { family: given } : given;
  if (options?.family === 6 && !isIP(name))
    throw nodeError('ENOTFOUND', `getaddrinfo ENOTFOUND ${name}`);
  const addresses = isIP(name) ? [name] : ((await ask(name)) as string[]);
  const found = addresses.map((address) => ({ address, family: isIP(address) }));
  return options?.all ? found : (found[0] as Address);
}

function recordValue({ type, data }: DnsRecord): unknown {
  if (type === 'TXT') return [data.replace(/^"(.*)"$/, '$1')];
  if (type !== 'SRV') return data;
  const [priority, weight, port, name] = data.split(' ');
  return { name, port: Number(port), priority: Number(priority), weight: Number(weight) };
}

async function resolve(name: string, type = 'A', options?: { ttl?: boolean }): Promise<unknown[]> {
  if (!/^(A|AAAA|CNAME|NS|PTR|SRV|TXT)$/.test(type))
    throw notSimulated(`The DNS record type ${type}`);
  const records = (await ask(name, type)) as DnsRecord[];
  return records.map(options?.ttl ? ({ data, ttl }) => ({ address: data, ttl }) : recordValue);
}

const resolverFor =
  (type: string) =>
  (name: string, options?: { ttl?: boolean }): Promise<unknown[]> =>
    resolve(name, type, options);

const queries = {
  lookup,
  resolve,
  resolve4: resolverFor('A'),
  resolve6: resolverFor('AAAA'),
  resolveCname: resolverFor('CNAME'),
  resolveNs: resolverFor('NS'),
  resolvePtr: resolverFor('PTR'),
  resolveSrv: resolverFor('SRV'),
  resolveTxt: resolverFor('TXT'),
  reverse: (ip: string): Promise<unknown[]> =>
    resolve(`${ip.split('.').reverse().join('.')}.in-addr.arpa`, 'PTR'),
};

function withCallback(query: (...args: never[]) => Promise<Address | unknown[]>): Callback {
  const start = (...args: unknown[]): void => {
    const done = checkCallback(args.pop());
    query(...(args as never[])).then(
      (found) =>
        process.nextTick(
          done,
          null,
          ...(Array.isArray(found) ? [found] : [found.address, found.family]),
        ),
      (error: unknown) => process.nextTick(done, error),
    );
  };
  return Object.assign(start, { [Symbol.for('nodejs.util.promisify.custom')]: query });
}

const shared = {
  ...missingFunctions(
    'dns.',
    'Resolver setServers lookupService resolveAny resolveCaa resolveMx resolveNaptr resolveSoa',
  ),
  ...Object.fromEntries(
    ['NODATA', 'NOTFOUND', 'REFUSED', 'SERVFAIL', 'TIMEOUT'].map((name) => [name, `E${name}`]),
  ),
  getServers: (): string[] => callHost('nameServers'),
  /** Every order is the same, since all addresses are IPv4. */
  setDefaultResultOrder(): void {},
};

export const dnsPromises = { ...shared, ...queries };

export const dns = {
  ...shared,
  ...Object.fromEntries(
    Object.entries(queries).map(([name, query]) => [name, withCallback(query)]),
  ),
  promises: dnsPromises,
};
