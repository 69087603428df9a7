/** `describe configmap`, `secret`, `serviceaccount`, `namespace`, `resourcequota`, `limitrange`. */
import type {
  ConfigMap,
  LimitRange,
  Namespace,
  ResourceQuota,
  Secret,
  ServiceAccount,
} from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { base64Length, decodeBase64 } from '../../../lib/formats/base64.ts';
import { ServerError } from '../errors.ts';
import { itemsOf } from '../targets.ts';
import { type Describer, type DescribeTarget, eventsOf, writeHead } from './describer.ts';
import { writeEvents } from './events.ts';
import { labelsAndAnnotations, nameAndNamespace, sortByText, sortedEntries } from './metadata.ts';
import { type Rows, indented, nonEmpty, table, writeRows } from './rows.ts';
import { rfc1123 } from './writer.ts';

export const describeConfigMap: Describer = function* (w, subject) {
  const { metadata, data = {}, binaryData = {} } = subject.object as unknown as ConfigMap;
  writeHead(w, metadata);
  w.write(0, '\nData\n====\n');
  for (const key of Object.keys(data).sort()) w.write(0, `${key}:\n----\n${data[key] ?? ''}\n\n`);
  w.write(0, '\nBinaryData\n====\n');
  for (const key of Object.keys(binaryData).sort()) {
    w.write(0, `${key}: ${base64Length(binaryData[key] ?? '')} bytes\n`);
  }
  w.write(0, '\n');
  writeEvents(w, yield* eventsOf(subject));
};

// oxlint-disable-next-line require-yield -- a Secret's description needs nothing else
export const describeSecret: Describer = function* (w, subject) {
  const { metadata, type = '', data = {} } = subject.object as unknown as Secret;
  writeHead(w, metadata);
  w.write(0, `\nType:\t${type}\n`);
  w.write(0, '\nData\n====\n');
  for (const key of Object.keys(data).sort()) {
    const value = data[key] ?? '';
    const isToken = key === 'token' && type === 'kubernetes.io/service-account-token';
    w.field(0, key, isToken ? decodeBase64(value) : `${base64Length(value)} bytes`);
  }
};

export const describeServiceAccount: Describer = function* (w, subject) {
  const account = subject.object as unknown as ServiceAccount;
  const readsSecrets = !w.has('describeOmitsTokens');
  const { tokens, existing } = readsSecrets
    ? yield* secretsOf(subject, account)
    : { tokens: [], existing: undefined };
  const events = yield* eventsOf(subject);
  writeHead(w, account.metadata);
  const lists = [
    ['Image pull secrets:', account.imagePullSecrets ?? []],
    ['Mountable secrets: ', account.secrets ?? []],
    ['Tokens:            ', tokens],
  ] as const;
  for (const [title, secrets] of readsSecrets ? lists : lists.slice(0, 1)) {
    if (secrets.length === 0) w.write(0, `${title}\t<none>\n`);
    secrets.forEach(({ name = '' }, i) => {
      const suffix = existing?.has(name) === false ? ' (not found)' : '';
      w.write(0, `${i === 0 ? title : ' '.repeat(19)}\t${name}${suffix}\n`);
    });
  }
  writeEvents(w, events);
};

function* secretsOf({ context, namespace }: DescribeTarget, { metadata }: ServiceAccount) {
  try {
    const list = yield* context.request({
      path: `/api/v1/namespaces/${namespace}/secrets`,
      query: { limit: '500' },
    });
    const secrets = itemsOf(list) as unknown as readonly Secret[];
    const tokens = secrets.filter(
      ({ type, metadata: { annotations = {} } }) =>
        type === 'kubernetes.io/service-account-token' &&
        annotations['kubernetes.io/service-account.name'] === metadata.name &&
        annotations['kubernetes.io/service-account.uid'] === metadata.uid,
    );
    return {
      tokens: tokens.map((secret) => ({ name: secret.metadata.name })),
      existing: new Set(secrets.map((secret) => secret.metadata.name)),
    };
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
    return { tokens: [], existing: undefined };
  }
}

