/** Objects that kubectl does not find: what the name may mean, and where the object is. */
import type { ApiObject } from '../../../api/object.ts';
import { nearMiss } from '../../../lib/near-miss.ts';
import { contextOf } from '../../queries/current-context.ts';
import { flagOf } from '../arguments.ts';
import { removeWord, replaceSpan, type Word } from '../command-line.ts';
import {
  type CommandFinding,
  errorOf,
  type Invocation,
  isConfirmed,
  isDestructive,
  withWords,
} from '../invocation.ts';
import {
  findObject,
  kubectlCommand,
  namesOf,
  objectsOf,
  podsOf,
  type ResourceType,
  type Scope,
  takesPod,
  targetsOf,
  typeNamed,
} from '../kubectl-scope.ts';
import { only } from '../only.ts';

const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job'];
/** The random part of a Pod's name, after an optional template hash. Neither has vowels. */
const generatedSuffix = /(-[b-df-hj-np-tv-z2-9]{6,10})?-[b-df-hj-np-tv-z2-9]{5}$/;
const systemNamespace = /^kube|-system$|^(ingress-nginx|local-path-storage|nginx-gateway)$/;

export function checkNames(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const { verb, line } = invocation;
  if (flagOf(invocation, 'all-namespaces'))
    return (
      errorOf(invocation, /by name across all namespaces/) && {
        problem: { is: 'nameInAllNamespaces' },
      }
    );
  for (const { type, typeWord, name } of targetsOf(invocation, scope)) {
    if (!type || !name?.isLiteral || !isConfirmed(invocation, `"${name.text}" not found`)) continue;
    if (invocation.last.output.includes(`"${name.text}" deleted`)) continue;
    // `describe` also accepts the start of a name.
    if (
      namesOf(objectsOf(scope, type.kind)).some((each) =>
        verb === 'describe' ? each.startsWith(name.text) : each === name.text,
      )
    )
      continue;
    if (verb === 'get' && typeWord && typeNamed(scope.types, name.text)) {
      const meant = `${typeWord.text},${name.text}`;
      return {
        problem: { is: 'typeList', meant },
        corrected: replaceSpan(removeWord(line, name), typeWord, meant),
      };
    }
    const flag = verb === 'get' ? flagBefore(scope, type, name.text) : undefined;
    if (
      flag !== undefined &&
      !flagOf(invocation, flag === '-o' ? 'output' : 'namespace') &&
      line[name.from - 1] === ' '
    )
      return {
        problem: { is: 'missingWord', word: flag, before: name.text },
        corrected: replaceSpan(line, name, `${flag} ${name.text}`),
      };
    const finding = explainMissing(invocation, scope, type, name);
    return finding && { ...finding, isFinal: isDestructive(invocation) };
  }
  return undefined;
}

/** Returns the flag whose value a name probably is. */
function flagBefore(scope: Scope, { namespaced }: ResourceType, name: string): string | undefined {
  if (/^(wide|yaml|json)$/.test(name)) return '-o';
  const sameName = [...scope.cluster.objects.values()].filter(
    ({ metadata }) => metadata.name === name,
  );
  return namespaced && only(sameName)?.kind === 'Namespace' ? '-n' : undefined;
}

