import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { readClassList } from './class-list.ts';

function read(input) {
  const list = readClassList(typeof input === 'string' ? strToU8(input) : input);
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
  ['Windows-1252', bytes(Buffer.from(plain, 'latin1'))],
  ['UTF-16 with tabs', bytes(Buffer.from(`\ufeff${plain.replaceAll(',', '\t')}`, 'utf16le'))],
  ["an old Mac's line endings", plain.replaceAll('\n', '')],
  ['a line that names the separator', `sep=;\n${plain.replaceAll(',', ';')}`],
  ['titles and empty rows', `Students,\nSpring 2027,\n,\n${plain},\n\n`],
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
  ],
])('reads %s', (_, input) => {
  expect(read(input)).toEqual(two);
});

it('reads a Chinese list in GBK, with a title and a total', () => {
  const [title, number, name, zhang, total] = [
    'c3fbb5a5',
    'd1a7bac5',
    'd0d5c3fb',
    'd5c5c8fd',
    'bacfbcc6',
  ].map((hex) => Buffer.from(hex, 'hex'));
  const file = bytes(title, ',\r\n', number, ',', name, '\r\n007,', zhang, '\r\n', total, ',1\r\n');
  expect(read(file)).toEqual(['张三|007', 'skipped-row']);
});

it('reads the apostrophe of Windows-1252', () => {
  expect(read(bytes('Name\nDara O', [0x92], 'Neil\nBo M', [0xfc], 'ller'))).toEqual([
    'Dara O’Neil',
    'Bo Müller',
  ]);
});

it("reads Canvas's export, without its own rows", () => {
  const file = `Student,ID,SIS User ID,SIS Login ID,Section
    Points Possible,,,,
"Lovelace, Ada",41,7001,ada,A
"Student, Test",42,,,A`;
  expect(readClassList(strToU8(file)).learners).toEqual([
    { key: '7001', name: 'Lovelace, Ada', id: '7001', otherIds: ['41', 'ada'] },
  ]);
});

it('reads a workbook with shared, inline and empty cells', () => {
  const file = zipSync({
    'xl/sharedStrings.xml': strToU8(
      '<sst><si><t>Name</t></si><si><t>ID</t></si><si><r><t xml:space="preserve">Ada </t></r><r><t>Lovelace</t></r><rPh><t>x</t></rPh></si></sst>',
    ),
    'xl/worksheets/sheet1.xml': strToU8('<worksheet><sheetData/></worksheet>'),
    'xl/worksheets/sheet2.xml': strToU8(`<worksheet><cols><col/></cols><sheetData>
<row r="2"><c r="B2" t="s"><v>0</v></c><c r="D2" t="s"><v>1</v></c></row><row r="3"/>
<row r="4"><c r="A4" s="1"/><c r="B4" t="s"><v>2</v></c><c r="D4"><v>7.001E3</v></c></row>
<row r="5"><c r="B5" t="inlineStr"><is><t>José Núñez</t></is></c><c r="D5"><f>D4+1</f><v>7002</v></c></row>
</sheetData></worksheet>`),
  });
  expect(read(file)).toEqual(two);
});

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
])('reads %j', (input, expected) => {
  expect(read(input)).toEqual(expected);
});

it('gives a learner the same key after a spreadsheet has formatted the number', () => {
  const keyOf = (text) => readClassList(strToU8(text)).learners[0].key;
  for (const number of ['007001', '7001.0', '"7,001"', '7.001'])
    expect(keyOf(`Name,ID\nAda,${number}`)).toBe(keyOf('ID,Name\n7001,Ada Lovelace'));
});

it.each([
  ['', 'no-names'],
  ['Name,ID\n', 'no-names'],
  ['1,2\n3,4', 'no-names'],
  [bytes([0xd0, 0xcf, 0x11, 0xe0, 0, 0]), 'format'],
  [zipSync({ 'content.xml': strToU8('<a/>') }), 'format'],
  [bytes('PK\u0003\u0004cut'), 'format'],
  [bytes('Name\n', [0xa3], 'ukasz W', [0xb9], 's\n'), 'encoding'],
  [`Name\n${Array.from({ length: 1001 }, (_, i) => `Ada ${i}`).join('\n')}`, 'too-many'],
  [new Uint8Array(5 * 2 ** 20), 'too-large'],
])('names the problem of file %#', (input, problem) => {
  expect(read(input)).toBe(problem);
});
