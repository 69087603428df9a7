/** The address to which learners send bug reports. The host of a site names it in a file beside the page. */

export const bugAddressFile = 'bug-reports.json';
export const maxBugAddressLength = 500;

export interface BugAddress {
  readonly text: string;
  readonly href: string;
}

const host = String.raw`[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)*`;
const webAddress = new RegExp(String.raw`^https://${host}(:\d{1,5})?([/?#][^\s\p{C}]*)?$`, 'iu');
const mailAddress = new RegExp(String.raw`^[\p{L}\p{N}._'+-]+@[\p{L}\p{N}-]+\.${host}$`, 'u');

/** Parses an https address or an e-mail address. Returns undefined for anything else. */
export function parseBugAddress(value: unknown): BugAddress | undefined {
  if (typeof value !== 'string' || value.length > maxBugAddressLength) return undefined;
  const text = value.trim().replace(/^mailto:/i, '');
  if (webAddress.test(text)) return { text, href: text };
  return mailAddress.test(text) ? { text, href: `mailto:${text}` } : undefined;
}

export const formatBugAddressFile = (address: string | undefined): string =>
  `${JSON.stringify({ address })}\n`;

/** Returns the file's address, or undefined if it names none. Throws if the file is invalid. */
export function parseBugAddressFile(text: string): BugAddress | undefined {
  const { address, ...others } = JSON.parse(text.trim()) as Record<string, unknown>;
  const parsed = parseBugAddress(address);
  if (parsed === undefined && (address !== undefined || Object.keys(others).length > 0))
    throw new Error(`${bugAddressFile} has no valid address`);
  return parsed;
}
