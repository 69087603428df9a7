/** Reads what the card of each object says: its fields with their earlier values, and its Pods. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { WriteRecord } from '../../../../trace/records.ts';
import type { Change } from '../../change-log.ts';
import type { FormContext } from '../../form.ts';
import { type FieldValue, readFields } from './field-values.ts';
import { joinRevisions, releaseOf } from './helm-release.ts';

export interface Edit {
  readonly moment: 'applied' | 'changed' | 'updated';
  readonly at: number;
  /** `kubectl scale`, or a user's name. */
  readonly actor: string;
  /** Undefined while the object lacks the field. */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

export interface Line extends FieldValue {
  /** At most the last two, oldest first. */
  readonly edits: readonly Edit[];
}

export interface Card {
  readonly object: ApiObject;
  readonly lines: readonly Line[];
  /** Set if that happened during the picture's changes. */
  readonly createdAt: number | undefined;
  readonly deletedAt: number | undefined;
  readonly pods: Card[];
  /** With the field `actors`: the writes that created and deleted it. */
  readonly creator?: Actor | undefined;
  readonly deleter?: Actor | undefined;
  /** For a Helm release: the cards of its revisions' Secrets, oldest first. */
  readonly revisions?: readonly Card[];
}

export interface Actor {
  readonly user: string;
  /** `kubectl scale`, or the end of the user's name. */
  readonly name: string;
}

/** The fields that the Pods of a workload show too. */
const podFields = ['labels', 'address', 'node', 'claims'];
/** CronJob, Job, Pod. It also ends a cycle of owners. */
const maxOwners = 2;

export function readCards(context: FormContext): Card[] {
  const { objects, observer, changes, fields } = context;
  const writes = new Map<string, Change<WriteRecord>[]>();
  for (const write of changes.ofType('write')) {
    const { uid } = write.record.object.metadata;
    writes.set(uid, [...(writes.get(uid) ?? []), write]);
  }
  const subjects = new Set(objects.map(({ metadata }) => metadata.uid));
  const cardOf = (object: ApiObject, shown: Iterable<string>): Card =>
    readCard(object, shown, writes.get(object.metadata.uid) ?? [], context);

  /** Returns the nearest owner that is a subject, or else the topmost. */
  function ownerOf({ metadata }: ApiObject, levels = maxOwners): ApiObject | undefined {
    const { uid = '' } = metadata.ownerReferences?.find(({ kind }) => kind !== 'Node') ?? {};
    const owner = observer.objects.get(uid) ?? writes.get(uid)?.at(-1)?.record.object;
    if (owner === undefined || subjects.has(uid) || levels === 1) return owner;
    return ownerOf(owner, levels - 1) ?? owner;
  }

  const cards = new Map<string, Card>();
  for (const object of objects) {
    const outer = (object.kind === 'Pod' && ownerOf(object)) || object;
    const { uid } = outer.metadata;
    const card = cards.get(uid) ?? cardOf(outer, subjects.has(uid) ? fields : []);
    cards.set(uid, card);
    if (outer !== object) card.pods.push(cardOf(object, fields));
  }
  const others = fields.has('pods')
    ? [...observer.cluster.of('Pod').values(), ...changes.deleted]
    : [];
  const shared = podFields.filter((field) => fields.has(field));
  for (const pod of others) {
    if (pod.kind !== 'Pod' || subjects.has(pod.metadata.uid)) continue;
    const { uid = '' } = ownerOf(pod)?.metadata ?? {};
    if (subjects.has(uid)) cards.get(uid)?.pods.push(cardOf(pod, shared));
  }
  for (const { pods } of cards.values()) pods.sort((a, b) => (ageOf(a) < ageOf(b) ? -1 : 1));
  return joinRevisions([...cards.values()]);
}

/** Sorts Pods so that a new or deleted one moves no other. */
const ageOf = ({ object: { metadata } }: Card): string =>
  `${metadata.creationTimestamp} ${metadata.name}`;

