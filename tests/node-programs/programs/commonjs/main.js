exports.early = 1;
console.log(require('./lib'), require('./data'), require('./lib/index.js') === require('./lib/'));
console.log(require.main === module, this === exports, require('node:fs') === require('fs'));
for (const name of ['./missing', 'missing', 'node:missing']) {
  try {
    require(name);
  } catch (error) {
    console.log(error.code, error.message.replace(__dirname, ''));
  }
}
