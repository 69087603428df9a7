/**
 * Warns about values like `memory: 100m`, a tenth of a byte, where 100Mi was meant. Follows
 * pkg/api/pod/warnings.go.
 */

/** Returns a warning for each memory or storage amount in `list` that has the suffix `m`. */
export function fractionalByteWarnings(
  list: Readonly<Record<string, string>> | undefined,
  path: string,
): string[] {
  const warnings: string[] = [];
  for (const name in list) {
    const text = list[name] as string;
    if (!text.endsWith('m') || !(name === 'memory' || name.endsWith('storage'))) continue;
    warnings.push(
      `${path}[${name}]: fractional byte value "${text}" is invalid, must be an integer`,
    );
  }
  return warnings;
}