function explainMissing(
  invocation: Invocation,
  scope: Scope,
  type: ResourceType,
  word: Word,
): CommandFinding | undefined {
  const { kind, plural, namespaced } = type;
  const name = word.text;
  const next = kubectlCommand(invocation, `get ${plural}`);
  const wasHere = hasExisted(invocation, scope, name);
  const exact =
    (kind === 'Pod' ? checkOwnerName(invocation, scope, word) : undefined) ??
    checkElsewhere(invocation, scope, type, name);
  if (exact !== undefined) return { next, ...exact };
  const names = namesOf(objectsOf(scope, kind));
  const isStrict = isDestructive(invocation);
  const completed =
    isStrict || wasHere
      ? undefined
      : only(
          names.filter(
            (each) => each.startsWith(`${name}-`) || (name.length > 8 && each.startsWith(name)),
          ),
        );
  const meant = (wasHere ? undefined : nearMiss(name, names, isStrict)) ?? completed;
  if (meant !== undefined) return rename(invocation, kind, word, meant);
  const replaced = kind === 'Pod' ? checkReplacedPod(invocation, scope, word) : undefined;
  if (replaced !== undefined) return { next, ...replaced };
  const found = [...workloadKinds, 'Pod', 'Service', 'ConfigMap', 'Secret', 'Node'].find((other) =>
    findObject(scope, other, name),
  );
  // Checking that something is gone is no error.
  if (
    invocation.verb === 'get' &&
    (found === undefined ? wasHere : invocation.last.earlier.includes(`"${name}" deleted`))
  )
    return undefined;
  if (found === 'Node') {
    const corrected =
      invocation.verb === 'debug' ? replaceSpan(invocation.line, word, `node/${name}`) : undefined;
    return { problem: { is: 'otherKind', kind, name, found }, corrected, isFinal: true };
  }
  if (found !== undefined)
    return { problem: { is: 'otherKind', kind, name, found }, next, revealsState: true };
  return {
    problem: { is: 'noObject', kind, name, namespace: namespaced ? scope.namespace : undefined },
    next,
  };
}

/** Whether an object had this name, as far as the events and the console show. Then it is no typo. */
export function hasExisted({ last }: Invocation, { cluster }: Scope, name: string): boolean {
  const events = cluster.of<ApiObject & { involvedObject?: { name?: string } }>('Event').values();
  return (
    [`"${name}" deleted`, `/${name} created`, `\n${name}  `].some(
      (sign) => last.earlier.includes(sign) || last.output.includes(sign),
    ) || [...events].some(({ involvedObject }) => involvedObject?.name === name)
  );
}

export const rename = (
  { line }: Invocation,
  kind: string,
  word: Word,
  meant: string,
): CommandFinding => ({
  problem:
    word.text.toLowerCase() === meant
      ? { is: 'wrongCase', typed: word.text, meant }
      : { is: 'misspeltName', kind, typed: word.text, meant },
  corrected: replaceSpan(line, word, meant),
});

const workloadNamed = (scope: Scope, name: string): ApiObject | undefined =>
  workloadKinds.map((kind) => findObject(scope, kind, name)).find((object) => object !== undefined);

/** Returns the line with a workload's Pod in place of a name, if the command changes nothing. */
function withPodOf(
  { verb, line }: Invocation,
  scope: Scope,
  owner: ApiObject,
  word: Word,
): string | undefined {
  const [name] = namesOf(podsOf(scope, owner));
  return name && (takesPod(verb) || /^(get|describe|top pod|wait)$/.test(verb))
    ? replaceSpan(line, word, name)
    : undefined;
}

function checkOwnerName(
  invocation: Invocation,
  scope: Scope,
  word: Word,
): CommandFinding | undefined {
  const owner = workloadNamed(scope, word.text);
  return (
    owner && {
      problem: { is: 'ownerAsPod', kind: owner.kind, name: word.text },
      corrected: withPodOf(invocation, scope, owner, word),
    }
  );
}

function checkReplacedPod(
  invocation: Invocation,
  scope: Scope,
  word: Word,
): CommandFinding | undefined {
  const owner = workloadNamed(scope, word.text.replace(generatedSuffix, ''));
  if (owner === undefined || podsOf(scope, owner).length === 0) return undefined;
  return {
    problem: { is: 'replacedPod', name: word.text, kind: owner.kind, owner: owner.metadata.name },
    corrected: withPodOf(invocation, scope, owner, word),
    revealsState: true,
  };
}

