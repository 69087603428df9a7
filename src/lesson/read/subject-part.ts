/** Parses a step's `subject`. */
import { formKeys } from '../subject/form-keys.ts';
import type { FormName, StepSubject } from '../subject/subject.ts';
import type { YamlPart } from './yaml-part.ts';

/** `{show: pod, of: pod/web, fields: [image, pause], numbers: [killed, restarted]}` */
export function readSubject(part: YamlPart): StepSubject {
  const { of, show, fields, path, numbers, beside, selector } = part.fields(
    ['of'],
    ['show', 'fields', 'path', 'numbers', 'beside', 'selector'],
  );
  const form = show?.oneOf(Object.keys(formKeys) as FormName[]) ?? 'objects';
  const keys = formKeys[form];
  return {
    show: form,
    of: (of.isList() ? of.items() : [of]).map((each) => each.text()),
    fields: fields?.items().map((each) => each.oneOf(keys.fields)) ?? keys.defaultFields,
    ...(path && { path: path.oneOf(keys.paths) }),
    ...(numbers && { numbers: numbers.items().map((each) => each.oneOf(keys.moments)) }),
    ...(beside && { beside: beside.oneOf(['browser'] as const) }),
    ...(selector && { selector: selector.text() }),
  };
}
