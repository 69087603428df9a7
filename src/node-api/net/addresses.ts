/** Recognizes IP addresses. */

export function isIPv4(text: unknown): boolean {
  const parts = String(text).split('.');
  return (
    parts.length === 4 && parts.every((part) => /^(0|[1-9]\d*)$/.test(part) && Number(part) < 256)
  );
}

export function isIPv6(text: unknown): boolean {
  const halves = String(text)
    .replace(/%[\da-z.:-]+$/i, '')
    .replace(/[^:]+$/, (last) => (isIPv4(last) ? '0:0' : last))
    .split('::');
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')));
  const hasLength =
    halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8;
  return hasLength && groups.every((group) => /^[\da-f]{1,4}$/i.test(group));
}

export const isIP = (text: unknown): number => (isIPv4(text) ? 4 : isIPv6(text) ? 6 : 0);
