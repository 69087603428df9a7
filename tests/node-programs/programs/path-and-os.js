const os = require('os');
const path = require('path');
console.log(
  path.join('a', '../b', 'c.js'),
  path.parse('/a/b.tar.gz'),
  path.resolve() === __dirname,
);
console.log(
  os.platform(),
  os.tmpdir(),
  os.loadavg().length,
  os.freemem() > 0,
  /^\d/.test(os.release()),
);
console.log(os.hostname() !== '', os.availableParallelism() > 0);
