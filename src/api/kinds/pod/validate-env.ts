/**
 * Validates a container's environment variables.
 * The rules are those of pkg/apis/core/validation/validation.go.
 */
import { invalid, since, until } from '../../field.ts';
import { isConfigMapKey, isRelaxedEnvName } from '../../names.ts';
import type {
  EnvFromSource,
  EnvVar,
  EnvVarSource,
  SecretEnvSource,
  SecretKeySelector,
} from '../../types.gen.ts';
import { fields, first, rule, unindexed, when } from '../rule-table.ts';
import {
  alternatives,
  dnsSubdomain,
  format,
  ifSet,
  nonEmpty,
  rejectObject,
} from '../value-rules.ts';
import { envFieldRef, envResourceRef } from './validate-downward.ts';
import { checkFileKeyRef } from './validate-env-files.ts';

const envName = format(isRelaxedEnvName);
const severalMessage = 'may not have more than one field specified at a time';
const noSourceMessage = 'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`';

const keyRef = fields<SecretKeySelector>({
  name: dnsSubdomain,
  key: first(nonEmpty(), format(isConfigMapKey)),
});
const objectRef = fields<SecretEnvSource>({ name: first(nonEmpty(), dnsSubdomain) });
const sourcesOf = alternatives([
  'fieldRef',
  'resourceFieldRef',
  'configMapKeyRef',
  'secretKeyRef',
  'fileKeyRef',
]);

export const envVariable = fields<EnvVar>({
  name: first(nonEmpty(), envName),
  'valueFrom?': [
    fields<EnvVarSource>({
      'fieldRef?': envFieldRef,
      'resourceFieldRef?': envResourceRef,
      'configMapKeyRef?': keyRef,
      'secretKeyRef?': keyRef,
      'fileKeyRef?': checkFileKeyRef,
    }),
    first(
      rule(
        (from, path) =>
          sourcesOf(from).length === 0 && [
            until('EnvFiles', invalid(path, '', `${noSourceMessage} or \`secretKeyRef\``)),
            since(
              'EnvFiles',
              invalid(path, '', `${noSourceMessage}, \`secretKeyRef\` or \`fileKeyRef\``),
            ),
          ],
      ),
      when((_, { value }) => value, rejectObject('may not be specified when `value` is not empty')),
      when((from) => sourcesOf(from).length > 1, rejectObject(severalMessage)),
    ),
  ],
});

export const envImport = fields<EnvFromSource>(
  { prefix: ifSet(envName), configMapRef: objectRef, secretRef: objectRef },
  unindexed(
    when(
      (from) => !from.configMapRef && !from.secretRef,
      rejectObject('must specify one of: `configMapRef` or `secretRef`'),
    ),
    when((from) => from.configMapRef && from.secretRef, rejectObject(severalMessage)),
  ),
);
