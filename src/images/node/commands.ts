/** The commands that come with a release of Node.js. */
import { defaultPath, type Program } from '../../host/index.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import { findExecutable } from '../../host/runtime/executables.ts';
import { formatNote } from '../../lib/notes/format.ts';
import { npmProgram } from './npm/program.ts';
import { nodeProgram } from './program.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { refuseNotSimulated } from '../../host/processes/options.ts';

export const ltsVersion = '24.19.0';

/** Releases before this one lack features that small programs use, such as `fetch`. */
const firstModernMajor = 18;

/**
 * Simplified (Node.js; note nodeRelease): An old tag such as `node:12` also runs syntax that is too new for the real release.
 */
function nodeOfRelease(version: string): Program {
  const node = nodeProgram(version);
  const { main } = node;
  if (main === undefined || parseInt(version, 10) >= firstModernMajor) return node;
  return {
    ...node,
    main(process) {
      if (!/^(-v|--version)$/.test(process.args[1] ?? '-v'))
        showNote(process, 'nodeRelease', { version });
      return main(process);
    },
  };
}

const otherPackageTools: readonly Program[] = ['npx', 'yarn'].map((name) => ({
  name,
  *main(process) {
    process.printError(`kubarium: ${formatNote('npmInstead', { name })}\n`);
    return 127;
  },
}));

/** Without the correction `nodeRunsCode`, a command that would run JavaScript fails at once. */
const unlessEarlier = ({ main, ...program }: Program): Program => ({
  ...program,
  *main(process) {
    const runsCode = !/^(-v|--version)$/.test(process.args[1] ?? '');
    if (main && (!runsCode || hasCorrection(process.machine, 'nodeRunsCode')))
      return yield* main(process);
    if (process.args.length === 1 && process.tty === undefined) return 0;
    const what = 'in a session of an earlier release, running JavaScript';
    return refuseNotSimulated(process, what, process.container ? 1 : 127);
  },
});

export function nodeCommands(version: string): readonly Program[] {
  const [node, npm] = [unlessEarlier(nodeOfRelease(version)), unlessEarlier(npmProgram(version))];
  return [node, { ...node, name: 'nodejs' }, npm, ...otherPackageTools];
}

/** The commands on the laptop and in the distributions' packages. */
export const packagedNodeCommands = nodeCommands(ltsVersion);

/** Runs its arguments. Those that are no command, such as `app.js` or `-v`, go to `node`. */
export const entryPoint: Program = {
  name: 'docker-entrypoint.sh',
  *main(process) {
    const { programs = {}, machine, files, env, cwd } = process;
    const [path, words] = [env['PATH'] ?? defaultPath, process.args.slice(1)];
    for (const args of [words, ['node', ...words]]) {
      const found = findExecutable(programs, machine.programs, files, args, path, cwd);
      if (typeof found !== 'string') return yield* process.exec(found);
    }
    process.printError('/usr/local/bin/docker-entrypoint.sh: exec: node: not found\n');
    return 127;
  },
};
