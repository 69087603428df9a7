/**
 * Debian's Apache, as the images that are built on `php:apache` start it.
 *
 * Simplified (Container images): Of the Apache configuration in the PHP images, such as WordPress
 * and the guestbook, only /etc/apache2/ports.conf is read.
 */
import type { Daemon, Process } from '../../host/index.ts';
import type { TagDefinition } from '../define-image.ts';
import { makeDirectories, reportStartError } from '../entry-point.ts';
import type { HttpHandler } from '../http-server.ts';
import { phpFiles } from '../settings.ts';
import { ApacheConfiguration } from './configuration.ts';
import { startApache } from './start-up.ts';
import { reportEnvironment } from '../environment.ts';

/**
 * Returns the files of such an image.
 * @param mode the mode of the directories that the server writes to. Since 2018, all users may.
 */
export const debianApacheImage = (mode = 0o1777): TagDefinition => ({
  files: {
    '/etc/apache2/ports.conf': 'Listen 80\n',
    '/run/apache2/': '',
    '/run/lock/apache2/': '',
    '/var/www/html/': '',
  },
  owners: { '/var/www/html': 33 },
  modes: { '/run/apache2': mode, '/var/www/html': mode },
});

/** Runs `apache2-foreground`. `version` is such as `2.4.57 (Debian) PHP/8.2.8`. */
export function startDebianApache(process: Process, version: string, handler: HttpHandler): Daemon {
  try {
    makeDirectories(process, ['/var/run/apache2', '/var/lock/apache2']);
    reportEnvironment(process, phpFiles);
    const configuration = new ApacheConfiguration(process, '/etc/apache2');
    const main = 'PidFile /var/run/apache2/apache2.pid\nErrorLog /dev/stderr\nInclude ports.conf';
    configuration.readText(main, '/etc/apache2/apache2.conf');
    return startApache(process, configuration, version, () => handler);
  } catch (problem) {
    process.end(reportStartError(process, problem));
    return {};
  }
}
