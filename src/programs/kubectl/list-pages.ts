/** Fetches a list page by page. Follows cli-runtime pkg/resource/helper.go. */
import type { Coroutine } from '../../kernel/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { Context, RequestOptions } from './context.ts';
import { type Resource, resourcePath } from './discovery.ts';
import { ServerError } from './errors.ts';

interface ListSource {
  readonly resource: Resource;
  readonly namespace: string;
  readonly labelSelector: string;
  readonly fieldSelector: string;
}

interface ListOptions {
  readonly accept?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly limit?: number;
  readonly extra?: Readonly<Record<string, string>>;
}

/** Fetches all pages of a list. */
export function* listPages(
  context: Context,
  source: ListSource,
  options: ListOptions = {},
): Coroutine<readonly JsonObject[]> {
  const pages: JsonObject[] = [];
  const { limit = 500, accept, headers = {}, extra } = options;
  let token: string | undefined;
  do {
    const page: JsonObject = yield* listPage(context, source, {
      path: resourcePath(source.resource, source.namespace),
      ...(accept === undefined ? {} : { accept }),
      headers,
      query: {
        ...(limit === 0 ? {} : { limit: String(limit) }),
        labelSelector: source.labelSelector || undefined,
        fieldSelector: source.fieldSelector || undefined,
        continue: token,
        ...extra,
      },
    });
    pages.push(page);
    token = (page['metadata'] as { continue?: string } | undefined)?.continue || undefined;
  } while (token !== undefined);
  return pages;
}

/**
 * Fetches a page, adding the query to errors (cli-runtime pkg/resource/helper.go EnhanceListError).
 */
function* listPage(
  context: Context,
  source: ListSource,
  call: RequestOptions,
): Coroutine<JsonObject> {
  try {
    return yield* context.request(call);
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
    const { reason, message = '' } = error.status;
    if (reason !== 'BadRequest' && reason !== 'NotFound') throw error;
    const {
      resource: { group, version, plural },
      labelSelector,
      fieldSelector,
    } = source;
    const subject = JSON.stringify(`${group}/${version}, Resource=${plural}`);
    const what =
      labelSelector === '' && fieldSelector === ''
        ? `Unable to list ${subject}`
        : `Unable to find ${subject} that match label selector ${JSON.stringify(labelSelector)}, ` +
          `field selector ${JSON.stringify(fieldSelector)}`;
    throw new ServerError({ ...error.status, message: `${what}: ${message}` });
  }
}
