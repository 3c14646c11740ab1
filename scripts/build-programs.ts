// The last step of `npm run build`. It adds to lib/ what `netsplit run` hands out: the starters, and the template of
// the report, which is one HTML file with its script, styles and fonts.

import { createHash } from 'node:crypto'
import { cpSync, writeFileSync } from 'node:fs'
import { build } from 'vite'
import { REPORT_ELEMENT_ID, REPORT_PLACEHOLDER } from '#shared/review/program-report.ts'
import { packagePath } from '#server/infra/invocation.ts'
import { formatLicenses, packagesIn } from './vite/license-plugin.ts'

const root = packagePath('.')
// Vite would follow an inherited NODE_ENV, such as a test runner's.
process.env['NODE_ENV'] = 'production'
const bundles = await build({
  configFile: false,
  logLevel: 'warn',
  root,
  // The report's sentences are English, so its diagram must not follow the browser's language.
  resolve: { alias: { '#language': packagePath('shared/i18n/language.ts') } },
  build: {
    write: false,
    lib: { entry: 'client/pages/program-report/main.tsx', name: 'report', formats: ['iife'] },
    rolldownOptions: { checks: { bundlerTimings: false } },
  },
})
const files = [bundles].flat().flatMap(bundle => ('output' in bundle ? bundle.output : []))
const script = files.flatMap(file => (file.type === 'chunk' ? file.code : [])).join('')
const style = files.flatMap(file => (file.type === 'asset' ? String(file.source) : [])).join('')
// The fonts are inlined into the styles, so no built file names their packages.
const fonts = ['next', 'mono'].map(face =>
  packagePath(`node_modules/@fontsource-variable/atkinson-hyperlegible-${face}`),
)

/** Even if a program's text became markup, it could neither run a script nor make a request. */
const policy = [
  "default-src 'none'",
  `script-src 'sha256-${createHash('sha256').update(script).digest('base64')}'`,
  "style-src 'unsafe-inline'",
  'font-src data:',
].join('; ')

const template = `<!doctype html>
<html lang="en" data-theme="light">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Netsplit</title>
<script type="application/json" id="${REPORT_ELEMENT_ID}">${REPORT_PLACEHOLDER}</script>
<style>${style}</style>
<script type="module">${script}</script>
<script type="text/plain">${formatLicenses([...packagesIn(files, root), ...fonts])}</script>
</html>
`
writeFileSync(packagePath('lib/program-report.html'), template)
cpSync(packagePath('server/programs/starters'), packagePath('lib/starters'), { recursive: true })
