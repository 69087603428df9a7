/** Objects that the API server refuses to create or to change. */
import { nearMiss } from '../../../lib/near-miss.ts';
import { flagOf } from '../arguments.ts';
import { replaceSpan } from '../command-line.ts';
import type { CommandProblem, CommandProblems } from '../explanation.ts';
import {
  type CommandFinding,
  errorOf,
  type Invocation,
  spellingProblem,
  unknownWord,
} from '../invocation.ts';
import { findObject, kubectlCommand, namesOf, type Scope, typeNamed } from '../kubectl-scope.ts';
import { checkAdmission } from './admission.ts';

/** The advice for an existing object, for the kinds that should not be deleted and created again. */
const remedies: Readonly<Record<string, CommandProblems['alreadyExists']['remedy']>> = {
  Namespace: 'none',
  ServiceAccount: 'namespace',
  Deployment: 'edit',
  ClusterRole: 'edit',
};

export function explainRefusal(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const finding =
    checkExisting(invocation, scope) ?? checkName(invocation) ?? checkAdmission(invocation, scope);
  if (finding !== undefined) return finding;
  const problem =
    checkKind(invocation, scope) ??
    checkFields(invocation, scope) ??
    checkInvalidField(invocation, scope);
  return problem && { problem };
}

function checkExisting(invocation: Invocation, scope: Scope): CommandFinding | undefined {
  const { verb, verbWords, line } = invocation;
  const [resource = '', name = ''] = errorOf(invocation, /([\w.]+) "([^"]+)" already exists/) ?? [];
  const type = typeNamed(scope.types, resource);
  const isFromFile = verb === 'create';
  if (type === undefined || errorOf(invocation, /object is being deleted/)) return undefined;
  const { kind, singular } = type;
  if (
    isFromFile
      ? !namesOf([...scope.cluster.of(kind).values()]).includes(name)
      : !findObject(scope, kind, name)
  )
    return undefined;
  return {
    problem: {
      is: 'alreadyExists',
      kind,
      name,
      namespace: findObject(scope, kind, name)?.metadata.namespace,
      remedy: isFromFile ? 'apply' : (remedies[kind] ?? 'recreate'),
    },
    corrected: isFromFile && verbWords[0] ? replaceSpan(line, verbWords[0], 'apply') : undefined,
    next: kubectlCommand(invocation, `get ${singular} ${name}`),
  };
}

function checkName(invocation: Invocation): CommandFinding | undefined {
  const { args, line } = invocation;
  const [name] =
    errorOf(invocation, /\.name: Invalid value: "([^"]*)": a (?:lowercase RFC 1123|DNS-1035)/) ??
    [];
  if (name === undefined) return undefined;
  const word = [flagOf(invocation, 'name')?.value, ...args].find((each) => each?.text === name);
  const meant = name.toLowerCase().replaceAll(/[_. ]+/g, '-');
  const isValid = /^[a-z]([a-z\d-]*[a-z\d])?$/.test(meant);
  return {
    problem: { is: 'invalidName', name },
    corrected: word && isValid ? replaceSpan(line, word, meant) : undefined,
  };
}

function checkKind(invocation: Invocation, { types }: Scope): CommandProblem | undefined {
  const [kind, typed = ''] =
    errorOf(
      invocation,
      /no (?:matches for )?kind "(.*?)" (?:in|is registered for) version "(.*?)"/,
    ) ?? [];
  if (kind === undefined) return undefined;
  const versions = types
    .filter((type) => type.kind === kind)
    .map(({ group, version }) => (group ? `${group}/${version}` : version));
  if (versions.includes(typed)) return undefined;
  // A kind of another project may have the name of a built-in one.
  if (
    /\..*\//.test(typed) &&
    !types.some(({ group }) => typed.startsWith(`${group}/`)) &&
    !nearMiss(typed, versions)
  )
    return /\.k8s\.io\//.test(typed) && !/^(gateway|snapshot)/.test(typed)
      ? undefined
      : { is: 'unknownKind', kind };
  if (versions[0] !== undefined) return { is: 'wrongApiVersion', kind, typed, meant: versions[0] };
  const meant =
    nearMiss(
      kind,
      types.map((type) => type.kind),
    ) ?? typeNamed(types, kind.toLowerCase())?.kind;
  return meant === undefined ? undefined : spellingProblem('kind', kind, meant);
}

