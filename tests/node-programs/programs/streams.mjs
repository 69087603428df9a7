import Stream, { Readable, Transform } from 'node:stream';
const upper = new Transform({
  transform: (chunk, _, done) => done(null, String(chunk).toUpperCase()),
});
console.log(
  upper instanceof Stream,
  await Readable.from([1, 2])
    .map((n) => 2 * n)
    .toArray(),
);
Readable.fromWeb(Readable.toWeb(Readable.from(['a', 'b\n'])))
  .pipe(upper)
  .pipe(process.stdout);
