/** Reads an Ingress's annotations. Upstream: internal/ingress/annotations/annotations.go. */
import { keyOf } from '../../api/object.ts';
import type { Ingress, Secret } from '../../api/types.gen.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import { parseSettingList } from '../../lib/settings.ts';
import { isParsedKind, isValidValue, normalizeBool, risks, ruleOf } from './annotation-rules.ts';
import type { ControllerConfig, Warn } from './config-map.ts';
import { annotationPrefix, inheritedSettings } from './settings.ts';

export interface ParsedIngress {
  readonly ingress: Ingress;
  /** The valid annotations without their prefix, and the defaults from the ConfigMap. */
  readonly settings: Readonly<Record<string, string>>;
  /** The reason why its locations answer 503, and the group of annotations that has it. */
  readonly denied?: { readonly group: string; readonly reason: string } | undefined;
  /** The content of the password file for basic authentication. */
  readonly passwords?: string;
}

export interface ParseContext {
  readonly config: ControllerConfig;
  /** `--enable-annotation-validation` */
  readonly validates: boolean;
  secret(key: string): Secret | undefined;
  readonly warn: Warn;
}

/** Returns the controller's annotations, without their prefix. */
export const annotationsOf = ({ metadata }: Ingress): [name: string, value: string][] =>
  Object.entries(metadata.annotations ?? {})
    .filter(([name]) => name.startsWith(annotationPrefix))
    .map(([name, value]) => [name.slice(annotationPrefix.length), value]);

/** Returns the parsed Ingress, or the error for which the controller rejects it. */
export function parseIngress(ingress: Ingress, context: ParseContext): ParsedIngress | string {
  const { config, validates, warn } = context;
  const given = annotationsOf(ingress);
  const has = (wanted: string) => given.some(([name]) => name === wanted);
  const maxRisk = Math.max(0, risks.indexOf(config['annotations-risk-level']?.toLowerCase() ?? ''));
  const settings = defaultSettings(config);
  let denied: ParsedIngress['denied'];
  for (const [name, written] of given) {
    const value = written.trim();
    const { group = '', risk = 0, kind = 'any', whenInvalid } = ruleOf(name) ?? {};
    if (risk > maxRisk)
      return `annotation group ${group} contains risky annotation based on ingress configuration`;
    // These groups read their other annotations only if the main one is there.
    const main = { BasicDigestAuth: 'auth-type', ExternalAuth: 'auth-url' }[group];
    if (value === '' || (main !== undefined && !has(main))) continue;
    if (isValidValue(kind, value) || !(validates || isParsedKind(kind))) {
      settings[name] = kind === 'bool' ? normalizeBool(value) : value;
      continue;
    }
    warn(
      'validators.go:243',
      `validation error on ingress ${keyOf(ingress)}: annotation ${name} contains invalid value ${value}`,
    );
    const reason = `annotation ${annotationPrefix}${name} contains invalid value`;
    if (whenInvalid === 'reject' && validates) return reason;
    if (whenInvalid === 'deny' || name === 'auth-type') denied ??= { group, reason };
  }
  const url = settings['auth-url'];
  if (url === undefined && settings['enable-global-auth'] !== 'false')
    for (const [key, value] of Object.entries(config))
      if (key.startsWith('global-auth-')) settings[key.slice('global-'.length)] = value;
  if (url !== undefined && !/^[a-z]+:\/\/[^/]/i.test(url)) {
    const part = /^[a-z][a-z\d.+-]*:/i.test(url) ? 'host' : 'scheme';
    const reason = `could not parse auth-url annotation: url ${part} is empty`;
    denied ??= { group: 'ExternalAuth', reason };
  }
  if (settings['auth-type'] === undefined) return { ingress, settings, denied };
  const passwords = readPasswords(ingress, settings, context);
  return typeof passwords === 'string'
    ? { ingress, settings, denied, passwords }
    : { ingress, settings, denied: denied ?? { group: 'BasicDigestAuth', ...passwords } };
}

/** Returns the settings of a location whose Ingress has no annotations. */
export const defaultSettings = (config: ControllerConfig): Record<string, string> =>
  Object.fromEntries(
    Object.entries(config).filter(([key]) => parseSettingList(inheritedSettings).has(key)),
  );

/** Returns the key of the Secret that `auth-secret` names. */
export const authSecretKey = ({ metadata }: Ingress): string => {
  const name = metadata.annotations?.[`${annotationPrefix}auth-secret`] ?? '';
  return name.includes('/') ? name : `${metadata.namespace}/${name}`;
};

function readPasswords(
  ingress: Ingress,
  settings: ParsedIngress['settings'],
  context: ParseContext,
): string | { readonly reason: string } {
  if (settings['auth-secret'] === undefined)
    return {
      reason: 'error reading secret name from annotation: ingress rule without annotations',
    };
  const key = authSecretKey(ingress);
  const isForeign = !key.startsWith(`${ingress.metadata.namespace}/`);
  if (isForeign && context.config['allow-cross-namespace-resources'] !== 'true')
    return { reason: 'cross namespace usage of secrets is not allowed' };
  const secret = context.secret(key);
  if (secret === undefined) {
    const cause = `no object matching key "${key}" in local store`;
    return { reason: `unexpected error reading secret ${key}: ${cause}` };
  }
  const { data = {}, metadata } = secret;
  if (settings['auth-secret-type'] === 'auth-map')
    return Object.entries(data)
      .map(([user, hash]) => `${user}:${decodeBase64(hash)}\n`)
      .join('');
  return data['auth'] === undefined
    ? { reason: `the secret ${metadata.name} does not contain a key with value auth` }
    : (decodeBase64(data['auth']) ?? '');
}