export const describeNamespace: Describer = function* (w, subject) {
  const { metadata, status } = subject.object as unknown as Namespace;
  const quotas = yield* listIn<ResourceQuota>(subject, 'resourcequotas');
  const ranges = yield* listIn<LimitRange>(subject, 'limitranges');
  const conditions = nonEmpty(status?.conditions)?.map((one) => [
    one.type,
    one.status,
    rfc1123(one.lastTransitionTime),
    one.reason,
    one.message,
  ]);
  const quotaList = sortByText(quotas ?? [], (quota) => quota.metadata.name).map((quota) => [
    { Name: quota.metadata.name ?? '' },
    quotaRows(quota, { bullet: '*', dashes: 3 }),
  ]);
  writeRows(w, [
    {
      Name: metadata.name ?? '',
      ...labelsAndAnnotations(metadata),
      Status: status?.phase ?? '',
      Conditions:
        conditions &&
        table(['Type', 'Status', 'LastTransitionTime', 'Reason', 'Message'], conditions),
    },
    quotas && [
      '',
      quotas.length === 0 ? 'No resource quota.' : ['Resource Quotas', indented(2, quotaList)],
    ],
    ranges && [
      '',
      ranges.length === 0
        ? 'No LimitRange resource.'
        : ['Resource Limits', indented(1, limitsTable(ranges))],
    ],
  ]);
};

/** Lists a resource in the described namespace. Returns undefined if the server refuses. */
function* listIn<T>(
  { context, name }: DescribeTarget,
  plural: string,
): Coroutine<readonly T[] | undefined> {
  try {
    const path = `/api/v1/namespaces/${name}/${plural}`;
    return itemsOf(
      yield* context.request({ path, query: { limit: '500' } }),
    ) as unknown as readonly T[];
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
    // On NotFound the list counts as empty. On other errors kubectl omits the section.
    return error.status.reason === 'NotFound' ? [] : undefined;
  }
}

const scopeTexts: Readonly<Record<string, string>> = {
  Terminating:
    'have an active deadline. These pods have a limited lifespan on a node before being ' +
    'actively terminated by the system.',
  NotTerminating:
    'do not have an active deadline. These pods usually include long running pods ' +
    'whose container command is not expected to terminate.',
  BestEffort:
    'do not have resource requirements set. These pods have a best effort quality of service.',
  NotBestEffort:
    'have at least one resource requirement set. These pods have a burstable or ' +
    'guaranteed quality of service.',
};

// oxlint-disable-next-line require-yield -- a quota's description needs nothing else
export const describeQuota: Describer = function* (w, subject) {
  const quota = subject.object as unknown as ResourceQuota;
  writeRows(w, [nameAndNamespace(quota.metadata), quotaRows(quota, { bullet: ' *', dashes: 4 })]);
};

// oxlint-disable-next-line require-yield -- a range's description needs nothing else
export const describeLimitRange: Describer = function* (w, subject) {
  const range = subject.object as unknown as LimitRange;
  writeRows(w, [nameAndNamespace(range.metadata), limitsTable([range])]);
};

function quotaRows(
  { spec, status }: ResourceQuota,
  { bullet, dashes }: { bullet: string; dashes: number },
): Rows {
  const scopes = nonEmpty(spec?.scopes)?.toSorted();
  const cells = sortedEntries(status?.hard).map(([name, hard]) => [
    name,
    status.used?.[name] ?? 0,
    hard,
  ]);
  return [
    { Scopes: scopes?.join(', ') },
    scopes?.map(
      (scope) => scopeTexts[scope] && `${bullet} Matches all pods that ${scopeTexts[scope]}`,
    ),
    table(['Resource', 'Used', 'Hard'], cells, { dashes: { Used: dashes, Hard: dashes } }),
  ];
}

const limitColumns = {
  Min: 'min',
  Max: 'max',
  'Default Request': 'defaultRequest',
  'Default Limit': 'default',
  'Max Limit/Request Ratio': 'maxLimitRequestRatio',
} as const;

function limitsTable(ranges: readonly LimitRange[]): Rows {
  const cells = ranges
    .flatMap(({ spec }) => spec?.limits ?? [])
    .flatMap((limit) => {
      const columns = Object.values(limitColumns).map((field) => limit[field] ?? {});
      const names = [...new Set(columns.flatMap(Object.keys))].sort();
      return names.map((name) => [
        limit.type,
        name,
        ...columns.map((column) => column[name] ?? '-'),
      ]);
    });
  return table(['Type', 'Resource', ...Object.keys(limitColumns)], cells);
}
