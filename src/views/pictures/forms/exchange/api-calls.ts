/** The requests to the API server, with what admission and webhooks said, and their answers. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import { reasons } from '../../../../host/net/http.ts';
import type { ApiReport } from '../../../../k8s/apiserver/active-request.ts';
import { isObject } from '../../../../lib/json.ts';
import { text } from '../../../../lib/picture/items.ts';
import type { Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/exchange.ts';
import type { FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import { longestMs, mutations, refusal, webhookCalls } from './admission.ts';
import { componentCalls, componentOf, reactionMs, watchEvent, type Write } from './components.ts';
import type { LoggedRequest } from './message-log.ts';
import {
  apiServer,
  type RequestMessage,
  caption,
  kubeletParty,
  type Message,
  type Party,
  programParty,
  userParty,
  value,
} from './messages.ts';
import { areRelated, topicOf } from './topic.ts';
import { changeOf, imagesOf, objectLabel, shortReason } from './wording.ts';

/** A request, the object that it is about, and what it stored. */
interface Request extends LoggedRequest {
  readonly object: ApiObject;
  readonly write: Write | undefined;
}

const etcd: Party = { id: 'etcd', role: 'helper', lines: [text('title', 'etcd')] };

const isRead = ({ attributes }: ApiReport): boolean => /^(get|list|watch)$/.test(attributes.verb);
const isStream = ({ attributes }: ApiReport): boolean =>
  /^(log|exec|attach|portforward)$/.test(attributes.subresource);
const isKubectl = ({ sentBy, agent }: ApiReport): boolean =>
  (sentBy?.name ?? agent).startsWith('kubectl');

function objectOf({ report }: LoggedRequest, { observer }: FormContext): ApiObject {
  const { kind, attributes, sent, progress } = report;
  const admitted = progress?.admission[0]?.before;
  if (admitted && attributes.subresource === '') return admitted;
  const body = isObject(sent) && attributes.verb === 'create' ? sent : {};
  const { name: sentName, ...metadata } = isObject(body['metadata']) ? body['metadata'] : {};
  const name = attributes.name || String(sentName ?? '');
  const namespace = kind === 'Namespace' ? '' : attributes.namespace;
  const stored = [...observer.cluster.of(kind ?? '').values()].find(
    (each) => each.metadata.name === name && (each.metadata.namespace ?? '') === namespace,
  );
  const isNew = attributes.verb === 'create' && attributes.subresource === '';
  // Only a component's own body is known to be well-formed.
  const rest = report.type === 'admission-refusal' ? metadata : {};
  const described = {
    ...body,
    kind: name || isNew ? (kind ?? attributes.resource) : attributes.resource,
    metadata: { ...rest, name, namespace },
  };
  return (isNew ? undefined : stored) ?? (described as unknown as ApiObject);
}

function senderOf({ report, program }: Request, context: FormContext): Party | undefined {
  if (report.type === 'admission-refusal')
    return componentOf(report.user.name, context, context.fields.has('admission'));
  if (program && (program.workload || !isKubectl(report))) return programParty(program);
  const isTool = /^(kubectl|curl|Wget|Mozilla)/.test(report.agent);
  return isTool
    ? userParty(/^\w+/.exec(report.agent)?.[0] ?? '')
    : componentOf(report.user.name, context);
}

function actionOf({ report, object, write }: Request, { fields }: FormContext): Message['label'] {
  const { attributes, user, caller, isDryRun } = report;
  const { verb, subresource, path } = attributes;
  const name = objectLabel(object);
  if (path !== undefined) return [value(`${verb} ${shorten(path)}`)];
  if (subresource === 'binding' || attributes.resource === 'bindings') {
    const node = write && (object as Pod).spec.nodeName;
    const pod = name.replace(/^Binding/, 'Pod');
    return [value(`bind ${pod}`), !!node && value(`→ ${shorten(node)}`, 'accent')];
  }
  const isCreation = write?.record.verb === 'create';
  const word = isStream(report) ? subresource : subresource === 'eviction' ? 'evict' : verb;
  const change = write?.previous && word !== 'evict' && changeOf(write.previous, object);
  const images = fields.has('image') && (isCreation || verb === 'create') && imagesOf(object);
  return [
    value(`${isCreation ? 'create' : word} ${name}`),
    !!images && value(images, 'accent'),
    !!change && value(change, 'accent'),
    user.name !== caller.name && caption(say('as', shorten(user.name.replace(/.*:/, '')))),
    isDryRun && caption(say('dryRun'), 'accent'),
  ];
}

function stageOf({ status, progress, refusedBy }: ApiReport): Text | undefined {
  if (status === 401) return caption(say('authentication'), 'failed');
  if (refusedBy !== undefined) return caption(say('admitting'), 'failed');
  if (progress?.stage !== 'handler') return caption(say('authorization'), 'failed');
  return status === 422 ? caption(say('validation'), 'failed') : undefined;
}

/** Returns what the API server did between the request and its answer. */
function innerMessages({ at, report, object }: Request, context: FormContext): Message[] {
  const { status } = report;
  const node = isStream(report) && (object as Pod).spec?.nodeName;
  if (node && (status < 400 || status >= 500)) {
    const isLost = status >= 500;
    const label = [value(':10250'), isLost && caption(say('noAnswer'), 'failed')];
    return [{ from: apiServer, to: kubeletParty(node, 'helper'), label, isLost }];
  }
  return [
    ...(context.fields.has('mutation') ? mutations(report) : []),
    ...webhookCalls(report.id, at, context),
    ...refusal(report, context),
  ];
}

