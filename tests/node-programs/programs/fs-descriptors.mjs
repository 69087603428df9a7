import { open, readFile } from 'node:fs/promises';
import fs from 'node:fs';
const file = await open('data', 'w+');
await file.write('hello world');
await file.write('J', 0);
console.log({ ...(await file.read(Buffer.alloc(4), 1, 3, 6)) }, (await file.stat()).size);
await file.truncate(5);
await file.close();
console.log(await readFile(new URL('data', import.meta.url), 'utf8'));
fs.readFile('none', (error) =>
  fs.readFile('data', 'hex', (...all) => console.log(error.code, all)),
);
