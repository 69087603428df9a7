import { expect, it } from 'vitest';
import { decodeCertificate, encodeCertificate } from './certificate.ts';
import { decodeRealRequest } from './der.ts';
import { encodePrivateKey, keyPairProblem, publicKeyOfPrivateKey } from './keys.ts';
import { encodePem } from './pem.ts';

const pem = (type: string, body: string) =>
  `-----BEGIN ${type}-----\n${body}\n-----END ${type}-----\n`;

// Throwaway pairs that OpenSSL 3.0 generated for this test.
const rsaCertificate = pem(
  'CERTIFICATE',
  'MIIBczCCAR2gAwIBAgIURI3M0L+1G3HswBpbBpE3PI59EUowDQYJKoZIhvcNAQELBQAwDjEMMAoGA1UEAwwDcnNhMB4XDTI2MTIyNjA5MTQ1MloXDTI3MDEyNTA5MTQ1MlowDjEMMAoGA1UEAwwDcnNhMFwwDQYJKoZIhvcNAQEBBQADSwAwSAJBALPsVxSpIQha4sXRieRERIZwEmnowZc0Xh+x850G0Acz+HK/9LlFjB8hElsj002wQeDJi1bUio1Q/yZV7xArNncCAwEAAaNTMFEwHQYDVR0OBBYEFNdSTpR3vKudZHeLwkJbB6BqqXyIMB8GA1UdIwQYMBaAFNdSTpR3vKudZHeLwkJbB6BqqXyIMA8GA1UdEwEB/wQFMAMBAf8wDQYJKoZIhvcNAQELBQADQQB/ud7sr3ywQJAGDgZyjbFPEE+qbSMHN2+RA2TsGU5CksX7TIA+ITQQRmludn2Nks9KpKPvYKrZDP6VuaWXW/Hs',
);
const rsaKey = pem(
  'PRIVATE KEY',
  'MIIBVAIBADANBgkqhkiG9w0BAQEFAASCAT4wggE6AgEAAkEAs+xXFKkhCFrixdGJ5EREhnASaejBlzReH7HznQbQBzP4cr/0uUWMHyESWyPTTbBB4MmLVtSKjVD/JlXvECs2dwIDAQABAkA26bECK0RbqnF/8p3lPziy102naVR8c40umz9A861WJPDYNVGcBUNlqOwimKf8Co7YkvPWvTQYr5R1opO/NmVxAiEA7E9LXA3JJIk1hQzGN+0/hvQupJr/VPBN36AJOQqARV0CIQDC6kTIXclbpTkqgZN03obCGkYD0P0UXRl7C6YoCSw54wIgD95vUBo45LQ2HN4zvXO4LWbebv1doiWVBSxpEiSLYp0CIQChPfmOo386kDD9R9n7GUbzdZar+4wQ939nudhHUGdErwIgZomXDVF5Hc+C8DUgP8VItwi+sAxTtkH/amJ9AK0KyBA=',
);
const traditionalKey = pem(
  'RSA PRIVATE KEY',
  'MIIBOgIBAAJBALPsVxSpIQha4sXRieRERIZwEmnowZc0Xh+x850G0Acz+HK/9LlFjB8hElsj002wQeDJi1bUio1Q/yZV7xArNncCAwEAAQJANumxAitEW6pxf/Kd5T84stdNp2lUfHONLps/QPOtViTw2DVRnAVDZajsIpin/AqO2JLz1r00GK+UdaKTvzZlcQIhAOxPS1wNySSJNYUMxjftP4b0LqSa/1TwTd+gCTkKgEVdAiEAwupEyF3JW6U5KoGTdN6GwhpGA9D9FF0ZewumKAksOeMCIA/eb1AaOOS0NhzeM71zuC1m3m79XaIllQUsaRIki2KdAiEAoT35jqN/OpAw/UfZ+xlG83WWq/uMEPd/Z7nYR1BnRK8CIGaJlw1ReR3PgvA1ID/FSLcIvrAMU7ZB/2pifQCtCsgQ',
);
const ecCertificate = pem(
  'CERTIFICATE',
  'MIIBqDCCAU2gAwIBAgIUbMENpO7UHajmJdRH1Nl/6bD1lF4wCgYIKoZIzj0EAwIwGzEMMAoGA1UECgwDZGV2MQswCQYDVQQDDAJlYzAgFw0yNjEyMjYwOTE0NTJaGA8yMTI2MTIwMjA5MTQ1MlowGzEMMAoGA1UECgwDZGV2MQswCQYDVQQDDAJlYzBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABI6LL1KzHdMez8KvX9nrv/pzNXLO5yfd/8LrhqOQU1TZejrwF9heAkuXfWiisKLoDyUDkAC2yqR+5agnz3TmCd6jbTBrMB0GA1UdDgQWBBTnW57vEkKEe0ftehCy/Li6IJxTzDAfBgNVHSMEGDAWgBTnW57vEkKEe0ftehCy/Li6IJxTzDAPBgNVHRMBAf8EBTADAQH/MBgGA1UdEQQRMA+CB2VjLnRlc3SHBAoAAAEwCgYIKoZIzj0EAwIDSQAwRgIhAMluLaC6RR5vD57S5nNsN4V+XpW9vdBKnxdm2rT68fUCAiEAwdXp0L45JSwxwQZelPLP91PhdygU2ZrBn2xDXq0l4iI=',
);
const ecKey = pem(
  'EC PRIVATE KEY',
  'MHcCAQEEIEAA03s/I9M9uY6B3Q7pOLlwvqtGuaw9MA9EbKPPGBDZoAoGCCqGSM49AwEHoUQDQgAEjosvUrMd0x7Pwq9f2eu/+nM1cs7nJ93/wuuGo5BTVNl6OvAX2F4CS5d9aKKwougPJQOQALbKpH7lqCfPdOYJ3g==',
);
const ecPkcs8Key = pem(
  'PRIVATE KEY',
  'MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgQADTez8j0z25joHdDuk4uXC+q0a5rD0wD0Rso88YENmhRANCAASOiy9Ssx3THs/Cr1/Z67/6czVyzucn3f/C64ajkFNU2Xo68BfYXgJLl31oorCi6A8lA5AAtsqkfuWoJ8905gne',
);
const rsaRequest =
  'MIHWMIGBAgEAMBwxDDAKBgNVBAMMA2FubjEMMAoGA1UECgwDZGV2MFwwDQYJKoZIhvcNAQEBBQADSwAwSAJBALPsVxSpIQha4sXRieRERIZwEmnowZc0Xh+x850G0Acz+HK/9LlFjB8hElsj002wQeDJi1bUio1Q/yZV7xArNncCAwEAAaAAMA0GCSqGSIb3DQEBCwUAA0EANSYDjFqAo9wrfRL7XwSJYR1c18z8DBpGkGmZfBEV0zqkKpNEGhSHOe/kQRCEooBqqPNtWSpO+z2K5rKS0Xfx8w==';

