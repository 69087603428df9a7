/** Helm's releases and repositories. */
import { nearMiss } from '../../../lib/near-miss.ts';
import { splitWord } from '../command-line.ts';
import {
  checkWord,
  type CommandFinding,
  errorOf,
  type Invocation,
  readPath,
  respell,
  withWords,
} from '../invocation.ts';
import { findObject, type Scope } from '../kubectl-scope.ts';
import { inOtherNamespaces } from './kubectl-names.ts';

export function checkRelease(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const [word] = invocation.args;
  if (!word?.isLiteral) return undefined;
  const { namespace, cluster } = scope;
  if (
    errorOf(invocation, /namespaces "(.*)" not found/)?.[0] === namespace &&
    !findObject(scope, 'Namespace', namespace)
  )
    return {
      problem: { is: 'noNamespace', name: namespace },
      corrected: withWords(invocation, '--create-namespace'),
    };
  const revisions = [...cluster.of('Secret').values()].filter(
    ({ metadata }) => metadata.labels?.['owner'] === 'helm',
  );
  const names = new Set(
    revisions.flatMap(({ metadata }) =>
      metadata.namespace === namespace ? (metadata.labels?.['name'] ?? []) : [],
    ),
  );
  const [revision] = errorOf(invocation, /release has no (\d+) version/) ?? [];
  if (names.has(word.text) && revision !== undefined)
    return {
      problem: { is: 'noRevision', name: word.text, revision },
      next: `helm history ${word.text} -n ${namespace}`,
    };
  if (names.has(word.text))
    return (
      errorOf(invocation, /name that is still in use/) && {
        problem: { is: 'releaseExists', name: word.text },
      }
    );
  if (!errorOf(invocation, /release: not found|has no deployed releases/)) return undefined;
  const elsewhere = revisions.filter(({ metadata }) => metadata.labels?.['name'] === word.text);
  if (elsewhere.length > 0)
    return {
      ...inOtherNamespaces(invocation, scope, 'release', word.text, elsewhere),
      next: 'helm list -A',
    };
  return checkWord(invocation, 'release', word, [...names], 'helm list -A');
}

export async function checkRepository(invocation: Invocation): Promise<CommandFinding | undefined> {
  const { args, line } = invocation;
  const [name] = errorOf(invocation, /repo (\S+) not found/) ?? [];
  const chart = args.find(({ text }) => text.startsWith(`${name}/`));
  const word = chart && splitWord(line, chart, '/')[0];
  if (name === undefined || word === undefined) return undefined;
  const file = await readPath(invocation, '~/.config/helm/repositories.yaml');
  const meant = nearMiss(name, file?.text?.match(/(?<= name: )\S+/g) ?? []);
  return meant === undefined
    ? { problem: { is: 'noRepository', name } }
    : respell(invocation, 'repository', word, meant);
}

export function checkChart(invocation: Invocation): CommandFinding | undefined {
  const [bare] = errorOf(invocation, /repo_name\/path_to_chart, got: ([\w.-]+)$/m) ?? [];
  if (bare !== undefined) return { problem: { is: 'chartReference', typed: bare } };
  const [name, version = '', repository = ''] =
    errorOf(invocation, /chart "([\w.-]+)" matching (\S*) not found in ([\w.-]+) index/) ?? [];
  if (name !== undefined)
    return errorOf(invocation, /no chart name found/)
      ? {
          problem: { is: 'noChart', name, repository, version: '' },
          next: `helm search repo ${repository}/`,
        }
      : {
          problem: { is: 'noChart', name, repository, version },
          next: `helm search repo ${repository}/${name} --versions`,
        };
  if (errorOf(invocation, /no repositories (configured|found\.)/))
    return { problem: { is: 'noRepository', name: '' } };
  const [kind, object = ''] =
    errorOf(invocation, /(\w+) "([^"]+)" in namespace \S+ exists and cannot be imported/) ?? [];
  return kind === undefined ? undefined : { problem: { is: 'notInRelease', kind, name: object } };
}
