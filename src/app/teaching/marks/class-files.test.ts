import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { areHandedIn, listFiles } from './class-files.ts';

const session = '{"format":"kubarium-session","inputs":[]}';
const contents = {
  session,
  result: `{"format":"kubarium-session","inputs":["${'x'.repeat(50_000)}"],"result":{"reached":[]}}`,
  utf16: Buffer.from(`\ufeff${session}`, 'utf16le'),
  pack: '{\n "format": "kubarium-lessons"}',
  yaml: 'kind: Pod',
};

it.each([
  ['result', true],
  ['result yaml', true],
  ['session utf16', true],
  ['session pack', true],
  ['session session yaml', true],
  ['session', false],
  ['pack', false],
  ['session yaml', false],
  ['result yaml yaml', false],
  ['yaml yaml', false],
])('files (%s) are marked: %s', async (kinds, isMarked) => {
  const files = kinds.split(' ').map((kind, index) => new File([contents[kind]], `${index}.json`));
  expect(areHandedIn((await listFiles(files)).files)).toBe(isMarked);
});

it('unpacks the sessions in a zip, except hidden and huge files', async () => {
  const zip = zipSync({
    '小明/a.json': strToU8(session),
    '__MACOSX/._a.json': strToU8('x'),
    'huge.json': strToU8('x'),
  });
  // Sets the size in the directory's last entry.
  const entry = Buffer.from(zip).lastIndexOf('PK\x01\x02');
  new DataView(zip.buffer).setUint32(entry + 24, 33 * 2 ** 20, true);
  const { files } = await listFiles([new File([zip], 'class.zip'), new File(['x'], 'damaged.zip')]);
  expect(files.map(({ path, kind, problem }) => [path, kind, problem])).toEqual([
    ['class.zip/huge.json', 'other', 'tooLarge'],
    ['class.zip/小明/a.json', 'session', undefined],
    ['damaged.zip', 'other', 'notUnpacked'],
  ]);
});

it("unpacks the learners' zips in a platform's zip, and leaves out its receipts", async () => {
  const own = zipSync({ 'work.json': strToU8('{"format":"kubarium-submission"}') });
  const zip = zipSync({
    'Ada_1_assignsubmission_file/own.zip': own,
    'Week 1_bo_attempt_2027-03-01-09-30-00.txt': strToU8('Name: Bo'),
    'marks.csv': strToU8('Name'),
  });
  const { files } = await listFiles([new File([zip], 'class.zip')]);
  expect(files.map(({ path, kind }) => [path, kind])).toEqual([
    ['Ada_1_assignsubmission_file/own.zip/work.json', 'result'],
    ['marks.csv', 'other'],
  ]);
});

it('does not search a repository for results, unless it is given for marking', async () => {
  const filesOf = (type: string) =>
    Array.from({ length: 101 }, (_, index) => new File([session], `${index}.${type}`));
  expect((await listFiles(filesOf('yaml'), false)).files).toEqual([]);
  expect((await listFiles(filesOf('yaml'), true)).files).toHaveLength(101);
  expect((await listFiles(filesOf('json'), false)).files).toHaveLength(101);
});
