import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { temporaryFolder } from '../helpers/cleanup.ts'
import { browserPath } from '../helpers/needs.ts'
import type { BrowserHandle } from './loopback.ts'

/**
 * Launches stock Firefox, which Playwright cannot drive, with a fresh profile that disables background traffic. Every
 * address but loopback goes through a nonexistent proxy, so no request leaves the machine.
 */

const PREFERENCES: Record<string, string | number | boolean> = {
  'network.proxy.type': 1,
  'network.proxy.http': '127.0.0.1',
  'network.proxy.http_port': 9,
  'network.proxy.ssl': '127.0.0.1',
  'network.proxy.ssl_port': 9,
  'network.proxy.no_proxies_on': '127.0.0.1',
  'network.proxy.failover_direct': false,
  'network.proxy.allow_bypass': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.trr.mode': 5,
  'network.dns.disablePrefetch': true,
  'app.update.enabled': false,
  'app.update.auto': false,
  'app.normandy.enabled': false,
  'app.shield.optoutstudies.enabled': false,
  'extensions.update.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'extensions.getAddons.cache.enabled': false,
  'services.settings.server': 'http://127.0.0.1:9/',
  'browser.region.update.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'datareporting.healthreport.uploadEnabled': false,
  'toolkit.telemetry.enabled': false,
  'toolkit.telemetry.unified': false,
  'toolkit.telemetry.reportingpolicy.firstRun': false,
  'dom.push.connection.enabled': false,
  'browser.safebrowsing.malware.enabled': false,
  'browser.safebrowsing.phishing.enabled': false,
  'browser.safebrowsing.downloads.remote.enabled': false,
  'browser.startup.page': 0,
  'browser.startup.homepage_override.mstone': 'ignore',
  'browser.aboutwelcome.enabled': false,
  'startup.homepage_welcome_url': '',
  'trailhead.firstrun.didSeeAboutWelcome': true,
  'browser.newtabpage.enabled': false,
  'browser.shell.checkDefaultBrowser': false,
  'browser.sessionstore.resume_from_crash': false,
  'browser.tabs.warnOnClose': false,
  'marionette.port': 0,
  'geo.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'dom.max_script_run_time': 0,
}
/** Number of trailing characters of Firefox's stderr to keep. */
const STDERR_LENGTH_MAX = 2_000

/**
 * Starts Firefox at a URL, in its own process group so that its children are killed with it. If `marionettePath` is
 * given, starts that binary with Marionette enabled; it writes its port into `profile`.
 */
export async function openFirefox(url: string, marionettePath?: string): Promise<BrowserHandle & { profile: string }> {
  const folder = temporaryFolder('firefox')
  writeFileSync(
    join(folder, 'user.js'),
    Object.entries(PREFERENCES)
      .map(([name, value]) => `user_pref(${JSON.stringify(name)}, ${JSON.stringify(value)});\n`)
      .join(''),
  )
  const hasProcessGroup = process.platform !== 'win32'
  const flags = [
    '--headless',
    '--no-remote',
    '--profile',
    folder,
    ...(marionettePath === undefined ? [] : ['--marionette']),
  ]
  const child = spawn(marionettePath ?? browserPath('firefox'), [...flags, url], {
    detached: hasProcessGroup,
    stdio: ['ignore', 'ignore', 'pipe'],
    // As root, Firefox needs a home directory owned by root, and writes files there.
    env: { ...process.env, HOME: folder, MOZ_CRASHREPORTER_DISABLE: '1', MOZ_DATA_REPORTING: '0' },
  })
  let stderr = ''
  child.stderr.setEncoding('utf8').on('data', (chunk: string) => {
    stderr = (stderr + chunk).slice(-STDERR_LENGTH_MAX)
  })
  const ended = new Promise<string>(resolve => {
    child.once('error', error => {
      resolve(error.message)
    })
    child.once('exit', (code, signal) => {
      resolve(`${signal ?? `exit ${code}`}; ${stderr.trim()}`)
    })
  })
  const kill = (): void => {
    if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return
    if (hasProcessGroup) process.kill(-child.pid, 'SIGKILL')
    else child.kill('SIGKILL')
  }
  process.once('exit', kill)
  return {
    ended,
    profile: folder,
    async close() {
      process.off('exit', kill)
      kill()
      await ended
    },
  }
}
