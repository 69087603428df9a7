/** The errors of iptables 1.8.9 (nf_tables). */
import { NetCommandError } from '../net-command.ts';

export const version = 'v1.8.9 (nf_tables)';

/** An error that is printed after the program's name and version. Status 2 adds a pointer to help. */
export class IptablesError extends Error {
  readonly status: number;

  constructor(message: string, status = 2) {
    super(message);
    this.status = status;
  }
}

/** Returns an error about the state of a table, such as a missing chain. */
export const tableError = (message: string): NetCommandError =>
  new NetCommandError(`iptables: ${message}`, 1);

export const noChainError = (): NetCommandError =>
  tableError('No chain/target/match by that name.');

export const dropInNatError = (): IptablesError =>
  new IptablesError(
    '\nThe "nat" table is not intended for filtering, the use of DROP is therefore inhibited.\n\n',
  );
