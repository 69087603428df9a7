/** The columns that validating and mutating admission policies share. */
import type { ParamKind, ParamRef } from '../types.gen.ts';
import { type PlainColumn, text } from './columns.ts';

interface Policy {
  readonly spec?: { readonly paramKind?: ParamKind };
}

interface Binding {
  readonly spec?: { readonly policyName?: string; readonly paramRef?: ParamRef };
}

export const paramKindColumn: PlainColumn<Policy> = text('ParamKind', ({ spec }) => {
  const { apiVersion = '', kind = '' } = spec?.paramKind ?? {};
  return spec?.paramKind ? `${apiVersion}/${kind}` : '<unset>';
});

export const bindingColumns: readonly PlainColumn<Binding>[] = [
  text('PolicyName', ({ spec }) => spec?.policyName ?? ''),
  text('ParamRef', ({ spec }) => {
    const { namespace, name = '' } = spec?.paramRef ?? {};
    if (spec?.paramRef === undefined) return '<unset>';
    return namespace ? `${namespace}/${name}` : name || '*';
  }),
];
