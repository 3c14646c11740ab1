// Packs the project, and uses the file in an empty directory with an empty npm cache. It needs the npm registry.

import { mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { openSqliteStore } from '#server/store/sqlite.ts'
import { VERSION } from '#shared/version.ts'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'
import { aClass } from '../../server/store/samples.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'
import { launch, visit } from '../browser.ts'
import { openCoach, openReplay, startElection, waitForBoard, waitForDebrief } from '../student/steps.ts'
import { run, serve } from './shell.ts'
import type { Output, StartedServer } from './shell.ts'

/** The gzipped copies of the pages are 4 MB of this. */
const PACKED_BYTES_MAX = 10_000_000
const PNPM = ['npx', '--yes', 'pnpm@12.31.0']

describe('the npm package', () => {
  let root: string
  let folder: string
  let archive: string
  let server: StartedServer
  const settings = (): NodeJS.ProcessEnv => ({
    npm_config_cache: join(root, 'cache'),
    npm_config_userconfig: process.env['npm_config_userconfig'] ?? join(homedir(), '.npmrc'),
    // Keeps the package away from the real user's classes.
    ...Object.fromEntries(['HOME', 'XDG_DATA_HOME', 'LOCALAPPDATA'].map(name => [name, join(root, 'home')])),
  })
  /** The program that npx installed. Another call of npx would install the archive again. */
  const program = (): string => join(installed(), '.bin', 'netsplit')
  const netsplit = (...args: string[]): Promise<Output> => run(folder, [program(), ...args], settings())
  /** The node_modules into which npx installed the package. */
  const installed = (): string => {
    const [id = ''] = readdirSync(join(root, 'cache', '_npx'))
    return join(root, 'cache', '_npx', id, 'node_modules')
  }

  beforeAll(async () => {
    root = temporaryFolder()
    folder = join(root, 'empty')
    archive = join(root, `netsplit-${VERSION}.tgz`)
    mkdirSync(folder)
    const packed = await run(REPO_ROOT, ['npm', 'pack', '--pack-destination', root])
    if (packed.status !== 0) throw new Error(packed.stderr)
    server = await serve(folder, ['npx', '--yes', `file:${archive}`], settings())
    closeLater(() => server.stop())
  }, 300_000)

  test('is at most 10 MB', () => expect(statSync(archive).size).toBeLessThanOrEqual(PACKED_BYTES_MAX))

  test('depends on exactly the packages that it imports', () => {
    const home = join(installed(), 'netsplit')
    const scripts = readdirSync(join(home, 'lib')).filter(name => name.endsWith('.js'))
    const code = scripts.map(name => readFileSync(join(home, 'lib', name), 'utf8')).join('\n')
    const imported = [...code.matchAll(/^import (?:.* from )?"(?!\.|node:)((?:@[^/]+\/)?[^/"]+)/gm)].filter(
      ([, name = '']) => !isBuiltin(name),
    )
    const { dependencies } = JSON.parse(readFileSync(join(home, 'package.json'), 'utf8')) as { dependencies: object }
    // Commander is loaded through its typings.
    expect(new Set(Object.keys(dependencies))).toEqual(new Set(['commander', ...imported.map(([, name]) => name)]))
  })

  test('keeps its data in a per-user folder, and says where', () => {
    expect(server.output).toContain(`The data is in the folder ${join(root, 'home')}`)
    expect(readdirSync(folder)).not.toContain('data')
  })

  test('still finds a `data` folder in the current directory', async () => {
    const data = join(root, 'old', 'data')
    const store = await openSqliteStore({ folder: data })
    await store.createClass(aClass('C'))
    await store.close()
    const { stdout } = await run(join(root, 'old'), [program(), 'backup', 'old.backup'], settings())
    expect(stdout).toContain(data)
    expect(stdout).toContain('The backup holds 1 class,')
  })

  test('adds no runtime', () => expect(readdirSync(join(installed(), '.bin'))).not.toContain('node'))

  test('installs with pnpm, which runs no install scripts, and serves', async () => {
    const project = join(root, 'pnpm')
    mkdirSync(project)
    writeFileSync(join(project, 'package.json'), '{}')
    const { status, stdout, stderr } = await run(project, [...PNPM, 'add', archive])
    expect(status, stdout + stderr).toBe(0)
    expect(readdirSync(join(project, 'node_modules/.bin'))).not.toContain('node')
    const started = await serve(project, [join(project, 'node_modules/.bin/netsplit'), '--data', 'classes'])
    closeLater(() => started.stop())
    expect((await fetch(started.url)).status).toBe(200)
  })

  test('serves a class in which a student plays in a browser, and opens the replay', async () => {
    const browser = await launch()
    closeLater(() => browser.close())
    const { code, secret } = await openClassAt(server.url, 'Packed')
    const instructor = await joinAt(server.url, code, { role: 'instructor', secret })
    const page = await visit(browser, `${server.url}/play?code=${code}#name=Ana`)
    await page.getByText('meet your node').waitFor()
    // With a student in every seat and no bot to stand in, the round changes only when the browser acts.
    for (const name of ['Ben', 'Cy']) await joinAt(server.url, code, { role: 'student', name })
    await expectOk(
      instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3, minutes: 10 }),
    )
    await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await openCoach(page)
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await waitForBoard(page, 'You are a follower')
    await startElection(page)
    await waitForBoard(page, '1 of 3 votes')
    await expectOk(instructor.command({ kind: 'end' }))
    await waitForDebrief(page)
    await (await openReplay(page)).locator('.replay-name[data-digest-ok="true"]').waitFor()
  })

  test('prints its version', async () => {
    expect(await netsplit('--version')).toMatchObject({ status: 0, stdout: `${VERSION}\n` })
  })

  test('simulates a round, and exports the history in its recording', async () => {
    const sim = await netsplit('sim', '--mission', 'quorum-store', '--minutes', '1', '--out', 'round.jsonl')
    expect(sim).toMatchObject({ status: 0, stdout: expect.stringContaining('or: netsplit replay round.jsonl') })
    const exported = await netsplit('export', 'round.jsonl', '--format', 'jepsen')
    expect(exported).toMatchObject({ status: 0, stdout: expect.stringContaining(':type :invoke') })
  })

  test('writes a starter, names its guide, and reports a bug that was put into the starter', async () => {
    const { stdout } = await netsplit('run', '--starter', 'javascript')
    expect(readFileSync(/\S+programs\.md/.exec(stdout)?.[0] ?? '', 'utf8')).toContain('# Build it')
    const starter = join(folder, 'node.mjs')
    writeFileSync(starter, readFileSync(starter, 'utf8').replace('request.body.echo', '7'))
    expect(await netsplit('run', 'echo', '--', 'node', 'node.mjs')).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/but returned 7\.\n +Served .* per request\.\n.*seed-1.report\.html/),
    })
  })

  test('simulates many seeds in worker threads', async () => {
    expect(await netsplit('sim', '--seeds', '20', '--jobs', '2', '--minutes', '1')).toMatchObject({ status: 0 })
  })

  test("exports a library whose types and results are as in the documentation's example", async () => {
    const project = join(root, 'project')
    mkdirSync(project)
    symlinkSync(installed(), join(project, 'node_modules'))
    const page = readFileSync(join(REPO_ROOT, 'docs/contributors/library.md'), 'utf8')
    const example = /```js\n(.*?)```/s.exec(page)?.[1] ?? ''
    const expected = [...example.matchAll(/\/\/ => (.*\n)/g)].map(([, line]) => line).join('')
    writeFileSync(join(project, 'example.mjs'), example)
    expect(await run(project, ['node', 'example.mjs'])).toEqual({ status: 0, stdout: expected, stderr: '' })

    writeFileSync(join(project, 'example.mts'), `${example}// @ts-expect-error\nrunMission({ mission: 7 })\n`)
    const tsc = [process.execPath, join(REPO_ROOT, 'node_modules/typescript/bin/tsc')]
    const compiled = await run(project, [...tsc, '--noEmit', '--strict', '--module', 'nodenext', 'example.mts'])
    expect(compiled).toMatchObject({ status: 0, stdout: '' })
  })
})
