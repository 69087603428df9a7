/** The data of a Redis server, and its replies as redis-cli shows them. */
import { matchesWildcard } from '../../lib/wildcard.ts';

type Value = string | readonly string[];

/** A key, its value and, if it expires, the time of that in milliseconds since the epoch. */
type Entry = readonly [key: string, value: Value, expiresAt?: number];

const wrongType = '(error) WRONGTYPE Operation against a key holding the wrong kind of value';
const notAnInteger = '(error) ERR value is not an integer or out of range';
const syntaxError = '(error) ERR syntax error';

export const formatArrayReply = (lines: readonly string[]): string =>
  lines.length === 0 ? '(empty array)' : lines.map((line, i) => `${i + 1}) "${line}"`).join('\n');

const quoted = (value: string | undefined): string =>
  value === undefined ? '(nil)' : `"${value}"`;

const integer = (value: number | boolean): string => `(integer) ${Number(value)}`;

const isInteger = (text = ''): boolean => /^-?\d+$/.test(text);

/** The number of words of each command. As in Redis' command table, -N means at least N. */
const readCommands: Readonly<Record<string, number>> = {
  echo: 2,
  ping: -1,
  dbsize: 1,
  exists: -2,
  keys: 2,
  get: 2,
  mget: -2,
  strlen: 2,
  type: 2,
  ttl: 2,
  pttl: 2,
  llen: 2,
  lrange: 4,
};
const writeCommands: Readonly<Record<string, number>> = {
  set: -3,
  setex: 4,
  psetex: 4,
  setnx: 3,
  mset: -3,
  append: 3,
  incr: 2,
  decr: 2,
  incrby: 3,
  decrby: 3,
  del: -2,
  expire: -3,
  pexpire: -3,
  persist: 2,
  lpush: -3,
  rpush: -3,
  lpop: -2,
  rpop: -2,
  flushall: -1,
  flushdb: -1,
};

/** Whether a command modifies data. Replicas reject such commands, and leaders replicate them. */
export const isWrite = ([name = '']: readonly string[]): boolean =>
  Object.hasOwn(writeCommands, name.toLowerCase());

export class RedisStore {
  private values = new Map<string, Value>();
  private readonly expiries = new Map<string, number>();
  private readonly clock: () => number;

  /** @param clock returns the time in milliseconds since the epoch. */
  constructor(clock: () => number) {
    this.clock = clock;
  }

  get size(): number {
    return this.values.size;
  }

  /** Returns all entries, for a replica or a snapshot. */
  copy(): readonly Entry[] {
    return [...this.values].map(([key, value]): Entry => {
      const expiresAt = this.expiries.get(key);
      return expiresAt === undefined ? [key, value] : [key, value, expiresAt];
    });
  }

  /** Replaces all entries. Returns the number of those that have expired. */
  replace(entries: readonly Entry[]): number {
    this.values = new Map(entries.map(([key, value]) => [key, value]));
    this.expiries.clear();
    for (const [key, , expiresAt] of entries)
      if (expiresAt !== undefined) this.expiries.set(key, expiresAt);
    this.deleteExpired();
    return entries.length - this.size;
  }

  run(words: readonly string[]): string {
    const name = words[0]?.toLowerCase() ?? '';
    const table = isWrite(words) ? writeCommands : readCommands;
    const arity = Object.hasOwn(table, name) ? table[name] : undefined;
    if (arity === undefined) return unknownCommandReply(words);
    const isPaired = name !== 'mset' || words.length % 2 === 1;
    if (!isPaired || (arity < 0 ? words.length < -arity : words.length !== arity))
      return `(error) ERR wrong number of arguments for '${name}' command`;
    this.deleteExpired();
    const args = words.slice(1);
    return (
      this.runKeyCommand(name, args) ??
      this.runStringCommand(name, args) ??
      this.runListCommand(name, args)
    );
  }

  private deleteExpired(): void {
    for (const [key, expiresAt] of this.expiries) if (expiresAt <= this.clock()) this.delete(key);
  }

  private delete(key: string): boolean {
    this.expiries.delete(key);
    return this.values.delete(key);
  }

