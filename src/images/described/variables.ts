/** The variables of a described program, and the placeholders and patterns that read them. */
import type { Process } from '../../host/index.ts';
import type { HttpRequest } from '../../host/net/http.ts';
import type { Connection } from '../../host/net/socket.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { decodeForm } from '../../lib/web/html-form.ts';
import { matchesWildcard } from '../../lib/wildcard.ts';
import { pathOf } from '../http-server.ts';
import { slashTime } from '../log-times.ts';
import type { TextMap } from './description.ts';

/** The most characters that placeholders add to one text. */
export const maxValueLength = 262_144;

export const placeholder = /\$\{([\w.]+)(?::-([^{}]*))?\}/g;

const computed = new Map<string, (process: Process) => string>([
  ['time', ({ site }) => formatTime(site.clock)],
  ['logTime', ({ site }) => slashTime(site.clock)],
  ['seconds', ({ site, startedAt }) => String(Math.round(site.now - startedAt) / 1000)],
  ['ip', ({ net }) => net.ip ?? '127.0.0.1'],
  ['random', ({ random }) => String(random.below(100))],
  ['uuid', ({ random }) => random.uuid()],
]);

/** Replaces `${NAME}` and `${NAME:-default}`. Values are not searched for placeholders again. */
export function fillPlaceholders(
  text: string,
  valueOf: (name: string) => string | undefined,
): string {
  let room = maxValueLength;
  return text.replace(placeholder, (_, name: string, fallback: string = '') => {
    const value = (valueOf(name) || fallback).slice(0, room);
    room -= value.length;
    return value;
  });
}

/** The variables that one list of rows sees. */
export class Variables {
  /** Those of the process: its defaults, environment and flags, and what rows have set. */
  readonly shared: Map<string, string>;
  /** Those of the request, and the results of earlier rows. */
  readonly local: Map<string, string>;
  private readonly process: Process;

  constructor(process: Process, shared: Map<string, string>, local = new Map<string, string>()) {
    this.process = process;
    this.shared = shared;
    this.local = local;
  }

  get(name: string): string {
    return (
      this.local.get(name) ?? this.shared.get(name) ?? computed.get(name)?.(this.process) ?? ''
    );
  }

  fill(text: string, escape = (value: string): string => value): string {
    return fillPlaceholders(text, (name) => escape(this.get(name)));
  }

  /** Whether each variable matches its pattern: `a|b`, wildcards, `>N` or `<N`. */
  match(patterns: TextMap): boolean {
    return Object.entries(patterns).every(([name, pattern]) => {
      const value = this.get(name);
      return pattern.split('|').some((one) => this.matchOne(value, one));
    });
  }

  /** Returns the environment for a shell command. It has the computed variables that the command names. */
  environmentFor(command: string): TextMap {
    const named = [...computed.keys()].filter((name) => command.includes(name));
    const values = named.map((name) => [name, this.get(name)] as const);
    return Object.fromEntries([...values, ...this.shared, ...this.local]);
  }

  private matchOne(value: string, pattern: string): boolean {
    if (pattern === '*') return true;
    const filled = this.fill(pattern);
    if (pattern.startsWith('>')) return Number(value) > parseFloat(filled.slice(1));
    if (pattern.startsWith('<')) return Number(value) < parseFloat(filled.slice(1));
    if (!/[*?]/.test(pattern)) return value === filled;
    return matchesWildcard(value.replaceAll(/[\r\n]/g, ' '), filled);
  }
}

function decodePath(path: string): string {
  try {
    return decodeURI(path);
  } catch {
    return path;
  }
}

export function requestVariables(
  request: HttpRequest,
  { local, remote }: Connection,
): Map<string, string> {
  const { method, path: url, headers, body } = request;
  const path = pathOf(request);
  const values = {
    method,
    url,
    path: decodePath(path),
    body,
    client: remote.ip,
    port: String(local.port),
  };
  const variables = new Map(Object.entries(values));
  const isForm = headers['content-type']?.includes('urlencoded') === true;
  for (const [name, value] of decodeForm(`${url.slice(path.length + 1)}&${isForm ? body : ''}`))
    variables.set(`query_${name.replaceAll(/\W/g, '_')}`, value);
  for (const [name, value] of Object.entries(headers))
    variables.set(`header_${name.replaceAll(/\W/g, '_')}`, value);
  return variables;
}
