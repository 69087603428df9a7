/**
 * Finds the shim and the OCI runtime of a runtime handler.
 *
 * Simplified (Nodes; note ociRuntime): runc is the only OCI runtime. gVisor, Kata Containers and crun cannot be
 * installed.
 */
import { programIn } from '../../files/executable.ts';
import { defaultPath } from '../../processes/login.ts';
import type { Process } from '../../processes/process.ts';
import type { Program } from '../../processes/program.ts';
import type { RuntimeHandler } from './config.ts';

const runcShim = 'containerd-shim-runc-v2';

/** Returns the contents of a program that containerd looks for in its PATH. */
function findBinary({ files, env }: Process, name: string): string | undefined {
  const directories = name.includes('/') ? [''] : (env['PATH'] ?? defaultPath).split(':');
  const found = directories.find((directory) => files.mayExecute(`${directory}/${name}`));
  return found === undefined ? undefined : files.read(`${found}/${name}`);
}

/** Returns why the shim cannot run the handler's OCI runtime, or undefined if it can. */
export function binaryProblem(containerd: Process, { binary }: RuntimeHandler): string | undefined {
  const text = findBinary(containerd, binary);
  if (text !== undefined)
    return programIn(text) === 'runc' ? undefined : `${binary} is not simulated in Kubarium`;
  return binary.includes('/')
    ? `fork/exec ${binary}: no such file or directory`
    : `exec: "${binary}": executable file not found in $PATH`;
}

/**
 * Returns why a handler cannot create the task of a container or sandbox, or undefined if it can.
 * @param id returns the container's id, which only an error needs.
 */
export function taskProblem(
  containerd: Process,
  handler: RuntimeHandler,
  id: () => string,
): string | undefined {
  const { type } = handler;
  if (type === '')
    return 'failed to create containerd container: create container failed validation: container.Runtime.Name must be set: invalid argument';
  const shim = `containerd-shim-${type.split('.').slice(-2).join('-')}`;
  const failed = 'failed to create containerd task';
  if (findBinary(containerd, shim) === undefined)
    return `${failed}: failed to start shim: failed to resolve runtime path: runtime "${type}" binary not installed "${shim}": file does not exist`;
  if (shim !== runcShim) return `${failed}: the runtime "${type}" is not simulated in Kubarium`;
  const problem = binaryProblem(containerd, handler);
  if (problem === undefined) return undefined;
  const log = `/run/containerd/io.containerd.runtime.v2.task/k8s.io/${id()}/log.json`;
  return `${failed}: failed to create shim task: OCI runtime create failed: unable to retrieve OCI runtime error (open ${log}: no such file or directory): ${problem}`;
}

/** The `runc` command. The runtime starts containers itself, and only needs the file to exist. */
export const runc: Program = {
  name: 'runc',
  *main(process) {
    if (!/^(-v|--?version)$/.test(process.args[1] ?? '')) {
      process.printError('runc: only --version is simulated in Kubarium. Use crictl or ctr.\n');
      return 1;
    }
    process.print(
      'runc version 1.2.5\ncommit: v1.2.5-0-g59923ef\nspec: 1.2.0\ngo: go1.23.7\nlibseccomp: 2.5.5\n',
    );
    return 0;
  },
};
