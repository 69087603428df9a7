/** Functions that read and convert text. */
import { decodeBase64, encodeBase64 } from '../../../lib/formats/base64.ts';
import { toCel } from '../../../api/cel/index.ts';
import { answerWords, wordsDigest } from '../answer-words.ts';
import { shortenImages } from '../image-names.ts';
import { cleanPath, normalizeCron, urlPath } from '../meaning.ts';
import type { LessonFunction } from './lesson-function.ts';
import type { Json } from '../../../lib/json.ts';
import { keyPairProblem } from '../../../lib/x509/keys.ts';
import { readYaml, YamlError } from '../../../lib/yaml/index.ts';
import { splitDocuments } from '../../../programs/kubectl/manifest/documents.ts';

/** Returns the documents that are not empty; none if the text is not valid YAML. */
export function yamlDocuments(text: string): Json[] {
  try {
    return [...splitDocuments(text)].map((each) => readYaml(each)).filter((each) => each !== null);
  } catch (error) {
    if (error instanceof YamlError) return [];
    throw error;
  }
}

export const textFunctions: readonly LessonFunction[] = [
  {
    name: 'cleanPath',
    signatures: ['(string): string'],
    call: (_, path: string) => cleanPath(path),
  },
  {
    name: 'urlPath',
    signatures: ['(string): string'],
    call: (_, path: string) => urlPath(path),
  },
  {
    name: 'cron',
    signatures: ['(string): string'],
    call: (_, text: string) => normalizeCron(text),
  },
  {
    name: 'lines',
    signatures: ['(string): list<string>'],
    call: (_, text: string) =>
      text
        .split('\n')
        .map((line) => line.trim())
        .filter(Boolean),
  },
  {
    name: 'words',
    signatures: ['(string): list<string>'],
    call: (_, text: string) => text.split(/[\s,]+/).filter(Boolean),
  },
  {
    name: 'answerWords',
    signatures: ['(string): list<string>'],
    call: (_, text: string) => answerWords(text),
  },
  {
    name: 'wordsDigest',
    signatures: ['(string): string'],
    call: (_, text: string) => wordsDigest(text),
  },
  {
    name: 'sorted',
    signatures: ['(list): list<dyn>'],
    call: (_, items: readonly string[]) => items.toSorted((a, b) => (a < b ? -1 : Number(a > b))),
  },
  {
    name: 'fromYaml',
    signatures: ['(string): list<dyn>'],
    call: (_, text: string) =>
      yamlDocuments(text).map((document) => toCel(undefined, shortenImages(document))),
  },
  {
    name: 'isKeyPair',
    signatures: ['(string, string): bool'],
    call: (_, certificate: string, key: string) => keyPairProblem(certificate, key) === undefined,
  },
  {
    name: 'toBase64',
    signatures: ['(string): string'],
    call: (_, text: string) => encodeBase64(text),
  },
  {
    name: 'fromBase64',
    signatures: ['(string): string'],
    call: (_, text: string) => decodeBase64(text.trim()) ?? '',
  },
];
