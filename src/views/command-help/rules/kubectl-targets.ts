/** The context, namespace, types and containers that a kubectl command names. */
import type { ApiObject } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { nearMiss } from '../../../lib/near-miss.ts';
import { flagOf } from '../arguments.ts';
import { insertBefore, removeWord, replaceSpan, splitWord, type Word } from '../command-line.ts';
import {
  checkWord,
  type CommandFinding,
  errorOf,
  type Invocation,
  isConfirmed,
  isDestructive,
  respell,
  unknownWord,
} from '../invocation.ts';
import {
  findObject,
  kubectlCommand,
  namesOf,
  objectsOf,
  type Scope,
  targetObject,
  targetsOf,
  typeNamed,
} from '../kubectl-scope.ts';
import { only } from '../only.ts';
import { hasExisted, rename } from './kubectl-names.ts';

export function checkContext(invocation: Invocation): CommandFinding | undefined {
  const { verb, args, shell, line } = invocation;
  if (
    /kubeconfig/i.test(line) ||
    !isConfirmed(invocation, /no context exists|context was not found|context ".*" does not exist/)
  )
    return undefined;
  const word = verb === 'config use-context' ? args[0] : flagOf(invocation, 'context')?.value;
  return checkWord(
    invocation,
    'context',
    word,
    [...shell.contexts.keys()],
    'kubectl config get-contexts',
  );
}

