/** One call of `ip`, and the parsing and errors that its objects share. */
import type { Process } from '../../../../host/index.ts';
import type { Device } from '../../../../host/net/device.ts';
import type { Namespace } from '../../../../host/net/namespace.ts';
import { isGnu } from '../../gnu.ts';
import { notSimulatedError } from '../../../command.ts';
import { NetCommandError, isNetAdmin } from '../net-command.ts';

export interface IpRequest {
  readonly process: Process;
  readonly net: Namespace;
  /** The full names of the options, without the dash. */
  readonly options: ReadonlySet<string>;
  /** The full name of the command, such as `show`. */
  readonly verb: string;
  readonly words: readonly string[];
}

/** The keywords of one command. Each is a list of words. */
export interface Keywords {
  /** The keyword that a bare word is the value of. */
  readonly implied: string;
  readonly valued?: string;
  readonly switches?: string;
  readonly notSimulated: string;
}

/** Parses words such as `dev eth0 up` into values by keyword. */
export function parseKeywords(words: readonly string[], keywords: Keywords): Map<string, string> {
  const { implied, valued = '', switches = '', notSimulated } = keywords;
  const values = new Map<string, string>();
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const isIn = (list: string) => list.split(/\s+/).includes(word);
    if (isIn(notSimulated)) throw notSimulatedError(`"${word}"`, 255);
    if (isIn(switches)) values.set(word, '');
    else if (isIn(`${implied} ${valued}`)) {
      const value = rest.shift();
      if (value === undefined)
        throw new NetCommandError('Command line is not complete. Try option "help"', 255);
      values.set(word, value);
    } else if (values.has(implied)) {
      const message = `either "${implied}" is duplicate, or "${word}" is a garbage.`;
      throw new NetCommandError(`Error: ${message}`, 255);
    } else values.set(implied, word);
  }
  return values;
}

export function deviceNamed({ net }: IpRequest, name: string | undefined): Device {
  if (name === undefined)
    throw new NetCommandError('Not enough information: "dev" argument is required.', 1);
  const device = net.devices.get(name);
  if (device === undefined) throw new NetCommandError(`Cannot find device "${name}"`, 1);
  return device;
}

/** Returns the kernel's refusal. BusyBox's `ip`, which comes without `ss`, adds its name. */
export function netlinkError({ process }: IpRequest, reason: string): NetCommandError {
  const isBusybox = !isGnu(process) && process.files.stat('/usr/bin/ss') === undefined;
  return new NetCommandError(`${isBusybox ? 'ip: ' : ''}RTNETLINK answers: ${reason}`, 2);
}

export function requireNetAdmin(request: IpRequest): void {
  if (!isNetAdmin(request.process)) throw netlinkError(request, 'Operation not permitted');
}

export const invalidPrefixError = (text: string): NetCommandError =>
  new NetCommandError(`Error: any valid prefix is expected rather than "${text}".`, 1);
