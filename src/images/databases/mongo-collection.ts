/** The methods of a collection and of a cursor in MongoDB's shells. */
import type { Coroutine } from '../../kernel/index.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json.ts';
import { type MongoClient, MongoError } from './mongo-client.ts';
import { formatValue } from './mongo-format.ts';
import { UnsupportedError } from './mongo-script.ts';
import { isDocumentList } from './mongo-server.ts';
import { isMisspelt, wordsOf } from '../../lib/language-subset.ts';

const commonMethods =
  wordsOf(`aggregate count countDocuments createCollection createIndex createIndexes createUser
  deleteMany deleteOne drop dropDatabase find findOne insert insertMany insertOne limit pretty remove sort stats
  toArray update updateMany updateOne version`);

/** Returns the real shell's error for a typo of a method. Any other method may exist there. */
export const unknownMethodError = (method: string, what: string): Error =>
  isMisspelt(method, commonMethods)
    ? new MongoError(`TypeError: ${method} is not a function`)
    : new UnsupportedError(what);

export class Cursor {
  readonly documents: readonly JsonObject[];
  readonly isPretty: boolean;

  constructor(documents: readonly JsonObject[], isPretty = false) {
    this.documents = documents;
    this.isPretty = isPretty;
  }

  call(method: string, [count]: readonly Json[]): Json | Cursor {
    const { documents, isPretty } = this;
    if (method === 'toArray') return documents;
    if (method === 'pretty') return new Cursor(documents, true);
    if (method === 'count' || method === 'size') return documents.length;
    if (method === 'limit' && typeof count === 'number')
      return new Cursor(documents.slice(0, Math.abs(count) || undefined), isPretty);
    throw unknownMethodError(method, `${method}() of a cursor`);
  }
}

export function requireDocument(value: Json | undefined): JsonObject {
  if (isObject(value)) return value;
  throw new MongoError(
    'MongoInvalidArgumentError: the argument must be a document, such as { name: "a" }',
  );
}

function readFilter(value: Json | undefined): JsonObject {
  const filter = requireDocument(value);
  const keys = [filter, ...Object.values(filter).filter(isObject)].flatMap((one) =>
    Object.keys(one),
  );
  const operator = keys.find((key) => /^\$(?!oid$|date$)/.test(key));
  if (operator !== undefined) throw new UnsupportedError(`the query operator ${operator}`);
  return filter;
}

function project(document: JsonObject, fields: JsonObject): JsonObject {
  if (
    Object.entries(fields).some(
      ([key, value]) => key.includes('.') || !/number|boolean/.test(typeof value),
    )
  )
    throw new UnsupportedError('a projection of nested or computed fields');
  const keepsOthers = !Object.values(fields).some(Boolean);
  return Object.fromEntries(
    Object.entries(document).filter(([key]) => fields[key] ?? (keepsOthers || key === '_id')),
  );
}

/** A database, or one of its collections. */
export class Namespace {
  readonly db: string;
  readonly collection: string;

  constructor(db: string, collection = '') {
    this.db = db;
    this.collection = collection;
  }
}

export function* callCollection(
  client: MongoClient,
  { db, collection }: Namespace,
  method: string,
  args: readonly Json[],
): Coroutine<Json | Cursor> {
  const [first, second] = args;
  const target = { db, collection, isSingle: method.endsWith('One') || method === 'update' };
  if (args.length > (/^(find|update)/.test(method) ? 2 : 1))
    throw new UnsupportedError(`${method}() with options`);
  const acknowledge = (result: JsonObject, legacy: JsonObject): Json =>
    client.process.program.name === 'mongo' && !/(One|Many)$/.test(method)
      ? `WriteResult(${formatValue(legacy, true)})`
      : { acknowledged: true, ...result };
  if (method === 'drop') return yield* client.send('drop', target);
  if (/^insert(One|Many)?$/.test(method)) {
    if (method === 'insertMany' && !isDocumentList(first))
      throw new MongoError(
        'MongoInvalidArgumentError: Argument "docs" must be an array of documents',
      );
    const ids = yield* client.insert(
      target,
      isDocumentList(first) && !target.isSingle ? first : [requireDocument(first)],
    );
    const result = target.isSingle
      ? { insertedId: ids[0] }
      : { insertedIds: Object.fromEntries(ids.entries()) };
    return acknowledge(result, { nInserted: ids.length });
  }
  if (/^(find(One)?|count(Documents)?|estimatedDocumentCount)$/.test(method)) {
    const found = yield* client.send('find', { ...target, filter: readFilter(first ?? {}) });
    const documents = (found as JsonObject[]).map((one) =>
      project(one, requireDocument(second ?? {})),
    );
    if (method === 'find') return new Cursor(documents);
    return target.isSingle ? (documents[0] ?? null) : documents.length;
  }
  if (/^(delete(One|Many)|remove)$/.test(method)) {
    const deletedCount = yield* client.send('delete', { ...target, filter: readFilter(first) });
    return acknowledge({ deletedCount }, { nRemoved: deletedCount });
  }
  if (!/^update(One|Many)?$/.test(method))
    throw unknownMethodError(method, `${method}() of a collection`);
  const { $set: fields, ...others } = requireDocument(second);
  if (
    !isObject(fields) ||
    Object.keys(others).length > 0 ||
    Object.keys(fields).some((key) => /\.|^_id$/.test(key))
  )
    throw new UnsupportedError('an update other than $set of top-level fields');
  const counts = yield* client.send('update', {
    ...target,
    filter: readFilter(first),
    documents: [fields],
  });
  const [matchedCount, modifiedCount] = counts as number[];
  return acknowledge(
    { insertedId: null, matchedCount, modifiedCount, upsertedCount: 0 },
    { nMatched: matchedCount, nUpserted: 0, nModified: modifiedCount },
  );
}
