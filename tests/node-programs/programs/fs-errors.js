const fs = require('fs');
fs.mkdirSync('d');
fs.writeFileSync('d/f', '');
fs.symlinkSync('loop', 'loop');
const calls = [
  ['readFile', 'none'],
  ['readFile', 'loop'],
  ['readFile', undefined],
  ['writeFile', 'd', ''],
  ['writeFile', 'd/f/g', ''],
  ['writeFile', 'n', 1],
  ['open', 'd/f', 'wx'],
  ['mkdir', 'd'],
  ['mkdir', 'x/y'],
  ['rmdir', 'd'],
  ['readdir', 'd/f'],
  ['rename', 'd', 'd/e'],
  ['unlink', 'none'],
  ['close', 999],
];
for (const [name, ...args] of calls) {
  try {
    fs[`${name}Sync`](...args);
  } catch (error) {
    console.log(error.message, error.code, error.errno, error.path);
  }
}