type FieldError = readonly [RegExp, (...groups: string[]) => CommandProblem];

const fieldErrors: readonly FieldError[] = [
  [
    /`selector` does not match template `labels`(?<!spec\.selector: Required[^]*)/,
    () => ({ is: 'selectorMismatch' }),
  ],
  [/unknown field "([^"]+)"/, (field) => ({ is: 'unknownField', field })],
  [
    /from the provided object "(.*?)" does not match the namespace "(.*?)"/,
    (inFile, inFlag) => ({ is: 'namespaceConflict', inFile, inFlag }),
  ],
  [/Unsupported value: "(.+?)": supported values: ((?:"[^"]*"(?:, )?)+)/, unsupportedValue],
  [
    / \[?([\w.[\]]+): Invalid value: (-?\d+): .*?(?:between|valid ports is) (\d+)(?: and |-)(\d+)/,
    (field, value, min, max) => ({ is: 'outOfRange', field, value, min, max }),
  ],
  [/volumeMounts\[\d+\]\.name: Not found: "(.*?)"/, (name) => ({ is: 'undefinedVolume', name })],
  [
    /must be less than or equal to (\S+) limit/,
    (resource) => ({ is: 'requestAboveLimit', resource }),
  ],
  [/illegal base64 data/, () => ({ is: 'notBase64' })],
  [/a valid label must be/, () => ({ is: 'invalidLabel' })],
  [/ \[?([\w.[\]]+): Required value(?!: (?!name or))/, (field) => ({ is: 'requiredField', field })],
  [/\b(apiVersion|kind) not set/, (field) => ({ is: 'requiredField', field })],
  [/resource name may not be empty/, () => ({ is: 'requiredField', field: 'metadata.name' })],
];

function unsupportedValue(typed: string, listed: string): CommandProblem {
  const values = listed.match(/[^", ]+/g) ?? [];
  const meant = nearMiss(typed, values);
  return meant === undefined
    ? unknownWord('value', typed, values)
    : spellingProblem('value', typed, meant);
}

function checkFields(
  invocation: Invocation,
  { cluster, types }: Scope,
): CommandProblem | undefined {
  for (const [pattern, describe] of fieldErrors) {
    const groups = errorOf(invocation, pattern);
    if (groups !== undefined) return describe(...groups.map((group) => group ?? ''));
  }
  const [resource = '', name = ''] = errorOf(invocation, /([\w.]+) "([^"]+)" is invalid/) ?? [];
  const kind = typeNamed(types, resource)?.kind ?? '';
  if (!namesOf([...cluster.of(kind).values()]).includes(name)) return undefined;
  if (errorOf(invocation, /pod updates may not/)) return { is: 'immutablePod' };
  const [field] =
    errorOf(
      invocation,
      / \[?([\w.[\]]+): (?:Invalid value|Forbidden): .*(?:is immutable|may not change once set|cannot change roleRef|updates to statefulset spec)/,
    ) ?? [];
  return field === undefined ? undefined : { is: 'immutableField', kind, field };
}

/** Names the object and the first field of a validation error that has no advice of its own. */
function checkInvalidField(invocation: Invocation, { types }: Scope): CommandProblem | undefined {
  // These errors are no longer true once the object is deleted.
  if (errorOf(invocation, /immutable|updates|not change/)) return undefined;
  const [resource = '', name = '', field] =
    errorOf(invocation, /([\w.]+) "([^"]+)" is invalid:[\s*[]+(\w[\w.[\]/-]*): [A-Z]/) ?? [];
  const kind = typeNamed(types, resource)?.kind;
  return kind && field ? { is: 'invalidField', kind, name, field } : undefined;
}
