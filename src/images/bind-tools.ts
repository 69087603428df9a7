/**
 * BIND's nslookup, host and dig (bin/dig/nslookup.c, dig.c). They use the search list of
 * /etc/resolv.conf (dig only with +search).
 *
 * Simplified (Network tools): `dig` does not print the EDNS (OPT) section.
 */
import type { Process, Program } from '../host/index.ts';
import { isIp } from '../host/net/address.ts';
import { type DnsAnswer, type DnsRecord, type RecordType, reverseName } from '../host/net/dns.ts';
import { queryServer, searchCandidates, resolve, resolverConfig } from '../host/net/resolver.ts';
import type { Coroutine } from '../kernel/index.ts';
import { noteOption, programWithOptions, refuseNotSimulated } from '../host/processes/options.ts';
import { isMisspelt, wordsOf } from '../lib/language-subset.ts';

const timedOut = ';; connection timed out; no servers could be reached\n';

/** Queries the names in order. Returns the first successful answer, or else the last one. */
export function* search(
  process: Process,
  names: readonly string[],
  server: string,
  type: RecordType,
  timeoutMs = resolverConfig(process).timeoutMs,
): Coroutine<DnsAnswer | undefined> {
  let last: DnsAnswer | undefined;
  for (const name of names) {
    const answer = yield* queryServer(process, server, name, type, timeoutMs);
    if (answer === undefined) return undefined;
    last = answer;
    if (answer.code === 'NOERROR') return answer;
  }
  return last;
}

const lineOf = ({ name, type, data }: DnsRecord): string => {
  switch (type) {
    case 'A':
    case 'AAAA':
      return `Name:\t${name}\nAddress: ${data}\n`;
    case 'CNAME':
      return `${name}\tcanonical name = ${data}.\n`;
    case 'PTR':
      return `${name}\tname = ${data}.\n`;
    case 'SRV':
      return `${name}\tservice = ${data}.\n`;
    default:
      return `${name}\ttext = "${data}"\n`;
  }
};

export const bindNslookup: Program = {
  name: 'nslookup',
  *main(process) {
    const words = process.args.slice(1);
    const option = words.find((word) => /^-(type|q|query|querytype)=/.test(word));
    for (const other of words.filter((word) => word.startsWith('-') && word !== option)) {
      if (!/^-(debug|d2|vc|(retry|timeout)=\d+)$/.test(other))
        return refuseNotSimulated(process, other);
      noteOption(process, other);
    }
    const [host, given] = words.filter((word) => !word.startsWith('-'));
    const config = resolverConfig(process);
    const server = given ?? config.servers[0] ?? '127.0.0.1';
    const serverIp = isIp(server) ? server : ((yield* resolve(process, server)) ?? server);
    if (host === undefined) {
      process.printError(
        'nslookup: the interactive mode is not simulated in Kubarium. Use nslookup NAME.\n',
      );
      return 1;
    }
    const asked = option?.replace(/^.*=/, '').toUpperCase() as RecordType | undefined;
    const isAddress = isIp(host);
    let names = isAddress ? [reverseName(host)] : searchCandidates(host, config);
    const types: readonly RecordType[] = isAddress ? ['PTR'] : asked ? [asked] : ['A', 'AAAA'];
    let text = '';
    for (const type of types) {
      const answer = yield* search(process, names, serverIp, type);
      if (answer === undefined) {
        process.print(`${timedOut}\n`);
        return 1;
      }
      if (answer.code !== 'NOERROR') {
        process.print(`Server:\t\t${server}\nAddress:\t${serverIp}#53\n\n${text}`);
        process.print(
          `** server can't find ${type === types[0] ? host : answer.name}: ${answer.code}\n\n`,
        );
        return 1;
      }
      if (text === '' && !answer.isAuthoritative) text = 'Non-authoritative answer:\n';
      text += answer.records.map(lineOf).join('');
      // The AAAA query is only for the name that was found, or for the target of its alias.
      names = [answer.records.findLast((one) => one.type === 'CNAME')?.data ?? answer.name];
    }
    if (text === '') text = `*** Can't find ${host}: No answer\n`;
    process.print(`Server:\t\t${server}\nAddress:\t${serverIp}#53\n\n${text}\n`);
    return 0;
  },
};

/** The query options of dig that are simulated, or that name its behaviour here. */
const queryOptions =
  /^\+(short|(no)?search|noall|answer|recurse|no(tcp|edns|cookie|dnssec)|(time(out)?|tries|retry)=\d+)$/;

/** The query options that change only the layout or the query's details. They get a note. */
const notedQueryOptions =
  /^\+((no)?(additional|authority|cmd|comments|question|stats|multi(line)?|ttl(id|units)|class|identify)|bufsize=\d+|dnssec|nsid|tcp)$/;

const commonQueryOptions = wordsOf('answer dnssec recurse retry search short timeout trace tries');

