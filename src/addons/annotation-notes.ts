/** Tells the user about an add-on's annotations that are not simulated. */
import { type ApiObject, keyOf } from '../api/object.ts';
import type { Process } from '../host/index.ts';
import { reportNotSimulated } from '../host/notes/not-simulated.ts';
import type { SettingsDeclaration } from '../lib/settings.ts';

/** Returns an object's annotations that have the declaration's prefix, without it. */
export function ownAnnotations(
  { metadata }: ApiObject,
  { prefix = '' }: SettingsDeclaration,
): Map<string, string> {
  const own = Object.entries(metadata.annotations ?? {}).filter(([key]) => key.startsWith(prefix));
  return new Map(own.map(([key, value]) => [key.slice(prefix.length), value]));
}

export class AnnotationNotes {
  private readonly process: Process;
  private readonly declaration: SettingsDeclaration;
  /** The annotated objects of the last update. */
  private subjects: readonly string[] = [];

  constructor(process: Process, declaration: SettingsDeclaration) {
    this.process = process;
    this.declaration = declaration;
  }

  /** Reports the annotations of these objects, and withdraws the notes of all others. */
  update(objectsByKind: Readonly<Record<string, readonly ApiObject[]>>): void {
    const given = new Map<string, ReadonlyMap<string, string>>();
    for (const [kind, objects] of Object.entries(objectsByKind)) {
      for (const object of objects) {
        const annotations = ownAnnotations(object, this.declaration);
        if (annotations.size > 0) given.set(`${kind} ${keyOf(object)}`, annotations);
      }
    }
    for (const subject of new Set([...this.subjects, ...given.keys()]))
      reportNotSimulated(this.process, this.declaration, given.get(subject) ?? [], subject);
    this.subjects = [...given.keys()];
  }
}
