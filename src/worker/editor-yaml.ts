/**
 * Makes the editor parse YAML as kubectl does: `yes` is a boolean, `0777` is 511 and `1:30` is a
 * string. The language server offers only YAML 1.2 (`yes` is a string) and 1.1 (`1:30` is a
 * number), so this file patches its parser and must be loaded before it.
 */
import {
  Composer,
  CST,
  type DocumentOptions,
  type ParseOptions,
  type ScalarTag,
  type SchemaOptions,
  type Tags,
} from 'yaml';
import { type Scalar, scalarOf } from '../lib/yaml/index.ts';
import { useKubectlErrors } from './editor-errors.ts';

interface ComposerInternals {
  options: DocumentOptions & ParseOptions & SchemaOptions;
}

/**
 * A tag for each type of plain scalar. A single letter counts as a string because the user is still
 * typing: as a boolean (kubectl's reading of `n`) it would get no completions.
 */
const editorTags = (['bool', 'int', 'float', 'str'] as const).map((type): ScalarTag => {
  const isOfType = (text: string): boolean => !/^[a-z]$/i.test(text) && typeOf(text) === type;
  return {
    tag: `tag:yaml.org,2002:${type}`,
    default: true,
    // The parser only calls `test`.
    test: { test: isOfType } as unknown as RegExp,
    resolve: (text) => (type === 'str' ? text : scalarOf(text).value),
  };
});

/** Returns the type of a plain scalar. kubectl treats timestamps as strings. */
function typeOf(text: string): Scalar['type'] {
  const { type } = scalarOf(text);
  return type === 'timestamp' ? 'str' : type;
}

const { compose } = Composer.prototype;

Composer.prototype.compose = function* composeAsKubectl(this: Composer, stream, ...rest) {
  const internals = this as unknown as ComposerInternals;
  const { customTags } = internals.options;
  const own: Tags = Array.isArray(customTags) ? customTags : [];
  internals.options = {
    ...internals.options,
    schema: 'core',
    merge: true,
    customTags: (tags) => [...editorTags, ...tags, ...own],
  };
  const tokens = [...stream];
  const documents = [...compose.call(this, tokens, ...rest)];
  useKubectlErrors(tokens.map((token) => CST.stringify(token)).join(''), documents);
  yield* documents;
};