const mismatch = 'tls: private key does not match public key';
const ann = { commonName: 'ann', organizations: [], notAfter: 1 };
const placeholder = pem('PRIVATE KEY', 'not simulated');

it.each([
  ['a real RSA pair', rsaCertificate, rsaKey, undefined],
  ['a real RSA pair in PKCS #1', rsaCertificate, traditionalKey, undefined],
  ['a real EC pair', ecCertificate, ecKey, undefined],
  ['a real EC pair in PKCS #8', ecCertificate, ecPkcs8Key, undefined],
  ['the real key of another certificate', rsaCertificate, ecKey, mismatch],
  ['a simulated key for a real certificate', rsaCertificate, encodePrivateKey('a'), mismatch],
  ['a truncated certificate', pem('CERTIFICATE', 'MIIB'), rsaKey, 'x509: malformed certificate'],
  [
    'a stored kubeconfig with the placeholder key',
    encodeCertificate({ ...ann, key: 'k' }),
    placeholder,
    undefined,
  ],
  [
    'a stored certificate that names no key',
    encodeCertificate(ann),
    encodePrivateKey('a'),
    undefined,
  ],
  [
    'a stored certificate whose key was made up',
    encodePem('CERTIFICATE', `subject\nCN=a\nkey=${'0'.repeat(32)}\n`),
    encodePrivateKey('a'),
    undefined,
  ],
  [
    'a new certificate for another key of openssl',
    encodeCertificate({ ...ann, key: '0'.repeat(32) }),
    encodePrivateKey('a'),
    mismatch,
  ],
])('checks %s', (_, certificate, key, problem) => {
  expect(keyPairProblem(certificate, key)).toBe(problem);
});

it('reads the names and dates of a real certificate', () => {
  expect(decodeCertificate(ecCertificate)).toMatchObject({
    commonName: 'ec',
    organizations: ['dev'],
    names: ['ec.test', '10.0.0.1'],
    notAfter: 4_951_876_492_000,
  });
});

it('reads the subject and the key of a real request', () => {
  expect(decodeRealRequest(rsaRequest)).toEqual({
    commonName: 'ann',
    organizations: ['dev'],
    written: '/CN=ann/O=dev',
    key: publicKeyOfPrivateKey(rsaKey),
  });
});
