/** The data of a Redis server, and its replies as redis-cli shows them. */

type Value = string | readonly string[];

const wrongType = '(error) WRONGTYPE Operation against a key holding the wrong kind of value';

export const formatArrayReply = (lines: readonly string[]): string =>
  lines.length === 0 ? '(empty array)' : lines.map((line, i) => `${i + 1}) "${line}"`).join('\n');

const quoted = (value: string | undefined): string =>
  value === undefined ? '(nil)' : `"${value}"`;

const writeCommands = [
  'set',
  'mset',
  'setnx',
  'incr',
  'decr',
  'incrby',
  'del',
  'lpush',
  'rpush',
  'lpop',
  'rpop',
  'flushall',
  'append',
];

/** Whether a command modifies data. Replicas reject such commands, and leaders replicate them. */
export const isWrite = ([name = '']: readonly string[]): boolean =>
  writeCommands.includes(name.toLowerCase());

export class RedisStore {
  private values = new Map<string, Value>();

  get size(): number {
    return this.values.size;
  }

  /** Returns all entries, for a replica. */
  copy(): readonly (readonly [string, Value])[] {
    return [...this.values];
  }

  /** Replaces all entries with a leader's. */
  replace(entries: readonly (readonly [string, Value])[]): void {
    this.values = new Map(entries);
  }

  run(words: readonly string[]): string {
    const [name = '', key = '', value = ''] = words;
    switch (name.toLowerCase()) {
      case 'echo':
        return quoted(key);
      case 'ping':
        return key === '' ? 'PONG' : quoted(key);
      case 'dbsize':
        return `(integer) ${this.values.size}`;
      case 'exists':
        return `(integer) ${this.values.has(key) ? 1 : 0}`;
      case 'keys':
        return formatArrayReply([...this.values.keys()].sort());
      case 'flushall':
        this.values.clear();
        return 'OK';
      case 'set':
        if (words.length > 3) return notSimulatedReply('SET with options');
        this.values.set(key, value);
        return 'OK';
      case 'get':
        return this.text(key, quoted);
      case 'append':
        return this.text(key, (old = '') => {
          this.values.set(key, old + value);
          return `(integer) ${(old + value).length}`;
        });
      case 'setnx':
        if (this.values.has(key)) return '(integer) 0';
        this.values.set(key, value);
        return '(integer) 1';
      case 'mset':
        for (let i = 1; i + 1 < words.length; i += 2)
          this.values.set(words[i] as string, words[i + 1] as string);
        return 'OK';
      case 'mget':
        return words
          .slice(1)
          .map((one, i) => `${i + 1}) ${this.text(one, quoted)}`)
          .join('\n');
      case 'strlen':
        return this.text(key, (old = '') => `(integer) ${old.length}`);
      case 'type':
        return this.values.has(key)
          ? typeof this.values.get(key) === 'string'
            ? 'string'
            : 'list'
          : 'none';
      case 'incr':
      case 'decr':
      case 'incrby':
        return this.text(key, (old = '0') => {
          const step = { incr: 1, decr: -1 }[name.toLowerCase()] ?? Number(value);
          const next = Number(old) + step;
          if (!Number.isInteger(next)) return '(error) ERR value is not an integer or out of range';
          this.values.set(key, String(next));
          return `(integer) ${next}`;
        });
      case 'del':
        return `(integer) ${words.slice(1).filter((one) => this.values.delete(one)).length}`;
      default:
        return this.list(name, key, words);
    }
  }

  private list(name: string, key: string, words: readonly string[]): string {
    const list = this.values.get(key) ?? [];
    const more = words.slice(2);
    if (!/^[lr](push|pop)$|^l(range|len)$/i.test(name)) return unknown(words);
    if (typeof list === 'string') return wrongType;
    switch (name.toLowerCase()) {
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
        return `(integer) ${list.length}`;
      default: {
        const [from = 0, to = -1] = more.map(Number);
        return formatArrayReply(list.slice(from, to === -1 ? undefined : to + 1));
      }
    }
  }

  /** Stores a list. An empty list deletes the key. */
  private storeList(key: string, list: readonly string[]): string {
    if (list.length === 0) this.values.delete(key);
    else this.values.set(key, list);
    return `(integer) ${list.length}`;
  }

  private text(key: string, use: (value: string | undefined) => string): string {
    const value = this.values.get(key);
    return value === undefined || typeof value === 'string' ? use(value) : wrongType;
  }
}

export const notSimulatedReply = (what: string): string =>
  `(error) ERR ${what} is not simulated in Kubarium`;

/** The real commands that people may type, besides the simulated ones. */
const otherCommands = (): string[] =>
  `acl bgrewriteaof blpop brpop client cluster command copy debug decrby discard dump eval exec expire
  expireat flushdb getdel getex getrange getset hdel hello hexists hget hgetall hincrby hkeys hlen hmget
  hmset hset hvals incrbyfloat lastsave latency lindex linsert lmove lrem lset ltrim memory module monitor
  move multi object persist pexpire pfadd pfcount psubscribe pttl publish randomkey rename replicaof role
  sadd scan scard script select setex shutdown sismember slaveof slowlog smembers sort spop srem subscribe
  time ttl unlink wait watch xadd xlen xrange xread zadd zcard zincrby zrange zrank zrem zscore`.split(
    /\s+/,
  );

function unknown([name = '', ...rest]: readonly string[]): string {
  if (otherCommands().includes(name.toLowerCase())) return notSimulatedReply(name.toUpperCase());
  const args = rest.map((word) => `'${word}' `).join('');
  return `(error) ERR unknown command '${name}', with args beginning with: ${args}`;
}
