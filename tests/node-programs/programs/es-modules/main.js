import { createRequire } from 'node:module';
import { basename } from 'path';
import { count, increase } from '#counter';
import old, { named } from './old.cjs';
import data from './package.json' with { type: 'json' };
increase();
console.log(
  count,
  old,
  named,
  data.type,
  basename(import.meta.url),
  import.meta.dirname === process.cwd(),
);
console.log(createRequire(import.meta.url)('./counter.js').count, typeof require);
for (const name of ['./counter', 'missing', './throws.js'])
  await import(name).catch((error) => console.log(error.code ?? error.message));
