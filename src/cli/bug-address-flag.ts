/** Reads `--bug-reports`, for the commands that publish the page. */
import { maxBugAddressLength, parseBugAddress } from '../lib/bug-address.ts';
import { type ParsedArguments, textFlag, UsageError } from './command.ts';

/** Returns the address, or undefined if the flag is absent or `none`. Throws if it is invalid. */
export function bugAddressFlag(args: ParsedArguments): string | undefined {
  const text = textFlag(args, 'bug-reports');
  if (text === undefined || text.trim().toLowerCase() === 'none') return undefined;
  const address = parseBugAddress(text);
  if (address !== undefined) return address.text;
  throw new UsageError(
    `--bug-reports must be an https:// address without a user name or password, one e-mail address, or none. It has no spaces, and at most ${maxBugAddressLength} characters. Example: --bug-reports help@example.org`,
  );
}
