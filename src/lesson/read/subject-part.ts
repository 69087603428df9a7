/** Parses the key `subject`, and the targets in it. */
import { diagramSubjects } from '../diagram-subjects.ts';
import { parseFileTarget } from '../subject/file-target.ts';
import { formKeys } from '../subject/form-keys.ts';
import { fieldConflict } from '../subject/forms/field-conflicts.ts';
import type { FormName, PictureSubject, StepSubject, SubjectExtras } from '../subject/subject.ts';
import { asManifestPath } from '../subject/manifest-path.ts';
import { presets } from '../subject/presets.ts';
import { lessonNameOf, parseTarget } from '../subject/target.ts';
import { readRows } from './rows-part.ts';
import { readDiagram } from './scene-parts.ts';
import type { YamlPart } from './yaml-part.ts';

const views = ['nodes', 'application', 'browser', 'none'] as const;
const diagramNames = Object.keys({ ...diagramSubjects, ...presets });
const pictureKeys = [
  'files',
  'fields',
  'laterFields',
  'path',
  'numbers',
  'beside',
  'selector',
  'user',
  'before',
  'rows',
] as const;
const subjectKeys = ['show', 'of', ...pictureKeys, 'chart', 'diagram', 'reveal'] as const;
type SubjectKey = (typeof subjectKeys)[number];
type SubjectParts = Partial<Record<SubjectKey, YamlPart>>;

/** `none`, `{show: probes, of: deploy/web}` or `{show: pod, of: pod/web, fields: [image, pause]}` */
export function readSubject(part: YamlPart): StepSubject {
  if (part.isText()) return { show: part.oneOf(views) };
  const parts = part.fields([], subjectKeys);
  const show =
    parts.show?.oneOf([...Object.keys(formKeys), ...views, ...diagramNames]) ?? 'objects';
  const refuse = (...keys: SubjectKey[]): void => {
    for (const key of keys) parts[key]?.report(`"${key}" has no effect with "show: ${show}"`);
  };
  const extras = readExtras(parts);
  if (Object.hasOwn(formKeys, show)) {
    refuse('chart');
    if (parts.of === undefined && parts.files === undefined)
      part.report('subject needs "of", such as deploy/web or pods');
    const picture = { ...readPicture(show as FormName, parts), ...extras };
    if (show === 'compare') return withRows(picture, part);
    refuse('rows');
    return picture;
  }
  if (diagramNames.includes(show)) {
    refuse(...pictureKeys, 'diagram');
    const own = part.without([...pictureKeys, 'diagram', 'reveal']);
    return { ...extras, ...(readPreset(own) ?? { show: 'diagram', diagram: readDiagram(own) }) };
  }
  const view = views.find((each) => each === show);
  if (view !== undefined) refuse('of', 'chart', ...pictureKeys);
  return { show: view ?? 'nodes', ...extras };
}

const isPreset = (part: YamlPart): boolean =>
  Object.hasOwn(presets, String((part.data() as { show?: unknown } | null)?.show));

/** Parses `{show: probes, of: deploy/web}`. Returns undefined if that is no preset. */
export function readPreset(part: YamlPart): PictureSubject | undefined {
  if (!isPreset(part)) return undefined;
  const { show, of } = part.fields(['show'], ['of']);
  const preset = presets[show.text()];
  return (
    preset && { show: 'picture', isPreset: true, ...preset, ...(of && { of: readTargets(of) }) }
  );
}

export const readExtras = ({ diagram, reveal }: SubjectParts): SubjectExtras => ({
  ...(diagram && { diagram: readDiagram(diagram) }),
  ...(reveal && { reveal: reveal.items().map((each) => each.id()) }),
});

