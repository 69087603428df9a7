/** The frontend of "Connect a frontend to a backend": an nginx that passes requests on. */
import { defineImage } from './define-image.ts';
import { nginxProgram } from './nginx/program.ts';
import { logLinks } from './nginx/log-files.ts';

const MB = 1_000_000;

export const helloFrontend = defineImage({
  repository: 'gcr.io/google-samples/hello-frontend',
  command: ['nginx', '-g', 'daemon off;'],
  sizeBytes: 41.9 * MB,
  layers: 4,
  ports: [80],
  userLand: 'debian',
  files: {
    '/etc/nginx/nginx.conf': 'events {\n}\n\nhttp {\n    include /etc/nginx/conf.d/*.conf;\n}\n',
    '/etc/nginx/conf.d/frontend.conf':
      'upstream Backend {\n    server hello;\n}\n\nserver {\n    listen 80;\n\n    location / {\n' +
      '        proxy_pass http://Backend;\n    }\n}\n',
  },
  links: logLinks,
  programs: { '/usr/sbin/nginx': nginxProgram('1.13.3', false) },
  tags: { '1.0': {} },
});
