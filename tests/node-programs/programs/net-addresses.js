const { isIP } = require('net');

const texts =
  '1.2.3.4 1.2.3 01.2.3.4 1.2.3.256 :: ::1 ::ffff:1.2.3.4 fe80::1%eth0 1::2::3 1:2:3:4:5:6:7:8 :1 web';
for (const text of texts.split(' ')) console.log(text, isIP(text));
