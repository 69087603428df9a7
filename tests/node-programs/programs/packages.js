const fs = require('fs');
const files = {
  'old/package.json': '{"main": "start"}',
  'old/start.js': 'module.exports = require("@a/new")',
  '@a/new/package.json': JSON.stringify({
    exports: { '.': { import: './a.mjs', default: './a.js' }, './x/*': './*.js' },
  }),
  '@a/new/a.js': 'module.exports = "required"',
  '@a/new/a.mjs': 'export default "imported"',
};
for (const [name, text] of Object.entries(files)) {
  fs.mkdirSync(require('path').dirname(`node_modules/${name}`), { recursive: true });
  fs.writeFileSync(`node_modules/${name}`, text);
}
console.log(require('old'), require('@a/new/x/a'));
import('@a/new')
  .then((all) => console.log(all.default))
  .then(() => require('@a/new/a.js'))
  .catch((error) => console.log(error.code));
