/** Draws a form with chosen fields, as a lesson's step would. */
import { messages } from '../../src/app/locales/en/picture-words.ts';
import { formKeys } from '../../src/lesson/subject/form-keys.ts';
import type { FormName } from '../../src/lesson/subject/subject.ts';
import { flawsOf } from '../../src/lib/picture/flaws.ts';
import { layOutPicture } from '../../src/lib/picture/layout.ts';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';
import type { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { drawForm } from '../../src/views/pictures/draw-form.ts';
import type { FormContext } from '../../src/views/pictures/form.ts';
import { subjectFiles } from '../../src/views/pictures/read-files.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';

export interface FormRequest {
  /** Such as `Pod/web`. */
  readonly of: readonly string[];
  /** A subject's `files`. The places are machines, or written as in `of`. */
  readonly files?: readonly string[];
  readonly since: number;
  readonly fields?: readonly string[] | undefined;
  readonly path?: string;
  readonly user?: string;
}

export function contextOf(
  { engine }: DiagramHarness,
  name: FormName,
  { of, files, since, fields = formKeys[name].defaultFields, path, user }: FormRequest,
): FormContext {
  const { observer } = engine;
  const changes = observer.changeLog.since(since);
  const objects = [...observer.objects.values(), ...changes.deleted].filter(({ kind, metadata }) =>
    of.includes(`${kind}/${metadata.name}`),
  );
  return {
    world: engine,
    observer,
    objects,
    machines: [],
    files: subjectFiles(files, (place) => ({
      machines: /^machine\/(.+)/.exec(place)?.slice(1) ?? [],
      objects: [...observer.objects.values()].filter(
        ({ kind, metadata }) => `${kind}/${metadata.name}` === place,
      ),
    })),
    fields: new Set(fields),
    path,
    user,
    changes,
    outlines: [],
    hidesCauses: false,
  };
}

/** Returns the picture's text form, and the flaws of its layout in each room. */
export async function printForm(
  cluster: DiagramHarness,
  name: FormName,
  request: FormRequest,
): Promise<string> {
  const picture = await drawForm(name, contextOf(cluster, name, request));
  const flaws = [pictureRooms.shared, pictureRooms.phone].flatMap((room) =>
    flawsOf(picture, layOutPicture(picture, room, messages)).map(
      (flaw) => `FLAW at ${room.width} px: ${flaw}`,
    ),
  );
  return [printPicture(picture, messages), ...flaws].join('\n');
}