  private runKeyCommand(name: string, args: readonly string[]): string | undefined {
    const [key = '', time, option] = args;
    const unitMs = name.startsWith('p') ? 1 : 1000;
    const value = this.values.get(key);
    switch (name) {
      case 'echo':
      case 'ping':
        return args.length === 0 ? 'PONG' : quoted(key);
      case 'dbsize':
        return integer(this.size);
      case 'exists':
        return integer(args.filter((one) => this.values.has(one)).length);
      case 'keys':
        if (key.includes('[')) return notSimulatedReply('KEYS with brackets');
        return formatArrayReply(
          [...this.values.keys()].filter((one) => matchesWildcard(one, key)).sort(),
        );
      case 'flushall':
      case 'flushdb':
        this.replace([]);
        return 'OK';
      case 'type':
        return value === undefined ? 'none' : typeof value === 'string' ? 'string' : 'list';
      case 'del':
        return integer(args.filter((one) => this.delete(one)).length);
      case 'expire':
      case 'pexpire':
        if (option !== undefined) return notSimulatedReply(`${name.toUpperCase()} with options`);
        if (!isInteger(time)) return notAnInteger;
        if (value !== undefined) this.expiries.set(key, this.clock() + Number(time) * unitMs);
        return integer(value !== undefined);
      case 'persist':
        return integer(this.expiries.delete(key));
      case 'ttl':
      case 'pttl': {
        const expiresAt = this.expiries.get(key);
        if (expiresAt === undefined) return integer(value === undefined ? -2 : -1);
        return integer(Math.round((expiresAt - this.clock()) / unitMs));
      }
      default:
        return undefined;
    }
  }

  private runStringCommand(name: string, args: readonly string[]): string | undefined {
    const [key = '', value = '', last = ''] = args;
    switch (name) {
      case 'set':
        return this.set(name, args);
      case 'setex':
      case 'psetex':
        return this.set(name, [key, last, name === 'setex' ? 'ex' : 'px', value]);
      case 'setnx':
        return integer(this.set(name, [key, value, 'nx']) === 'OK');
      case 'mset':
        for (let i = 0; i < args.length; i += 2) this.set(name, args.slice(i, i + 2));
        return 'OK';
      case 'get':
        return this.withString(key, quoted);
      case 'mget':
        return args
          .map((one) => this.values.get(one))
          .map((found, i) => `${i + 1}) ${quoted(typeof found === 'string' ? found : undefined)}`)
          .join('\n');
      case 'append':
        return this.withString(key, (old = '') => {
          this.values.set(key, old + value);
          return integer((old + value).length);
        });
      case 'strlen':
        return this.withString(key, (old = '') => integer(old.length));
      case 'incr':
      case 'decr':
      case 'incrby':
      case 'decrby':
        return this.withString(key, (old = '0') => {
          const step = args[1] ?? '1';
          if (!isInteger(old) || !isInteger(step)) return notAnInteger;
          const next = Number(old) + (name.startsWith('incr') ? 1 : -1) * Number(step);
          this.values.set(key, String(next));
          return integer(next);
        });
      default:
        return undefined;
    }
  }

  /** Runs SET with its options. `name` is the command that the client sent. */
  private set(name: string, [key = '', value = '', ...words]: readonly string[]): string {
    const options = /^((nx|xx|get|keepttl|[ep]x(at)? \S+) )*$/;
    const text = words.map((word) => `${word.toLowerCase()} `).join('');
    const has = (option: string) => text.split(' ').includes(option);
    const [, unit, isAbsolute, time] = /([ep]x)(at)? (\S+)/.exec(text) ?? [];
    const expiryOptions = ['ex', 'px', 'exat', 'pxat', 'keepttl'].filter(has);
    if (!options.test(text) || (has('nx') && has('xx')) || expiryOptions.length > 1)
      return syntaxError;
    if (time !== undefined && !isInteger(time)) return notAnInteger;
    if (Number(time) <= 0) return `(error) ERR invalid expire time in '${name}' command`;
    const old = has('get') ? this.withString(key, quoted) : undefined;
    if (old === wrongType) return old;
    if (has(this.values.has(key) ? 'nx' : 'xx')) return old ?? '(nil)';
    this.values.set(key, value);
    if (!has('keepttl')) this.expiries.delete(key);
    if (time !== undefined)
      this.expiries.set(
        key,
        (isAbsolute ? 0 : this.clock()) + Number(time) * (unit === 'ex' ? 1000 : 1),
      );
    return old ?? 'OK';
  }

