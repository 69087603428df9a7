import { expect, test } from 'vitest';
import { Files } from '../../../host/index.ts';
import { SqlError } from './sql-error.ts';
import { SqlSession } from './session.ts';
import { Databases } from './tables.ts';

const sessionOn = (files: Files) => {
  const databases = new Databases(files, '/data');
  if (!databases.all.has('shop')) databases.all.set('shop', new Map());
  return new SqlSession(
    databases,
    { name: 'mysql', facts: {} },
    { user: 'root', client: '', database: 'shop' },
  );
};

const files = new Files();
const session = sessionOn(files);
for (const statement of [
  'create table sales (id int auto_increment primary key, city varchar(20), amount int default 1)',
  "insert into sales (city, amount) values ('Oslo', 3), ('Rome', 5), ('Oslo', 4)",
  "insert into sales (city) values ('Bern')",
])
  session.run(statement);

test.each([
  ['select id from sales where city = "Oslo" and amount > 3', [[3]]],
  [
    'select city, sum(amount) as total from sales group by city order by total desc, city',
    [
      ['Oslo', 7],
      ['Rome', 5],
      ['Bern', 1],
    ],
  ],
  ['select count(*) from sales where city like "%o%" or amount between 1 and 2', [[4]]],
  ['select distinct city from sales order by 1 limit 1, 2', [['Oslo'], ['Rome']]],
  ['select upper(city) from sales where city not in ("Oslo", "Rome")', [['BERN']]],
  ['select 1 + 2 * 3, null is null', [[7, true]]],
])('%s', (statement, rows) => {
  expect(session.run(statement).rows).toEqual(rows);
});

test.each([
  ['select * from nothing', 'no-table'],
  ['select colour from sales', 'no-column'],
  ['select * form sales', 'syntax'],
  ["insert into sales (id, city) values (1, 'Oslo')", 'duplicate'],
  ['select * from sales join cities', 'unsupported'],
])('rejects %s with %s', (statement, kind) => {
  expect(() => session.run(statement)).toThrow(SqlError);
  expect(() => session.run(statement)).toThrow(kind);
});

test('a new server reads the data that the previous one saved', () => {
  expect(sessionOn(files).run('select max(id) from sales').rows).toEqual([[4]]);
});
