/**
 * Formats parts of a definition like Go's `%#v`, for error messages
 * (pkg/apis/apiextensions/types.go).
 */
import { type FieldErrorValue, goQuote } from '../../lib/go/text.ts';
import type { CustomResourceDefinitionVersion } from '../types.gen.ts';
import type { ValidationRule } from './json-schema.ts';
import { goValue } from '../go/syntax.ts';

const pkg = 'apiextensions.';

/** Formats a pointer. Real addresses vary between runs, so one fixed address is used. */
const pointer = (type: string, value: unknown): string =>
  `(*${type})(${value === undefined ? 'nil' : '0xc000000000'})`;

/** Formats strings as `[]string{"v1"}`. */
export const shownStrings = (values: readonly string[]): FieldErrorValue =>
  goValue('[]string', values);

export const shownRule = (rule: ValidationRule): FieldErrorValue => ({
  ...goValue(`${pkg}ValidationRule`, rule),
  goText:
    `${pkg}ValidationRule{Rule:${goQuote(rule.rule)}, Message:${goQuote(rule.message ?? '')}, ` +
    `MessageExpression:${goQuote(rule.messageExpression ?? '')}, ` +
    `Reason:${pointer(`${pkg}FieldValueErrorReason`, rule.reason)}, ` +
    `FieldPath:${goQuote(rule.fieldPath ?? '')}, ` +
    `OptionalOldSelf:${pointer('bool', rule.optionalOldSelf)}}`,
});

export const shownVersions = (
  versions: readonly CustomResourceDefinitionVersion[],
): FieldErrorValue => ({
  ...goValue(
    `[]${pkg}CustomResourceDefinitionVersion`,
    versions.length === 0 ? undefined : versions.map((version) => ({ ...version, schema: null })),
  ),
  goText:
    versions.length === 0
      ? `[]${pkg}CustomResourceDefinitionVersion(nil)`
      : `[]${pkg}CustomResourceDefinitionVersion{${versions.map(shownVersion).join(', ')}}`,
});

const shownVersion = (version: CustomResourceDefinitionVersion): string =>
  `${pkg}CustomResourceDefinitionVersion{Name:${goQuote(version.name)}, ` +
  `Served:${version.served ?? false}, Storage:${version.storage ?? false}, ` +
  `Deprecated:${version.deprecated ?? false}, ` +
  `DeprecationWarning:${pointer('string', version.deprecationWarning)}, ` +
  `Schema:${pointer(`${pkg}CustomResourceValidation`, version.schema)}, ` +
  `Subresources:${pointer(`${pkg}CustomResourceSubresources`, version.subresources)}, ` +
  `AdditionalPrinterColumns:[]${pkg}CustomResourceColumnDefinition(nil), ` +
  `SelectableFields:[]${pkg}SelectableField(nil)}`;
