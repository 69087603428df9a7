/** Completes a kubectl command line as kubectl does, but from the observed objects. */
import type { Kind } from '../../api/kind.ts';
import { kinds } from '../../api/kinds/index.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { Process } from '../../host/index.ts';
import { completionCandidates, wantsFile } from '../../programs/kubectl/complete.ts';
import {
  type CompletionPosition,
  type NameSource,
  containersOf,
} from '../../programs/kubectl/completion-names.ts';
import { differencesOf } from '../../programs/kubectl/release.ts';
import { releaseOfProgram } from '../program-release.ts';
import { kindsIn } from '../../api/schema/availability.ts';
import { serverReleaseOf } from './server-release.ts';

/** Completes the last of the words after `kubectl`. Returns `paths` if a file name is expected. */
export function completeKubectl(
  shell: Process,
  objects: Iterable<ApiObject>,
  words: readonly string[],
): readonly string[] | 'paths' {
  const word = words.at(-1) ?? '';
  const coroutine = completionCandidates(
    shell,
    words,
    (context) =>
      namesAmong([...objects], () => context.namespace, word, shell.machine.kubernetesRelease),
    differencesOf(shell, releaseOfProgram(shell, 'kubectl')),
  );
  // All names are available locally, so the coroutine finishes without yielding.
  const { done, value } = coroutine.next();
  if (done !== true) throw new Error('completion must not call the server');
  if (wantsFile(value)) return 'paths';
  const found = value.words.map((each) => each.split('\t')[0] ?? '');
  // `--namespace=kube-system` is one word here, while a shell completes only the value.
  const [glued = ''] = /^--[\w-]+=/.exec(word) ?? [];
  // Short flags are not offered.
  return found.filter((each) => !/^-\w$/.test(each)).map((each) => glued + each);
}

function namesAmong(
  objects: readonly ApiObject[],
  namespace: () => string,
  word: string,
  worldRelease: string,
): NameSource {
  const release = serverReleaseOf(objects) ?? worldRelease;
  const namesOf = (kind: Kind | undefined): string[] =>
    objects
      .filter((object) => {
        if (kind === undefined || object.kind !== kind.kind) return false;
        return !kind.namespaced || (object.metadata.namespace ?? '') === namespace();
      })
      .map(({ metadata }) => metadata.name);
  const containers = (name: string | undefined): string[] =>
    objects
      .filter(({ kind, metadata }) => kind === 'Pod' && (name ?? metadata.name) === metadata.name)
      .flatMap((pod) => containersOf(pod as Pod));
  return {
    *types() {
      return typeNames(word.slice(word.lastIndexOf(',') + 1), release);
    },
    *names(type) {
      return namesOf(kindOf(type));
    },
    *containers(pod) {
      return containers(pod);
    },
    more({ path, args, flag }: CompletionPosition) {
      if (flag === 'container') return containers(args[0]?.replace(/^pods?\//, ''));
      if (flag !== undefined) return flagValues[flag];
      if (!/^(?:explain|wait|set )/.test(path)) return undefined;
      const [type] = args;
      if (type === undefined)
        return word.includes('/') ? pairs(word, namesOf) : typeNames(word, release);
      return path === 'wait' ? namesOf(kindOf(type)) : [];
    },
  };
}

/** Values for flags that the real kubectl does not complete. */
const flagValues: Readonly<Record<string, readonly string[]>> = {
  'dry-run': ['client', 'none', 'server'],
};

function pairs(word: string, namesOf: (kind: Kind | undefined) => string[]): string[] {
  const [type = ''] = word.split('/');
  return namesOf(kindOf(type)).map((name) => `${type}/${name}`);
}

/** Returns the plural resource names, and the typed word if it is a short name. */
function typeNames(word: string, release: string): string[] {
  const served = kindsIn(release, kinds).filter(({ verbs }) => verbs.includes('get'));
  const short = word === '' ? [] : served.flatMap(({ shortNames }) => shortNames);
  return [...new Set(served.map(({ plural }) => plural)), ...short.filter((each) => each === word)];
}

const kindOf = (word: string): Kind | undefined =>
  kinds.find(
    ({ plural, singular, shortNames, kind }) =>
      [plural, singular, ...shortNames].includes(word) || kind.toLowerCase() === word,
  );
