// Runs the installer with the real npm on a tiny project whose packages are local archives.

import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { REPO_ROOT } from '../../tools/repo-root.ts'
import { temporaryFolder } from '../store/folder.ts'

let project: string

function run(command: string, args: readonly string[], settings: Record<string, string> = {}) {
  const env = { PATH: process.env['PATH'], HOME: project, npm_config_offline: 'true', ...settings }
  return spawnSync(command, args, { cwd: project, env, encoding: 'utf8' })
}

const installFor = (scope: string, settings: Record<string, string> = {}) =>
  run(
    process.execPath,
    ['-e', `import('./server/tools/install.mjs').then(tool => tool.ensureInstalled('${scope}'))`],
    settings,
  )

function pack(name: string, fields: object = {}): string {
  const folder = join(project, 'package')
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name, version: '1.0.0', ...fields }))
  writeFileSync(join(folder, 'program'), '')
  run('tar', ['czf', `${name}.tgz`, 'package'])
  return `file:${join(project, name)}.tgz`
}

beforeAll(() => {
  project = temporaryFolder()
  cpSync(join(REPO_ROOT, 'server/tools/install.mjs'), join(project, 'server/tools/install.mjs'))
  const rolldown = pack('rolldown', { optionalDependencies: { binary: pack('binary') } })
  const manifest = {
    dependencies: { node: pack('node', { bin: { node: 'program' } }) },
    devDependencies: { vite: pack('vite', { dependencies: { rolldown } }), vitest: pack('vitest') },
  }
  writeFileSync(join(project, 'package.json'), JSON.stringify(manifest))
  const { status, stderr } = run('npm', ['install', '--package-lock-only'])
  if (status !== 0) throw new Error(stderr)
  // The lock file names the archives relative to the project, but serving is installed in another folder.
  const lockFile = join(project, 'package-lock.json')
  writeFileSync(lockFile, readFileSync(lockFile, 'utf8').replaceAll(/"file:(?=\w)/g, `"file:${project}/`))
  return () => rmSync(project, { recursive: true, force: true })
})
beforeEach(() => rmSync(join(project, 'node_modules'), { recursive: true, force: true }))

const has = (path: string): boolean => existsSync(join(project, 'node_modules', path))

describe.each(['serve', 'all'])('ensureInstalled for %s', scope => {
  const install = (settings: Record<string, string> = {}) => installFor(scope, settings)
  const isComplete = (): boolean =>
    ['.bin/node', 'rolldown', 'binary'].every(has) && has('vitest') === (scope === 'all')

  test.each([
    ['NODE_ENV', 'production'],
    ['npm_config_production', 'true'],
    ['npm_config_omit', 'dev\n\noptional'],
    ['npm_config_bin_links', 'false'],
    ['npm_config_dry_run', 'true'],
  ])('installs what is needed, and only once, despite %s', (name, value) => {
    expect([install({ [name]: value }).status, isComplete()]).toEqual([0, true])
    expect(install({ [name]: value })).toMatchObject({ status: 0, stderr: '' })
  })

  test('completes an earlier install without optional packages', () => {
    run('npm', ['ci', '--omit=optional'])
    expect([install().status, isComplete()]).toEqual([0, true])
  })

  test('names ignore-scripts in one sentence, and installs nothing', () => {
    const { status, stderr } = install({ npm_config_ignore_scripts: 'true' })
    expect([status, isComplete()]).toEqual([1, false])
    expect(stderr).toMatch(/^npm is set to ignore-scripts.*\n$/)
  })

  test('does not repeat an install that succeeded but was incomplete', () => {
    mkdirSync(join(project, 'idle'), { recursive: true })
    writeFileSync(join(project, 'idle/npm'), '#!/bin/sh\n[ "$1" = config ] || /bin/mkdir -p node_modules\n', {
      mode: 0o755,
    })
    const settings = { PATH: join(project, 'idle') }
    expect(install(settings)).toMatchObject({ status: 1, stderr: expect.stringMatching(/^Installing.*\nnpm did not/s) })
    expect(install(settings)).toMatchObject({ status: 1, stderr: expect.stringMatching(/^npm did not install.*\n$/) })
  })
})

test('the test tools are added to what serving installed, which stays in place', () => {
  installFor('serve')
  writeFileSync(join(project, 'node_modules/vite/in-use'), '')
  expect([installFor('all').status, has('vitest'), has('vite/in-use'), has('.bin/node')]).toEqual([0, true, true, true])
  expect(installFor('serve')).toMatchObject({ status: 0, stderr: '' })
})

test('an interrupted install is repeated', () => {
  installFor('all')
  for (const path of ['.package-lock.json', 'vitest/program']) rmSync(join(project, 'node_modules', path))
  expect([installFor('all').status, has('vitest/program')]).toEqual([0, true])
})

test('a plain install follows if the registry has no archive at the usual address', () => {
  const npm = run('sh', ['-c', 'command -v npm']).stdout.trim()
  const script = `#!/bin/sh\ncase "$*" in *--ignore-scripts*) echo 'code E404'; exit 1;; esac\nexec '${npm}' "$@"\n`
  mkdirSync(join(project, 'other'))
  writeFileSync(join(project, 'other/npm'), script, { mode: 0o755 })
  const { status } = installFor('serve', { PATH: `${join(project, 'other')}:${process.env['PATH']}` })
  expect([status, has('.bin/node'), has('vitest')]).toEqual([0, true, true])
})
