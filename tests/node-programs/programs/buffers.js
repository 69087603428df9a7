const bytes = Buffer.from('你好?>😀%41\ud800');
for (const name of ['utf8', 'hex', 'base64', 'base64url'])
  console.log(bytes.toString(name), Buffer.from(bytes.toString(name), name).equals(bytes));
console.log(
  Buffer.byteLength('é'),
  Buffer.alloc(5, 'ab'),
  Buffer.alloc(3).fill(7),
  bytes.subarray(3, 6).toString(),
);
const decoder = new TextDecoder();
console.log(
  [...bytes].map((byte) => decoder.decode(Uint8Array.of(byte), { stream: true })).join('|'),
);
console.log(new TextEncoder().encode('é'), atob(btoa('é')), JSON.stringify(Buffer.from('a')));
console.log(Buffer.alloc(2e7, 'x').at(-1), Buffer.alloc(2e7, 1).at(-1));