/** A request that simply succeeded has its status on its own arrow. */
function callOf(request: Request, from: Party, context: FormContext): RequestMessage {
  const { at, report, write } = request;
  const { fields, hidesCauses } = context;
  const { status, body, warnings, isDryRun, attributes } = report;
  const isError = status >= 400;
  const key = write?.record.object.metadata.uid;
  const code = `${status} ${reasons[status] ?? ''}`.trim();
  const verdict = isError ? caption(`✗ ${code}`, 'failed') : caption(`✓ ${code}`, 'ready');
  const action = actionOf(request, context);
  const inner = innerMessages(request, context);
  if (fields.has('etcd') && write)
    inner.push({ from: apiServer, to: etcd, label: [caption(say('stored'))] });
  const isEmpty = !isError && !write && !isRead(report) && !isStream(report);
  const effect = isEmpty && (isDryRun || attributes.verb === 'patch');
  const result = [verdict, effect && caption(say(isDryRun ? 'notStored' : 'unchanged'))];
  if (!isError && warnings.length === 0 && !isDryRun && inner.length === 0)
    return { at, key, messages: [{ from, to: apiServer, label: [...action, ...result] }] };
  // The learner has read the answers to their own requests. A validation error may quote a Secret's value.
  const tellsWhy =
    fields.has('reason') &&
    (!hidesCauses || from.role === 'user') &&
    (attributes.resource !== 'secrets' || status === 403);
  const why = isError ? String((isObject(body) && body['message']) || '') : (warnings[0] ?? '');
  const label = [
    ...result,
    isError && fields.has('stage') && stageOf(report),
    !isError && warnings.length > 0 && caption(say('warning'), 'warning'),
    tellsWhy && why !== '' && !code.endsWith(why) && caption(shortReason(why)),
  ];
  const tone = isError ? 'failed' : warnings.length > 0 ? 'warning' : 'ready';
  return {
    at,
    key,
    isRetried: isError && from.role !== 'user',
    messages: [
      { from, to: apiServer, label: action },
      ...inner,
      { from: apiServer, to: from, label, tone, isReply: true },
    ],
  };
}

function isDrawn(request: Request, isTopic: boolean, { fields }: FormContext): boolean {
  const { report, write, object } = request;
  const { status, warnings, isDryRun, attributes } = report;
  if (report.type === 'admission-refusal') return isTopic;
  // Clients look for an object before they create it.
  if (isRead(report) && status === 404) return false;
  if (status >= 400 || warnings.length > 0 || isDryRun) return true;
  if (write || isStream(report)) return isTopic;
  if (attributes.verb === 'watch')
    return fields.has('watch') && fields.has('reads') && !isKubectl(report);
  return isTopic && fields.has('reads') && object.kind !== 'events';
}

/** Returns the watch event that a program last got about the object of its request. */
function eventBefore(
  { at, program, object }: Request,
  to: Party,
  { observer }: FormContext,
): RequestMessage[] {
  const { uid, name, resourceVersion, ownerReferences } = object.metadata;
  const recent = observer.messageLog.events.filter(
    (each) =>
      each.at < at &&
      at - each.at < reactionMs &&
      each.program.pod === program?.pod &&
      each.object.metadata.resourceVersion !== resourceVersion,
  );
  const event =
    recent.findLast((each) => each.object.metadata.uid === uid) ??
    recent.findLast(
      (each) => each.object.kind === object.kind && each.object.metadata.name === name,
    ) ??
    recent.findLast((each) => each.object.metadata.uid === ownerReferences?.[0]?.uid) ??
    recent.findLast((each) => each.object.metadata.name === name) ??
    recent.findLast((each) => areRelated(each.object, object));
  return event && program ? [watchEvent(event.at, to, event.type, event.object)] : [];
}

export function apiCalls(context: FormContext): RequestMessage[] {
  const { observer, changes, fields } = context;
  const isTopic = topicOf(context);
  const writes = changes.ofType('write');
  const byRequest = new Map(
    // A Service's request also writes its IPAddress.
    writes
      .filter(({ record }) => record.object.kind !== 'IPAddress')
      .map((write) => [write.record.request, write]),
  );
  const requests = observer.messageLog.requests
    .filter(({ cluster }) => (observer.clusterName ?? cluster) === cluster)
    .filter(
      ({ at, report }) =>
        at >= changes.start || (fields.has('earlier') && report.type === 'admission-refusal'),
    )
    .map((logged): Request => {
      const { id, user } = logged.report;
      const found = byRequest.get(id);
      const isSame = found?.record.user === user.name && Math.abs(logged.at - found.at) < longestMs;
      const write = isSame ? found : undefined;
      // The answer can arrive after others have reacted to the write.
      const at = write?.at ?? logged.at;
      return { ...logged, at, write, object: write?.record.object ?? objectOf(logged, context) };
    });
  const reported = requests.flatMap((request): RequestMessage[] => {
    const from = isDrawn(request, isTopic(request.object), context) && senderOf(request, context);
    if (!from) return [];
    const cause = fields.has('watch') && request.write ? eventBefore(request, from, context) : [];
    return [...cause, callOf(request, from, context)];
  });
  const others = componentCalls(
    writes.filter(({ record }) => isTopic(record.object)),
    new Set(requests.flatMap(({ write }) => write ?? [])),
    context,
  );
  return [...reported, ...others];
}
