import { cpSync, existsSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { temporaryFolder } from '../../server/store/folder.ts'
import { REPO_ROOT } from '../../tools/repo-root.ts'
import { serve } from './shell.ts'

const SOURCES = ['client', 'server', 'shared', 'package.json', 'package-lock.json', 'tsconfig.json', 'vite.config.ts']

// If the build cannot find a package here, add it to BUILD_PACKAGES in server/tools/install.mjs.
test('`npm start` in a fresh clone builds and serves the pages without the test tools', async () => {
  const clone = temporaryFolder()
  onTestFinished(() => rmSync(clone, { recursive: true, force: true }))
  for (const path of SOURCES) cpSync(join(REPO_ROOT, path), join(clone, path), { recursive: true })
  const server = await serve(clone, ['npm', 'start'], { npm_config_prefer_offline: 'true' })
  onTestFinished(() => server.stop())

  expect((await fetch(server.url)).status).toBe(200)
  expect(readdirSync(join(clone, 'dist/assets'))).toEqual(readdirSync(join(REPO_ROOT, 'dist/assets')))
  const tools = ['vitest', 'typescript', 'playwright-core', 'oxlint', 'bun']
  expect(tools.filter(name => existsSync(join(clone, 'node_modules', name)))).toEqual([])
})
