/** Validates the files that volumes create from keys and fields, and paths inside volumes. */
import { invalid, required } from '../../field.ts';
import type { DownwardAPIProjection, DownwardAPIVolumeFile, KeyToPath } from '../../types.gen.ts';
import { all, each, fields, first, plain, type PlainCheck, rule, when } from '../rule-table.ts';
import { invalidIf, nonEmpty } from '../value-rules.ts';
import { volumeFieldRef, volumeResourceRef } from './validate-downward.ts';

export const fileMode = plain<number | undefined>(
  invalidIf(
    (mode = 0) => mode < 0 || mode > 0o777,
    'must be a number between 0 and 0777 (octal), both inclusive',
  ),
);

export const hasBackstep = (text = ''): boolean =>
  text.includes('..') && text.split('/').includes('..');

export const noBackstep = invalidIf<string>(hasBackstep, "must not contain '..'");

/** Requires a path that stays below the folder that it is relative to. */
export const innerPath = all<string>(
  invalidIf((text) => text.startsWith('/'), 'must be a relative path'),
  noBackstep,
);

/** Validates the path of a file that a volume creates. The kubelet reserves names such as `..data`. */
export const filePath = plain<string>(
  first(
    nonEmpty(),
    all(
      innerPath,
      invalidIf(
        (text) => text.startsWith('..') && !text.startsWith('../'),
        "must not start with '..'",
      ),
    ),
  ),
);

export const keyFiles = plain<readonly KeyToPath[] | undefined>(
  each(fields<KeyToPath>({ key: nonEmpty(), path: filePath, 'mode?': fileMode })),
);

const downwardFile = fields<DownwardAPIVolumeFile>(
  {
    path: filePath,
    'fieldRef?': volumeFieldRef,
    'resourceFieldRef?': when((_, file) => !file.fieldRef, volumeResourceRef),
  },
  rule(({ fieldRef, resourceFieldRef }, path) =>
    fieldRef
      ? resourceFieldRef &&
        invalid(
          path,
          'resource',
          'fieldRef and resourceFieldRef can not be specified simultaneously',
        )
      : !resourceFieldRef && required(path, 'one of fieldRef and resourceFieldRef is required'),
  ),
  { 'mode?': fileMode },
);

/** Validates downward API items. As on a real cluster, errors do not name the item. */
export const downwardFiles: PlainCheck<DownwardAPIProjection> = (errors, { items }, path) =>
  items?.forEach((file) => downwardFile(errors, file, path));