export const dig = programWithOptions(
  'dig',
  {
    simulated: 'q= t= x=',
    noEffect: '4 c=IN|in p=53 r',
    unknown: (written) => `Invalid option: ${written}`,
  },
  function* (process, { operands: words, value }) {
    const isBrief = words.includes('+short') || words.includes('+noall');
    const hidesSection = (word: string) =>
      /^\+no(additional|authority|cmd|comments|question|stats)$/.test(word);
    for (const word of words) {
      if (!word.startsWith('+') || queryOptions.test(word) || (isBrief && hidesSection(word)))
        continue;
      const option = word.replace(/^\+(no)?|=.*/g, '');
      // dig accepts the start of an option's name.
      if (
        isMisspelt(option, commonQueryOptions) &&
        !commonQueryOptions.some((one) => one.startsWith(option))
      ) {
        process.printError(`Invalid option: ${word}\n`);
        return 1;
      }
      if (!notedQueryOptions.test(word)) return refuseNotSimulated(process, word);
      noteOption(process, word);
    }
    const setting = (name: string) =>
      words.find((word) => word.startsWith(`+${name}`))?.split('=')[1];
    const config = resolverConfig(process);
    const at = words.find((word) => word.startsWith('@'))?.slice(1);
    const server = at ?? config.servers[0] ?? '127.0.0.1';
    const serverIp = isIp(server) ? server : ((yield* resolve(process, server)) ?? server);
    const reversed = value('x');
    const plain = words.filter((word) => !/^[+@]/.test(word));
    const isType = (word: string) => /^(A|AAAA|SRV|PTR|CNAME|NS|TXT|SOA|MX|ANY)$/i.test(word);
    const type = (
      reversed !== undefined ? 'PTR' : (value('t') ?? plain.find(isType) ?? 'A').toUpperCase()
    ) as RecordType;
    if (plain.filter((word) => !isType(word) && !/^IN$/i.test(word)).length > 1)
      return refuseNotSimulated(process, 'more than one query');
    const asked = value('q') ?? plain.find((word) => !isType(word)) ?? '.';
    const name = reversed === undefined ? asked : reverseName(reversed);
    const names = words.includes('+search')
      ? searchCandidates(name, config)
      : [name.replace(/\.$/, '')];
    const before = process.site.now;
    const timeoutMs = Number(setting('time')) * 1000 || undefined;
    let answer: DnsAnswer | undefined;
    for (
      let left = Number(setting('tries')) || Number(setting('retry')) + 1 || 1;
      answer === undefined && left > 0;
      left--
    )
      answer = yield* search(process, names, serverIp, type, timeoutMs);
    const isShort = words.includes('+short');
    if (answer === undefined) {
      process.print(
        isShort
          ? timedOut
          : `\n; <<>> DiG 9.16 <<>> ${process.args.slice(1).join(' ')}\n${timedOut}`,
      );
      return 9;
    }
    if (isShort) process.print(answer.records.map((one) => `${dataOf(one)}\n`).join(''));
    else if (words.includes('+noall'))
      process.print(words.includes('+answer') ? recordLines(answer) : '');
    else
      process.print(
        longAnswer(
          process.args.slice(1).join(' '),
          answer,
          type,
          serverIp,
          process.site.now - before,
        ),
      );
    return 0;
  },
);

export const bindHost = programWithOptions(
  'host',
  { simulated: 't= W=', noEffect: '4', noted: 'd R= T v' },
  function* (process, { operands: [name, given], value }) {
    const asked = value('t');
    if (name === undefined) {
      process.printError('Usage: host [-t type] hostname [server]\n');
      return 1;
    }
    const config = resolverConfig(process);
    const server = given ?? config.servers[0] ?? '127.0.0.1';
    const serverIp = isIp(server) ? server : ((yield* resolve(process, server)) ?? server);
    const names = isIp(name) ? [reverseName(name)] : searchCandidates(name, config);
    const type = (isIp(name) ? 'PTR' : (asked?.toUpperCase() ?? 'A')) as RecordType;
    const answer = yield* search(
      process,
      names,
      serverIp,
      type,
      Number(value('W')) * 1000 || undefined,
    );
    if (answer === undefined) {
      process.print(timedOut);
      return 1;
    }
    if (given !== undefined)
      process.print(`Using domain server:\nName: ${given}\nAddress: ${serverIp}#53\nAliases: \n\n`);
    if (answer.code !== 'NOERROR') {
      const number = { NXDOMAIN: 3, SERVFAIL: 2, NOTIMP: 4, REFUSED: 5 }[answer.code];
      process.print(`Host ${name} not found: ${number}(${answer.code})\n`);
      return 1;
    }
    const verbs: Record<string, string> = {
      A: 'has address',
      CNAME: 'is an alias for',
      PTR: 'domain name pointer',
    };
    for (const one of answer.records)
      process.print(`${one.name} ${verbs[one.type] ?? `has ${one.type} record`} ${dataOf(one)}\n`);
    return 0;
  },
);

/** Returns a record's data. Names are fully qualified, with a trailing dot. */
const dataOf = ({ type, data }: DnsRecord): string =>
  ['SRV', 'PTR', 'CNAME', 'NS'].includes(type) ? `${data.replace(/\.$/, '')}.` : data;

export const recordLines = ({ records }: Pick<DnsAnswer, 'records'>): string =>
  records.map((one) => `${one.name}.\t${one.ttl}\tIN\t${one.type}\t${dataOf(one)}\n`).join('');

function longAnswer(
  words: string,
  { code, id, name, records, isAuthoritative }: DnsAnswer,
  type: RecordType,
  server: string,
  ms: number,
): string {
  const flags = `qr ${isAuthoritative ? 'aa ' : ''}rd${isAuthoritative ? '' : ' ra'}`;
  const answers = recordLines({ records });
  return (
    `\n; <<>> DiG 9.16 <<>> ${words}\n;; global options: +cmd\n;; Got answer:\n` +
    `;; ->>HEADER<<- opcode: QUERY, status: ${code}, id: ${id}\n` +
    `;; flags: ${flags}; QUERY: 1, ANSWER: ${records.length}, AUTHORITY: 0, ADDITIONAL: 0\n\n` +
    `;; QUESTION SECTION:\n;${name}.\t\tIN\t${type}\n\n` +
    (records.length === 0 ? '' : `;; ANSWER SECTION:\n${answers}\n`) +
    `;; Query time: ${Math.round(ms)} msec\n;; SERVER: ${server}#53(${server})\n\n`
  );
}