/** Looks for an object in the other namespaces, and then in the other clusters. */
function checkElsewhere(
  invocation: Invocation,
  scope: Scope,
  type: ResourceType,
  name: string,
): CommandFinding | undefined {
  const { world, shell } = invocation;
  for (const kind of type.kind === 'Pod' ? ['Pod', ...workloadKinds] : [type.kind]) {
    const objects = [...scope.cluster.of(kind).values()].filter(
      ({ metadata }) => metadata.name === name,
    );
    if (objects.length > 0)
      return {
        ...inOtherNamespaces(invocation, scope, kind, name, objects),
        next: kubectlCommand(invocation, `get ${type.plural} -A`),
      };
  }
  const found = [...shell.contexts.keys()].find((context) => {
    const clusterName = contextOf(world, context)?.cluster;
    return (
      clusterName !== undefined &&
      findObject(
        { ...scope, cluster: world.observer.forCluster(clusterName).cluster },
        type.kind,
        name,
      )
    );
  });
  if (found === undefined) return undefined;
  return {
    problem: { is: 'otherContext', kind: type.kind, name, searched: scope.context, found },
    corrected: withFlag(invocation, 'context', found),
    next: 'kubectl config get-contexts',
    revealsState: true,
  };
}

/** Returns the line for another namespace or context, unless it would delete something there. */
function withFlag(
  invocation: Invocation,
  flag: 'namespace' | 'context',
  value: string | undefined,
): string | undefined {
  if (value === undefined || isDestructive(invocation)) return undefined;
  const given = flagOf(invocation, flag)?.value;
  return given
    ? replaceSpan(invocation.line, given, value)
    : withWords(invocation, `${flag === 'namespace' ? '-n' : '--context'} ${value}`);
}

export function inOtherNamespaces(
  invocation: Invocation,
  scope: Scope,
  kind: string,
  name: string | undefined,
  objects: readonly ApiObject[],
): CommandFinding {
  const found = [...new Set(objects.map(({ metadata }) => metadata.namespace ?? ''))].toSorted();
  return {
    problem: {
      is: 'otherNamespace',
      kind,
      name,
      searched: scope.namespace,
      found: found.slice(0, 4),
    },
    corrected: withFlag(invocation, 'namespace', only(found)),
    revealsState: true,
  };
}

/** Explains an empty list, if the learner's objects of that type are in another namespace. */
export function checkEmptyList(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const { last, isCorrected, verb, line } = invocation;
  // With `-o`, kubectl prints at most a header, and does not say where it has looked.
  const isSilent =
    verb === 'get' &&
    last.status === 0 &&
    flagOf(invocation, 'output') !== undefined &&
    !/[|>;&]/.test(line) &&
    /^.*\n?$|items"?: \[\]/.test(last.output) &&
    !last.output.startsWith('No resources');
  if (
    isCorrected ||
    !(isSilent || last.output === `No resources found in ${scope.namespace} namespace.\n`) ||
    flagOf(invocation, 'all-namespaces') ||
    flagOf(invocation, 'field-selector')
  )
    return undefined;
  const { type, typeWord, name } = only(targetsOf(invocation, scope)) ?? {};
  const kind = typeWord?.text === 'all' ? 'Pod' : type?.kind;
  if (kind === undefined || kind === 'Event' || name || type?.namespaced === false)
    return undefined;
  const pairs = flagOf(invocation, 'selector')
    ?.value?.text.split(',')
    .map((pair) => pair.split(/==?/));
  const objects = [...scope.cluster.of(kind).values()].filter(
    ({ metadata: { labels, namespace = '' } }) =>
      pairs
        ? pairs.every(([key = '', value = '']) => labels?.[key] === value)
        : isSilent || namespace === scope.namespace || !systemNamespace.test(namespace),
  );
  if (
    objects.length === 0 ||
    objects.some(({ metadata }) => metadata.namespace === scope.namespace)
  )
    return undefined;
  // A learner who names an existing namespace wants to know about that one.
  if (
    flagOf(invocation, 'namespace') &&
    pairs === undefined &&
    objects.every(({ metadata }) => metadata.namespace !== 'default')
  )
    return undefined;
  return {
    ...inOtherNamespaces(invocation, scope, kind, undefined, objects),
    next: isSilent
      ? withWords(invocation, '-A')
      : kubectlCommand(invocation, `get ${typeWord?.text} -A`),
  };
}
