/** The parts that the forms about requests share: the step's requests, their moments, and a few items. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod, Service } from '../../../../api/types.gen.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { box, type Items, type Step, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Moment, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { byName } from '../../../diagrams/builder.ts';
import { slicesOf } from '../../../diagrams/request-path/services.ts';
import type { TracedRequest } from '../../../diagrams/request-path/tracker.ts';
import { nodeCard, type NodeCardOptions } from '../../cards.ts';
import type { Form, FormContext } from '../../form.ts';
import { isDeleted } from '../../object-items.ts';
import { momentAt, withShownMoments } from '../../shown-moments.ts';
import { readyEndpoints } from '../service/backends.ts';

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

/** A link that something took, did not get through, or could take. A replay adds one that was taken in its `moment`. */
export const wayOf = (hasPassed: boolean | undefined, moment?: string): Step =>
  hasPassed === undefined
    ? { style: 'possible' }
    : { style: 'path', isBroken: !hasPassed, addedIn: moment };

/** A node with arrows to its contents, and the word for its state. */
export function nodeBelow(
  name: string,
  contents: Items,
  context: FormContext,
  options?: NodeCardOptions,
): Group {
  const { observer } = context;
  const isOff = observer.machines.get(name)?.isOn === false;
  const state = isOff
    ? text('caption', say('poweredOff'), { tone: 'failed' })
    : observer.nodeOn(name)?.spec?.unschedulable &&
      text('caption', say('cordoned'), { tone: 'warning' });
  return nodeCard(name, [], {
    above: contents,
    beside: [state],
    tone: isOff ? 'failed' : undefined,
    ...options,
  });
}

/** A sentence for each thing that a request did, in order, by the id of its moment. */
export type Sentences = Readonly<Record<string, Phrase | false | undefined>>;

export const requestMoments = (at: Ms | undefined, sentences: Sentences): Moment[] =>
  Object.entries(sentences).flatMap(([id, sentence]) =>
    sentence ? momentAt(id, at, sentence) : [],
  );

export const changeMoment = (object: ApiObject | undefined, at: Ms | undefined): Moment[] =>
  object ? momentAt('changed', at, say('changed', object.kind, object.metadata.name)) : [];

/** These forms need a lesson's targets and fields, so the sandbox does not offer them. */
export const networkForm = (
  title: Phrase,
  draw: (context: FormContext) => Scene | Promise<Scene>,
): Form => ({
  title,
  appliesTo: () => false,
  async draw(context) {
    const { root, moments } = await draw(context);
    return withShownMoments({ root, links: [] }, moments);
  },
});

export interface Scene {
  readonly root: Group;
  /** Those without a badge are left out. */
  readonly moments: readonly Moment[];
}
