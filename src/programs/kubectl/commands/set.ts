/** `kubectl set` and its subcommands. Follows kubectl pkg/cmd/set. */
import { parseToLabelSelector } from '../../../api/selectors.ts';
import type { Container } from '../../../api/types.gen.ts';
import { command, commandGroup } from '../command.ts';
import { cmdError } from '../errors.ts';
import { readResources } from '../generate.ts';
import { setHelp } from '../help/set.ts';
import { splitPairs } from '../pairs.ts';
import { mapContainers, mapPodSpec, withField } from '../pod-spec.ts';
import { missingResource } from '../targets.ts';
import { setEnv } from './set-env.ts';
import { setSubject } from './set-subject.ts';
import { runSet, noPodTemplateError, rejectMixedForms, matchesContainer } from './set-shared.ts';

const { children } = setHelp;

const image = command(children.image, function* (context, { args }, flags) {
  const { resources, pairs } = splitPairs(args, 'image');
  if (pairs.length === 0 && resources.length > 0) {
    rejectMixedForms(resources);
    throw cmdError('at least one image update is required');
  }
  const images = pairs.map((pair) => pair.split('=') as [string, string]);
  yield* runSet(context, {
    help: children.image,
    resources,
    flags,
    done: 'image updated',
    what: 'image update to pod template',
    change: (object, info) => {
      const found = new Set<string>();
      const after = mapPodSpec(object, (spec) =>
        images.reduce(
          (now, [name, wanted]) =>
            mapContainers(
              now,
              (container) => name === '*' || container.name === name,
              (container) => {
                found.add(name);
                return { ...container, image: wanted };
              },
            ),
          spec,
        ),
      );
      if (after === undefined) throw noPodTemplateError(object, info);
      const missing = images.filter(([name]) => !found.has(name));
      if (missing.length > 0) {
        throw cmdError(
          missing
            .map(([name]) => `unable to find container named ${JSON.stringify(name)}`)
            .join('\nerror: '),
        );
      }
      return after;
    },
  });
});

const resources = command(children.resources, function* (context, { args }, flags) {
  const invalid = context.has('generatorsRemoved') ? 'invalid' : 'Invalid';
  const limits = readResources(flags.limits, invalid);
  const requests = readResources(flags.requests, invalid);
  if (args.length === 0 && flags.filename.length === 0) throw cmdError(missingResource);
  if (limits === undefined && requests === undefined) {
    throw cmdError(
      'you must specify an update to requests or limits (in the form of --requests/--limits)',
    );
  }
  const matches = ({ name }: Container) => matchesContainer(name, flags.containers);
  yield* runSet(context, {
    help: children.resources,
    resources: args,
    flags,
    done: 'resource requirements updated',
    what: 'resources update to pod template',
    change: (object, info) => {
      let count = 0;
      const after = mapPodSpec(object, (spec) =>
        mapContainers(spec, matches, (container) => {
          count += 1;
          return { ...container, resources: withAmounts(container, limits, requests) };
        }),
      );
      if (after === undefined) throw noPodTemplateError(object, info);
      if (count === 0) throw cmdError(`unable to find container named ${flags.containers}`);
      return after;
    },
  });
});

function withAmounts(
  { resources: old = {} }: Container,
  limits: Readonly<Record<string, string>> | undefined,
  requests: Readonly<Record<string, string>> | undefined,
): NonNullable<Container['resources']> {
  const merged = (now: Readonly<Record<string, string>> | undefined, more: typeof limits) =>
    more === undefined
      ? now
      : Object.fromEntries(
          Object.entries({ ...now, ...more }).filter(([, quantity]) => quantity !== '0'),
        );
  const [newLimits, newRequests] = [merged(old.limits, limits), merged(old.requests, requests)];
  return {
    ...old,
    ...(newLimits === undefined ? {} : { limits: newLimits }),
    ...(newRequests === undefined ? {} : { requests: newRequests }),
  };
}

const selector = command(children.selector, function* (context, { args }, flags) {
  if (args.length === 0) throw cmdError('one selector is required');
  const wanted = parseToLabelSelector(args.at(-1) ?? '');
  yield* runSet(context, {
    help: children.selector,
    resources: args.slice(0, -1),
    flags,
    done: 'selector updated',
    change: (object) => {
      if (object['kind'] !== 'Service')
        throw cmdError('setting a selector is only supported for Services');
      return withField(object, ['spec', 'selector'], wanted.matchLabels ?? {});
    },
  });
});

const serviceAccount = command(children.serviceaccount, function* (context, { args }, flags) {
  const name = args.at(-1);
  if (name === undefined) throw cmdError('serviceaccount is required');
  yield* runSet(context, {
    help: children.serviceaccount,
    resources: args.slice(0, -1),
    flags,
    done: 'serviceaccount updated',
    what: 'ServiceAccountName',
    change: (object, info) => {
      const after = mapPodSpec(object, (spec) => ({ ...spec, serviceAccountName: name }));
      if (after === undefined) throw noPodTemplateError(object, info);
      return after;
    },
  });
});

export const set = commandGroup(setHelp, [
  setEnv,
  image,
  resources,
  selector,
  serviceAccount,
  setSubject,
]);
