/** Expressions see an image by its short name, so `docker.io/library/nginx:1.27` is `nginx:1.27`. */
import { familiarName } from '../../host/runtime/reference.ts';
import { isObject, type Json } from '../../lib/json.ts';

/** Returns a field's value, shortened if the field is `image`. */
export const shortenImage = (key: string, value: Json): Json =>
  key === 'image' && typeof value === 'string' ? familiarName(value) : value;

/** Shortens the `image` fields at any depth. */
export function shortenImages(value: Json): Json {
  if (Array.isArray(value)) return (value as readonly Json[]).map(shortenImages);
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [
      key,
      shortenImage(key, shortenImages(each as Json)),
    ]),
  );
}

/** Shortens the name in `c.image == "docker.io/library/nginx"`, which would otherwise be false. */
export const shortenComparedImages = (expression: string): string =>
  expression.replaceAll(
    /(\.image(?:\s*[=!]=\s*|\.(?:startsWith|endsWith|contains)\()["'])([^"']+)/g,
    (_, before: string, name: string) => before + familiarName(name),
  );
