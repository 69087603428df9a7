/** Reads the subject and the alternative names from openssl's configuration files. */
import type { CertificateSubject } from '../../../lib/x509/certificate.ts';
import { OpensslError } from './invocation.ts';

/** The entries of each section. Those before the first heading are in `default`. */
export type OpensslConfig = ReadonlyMap<string, readonly (readonly [string, string])[]>;

export function parseConfig(text: string): OpensslConfig {
  let entries: [string, string][] = [];
  const sections = new Map([['default', entries]]);
  for (const line of text.split('\n').map((whole) => whole.replace(/#.*/, '').trim())) {
    const [, heading] = /^\[\s*(\S+?)\s*\]$/.exec(line) ?? [];
    const [, name, value = ''] = /^([^\s=]+)\s*=\s*(.*)$/.exec(line) ?? [];
    if (heading !== undefined) sections.set(heading, (entries = []));
    else if (name !== undefined) entries.push([name, value]);
  }
  return sections;
}

export const configValue = (config: OpensslConfig, section: string, name: string) =>
  config.get(section)?.findLast(([key]) => key === name)?.[1];

/** Returns the subject in the section that `distinguished_name` names. */
export function subjectInConfig(config: OpensslConfig): CertificateSubject {
  const entries = config.get(configValue(config, 'req', 'distinguished_name') ?? '') ?? [];
  const values = (name: RegExp) =>
    entries.filter(([key]) => name.test(key)).map(([, text]) => text);
  return {
    commonName: values(/^(CN|commonName)(_default)?$/).at(-1) ?? '',
    organizations: values(/^(\d+\.)?(O|organizationName)$/),
  };
}

/** Parses the value of `subjectAltName`: `DNS:a,IP:10.0.0.1`, or `@section`. */
export const parseAltNames = (value: string, config?: OpensslConfig): string[] =>
  value.split(/\s*,\s*/).flatMap((item) => {
    const entries = item.startsWith('@') ? config?.get(item.slice(1)) : [item.split(/:(.*)/)];
    if (entries === undefined || entries.some(([, name]) => !name))
      throw new OpensslError(`Error checking extension subjectAltName=${value}`);
    return entries.flatMap(([type = '', name = '']) => (/^(DNS|IP)\b/.test(type) ? name : []));
  });

/** Returns the alternative names in a section of extensions. */
export function altNamesInConfig(config: OpensslConfig, section: string | undefined): string[] {
  if (section === undefined) return [];
  if (!config.has(section)) throw new OpensslError(`Error checking extension section ${section}`);
  const value = configValue(config, section, 'subjectAltName');
  return value === undefined ? [] : parseAltNames(value, config);
}
