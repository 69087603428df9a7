import { readFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import writeXlsxFile from 'write-excel-file/universal';
import { readClassList } from './read-class-list.ts';

const listIn = (input, options = {}) =>
  readClassList({ bytes: typeof input === 'string' ? strToU8(input) : input, ...options });

async function read(input, options) {
  const list = await listIn(input, options);
  if ('problem' in list) return list.problem;
  return [
    ...list.learners.map(({ name, id, email }) => [name, id, email].filter(Boolean).join('|')),
    ...list.notes.map(({ type }) => type),
  ];
}

const two = ['Ada Lovelace|7001', 'José Núñez|7002'];
const plain = 'Name,Student ID\r\nAda Lovelace,7001\r\nJosé Núñez,7002\r\n';
const bytes = (...parts) => Uint8Array.from(Buffer.concat(parts.map((part) => Buffer.from(part))));

it.each([
  ['UTF-8 with a byte order mark', `\ufeff${plain}`],
  ['Windows-1252', bytes(Buffer.from(plain, 'latin1')), { encoding: 'windows-1252' }],
  [
    'UTF-16 with tabs',
    bytes(Buffer.from(`\ufeff${plain.replaceAll(',', '\t')}`, 'utf16le')),
    { encoding: 'gb18030' },
  ],
  ["an old Mac's line endings", plain.replaceAll('\n', '')],
  ['a line that names the separator', `sep=;\n${plain.replaceAll(',', ';')}`],
  ['titles and empty rows', `Students,\nSpring 2027,\n,\n${plain},\n\n`],
  ['a title above semicolons', `Students\n\n${plain.replaceAll(',', ';')}`],
  ['spaces before quotes', plain.replaceAll(/(\d+)/g, ' "$1"')],
  ['German headings', 'Name;Vorname;Matrikelnummer\nLovelace;Ada;7001\nNúñez;José;7002'],
  ['numbers kept as text', `Name,ID\n Ada\u00a0Lovelace ,="7001"\n"José\nNúñez",'7002\n`],
  ['numbers with a tab in quotes', plain.replaceAll(/(\d+)/g, '"\t$1"')],
  ['a learner in two groups', `${plain}Ada Lovelace,7001\n`],
  ['headings on every page', plain.replace('José', 'Name,Student ID\r\nJosé')],
  ['two lists side by side', 'ID,Name,,ID,Name\n7001,Ada Lovelace,,7002,José Núñez\n'],
  [
    "Brightspace's export",
    'OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator\n#7001,#ada,Lovelace,Ada,#\n#7002,#jn,Núñez,José,#',
  ],
  [
    'an HTML table',
    '<html><table><tr><th>Name<th>ID<tr><td><b>Ada</b> Lovelace</td><td>7001</td></tr><tr><td>Jos&#233;&nbsp;N&#xFA;ñez<td>7002</table>',
    { name: 'list.XLS' },
  ],
  [
    'an HTML table that declares its encoding',
    bytes(
      Buffer.from(
        '<meta charset=latin1><table><tr><td>Name<td>ID<tr><td>Ada Lovelace<td>7001<tr><td>José Núñez<td>7002',
        'latin1',
      ),
    ),
    { name: 'list.xls' },
  ],
  [
    "Excel's XML",
    `<?xml version="1.0"?><Workbook><Table><Column/>${plain.replaceAll(/(.*),(.*)\r\n/g, '<Row><Cell><Data>$1</Data></Cell><Cell/><Cell><Data>$2</Data></Cell></Row>')}</Table></Workbook>`,
    { name: 'list.xls' },
  ],
])('reads %s', async (_, input, options = {}) => {
  expect(await read(input, options)).toEqual(two);
});

it('reads a Chinese list in GBK, with a title and a total', async () => {
  const [title, number, name, zhang, total] = [
    'c3fbb5a5',
    'd1a7bac5',
    'd0d5c3fb',
    'd5c5c8fd',
    'bacfbcc6',
  ].map((hex) => Buffer.from(hex, 'hex'));
  const file = bytes(title, ',\r\n', number, ',', name, '\r\n007,', zhang, '\r\n', total, ',1\r\n');
  expect(await read(file, { encoding: 'gb18030' })).toEqual(['张三|007', 'skipped-row']);
  expect(await listIn(file)).toEqual({ problem: 'encoding', isEncodingOpen: true });
});

it('reads the apostrophe of Windows-1252', async () => {
  expect(
    await read(bytes('Name\nDara O', [0x92], 'Neil\nBo M', [0xfc], 'ller'), {
      encoding: 'windows-1252',
    }),
  ).toEqual(['Dara O’Neil', 'Bo Müller']);
});

it("reads Canvas's export, without its own rows", async () => {
  const file = `Student,ID,SIS User ID,SIS Login ID,Section
    Points Possible,,,,
"Lovelace, Ada",41,7001,ada,A
"Student, Test",42,,,A`;
  expect((await listIn(file)).learners).toEqual([
    { key: '7001', name: 'Lovelace, Ada', id: '7001', otherIds: ['41', 'ada'] },
  ]);
});

it('leaves the encoding open only if the file declares none, and is not ASCII', async () => {
  // 学习 in GBK is valid UTF-8.
  const files = [bytes('Name\n', [0xd1, 0xa7, 0xcf, 0xb0]), '\ufeffName\n学习', 'Name\nAda'];
  const lists = await Promise.all(files.map((file) => listIn(file)));
  expect(lists.map(({ isEncodingOpen }) => isEncodingOpen)).toEqual([true, false, false]);
});

it('reads a workbook with an empty sheet, empty cells and numbers', async () => {
  const data = [
    [],
    [null, 'Name', null, 'ID'],
    [],
    [null, 'Ada Lovelace', null, 7001],
    [null, 'José Núñez', null, '7002'],
  ];
  const file = await writeXlsxFile([{ data: [[]] }, { data }]).toBlob();
  expect(await read(new Uint8Array(await file.arrayBuffer()), { name: 'a.xlsx' })).toEqual(two);
});

it.each(['class-list.xlsx', 'class-list-excel-1252.csv'])(
  'keeps the numbers of %s',
  async (name) => {
    const file = readFileSync(`tests/sessions/266323ca/formats/${name}`);
    const { learners } = await listIn(file, { name, encoding: 'windows-1252' });
    expect(learners.map(({ id }) => id)).toEqual(expect.arrayContaining(['007', '202710150004']));
  },
);

it.each([
  ['Ada Lovelace\n张三\n', ['Ada Lovelace', '张三', 'guessed-columns']],
  ['1\t7001\tAda\tLovelace\n2\t7002\tJosé\tNúñez', [...two, 'guessed-columns']],
  ['Numer;Osoba\n7001;Ada Lovelace\n7002;José Núñez', [...two, 'guessed-columns']],
  ['Name;ID\nLovelace, Ada;7001\nNúñez, José;7002', ['Lovelace, Ada|7001', 'Núñez, José|7002']],
  ['Name\nLovelace, Ada\nNúñez, José', ['Lovelace Ada', 'Núñez José', 'guessed-columns']],
  ['Students\n7001,Ada Lovelace,Student\n7002,José Núñez,Student', [...two, 'guessed-columns']],
  ['名,姓,电子邮件地址\n三,张,z@school.example', ['张三|z@school.example']],
  ['First name,Last name\n三,张', ['张三']],
  ['姓名,学号\n张三,2.02701E+11\n李四,2.02701E+11', ['张三', '李四', 'rounded-numbers']],
  ['姓名\n王伟\n王伟', ['王伟', '王伟', 'duplicate']],
  ['Name,ID\nAda,7001\nGrace,7001', ['Ada|7001', 'Grace|7001', 'duplicate']],
])('reads %j', async (input, expected) => {
  expect(await read(input)).toEqual(expected);
});

it('gives a learner the same key after a spreadsheet has formatted the number', async () => {
  const keyOf = async (text) => (await listIn(text)).learners[0].key;
  for (const number of ['007001', '7001.0', '"7,001"', '7.001'])
    expect(await keyOf(`Name,ID\nAda,${number}`)).toBe(await keyOf('ID,Name\n7001,Ada Lovelace'));
});

it.each([
  ['', 'no-names'],
  ['Name,ID\n', 'no-names'],
  ['1,2\n3,4', 'no-names'],
  [bytes([0xd0, 0xcf, 0x11, 0xe0, 0, 0]), 'format'],
  [zipSync({ 'content.xml': strToU8('<a/>') }), 'format', 'a.xlsx'],
  [bytes('PK\u0003\u0004cut'), 'format', 'a.xlsx'],
  ['%PDF-1.7', 'format', 'a.pdf'],
  [plain, 'format', 'a.xls'],
  ['Name,ID\n"Ada,7001\nBo,7002', 'quotes'],
  [bytes('Name\n', [0xa3], 'ukasz W', [0xb9], 's\n'), 'encoding'],
  [`Name\n${Array.from({ length: 1001 }, (_, i) => `Ada ${i}`).join('\n')}`, 'too-many'],
  [new Uint8Array(5 * 2 ** 20), 'too-large'],
])('names the problem of file %#', async (input, problem, name = 'a.csv') => {
  expect(await read(input, { name })).toBe(problem);
});
