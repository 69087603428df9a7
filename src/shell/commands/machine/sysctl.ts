/** `sysctl` of procps 4: it reads and writes the kernel's parameters below /proc/sys. */
import {
  parameterFiles,
  parameterPath,
  readParameters,
  startParameters,
} from '../../../host/kernel-facts/index.ts';
import { normalizePath, type Process } from '../../../host/index.ts';
import { readParameter, writeParameter } from '../../../host/net/parameters.ts';
import { gnuOrBusybox } from '../gnu.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { command, type ParsedArgs } from '../../command.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';
import { isModuleParameter } from '../../../host/kernel-facts/modules.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';
import { isInertParameter } from '../../../host/kernel-facts/sysctl.ts';

/** The parameters in older guides that a current kernel does not have. */
const removedParameters = /\.(tcp_tw_recycle|may_detach_mounts|ip_conntrack_\w+)$/;

/** Prints a parameter (`name`) or sets it (`name=value`). */
function apply(process: Process, word: string, words: ParsedArgs): number {
  const { files } = process.machine;
  const [, given = '', value] = /^-?([^=]*?)\s*(?:=\s*(.*))?$/s.exec(word) ?? [];
  const name = given.replaceAll('/', '.');
  const path = parameterPath(name);
  const entry = files.stat(path);
  if (entry === undefined && !process.net.parameters.has(name)) {
    if (words.has('e') || words.has('system')) return 0;
    process.printError(`sysctl: cannot stat ${path}: No such file or directory\n`);
    if (
      /^(dev|fs|kernel|net|user|vm)\./.test(name) &&
      !isModuleParameter(name) &&
      !removedParameters.test(name)
    )
      process.printError(
        `kubarium: only the common kernel parameters are simulated; sysctl -a lists them\n`,
      );
    return 1;
  }
  if (entry?.type === 'directory') return printAll(process, name, words);
  const pattern = words.value('r');
  if (pattern !== undefined && !linearRegExp(pattern, '').test(name)) return 0;
  if (value !== undefined) {
    // /proc/sys is writable only in a privileged container.
    if (process.identity.capabilities !== undefined) {
      const words = gnuOrBusybox(process, `setting key "${name}"`, `error setting key '${name}'`);
      process.printError(`sysctl: ${words}: Read-only file system\n`);
      return 1;
    }
    if (!claimRoot(process)) {
      process.printError(`sysctl: permission denied on key "${name}"\n`);
      return 1;
    }
    if (/^-?\d+$/.test(files.read(path)?.trim() ?? '') && !/^-?\d+$/.test(value)) {
      process.printError(`sysctl: setting key "${name}": Invalid argument\n`);
      return 1;
    }
    if (isInertParameter(name) && readParameter(process, name) !== value)
      showNote(process, 'kernelParameter', { name });
    writeParameter(process, name, value);
    if (words.has('q')) return 0;
  }
  const shown = readParameter(process, name) ?? '';
  process.print(
    words.has('n') ? `${shown}\n` : words.has('N') ? `${name}\n` : `${name} = ${shown}\n`,
  );
  return 0;
}

function printAll(process: Process, below: string, words: ParsedArgs): number {
  const { files } = process.machine;
  for (const entry of files.list(parameterPath(below)) ?? []) {
    apply(process, below === '' ? entry : `${below}.${entry}`, words);
  }
  return 0;
}

/** Applies the settings in files. An unknown parameter does not stop the others. */
function load(process: Process, paths: readonly string[], words: ParsedArgs): number {
  let code = 0;
  for (const path of paths) {
    const text = process.files.read(normalizePath(path, process.cwd));
    if (text === undefined) {
      process.printError(`sysctl: cannot open "${path}": No such file or directory\n`);
      code = 1;
    }
    for (const [name, value] of readParameters(text ?? '')) {
      code = apply(process, `${name}=${value}`, words) || code;
    }
  }
  return code;
}

export const sysctl = command(
  'sysctl',
  {
    simulated: 'a,A,X,all e,ignore n,values N,names p,f,load=? q,quiet r,pattern= system',
    noEffect: 'w,write',
  },
  function* (process, words) {
    const { operands, has } = words;
    startParameters(process.machine.files);
    if (has('system')) {
      const paths = parameterFiles(process.files);
      if (!has('q')) process.print(paths.map((path) => `* Applying ${path} ...\n`).join(''));
      return load(process, paths, words);
    }
    if (has('p')) {
      const paths = [...words.values('p').filter(Boolean), ...operands];
      return load(process, paths.length === 0 ? ['/etc/sysctl.conf'] : paths, words);
    }
    if (has('a')) return printAll(process, '', words);
    if (operands.length === 0) {
      process.printError(
        "sysctl: no variables specified\nTry `sysctl --help' for more information.\n",
      );
      return 1;
    }
    return operands.reduce((code, word) => apply(process, word, words) || code, 0);
  },
);
