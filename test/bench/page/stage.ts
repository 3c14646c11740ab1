import { createServer } from 'node:http'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Browser } from 'playwright-core'
import sirv from 'sirv'
import { build } from 'vite'
import type { UserConfig } from 'vite'
import pages from '../../../vite.config.ts'
import { measureFrameRate, openPage } from './browser.ts'

/**
 * Measures the stage alone with seven nodes and sixty packets, built with the production configuration. An empty page
 * in the same browser is the reference.
 */

const root = fileURLToPath(new URL('./stage', import.meta.url))
const WARM_MS = 3_000
const MEASURE_MS = 6_000

export interface StageFrames {
  renderer: string
  perSecond: number
}
export interface StageResults {
  empty: number
  stages: readonly StageFrames[]
}

export async function measureStages(browser: Browser): Promise<StageResults> {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-stage-'))
  const config: UserConfig = pages({ command: 'build', mode: 'production' })
  await build({
    ...config,
    configFile: false,
    root,
    logLevel: 'error',
    build: { ...config.build, outDir: folder, rolldownOptions: { input: join(root, 'index.html') } },
  })
  const files = sirv(folder)
  const http = createServer((request, response) => {
    files(request, response)
  })
  await new Promise<void>(listening => {
    http.listen(0, '127.0.0.1', listening)
  })
  const address = http.address()
  const url = `http://127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}`
  const results: StageFrames[] = []
  try {
    const blank = await openPage(browser, null)
    await blank.page.goto('about:blank')
    const empty = (await measureFrameRate(blank.page, MEASURE_MS)).perSecond
    await blank.context.close()
    for (const renderer of ['canvas', 'webgl']) {
      const { context, page } = await openPage(browser, null)
      await page.goto(`${url}/?renderer=${renderer}`)
      await page.locator('canvas').waitFor()
      await page.waitForTimeout(WARM_MS)
      results.push({ renderer, ...(await measureFrameRate(page, MEASURE_MS)) })
      await context.close()
    }
    return { empty, stages: results }
  } finally {
    http.close()
    rmSync(folder, { recursive: true, force: true })
  }
}
