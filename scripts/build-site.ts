// `npm run build:site`: turns the built pages into a folder for any static host. The assets are those that the server
// sends. See docs/decisions/27-static-site-reuses-the-built-pages.md.

import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { listAssets } from '#server/http/site/assets.ts'
import { packagePath } from '#server/infra/invocation.ts'
import { formatLicenses, LICENSE_FILE, packagesIn } from './vite/license-plugin.ts'
import { bundleScript } from './vite/loader-plugin.ts'

const top = packagePath('./')

/** The pages that work without a server. */
const STANDALONE_PAGES = [
  'index',
  'course',
  'solo',
  'demo',
  'demo-view',
  'lab',
  'puzzles',
  'bots',
  'challenge',
  'cards',
  'sheet',
  'replay',
  'homework',
]
/** The pages that need a class. At their addresses, the start page's script explains how to get a live class. */
const CLASS_PAGES = ['instructor', 'projector', 'play', 'grades', 'preflight', 'privacy']

/** Bundles a file of `client/offline` as a classic script. `constants` replace global names. */
const bundle = (name: string, constants = {}) =>
  bundleScript(`offline/${name}`, 'es2020', { ...constants, 'process.env.NODE_ENV': '"production"' })

/**
 * Replaces `folder` with the site, made from the pages in `dist`. `projectUrl` is where visitors can get Netsplit, or
 * '' for no link. Throws if it is not an HTTP or HTTPS URL.
 */
export async function buildSite(dist: string, folder: string, projectUrl = ''): Promise<void> {
  if (projectUrl !== '' && !/^https?:\/\/[^\s"<>]+$/.test(projectUrl))
    throw new Error(`Expected the project's URL, such as https://example.org/netsplit, but got "${projectUrl}".`)
  const files = new Map<string, string | Buffer>()
  for (const name of listAssets(join(dist, 'assets')).toSorted())
    files.set(`assets/${name}`, readFileSync(join(dist, 'assets', name)))

  const head = `<link rel="home" href="./"><meta name="static-site" content="${projectUrl}">`
  const readPage = (name: string, script = '<script defer src="./register.js"></script>'): string =>
    readFileSync(join(dist, `${name}.html`), 'utf8').replace('<title>', () => `${head}${script}<title>`)
  for (const name of STANDALONE_PAGES)
    files.set(`${name}.html`, name === 'demo-view' ? readPage(name, '') : readPage(name))
  for (const name of CLASS_PAGES) files.set(`${name}.html`, readPage('index'))
  const { code } = await bundle('start-page.ts')
  const startPage = readPage('index').replace('<title>', () => `<script>${code}</script><title>`)
  for (const name of ['index', 'start-page']) files.set(`${name}.html`, startPage)
  // The frames of the demo class load the real pages from here.
  for (const name of [...STANDALONE_PAGES, ...CLASS_PAGES]) files.set(`demo-pages/${name}.html`, readPage(name, ''))
  const register = await bundle('register.ts')
  files.set('register.js', register.code)

  // With `integrity`, an installation fails if the host still sends a file of another deployment.
  const entries = [...files].map(([url, content]) => {
    const hash = createHash('sha256').update(content).digest('base64')
    return { url, integrity: `sha256-${hash}`, revision: url.startsWith('assets/') ? null : hash }
  })
  const worker = await bundle('service-worker.ts', { SITE_FILES: entries })
  files.set('service-worker.js', worker.code)
  const licenses = readFileSync(join(dist, LICENSE_FILE), 'utf8') + formatLicenses(packagesIn([register, worker], top))
  files.set(LICENSE_FILE, licenses)
  files.set('LICENSE.txt', readFileSync(join(top, 'LICENSE')))
  // Without this file, GitHub Pages would leave out assets whose names begin with an underscore.
  files.set('.nojekyll', '')

  rmSync(folder, { recursive: true, force: true })
  for (const [name, content] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
}

if (process.argv[1] === import.meta.filename) {
  await buildSite(join(top, 'dist'), join(top, 'dist-site'), process.argv[2])
  console.log('The site is in dist-site. Copy that folder to any static host.')
}
