import { createReadStream, createWriteStream } from 'node:fs';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
await pipeline(process.stdin, createWriteStream('copy'));
console.log([await text(createReadStream('copy', { start: 2, end: 29, highWaterMark: 5 }))]);
createReadStream('none').on('error', (error) => console.log(error.message));