  private runListCommand(name: string, [key = '', ...more]: readonly string[]): string {
    const list = this.values.get(key) ?? [];
    if (typeof list === 'string') return wrongType;
    if (name.endsWith('pop') && more.length > 0)
      return notSimulatedReply(`${name.toUpperCase()} with a count`);
    switch (name) {
      case 'rpush':
        return this.storeList(key, [...list, ...more]);
      case 'lpush':
        return this.storeList(key, [...more.toReversed(), ...list]);
      case 'lpop':
        this.storeList(key, list.slice(1));
        return quoted(list[0]);
      case 'rpop':
        this.storeList(key, list.slice(0, -1));
        return quoted(list.at(-1));
      case 'llen':
        return integer(list.length);
      default: {
        if (!more.every(isInteger)) return notAnInteger;
        const [from = 0, to = -1] = more.map(Number);
        return formatArrayReply(list.slice(from, to === -1 ? undefined : to + 1));
      }
    }
  }

  /** Stores a list. An empty list deletes the key. */
  private storeList(key: string, list: readonly string[]): string {
    if (list.length === 0) this.delete(key);
    else this.values.set(key, list);
    return integer(list.length);
  }

  private withString(key: string, use: (value: string | undefined) => string): string {
    const value = this.values.get(key);
    return value === undefined || typeof value === 'string' ? use(value) : wrongType;
  }
}

export const notSimulatedReply = (what: string): string =>
  `(error) ERR ${what} is not simulated in Kubarium`;

/** The real commands besides the simulated ones. */
const otherCommands: string[] =
  `acl bgrewriteaof bitcount blpop brpop client cluster command copy debug discard dump eval exec expireat
  expiretime failover function geoadd getbit getdel getex getrange getset hdel hello hexists hget hgetall
  hincrby hkeys hlen hmget hmset hscan hset hsetnx hvals incrbyfloat lastsave latency lindex linsert lmove
  lolwut lrem lset ltrim memory migrate module monitor move msetnx multi object pexpireat pfadd pfcount
  psubscribe publish pubsub randomkey readonly rename renamenx replicaof restore role rpoplpush sadd scan
  scard script sdiff select setbit setrange shutdown sinter sismember slaveof slowlog smembers sort spop
  srandmember srem subscribe sunion swapdb sync time touch unlink wait watch xadd xlen xrange xread zadd
  zcard zcount zincrby zrange zrangebyscore zrank zrem zrevrange zscore help asking bitfield bitfield_ro bitop bitpos blmove
  blmpop brpoplpush bzmpop bzpopmax bzpopmin eval_ro evalsha evalsha_ro fcall fcall_ro geodist geohash geopos
  georadius georadiusbymember geosearch geosearchstore hexpire hexpireat hgetdel hgetex hincrbyfloat hpersist
  hpexpire hpttl hrandfield hsetex hstrlen httl lcs lmpop lpos lpushx pexpire pexpiretime pfmerge psetex psync pttl
  punsubscribe readwrite replconf reset rpushx sdiffstore sentinel sintercard sinterstore smismember smove sort_ro
  spublish sscan ssubscribe substr sunionstore sunsubscribe unsubscribe unwatch waitaof xack xautoclaim xclaim xdel
  xgroup xinfo xpending xreadgroup xrevrange xsetid xtrim zdiff zdiffstore zinter zintercard zinterstore zlexcount
  zmpop zmscore zpopmax zpopmin zrandmember zrangebylex zrangestore zremrangebylex zremrangebyrank
  zremrangebyscore zrevrangebylex zrevrangebyscore zrevrank zscan zunion zunionstore`.split(/\s+/);

function unknownCommandReply([name = '', ...rest]: readonly string[]): string {
  if (otherCommands.includes(name.toLowerCase())) return notSimulatedReply(name.toUpperCase());
  const args = rest.map((word) => `'${word}' `).join('');
  return `(error) ERR unknown command '${name}', with args beginning with: ${args}`;
}
