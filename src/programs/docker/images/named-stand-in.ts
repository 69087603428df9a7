/** Lets `tag`, `push` and `save` go on with a stand-in where the build of an image has failed. */
import { fullNameOf, parseReference } from '../../../host/runtime/reference.ts';
import { allTagsOf, standInNamed } from '../../../host/runtime/stand-ins.ts';
import { formatNote } from '../../../lib/notes/format.ts';
import type { CommandContext } from '../command.ts';
import { builtInImagesOf } from './connect.ts';

/** Stores an image's stand-in, if the engine lacks the image and the user has named it with `standin`. */
export function storeNamedStandIn(context: CommandContext, typed: string): void {
  const { engine, process } = context;
  const reference = parseReference(typed);
  if (typeof reference === 'string' || reference.digest !== undefined) return;
  const names = [fullNameOf(reference), allTagsOf(reference)];
  const isNamed = names.some((name) => standInNamed(process.machine, name) !== undefined);
  if (!isNamed || engine.images.find(typed) !== undefined) return;
  const image = builtInImagesOf(context).makeStandIn?.(reference);
  if (image === undefined) return;
  engine.images.add(image, [engine.images.qualify(typed)]);
  process.printError(`kubarium: ${formatNote('standInTagged', { image: typed })}\n`);
}
