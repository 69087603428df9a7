const { createHash, createHmac, randomBytes, randomInt, randomUUID } = require('crypto');
for (const name of ['md5', 'sha1', 'sha256', 'sha512'])
  console.log(
    createHash(name).update('é').update('00', 'hex').digest('hex'),
    createHmac(name, 'key').update('a').digest('base64'),
  );
console.log(
  randomBytes(5).length,
  randomInt(3, 4),
  /^\w{8}-\w{4}-4\w{3}-[89ab]/.test(randomUUID()),
);
console.log(new Set(Array.from({ length: 999 }, () => Math.floor(10 * Math.random()))).size);