export function checkNamespace(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const { last, verb } = invocation;
  const targets = targetsOf(invocation, scope);
  if (
    /^(config|auth)/.test(verb) ||
    flagOf(invocation, 'dry-run') ||
    flagOf(invocation, 'all-namespaces') ||
    targets.some(({ type }) => type?.namespaced === false)
  )
    return undefined;
  const [name = scope.namespace] = errorOf(invocation, /namespaces "(.*?)" not found/) ?? [];
  if (
    !isConfirmed(invocation, /" not found/) &&
    !last.output.includes(`No resources found in ${name} `)
  )
    return undefined;
  const names = namesOf(objectsOf(scope, 'Namespace'));
  if (names.includes(name)) return undefined;
  const word = flagOf(invocation, 'namespace')?.value;
  if (word === undefined && name === scope.namespace)
    return { problem: { is: 'contextNamespace', name }, revealsState: true };
  const meant = hasExisted(invocation, scope, name)
    ? undefined
    : nearMiss(name, names, isDestructive(invocation));
  if (meant !== undefined)
    return word?.text === name
      ? rename(invocation, 'Namespace', word, meant)
      : {
          problem: { is: 'misspeltName', kind: 'Namespace', typed: name, meant },
          revealsState: true,
        };
  return {
    problem: { is: 'noNamespace', name },
    next: kubectlCommand(invocation, 'get namespaces'),
    revealsState: !last.output.includes(`namespaces "${name}"`),
  };
}

export function checkTypes(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const { types } = scope;
  const { verb, line, verbWords } = invocation;
  for (const { type, typeWord: word, name } of targetsOf(invocation, scope)) {
    if (
      type !== undefined ||
      !word?.isLiteral ||
      types.some(({ categories }) => categories.includes(word.text))
    )
      continue;
    if (!isConfirmed(invocation, `have a resource type "${word.text.split('.')[0]}"`)) continue;
    if (verb === 'get' && /^logs?$/.test(word.text) && verbWords[0])
      return {
        problem: { is: 'extraWord', typed: verb },
        corrected: removeWord(line, verbWords[0]),
      };
    if (verb === 'get' && /^contexts?$/.test(word.text))
      return { problem: unknownWord('type', word.text, []), next: 'kubectl config get-contexts' };
    const named =
      name === undefined && verb !== 'explain'
        ? checkMissingType(invocation, scope, word)
        : undefined;
    if (named !== undefined) return named;
    const isStrict = isDestructive(invocation);
    const meant =
      nearMiss(
        word.text,
        types.flatMap((each) => [
          each.plural,
          each.singular,
          ...each.shortNames,
          ...each.categories,
        ]),
        isStrict,
      ) ??
      nearMiss(
        word.text,
        types.map(({ singular }) => singular),
        isStrict,
      ) ??
      nearMiss(
        word.text,
        types.map(({ plural }) => plural),
        isStrict,
      );
    if (meant !== undefined) return respell(invocation, 'type', word, meant);
    if (name && typeNamed(types, name.text))
      return {
        problem: { is: 'missingType', name: word.text, kinds: [] },
        corrected: insertBefore(removeWord(line, name), word, `${name.text} `),
      };
    if (
      name === undefined &&
      !/^(get|explain|describe)$/.test(verb) &&
      invocation.flags.every((flag) => !/^(all|selector)$/.test(flag.name))
    )
      return { problem: { is: 'missingType', name: word.text, kinds: [] } };
    return { problem: unknownWord('type', word.text, []), next: 'kubectl api-resources' };
  }
  return undefined;
}

function checkMissingType(
  { verb, line }: Invocation,
  scope: Scope,
  word: Word,
): CommandFinding | undefined {
  const suits = /^(scale|autoscale|rollout|set|expose)/.test(verb)
    ? /^(Deployment|\w+Set|Pod)$/
    : /^(?!Endpoints$|Lease$|CSINode$)/;
  const types = scope.types.filter(
    ({ kind }) => suits.test(kind) && findObject(scope, kind, word.text),
  );
  if (types.length === 0) return undefined;
  const type = only(types);
  // Deleting one of these deletes much more than the learner may have meant.
  const isRisky = verb === 'delete' && type?.namespaced === false;
  return {
    problem: { is: 'missingType', name: word.text, kinds: types.map(({ kind }) => kind) },
    corrected: type && !isRisky ? insertBefore(line, word, `${type.singular} `) : undefined,
  };
}

export function checkContainer(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const { verb, args, line } = invocation;
  if (
    !/^(logs|exec|attach|set image)$/.test(verb) ||
    !isConfirmed(invocation, /container \S+ (is not valid|not found)|unable to find container/)
  )
    return undefined;
  const object = targetObject(invocation, scope);
  const pod =
    object?.kind === 'Pod'
      ? (object as Pod)
      : (object as (ApiObject & { spec?: { template?: Pod } }) | undefined)?.spec?.template;
  const { containers = [], initContainers = [], ephemeralContainers = [] } = pod?.spec ?? {};
  const names = [...containers, ...initContainers, ...ephemeralContainers].map(({ name }) => name);
  const words =
    verb === 'set image'
      ? args.filter(({ text }) => /^[^*]+=/.test(text)).map((word) => splitWord(line, word, '=')[0])
      : [flagOf(invocation, 'container')?.value ?? (verb === 'logs' ? args[1] : undefined)];
  const word = words.find((each) => each && !names.includes(each.text));
  const finding = names.length > 0 ? checkWord(invocation, 'container', word, names) : undefined;
  const single = only(names);
  return finding && word && single
    ? { ...finding, corrected: replaceSpan(line, word, single) }
    : finding;
}

/** Checks whether the object that a command names can do what the command asks. */
export function checkTargetState(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const { verb } = invocation;
  if (
    errorOf(invocation, /^error: Metrics API not available/m) &&
    !findObject(scope, 'APIService', 'v1beta1.metrics.k8s.io')
  )
    return { problem: { is: 'noMetrics' } };
  const object = targetObject(invocation, scope);
  if (object === undefined) return undefined;
  const {
    kind,
    metadata: { name },
  } = object;
  if (/^(scale|rollout)/.test(verb) && /^(Pod|Service)$/.test(kind) && isConfirmed(invocation))
    return {
      problem: { is: 'wrongKindForVerb', verb, kind },
      next: kubectlCommand(invocation, 'get deployments'),
    };
  const isWaiting = errorOf(
    invocation,
    /is waiting to start|container not found|does not have a host assigned|pod is not running/,
  );
  if (
    kind !== 'Pod' ||
    !isWaiting ||
    (object as Pod).status?.containerStatuses?.every(({ state }) => state?.waiting === undefined)
  )
    return undefined;
  return {
    problem: { is: 'notStarted', name },
    next: kubectlCommand(invocation, `describe pod ${name}`),
  };
}
