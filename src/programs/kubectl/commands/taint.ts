/** `kubectl taint`. The rules are those of kubectl pkg/cmd/taint. */
import type { JsonObject } from '../../../lib/json.ts';
import type { Node, Taint } from '../../../api/types.gen.ts';
import { type FlagsOf, command } from '../command.ts';
import { resourcePath } from '../discovery.ts';
import { cmdError, throwIfErrors } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { taintHelp } from '../help/taint.ts';

import { ResultPrinter, dryRunStrategy } from '../printers/output.ts';
import { fetchAll } from '../targets.ts';
import { patchBetween, patchType } from '../three-way.ts';
import { fieldValidation } from '../validate-flag.ts';
import { isLabelValue, isQualifiedName } from '../../../api/name-rules.ts';
import { taintText } from '../describe/metadata.ts';
import { usageError } from '../pairs.ts';

type TaintFlags = FlagsOf<(typeof taintHelp)['flags']>;

export const taint = command(taintHelp, function* (context, { args }, flags) {
  const { resources, specs } = splitArguments(args);
  const [add, remove] = readTaints(specs);
  const [type = '', ...names] = resources;
  const resource = yield* context.resource(type);
  if (resource.kind !== 'Node') {
    throw cmdError(`invalid resource type ${type}, only node types are supported`);
  }
  check(flags, names, { add, remove });
  const { infos, errors } = yield* fetchAll(
    context,
    {
      args: flags.all || flags.selector !== '' ? ['nodes'] : ['nodes', ...names],
      selector: flags.selector,
      selectAll: flags.all,
    },
    { latest: true },
  );
  const problems: CommandError[] = [...errors];
  const dryRun = dryRunStrategy(context, flags['dry-run']);
  // kubectl creates this printer before it reads --dry-run, so the output never mentions a dry run.
  const reporter = new ResultPrinter(context, { ...flags, 'dry-run': 'none' }, taintHelp);
  for (const info of infos) {
    try {
      const node = info.object as unknown as Node;
      const { taints, done } = applyTaints(node, { add, remove }, flags.overwrite);
      const { taints: _, ...spec } = (info.object['spec'] ?? {}) as JsonObject;
      const after = {
        ...info.object,
        spec: taints.length === 0 ? spec : { ...spec, taints: taints as never },
      };
      const object =
        dryRun === 'client'
          ? after
          : yield* context.request({
              method: 'PATCH',
              path: resourcePath(resource, '', info.name),
              contentType: patchType(resource),
              body: patchBetween(resource, info.object, after),
              query: {
                dryRun: dryRun === 'server' ? 'All' : undefined,
                fieldManager: flags['field-manager'],
                fieldValidation: fieldValidation(flags.validate),
              },
            });
      reporter.report(resource, object, done);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      problems.push(error);
    }
  }
  throwIfErrors(problems);
});

export function splitArguments(args: readonly string[]) {
  const isTaint = (word: string) => word.includes('=') || word.includes(':') || word.endsWith('-');
  const first = args.findIndex(isTaint);
  const resources = first < 0 ? args : args.slice(0, first);
  const specs = first < 0 ? [] : args.slice(first);
  const stray = specs.find((word) => !isTaint(word));
  if (stray !== undefined)
    throw cmdError(`all resources must be specified before taint changes: ${stray}`);
  if (resources.length === 0)
    throw cmdError('one or more resources must be specified as <resource> <name>');
  if (specs.length === 0) throw cmdError('at least one taint update is required');
  return { resources, specs };
}

/** Parses the arguments into the taints to add and those to remove. */
export function readTaints(
  specs: readonly string[],
): readonly [readonly Taint[], readonly Taint[]] {
  const add: Taint[] = [];
  const remove: Taint[] = [];
  for (const word of specs) {
    const isRemoval = word.endsWith('-');
    const text = isRemoval ? word.slice(0, -1) : word;
    const [, key = text, value = '', effect = ''] = taintForm.exec(text) ?? [];
    const invalid = `invalid taint spec: ${text}`;
    const nameProblems = [...isLabelValue(value), ...isQualifiedName(key)];
    const checks: readonly (readonly [fails: boolean, message: string])[] = [
      [effect.includes(':'), invalid],
      [
        text.includes(':') && !effects.includes(effect),
        `invalid taint effect: ${effect}, unsupported taint effect`,
      ],
      [value.includes('='), invalid],
      [nameProblems.length > 0, `${invalid}, ${nameProblems.join('; ')}`],
      [!isRemoval && effect === '', invalid],
      [
        !isRemoval && add.some((one) => selects({ key, effect }, one)),
        `duplicated taints with the same key and effect: {${key} ${value} ${effect} <nil>}`,
      ],
    ];
    for (const [fails, message] of checks) if (fails) throw usageError(message, 'taint');
    if (isRemoval) remove.push({ key, effect });
    else add.push(value === '' ? { key, effect } : { key, effect, value });
  }
  return [add, remove];
}

/** `key[=value]:effect`. A word without a colon is only a key. */
const taintForm = /^([^=:]*)(?:=([^:]*))?:(.*)$/s;

/** Whether a change refers to a taint: by its key, and by its effect if the change has one. */
const selects = ({ key, effect }: Taint, taint: Taint): boolean =>
  key === taint.key && (effect === '' || effect === taint.effect);

const effects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

interface Changes {
  readonly add: readonly Taint[];
  readonly remove: readonly Taint[];
}

export function checkConflicts({ add, remove }: Changes): void {
  const both = add.flatMap((one) =>
    remove.filter((removal) => selects(removal, one)).map(({ key, effect }) => `${key}=${effect}`),
  );
  if (both.length > 0) {
    throw cmdError(
      'can not both modify and remove the following taint(s) in the same command: ' +
        both.join(', '),
    );
  }
}

function check(flags: TaintFlags, names: readonly string[], changes: Changes): void {
  checkConflicts(changes);
  if (flags.all && flags.selector !== '') {
    throw cmdError("setting 'all' parameter with a non empty selector is prohibited");
  }
  if (!flags.all && flags.selector === '' && names.length === 0) {
    throw cmdError("at least one resource name must be specified since 'all' parameter is not set");
  }
}

/** A Node, or a member cluster of a federation. */
type Tainted = Pick<Node, 'metadata'> & { readonly spec?: { readonly taints?: readonly Taint[] } };

export function applyTaints(
  { metadata, spec }: Tainted,
  { add, remove }: Changes,
  overwrite: boolean,
): { taints: Taint[]; done: string } {
  const old = spec?.taints ?? [];
  const existing = add.filter((change) => old.some((one) => selects(change, one)));
  if (existing.length > 0 && !overwrite) {
    throw cmdError(
      `node ${metadata.name} already has ${existing.map(({ key }) => key).join(',')} taint(s) ` +
        'with same effect(s) and --overwrite is false',
    );
  }
  const merged = [...add, ...old.filter((one) => !add.some((change) => selects(change, one)))];
  // Each taint counts only for the first removal that selects it.
  const removedBy = merged.map((one) => remove.find((change) => selects(change, one)));
  const unused = remove.filter((change) => !removedBy.includes(change));
  throwIfErrors(unused.map((one) => cmdError(`taint ${JSON.stringify(taintText(one))} not found`)));
  const taints = merged.filter((_, i) => removedBy[i] === undefined);
  if (overwrite || (add.length > 0 && remove.length > 0)) return { taints, done: 'modified' };
  return { taints, done: add.length > 0 ? 'tainted' : 'untainted' };
}
