/**
 * Conflicts of server-side apply, with the API server's messages. Follows apimachinery
 * pkg/util/managedfields/internal/conflict.go.
 */
import { pathsOf, type FieldSet } from './field-sets.ts';
import { goQuote } from '../lib/go/text.ts';
import type { ManagedFieldsEntry } from './object.ts';
import { applyConflict, type Status, type StatusCause } from './status.ts';

/** The fields of another manager that an apply would change. */
export interface ApplyConflict {
  readonly entry: ManagedFieldsEntry;
  readonly set: FieldSet;
}

/** Returns the Status that rejects an apply and lists the conflicting managers and fields. */
export function conflictStatus(conflicts: readonly ApplyConflict[]): Status {
  const named = conflicts
    .map(({ entry, set }) => ({ manager: managerText(entry), paths: pathsOf(set) }))
    .sort((a, b) => compareText(a.manager, b.manager));
  const causes: StatusCause[] = named.flatMap(({ manager, paths }) =>
    paths.map((field) => ({
      reason: 'FieldManagerConflict',
      message: `conflict with ${manager}`,
      field,
    })),
  );
  const [only] = causes;
  if (causes.length === 1 && only !== undefined) {
    return applyConflict(
      `Apply failed with 1 conflict: ${only.message ?? ''}: ${only.field ?? ''}`,
      causes,
    );
  }
  const lines = named.flatMap(({ manager, paths }) => [
    `conflicts with ${manager}:`,
    ...paths.map((path) => `- ${path}`),
  ]);
  return applyConflict(`Apply failed with ${causes.length} conflicts: ${lines.join('\n')}`, causes);
}

/** Formats a manager as `"kubectl-client-side-apply" using apps/v1`. An applier has no version. */
function managerText(entry: ManagedFieldsEntry): string {
  const { manager = '', operation, apiVersion = '', subresource = '' } = entry;
  const head =
    goQuote(manager) + (subresource === '' ? '' : ` with subresource ${goQuote(subresource)}`);
  return operation === 'Update' ? `${head} using ${apiVersion}` : head;
}

const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
