const sources = {
  'mark.js': '\ufeffexports.a = `1\r\n2`;\r\n// no line end',
  'mark.json': '\ufeff[1]',
  'script.js': '#!/usr/bin/env node\r\nexports.a = "\0你好"; return;',
  'wide.js': Buffer.from('\ufeffexports.a = 1', 'utf16le'),
  'open.js': 'if (1) {\n',
  'closed.js': 'a = 1;\n}\n',
};
for (const [name, text] of Object.entries(sources)) {
  require('fs').writeFileSync(name, text);
  try {
    console.log(require(`./${name}`));
  } catch (error) {
    console.log(error.name, error.message.split(':')[0]);
  }
}