function readPicture(form: FormName, parts: SubjectParts): PictureSubject {
  const { of, files, fields, laterFields, path, numbers, beside, selector } = parts;
  const keys = formKeys[form];
  const readField = (part: YamlPart): string =>
    form === 'objects' && isManifestPath(part.text())
      ? asManifestPath(part.text())
      : part.oneOf(keys.fields, 'field');
  const first = fields?.items().map(readField);
  const later = laterFields?.items().map(readField);
  for (const field of later ?? [])
    if (first?.includes(field)) laterFields?.report(`"${field}" is already in "fields"`);
  const moments = numbers?.items().map((each) => each.oneOf(keys.moments, 'moment'));
  if (moments && new Set(moments).size < moments.length)
    numbers?.report('a moment can have only one number');
  if (keys.paths.length === 0) path?.report(`"path" has no effect with "show: ${form}"`);
  if (form !== 'labels') selector?.report('"selector" needs "show: labels"');
  if (form !== 'trust' && form !== 'permissions')
    parts.user?.report('"user" needs "show: trust" or "show: permissions"');
  if (form !== 'lanes') parts.before?.report('"before" needs "show: lanes"');
  const subject: PictureSubject = {
    show: 'picture',
    form,
    of: of ? readTargets(of) : [],
    ...(files && { files: files.items().map(readFile) }),
    fields: first ?? keys.defaultFields.filter((field) => !later?.includes(field)),
    ...(later && { laterFields: later }),
    ...(path && keys.paths.length > 0 && { path: path.oneOf(keys.paths) }),
    ...(moments && { numbers: moments }),
    ...(beside && { beside: beside.oneOf(['browser'] as const) }),
    ...(selector && { selector: selector.text() }),
    ...(parts.before && { before: parts.before.id() }),
    ...(parts.user && { user: parts.user.text() }),
  };
  const all = [...subject.fields, ...(later ?? [])];
  for (const field of first ?? []) {
    const conflict = fieldConflict(form, field, subject.fields, subject.path);
    if (conflict && fieldConflict(form, field, all, subject.path)) fields?.report(conflict);
  }
  for (const field of later ?? []) {
    const conflict = fieldConflict(form, field, all, subject.path);
    if (conflict) laterFields?.report(conflict);
  }
  return subject;
}

function withRows(subject: PictureSubject, part: YamlPart): PictureSubject {
  const list = part.get('rows');
  if (list === undefined) part.report('"show: compare" needs "rows"');
  const rows = list ? readRows(list, subject.of, (each) => readTargets(each)[0] ?? '') : [];
  const values = rows.flat();
  const { laterFields = [] } = subject;
  return {
    ...subject,
    rows,
    of: [...new Set([...subject.of, ...values.map(({ of }) => of)])],
    ...(values.some(({ isLater }) => isLater) && { laterFields: [...laterFields, 'later'] }),
  };
}

/** `spec.replicas`, or a field at the top of a manifest. */
const isManifestPath = (text: string): boolean =>
  /^(\S*[.[]\S+|data|rules|subjects|roleRef|type)$/.test(text);

/** Parses one target, or a list of them. */
export const readTargets = (part: YamlPart): string[] =>
  (part.isList() ? part.items() : [part]).map((each) => {
    if (!each.isText()) {
      each.report("a target is a string; put a name in quotes: '{name}'");
      return '';
    }
    const text = each.text();
    const problem = text !== '' && lessonNameOf(text) === undefined && parseTarget(text);
    if (typeof problem === 'string') each.report(`"${text}" is not a valid target: ${problem}`);
    return text;
  });

function readFile(part: YamlPart): string {
  const text = part.text();
  const { place, path } = parseFileTarget(text);
  const problem =
    path === '' ? 'it has no path' : lessonNameOf(place) === undefined && parseTarget(place);
  if (typeof problem === 'string') part.report(`"${text}" is not a valid file: ${problem}`);
  return text;
}

/** Parses a goal's `outline`. */
export function readOutline(part: YamlPart): string[] {
  if (part.data() === 'none') return [];
  const targets = readTargets(part);
  if (targets.some((each) => /^(\{|machine\/)/.test(each)))
    part.report(
      'an outline is an object that does not exist yet: write pod/cache, or a kind alone',
    );
  return targets;
}
