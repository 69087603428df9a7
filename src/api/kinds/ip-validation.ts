/**
 * Validates the IP addresses of endpoints.
 * The rules are those of pkg/apis/core/validation/validation.go.
 */
import { isIp } from './checks.ts';
import { format } from './value-rules.ts';

const specialRanges: readonly { pattern: RegExp; name: string; cidrs?: string }[] = [
  { pattern: /^(0\.0\.0\.0|::)$/, name: 'unspecified' },
  { pattern: /^(127\.|::1$)/, name: 'in the loopback range', cidrs: '127.0.0.0/8, ::1/128' },
  {
    pattern: /^(169\.254\.|fe[89ab])/i,
    name: 'in the link-local range',
    cidrs: '169.254.0.0/16, fe80::/10',
  },
  {
    pattern: /^(224\.0\.0\.|ff02:)/i,
    name: 'in the link-local multicast range',
    cidrs: '224.0.0.0/24, ff02::/10',
  },
];

/** Rejects unspecified, loopback and link-local addresses. */
export const ordinaryIp = format((ip) => {
  if (!isIp(ip)) return ['must be a valid IP address'];
  const range = specialRanges.find(({ pattern }) => pattern.test(ip));
  return range ? [`may not be ${range.name} (${range.cidrs ?? ip})`] : [];
});