function readCard(
  object: ApiObject,
  fields: Iterable<string>,
  writes: readonly Change<WriteRecord>[],
  context: FormContext,
): Card {
  const createdAt = writes.find(({ record }) => record.verb === 'create')?.at;
  const deletion = writes.find(
    ({ record }) => record.verb === 'delete' || record.object.metadata.deletionTimestamp,
  );
  const deletedAt = deletion?.at;
  const valuesOf = (version: ApiObject): Map<string, FieldValue> =>
    new Map(
      (releaseOf(version) ? [] : readFields(version, fields)).map((field) => [field.id, field]),
    );
  const all = valuesOf(object);
  const edits = new Map<string, Edit[]>();
  for (const { at, record, previous } of writes) {
    const cause = causeOf(record, context);
    // What Kubernetes fills into a new object is part of its creation.
    if (!previous || (cause.moment === 'updated' && (createdAt ?? deletedAt) !== undefined))
      continue;
    const [old, next] = [valuesOf(previous), valuesOf(record.object)];
    for (const [id, field] of new Map([...old, ...next])) {
      const [before, after] = [old.get(id)?.value, next.get(id)?.value];
      if (before === after) continue;
      if (!all.has(id)) all.set(id, field);
      edits.set(
        id,
        withEdit(edits.get(id) ?? [], { ...cause, at, ...changedLines(before, after) }),
      );
    }
  }
  const current = edits.size === 0 ? all : valuesOf(object);
  const lines = [...all.values()]
    .map((field) => ({ ...field, edits: edits.get(field.id) ?? [] }))
    .filter((line) => line.edits.length > 0 || current.has(line.id));
  const card = { object, lines, createdAt, deletedAt, pods: [] };
  if (!new Set(fields).has('actors')) return card;
  const [first] = context.observer.changeLog.since(0).writesOf(object);
  const actorOf = (write: Change<WriteRecord> | undefined): Actor | undefined =>
    write && { user: write.record.user, name: shortActor(causeOf(write.record, context).actor) };
  const creator = first?.record.verb === 'create' ? actorOf(first) : undefined;
  return { ...card, creator, deleter: actorOf(deletion) };
}

/** Returns `operator` for `system:serviceaccount:shop:operator`. */
export const shortActor = (actor: string): string => actor.replace(/^system:.*:|^system:/, '');

/** Keeps only the lines that differ in a value with several, such as a file in a ConfigMap. */
function changedLines(
  before: string | undefined,
  after: string | undefined,
): Pick<Edit, 'before' | 'after'> {
  if (!before?.trim().includes('\n') || after === undefined) return { before, after };
  const linesOf = (value: string): string[] => value.split('\n').map((line) => line.trim());
  const onlyIn = (value: string, other: string): string | undefined => {
    const others = new Set(linesOf(other));
    return (
      linesOf(value)
        .filter((line) => !others.has(line))
        .join(' ') || undefined
    );
  };
  const changed = { before: onlyIn(before, after), after: onlyIn(after, before) };
  return (changed.before ?? changed.after) === undefined ? { before, after } : changed;
}

/** Kubernetes' own edits in a row count as one, such as those of a counter. */
function withEdit(edits: readonly Edit[], edit: Edit): Edit[] {
  const last = edits.at(-1);
  if (last?.moment !== 'updated' || edit.moment !== 'updated') return [...edits.slice(-1), edit];
  const joined = last.before === edit.after ? [] : [{ ...last, after: edit.after }];
  return [...edits.slice(0, -1), ...joined];
}

function causeOf(
  { user, because, by }: WriteRecord,
  { observer }: FormContext,
): Pick<Edit, 'moment' | 'actor'> {
  const typed = by && observer.actions.commands.get(by.command)?.text;
  const [command] =
    /\b(kubectl|helm)( [a-z]+)?|\bminikube tunnel/.exec(`${because?.join(' ')} ${typed}`) ?? [];
  if (by === undefined && user.startsWith('system:')) return { moment: 'updated', actor: user };
  return { moment: command === 'kubectl apply' ? 'applied' : 'changed', actor: command ?? user };
}

export const hasChanged = ({ createdAt, deletedAt, lines, pods }: Card): boolean =>
  (createdAt ?? deletedAt) !== undefined ||
  lines.some(({ edits }) => edits.length > 0) ||
  pods.some(hasChanged);

/** Returns the first moment of each kind. */
export function momentsOf(cards: readonly Card[]): Moment[] {
  const all = cards.flatMap((card) => [...momentsOfCard(card)]).toSorted((a, b) => a.at - b.at);
  return all.filter((moment) => all.find(({ id }) => id === moment.id) === moment);
}

function* momentsOfCard(card: Card): Generator<Moment> {
  const nameOf = ({ object }: Card): string => {
    const release = releaseOf(object);
    return release
      ? `Helm ${release.name} v${release.version}`
      : `${object.kind} ${object.metadata.name}`;
  };
  const ends = [
    ['createdAt', 'created', 'pods-added', 'podsAdded'],
    ['deletedAt', 'deleted', 'pods-removed', 'podsRemoved'],
  ] as const;
  for (const [time, id, idForPods, word] of ends) {
    const [at, times] = [card[time], card.pods.flatMap((pod) => pod[time] ?? [])];
    if (at !== undefined) yield { id, at, sentence: say(id, nameOf(card)) };
    if (times.length > 0)
      yield {
        id: idForPods,
        at: Math.min(...times),
        sentence: say(word, nameOf(card), times.length),
      };
  }
  for (const each of [card, ...card.pods]) {
    for (const { label, edits } of each.lines) {
      yield* edits.map(({ moment: id, at, actor }) => ({
        id,
        at,
        sentence:
          id === 'updated'
            ? say(id, label, nameOf(each))
            : say('changed', actor, label, nameOf(each)),
      }));
    }
  }
}
