/** Explains how to bring a repository from the real internet, which no command here can reach. */
import { formatNote } from '../../lib/notes/format.ts';
import type { Process } from '../processes/process.ts';

/** A URL, or `user@host:path` as for scp. */
const remoteAddress = /^(?:(?:https?|ssh|git):\/\/|(?:[\w.-]+@[\w.-]+|[\w-]+\.[\w.-]+):)/i;
const simulatedServer = /(^|[/@])git\.example\.com[:/]/i;
const githubRepository =
  /(?:^|[/@.])github\.com(?::\d+\/|[:/])([\w-]+\/[\w.-]+?)(?:\.git)?(?:[/?#]|$)/i;

export const isRepositoryZip = (url: string): boolean =>
  /\/(?:www\.)?github\.com\/[^/]+\/[^/]+\/(archive\/[^?#]+\.zip($|[?#])|zipball\b)|\/codeload\.github\.com\/[^/]+\/[^/]+\/zip\//i.test(
    url,
  );

/** Returns a note if a failed command is `git clone` of an outside address, on the laptop or a node. */
export function outsideCloneNote(
  process: Process,
  [name = '', ...args]: readonly string[],
): string | undefined {
  if (process.container !== undefined || !/(^|\/)git$/.test(name) || !args.includes('clone'))
    return undefined;
  const address = args.find((arg) => remoteAddress.test(arg));
  if (address === undefined || simulatedServer.test(address)) return undefined;
  const advice = formatNote('addRepository');
  const repository = githubRepository.exec(address)?.[1];
  if (repository === undefined) return `kubarium: ${formatNote('outsideClone', { advice })}`;
  const branch = / (?:-b ?|--branch[ =])([\w./+-]+)/.exec(args.join(' '))?.[1] ?? 'HEAD';
  const url = `https://github.com/${repository}/archive/${branch}.zip`;
  return `kubarium: ${formatNote('githubClone', { url, advice })}`;
}
