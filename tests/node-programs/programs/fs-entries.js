const fs = require('fs');
fs.mkdirSync('a/b', { recursive: true });
fs.writeFileSync('a/b/file', 'é', { mode: 0o600 });
fs.symlinkSync('b', 'a/..data');
fs.symlinkSync('..data/file', 'a/link');
fs.appendFileSync('a/link', Buffer.from([0, 255]));
fs.renameSync('a', 'c');
fs.copyFileSync('c/link', 'c/copy');
const { size, mode } = fs.statSync('c/link');
console.log(
  size,
  mode,
  fs.readFileSync('c/copy'),
  fs.realpathSync('c/link').replace(__dirname, ''),
);
console.log(fs.readdirSync('c', { withFileTypes: true }).map((one) => [one.name, one.isFile()]));
fs.rmSync('c', { recursive: true });
console.log(fs.existsSync('c'), fs.statSync('c', { throwIfNoEntry: false }));
