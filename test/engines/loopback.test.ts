import { expect, test } from 'vitest'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { temporaryFolder } from '../helpers/cleanup.ts'
import type { EngineResult } from './protocol.ts'
import { runInBrowser } from './loopback.ts'
import type { OpenBrowser } from './loopback.ts'

const folder = temporaryFolder('loopback')
const bundle = { folder, page: 'page.mjs', shell: join(folder, 'shell.mjs') }
writeFileSync(join(folder, 'page.mjs'), 'export {}')

/** Creates a fake browser that runs `browse`. `closed` returns how often it was closed. */
const fakeBrowser = (
  browse: (url: string) => Promise<unknown>,
  ended = new Promise<string>(() => {}),
): { open: OpenBrowser; closed: () => number } => {
  let closed = 0
  return {
    closed: () => closed,
    open: async url => {
      await browse(url)
      return {
        ended,
        close: async () => {
          closed++
        },
      }
    },
  }
}
const post = (url: string, body: string): Promise<Response> => fetch(url, { method: 'POST', body })

test('serves the page, program and jobs to a browser and returns its result', async () => {
  const result: EngineResult = {
    agent: 'Pretend/1',
    tables: { hashes: '00000000' },
    rounds: [{ seed: 3, stopped: 'no' }],
  }
  const browser = fakeBrowser(async url => {
    expect(await (await fetch(url)).text()).toContain('<script type="module" src="/page.mjs">')
    const program = await fetch(`${url}page.mjs`)
    expect([await program.text(), program.headers.get('content-type')]).toEqual([
      'export {}',
      'text/javascript; charset=utf-8',
    ])
    expect(await (await fetch(`${url}work`)).json()).toEqual([{ seed: 3, text: 'a' }])
    expect((await fetch(`${url}else`)).status).toBe(404)
    await post(`${url}answer`, JSON.stringify(result))
  })
  expect(await runInBrowser(bundle, [{ seed: 3, text: 'a' }], browser.open)).toEqual(result)
  expect(browser.closed()).toBe(1)
})

test.each<[string, ReturnType<typeof fakeBrowser>, string]>([
  ['the page fails', fakeBrowser(url => post(`${url}failure`, 'TypeError: x')), 'the page failed: TypeError: x'],
  ['the answer has another shape', fakeBrowser(url => post(`${url}answer`, '{"agent":1}')), 'agent'],
  [
    'the browser ends',
    fakeBrowser(async () => {}, Promise.resolve('exit 1; no display')),
    'the browser ended before it answered: exit 1; no display',
  ],
  ['nothing comes', fakeBrowser(async () => {}), 'no answer within 0.2 s'],
])('rejects with the reason and closes the browser when %s', async (_, browser, reason) => {
  await expect(runInBrowser(bundle, [], browser.open, 200)).rejects.toThrow(reason)
  expect(browser.closed()).toBe(1)
})
