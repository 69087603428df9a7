/** The `template` plugin: answers from Go templates. Upstream: plugin/template. */
import { isIp } from '../../host/net/address.ts';
import type { DnsQuery, DnsRecord, RecordType, ResponseCode } from '../../host/net/dns.ts';
import {
  type ParsedTemplate,
  TemplateError,
  TemplateRunner,
  parseTemplate,
} from '../../lib/go-template/index.ts';
import type { Json } from '../../lib/json.ts';
import {
  CorefileError,
  type Directive,
  argumentError,
  fallsThrough,
  matchZone,
} from './corefile.ts';
import type { PluginAnswer } from './hosts.ts';
import { compilePattern } from './rewrite.ts';

export interface DnsTemplate {
  readonly plugin: Directive;
  readonly patterns: readonly RegExp[];
  readonly answers: readonly ParsedTemplate[];
  readonly code: ResponseCode;
}

const isRecordType = (word: string): boolean =>
  /^(A|AAAA|ANY|CAA|CNAME|DNAME|DNSKEY|DS|HINFO|HTTPS|MX|NAPTR|NS|PTR|RRSIG|SOA|SRV|SSHFP|SVCB|TLSA|TXT|URI)$/.test(
    word,
  );

export function parseTemplatePlugin(plugin: Directive): DnsTemplate {
  const { args, block, line } = plugin;
  const [recordClass, type] = args;
  if (recordClass !== undefined && !/^(IN|CS|CH|HS|NONE|ANY)$/.test(recordClass))
    throw new CorefileError(`invalid query class ${recordClass}`, line);
  if (type === undefined) throw argumentError(plugin);
  if (!isRecordType(type)) throw new CorefileError(`invalid RR class ${type}`, line);
  const parseAll = <T>(name: string, parse: (text: string, at: number) => T): T[] =>
    block
      .filter((option) => option.name === name)
      .flatMap((option) => {
        if (option.args.length === 0) throw argumentError(option);
        return option.args.map((text) => parse(text, option.line));
      });
  return {
    plugin,
    patterns: parseAll('match', parsePattern),
    answers: parseAll('answer', parseAnswer),
    code: parseAll('rcode', parseCode).at(-1) ?? 'NOERROR',
  };
}

function parsePattern(text: string, line: number): RegExp {
  const pattern = compilePattern(text);
  if (pattern !== undefined) return pattern;
  throw new CorefileError(`could not parse regex: ${text}, error parsing regexp`, line);
}

function parseAnswer(text: string, line: number): ParsedTemplate {
  if (/\bparseInt\b|\.(Meta|Message|Question|Remote)\b/.test(text))
    throw new CorefileError(`Kubarium does not simulate a function or field in ${text}`);
  try {
    return parseTemplate(text);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw new CorefileError(`could not compile template: ${text}, ${error.message}`, line);
  }
}

function parseCode(text: string, line: number): ResponseCode {
  if (/^(NOERROR|NXDOMAIN|SERVFAIL|REFUSED|NOTIMP)$/.test(text)) return text as ResponseCode;
  if (/^(FORMERR|YXDOMAIN|[YN]XRRSET|NOTAUTH|NOTZONE|BAD[A-Z]+)$/.test(text))
    throw new CorefileError(`Kubarium does not simulate the rcode ${text}`);
  throw new CorefileError(`unknown rcode ${text}`, line);
}

/** Answers from the first template that matches. Returns a message if its answer is no record. */
export function fromTemplates(
  templates: readonly DnsTemplate[],
  serverZones: readonly string[],
  { name: asked, recordType }: DnsQuery,
): PluginAnswer | string {
  const name = asked.toLowerCase();
  for (const { plugin, patterns, answers, code } of templates) {
    const [recordClass = '', type = '', ...zones] = plugin.args;
    const zone = matchZone(zones.length > 0 ? zones : serverZones, name);
    const isType = [type, recordType].includes('ANY') || type === recordType;
    if (zone === undefined || !isType || !/^(IN|ANY)$/.test(recordClass)) continue;
    const found = (patterns.length > 0 ? patterns : [/.*/])
      .map((pattern) => pattern.exec(`${name}.`))
      .find((match) => match !== null);
    if (found === undefined) {
      if (fallsThrough(plugin, name)) continue;
      return { code: 'SERVFAIL', records: [] };
    }
    const Match = Array.from(found, (group) => group ?? '');
    const Group = { ...Object.fromEntries(Match.entries()), ...found.groups };
    const Zone = zone === '.' ? zone : `${zone}.`;
    const data = { Name: `${name}.`, Zone, Class: 'IN', Type: recordType, Match, Group };
    const records = answers.map((answer) => recordOf(answer, data));
    return (
      records.find((one) => typeof one === 'string') ?? { code, records: records as DnsRecord[] }
    );
  }
  return undefined;
}

/** Runs a template and parses its result, such as `web.example. 60 IN A 10.0.0.1`. */
function recordOf(template: ParsedTemplate, data: Json): DnsRecord | string {
  let text: string;
  try {
    text = new TemplateRunner(template, true).run(data).trim();
  } catch (error) {
    if (error instanceof TemplateError) return `template: answer: ${error.message}`;
    throw error;
  }
  const [name = '', ...words] = text.split(/\s+/);
  const at = words.findIndex(isRecordType);
  if (at < 0) return `dns: not a TTL: "${words[0] ?? ''}" at line: 1`;
  const type = words[at] as RecordType;
  const value = words.slice(at + 1).join(' ');
  if (type === 'A' && !isIp(value)) return `dns: bad A A: "${value}" at line: 1`;
  const ttl = Number(words.slice(0, at).find((word) => /^\d+$/.test(word)) ?? 3_600);
  return { name: name.replace(/\.$/, ''), type, ttl, data: value.replace(/^"(.*)"$|\.$/, '$1') };
}
