/** The parts that the forms about requests share: the step's requests, and a few items. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod, Service } from '../../../../api/types.gen.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { box, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Link, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { byName } from '../../../diagrams/builder.ts';
import { slicesOf } from '../../../diagrams/request-path/services.ts';
import type { TracedRequest } from '../../../diagrams/request-path/tracker.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted } from '../../object-items.ts';
import { readyEndpoints } from '../service/backends.ts';

/** These forms need a lesson's targets and fields, so the sandbox does not offer them. */
export const onlyInLessons = (): boolean => false;

export const tight = { padding: [10, 6], gap: 1 } as const;

export const stepStartOf = ({ since, world }: FormContext): Ms =>
  since ?? world.lesson?.picturedStep?.begunAt ?? 0;

/** Returns the requests since the step began, oldest first. */
export const requestsOfStep = (context: FormContext): TracedRequest[] =>
  [...(context.observer.requests?.byClient.values() ?? [])]
    .flat()
    .filter(({ at }) => at >= stepStartOf(context))
    .toSorted((a, b) => a.at - b.at);

/** Returns the cluster's objects of a kind, by name. */
export const allOf = <T extends ApiObject>(kind: string, { observer }: FormContext): T[] =>
  [...observer.cluster.of<T>(kind).values()].toSorted(byName);

/** Returns the subject's existing objects of a kind. */
export const namedOf = <T extends ApiObject>(kind: string, context: FormContext): T[] =>
  context.objects.filter((each) => each.kind === kind && !isDeleted(each, context)) as T[];

export const readyCountOf = (service: Service, { observer }: FormContext): number =>
  readyEndpoints(slicesOf(observer.cluster, service), service.spec.ports?.[0]).length;

export const restartsOf = ({ status }: Pod): number =>
  (status?.containerStatuses ?? []).reduce((sum, { restartCount }) => sum + restartCount, 0);

export const namespaceText = ({ metadata: { namespace = '' } }: ApiObject): Text =>
  text('caption', say('namespace', namespace), { names: [namespace] });

export const verdictText = (isGood: boolean, phrase: Phrase): Text =>
  text('caption', phrase, { tone: isGood ? 'ready' : 'failed' });

export const missingBox = (id: string, phrase: Phrase): Group =>
  box('outline', [text('caption', phrase)], { id, keepsSize: true });

/** A link that something took, did not get through, or could take. */
export const wayOf = (hasPassed: boolean | undefined): Pick<Link, 'style' | 'isBroken'> =>
  hasPassed === undefined ? { style: 'possible' } : { style: 'path', isBroken: !hasPassed };
